//! The numbers of a study as text.

pub use crate::messages::search::grouped;

use crate::failover::{Bracket, BracketKind};
use scenario::{Language, text};

const MILLISECOND: u64 = 1_000;
const SECOND: u64 = 1_000_000;

/// Microseconds to two or three digits: `2.9 ms`, `742 ms`, `1.33 s`.
#[must_use]
pub fn rounded_time(microseconds: u64) -> String {
    let (number, unit) = rounded(microseconds);
    format!("{number} {unit}")
}

/// The number and the unit of [`rounded_time`].
pub(super) fn rounded(microseconds: u64) -> (String, &'static str) {
    match microseconds {
        0..9_950 => (decimal(microseconds, MILLISECOND, 1), "ms"),
        9_950..999_500 => (decimal(microseconds, MILLISECOND, 0), "ms"),
        999_500..9_995_000 => (decimal(microseconds, SECOND, 2), "s"),
        _ => (decimal(microseconds, SECOND, 1), "s"),
    }
}

/// Like [`rounded_time`], but never less than the value, which so stays an upper bound.
pub(super) fn rounded_bound(microseconds: u64) -> String {
    let step = match microseconds {
        0..=10_000 => MILLISECOND / 10,
        10_001..=1_000_000 => MILLISECOND,
        1_000_001..=10_000_000 => SECOND / 100,
        _ => SECOND / 10,
    };
    rounded_time(microseconds.next_multiple_of(step))
}

/// The time of one trial: `14.2 ms`, `2.710 s`.
#[must_use]
pub fn exact_time(microseconds: u64) -> String {
    if microseconds < SECOND {
        decimal(microseconds, MILLISECOND, 1) + " ms"
    } else {
        decimal(microseconds, SECOND, 3) + " s"
    }
}

/// The time of many trials together: `12.5 s`, `88 min`, `5.3 h`.
pub(super) fn long_time(microseconds: u64) -> String {
    const MINUTE: u64 = 60 * SECOND;
    match microseconds / MINUTE {
        0..5 => rounded_time(microseconds),
        5..180 => decimal(microseconds, MINUTE, 0) + " min",
        _ => decimal(microseconds, 60 * MINUTE, 1) + " h",
    }
}

/// Microseconds as milliseconds, without loss.
pub(super) fn milliseconds(microseconds: u64) -> String {
    decimal(microseconds, MILLISECOND, 3)
}

/// A value in a larger unit, rounded to so many places.
fn decimal(value: u64, unit: u64, positions: u32) -> String {
    let scale = 10_u64.pow(positions);
    let step = unit / scale;
    let steps = (value + step / 2) / step;
    if positions == 0 {
        return steps.to_string();
    }
    format!("{}.{:0width$}", steps / scale, steps % scale, width = positions as usize)
}

/// The words on the timeline's bracket.
#[must_use]
pub fn bracket_label(bracket: Bracket, language: Language) -> String {
    let time = exact_time(bracket.period.length().0);
    match bracket.kind {
        BracketKind::Failover => text!(language, "bracket-failover", time = time),
        BracketKind::Stuck => text!(language, "bracket-stuck", time = time),
        BracketKind::Write => text!(language, "bracket-write", time = time),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rounding_carries_into_the_next_unit() {
        let times = [0, 2_850, 9_950, 999_499, 999_500, 1_325_000, 9_995_000];
        let texts = ["0.0 ms", "2.9 ms", "10 ms", "999 ms", "1.00 s", "1.33 s", "10.0 s"];
        assert_eq!(times.map(rounded_time), texts);
        let bounds = [2_801, 9_901, 10_001, 999_001, 1_320_000, 1_320_001, 9_990_001, 10_000_001];
        let texts = ["2.9 ms", "10 ms", "11 ms", "1.00 s", "1.32 s", "1.33 s", "10.0 s", "10.1 s"];
        assert_eq!(bounds.map(rounded_bound), texts);
        assert_eq!([999, 1_000, 1_002_030].map(grouped), ["999", "1,000", "1,002,030"]);
        assert_eq!(milliseconds(1_000_007), "1000.007");
    }
}
