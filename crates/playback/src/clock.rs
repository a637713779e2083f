//! Moments and spans as text.

use sim::{Duration, Time};

/// A moment as the clock shows it: `0:01.690`, `1:02:03.004`.
#[must_use]
pub fn clock(time: Time) -> String {
    let ms = time.0 / 1_000;
    let seconds = ms / 1_000;
    let ms = ms % 1_000;
    match seconds / 3_600 {
        0 => format!("{}:{:02}.{ms:03}", seconds / 60, seconds % 60),
        hours => format!("{hours}:{:02}:{:02}.{ms:03}", seconds / 60 % 60, seconds % 60),
    }
}

/// The same in a list, where the first minute needs no zero: `1.690`, `1:02.003`.
#[must_use]
pub fn brief(time: Time) -> String {
    let ms = time.0 / 1_000;
    if ms < 60_000 { format!("{}.{:03}", ms / 1_000, ms % 1_000) } else { clock(time) }
}

/// A duration as text: `33 ms`, `1.2 s`, `8 h 5 min`.
#[must_use]
pub fn duration_text(duration: Duration) -> String {
    let ms = duration.0 / 1_000;
    match ms {
        0..1_000 => format!("{ms} ms"),
        1_000..3_600_000 => format!("{}.{} s", ms / 1_000, ms % 1_000 / 100),
        _ => format!("{} h {} min", ms / 3_600_000, ms / 60_000 % 60),
    }
}

/// A time, with as many digits as distinguish it from others `step` apart.
#[must_use]
pub fn moment_of(time: Time, step: Duration) -> String {
    moment(time.0, step.0)
}

/// `0:00.2`, with as many digits as the step needs; `1:02:03` from an hour on.
fn moment(micros: u64, step: u64) -> String {
    let digits: u32 = match step {
        0..10 => 6,
        10..100 => 5,
        100..1_000 => 4,
        1_000..10_000 => 3,
        10_000..100_000 => 2,
        100_000..1_000_000 => 1,
        _ => 0,
    };
    let seconds = micros / 1_000_000;
    let whole = match seconds / 3_600 {
        0 => format!("{}:{:02}", seconds / 60, seconds % 60),
        hours => format!("{hours}:{:02}:{:02}", seconds / 60 % 60, seconds % 60),
    };
    if digits == 0 {
        return whole;
    }
    let part = micros % 1_000_000 / 10_u64.pow(6 - digits);
    format!("{whole}.{part:0width$}", width = digits as usize)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_moment_is_written_with_as_much_as_it_needs() {
        assert_eq!(clock(Time::ZERO), "0:00.000");
        assert_eq!(clock(Time(1_690_999)), "0:01.690");
        assert_eq!(clock(Time::ms(3_723_004)), "1:02:03.004");
        assert_eq!(brief(Time::ms(59_999)), "59.999");
        assert_eq!(brief(Time::ms(60_001)), "1:00.001");
        assert_eq!(duration_text(Duration::ms(33)), "33 ms");
        assert_eq!(duration_text(Duration::ms(1_250)), "1.2 s");
    }

    #[test]
    fn a_time_has_as_many_digits_as_its_neighbours_need() {
        assert_eq!(moment(62_000_000, 1_000_000), "1:02");
        assert_eq!(moment(3_723_000_000, 60_000_000), "1:02:03");
        assert_eq!(moment(1_234_567, 1), "0:01.234567");
    }
}
