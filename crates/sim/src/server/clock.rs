//! A server's clock, which may run faster or slower than the world's, and jump.

use crate::time::{Duration, Time};
use raft::LocalTime;

/// One server's clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clock {
    /// The time of the last change.
    since: Time,
    /// The reading at the last change.
    reading: LocalTime,
    /// The rate, in parts per million of the world's clock.
    rate_ppm: u32,
    /// The sum of all jumps, in microseconds.
    jumped: i64,
}

impl Default for Clock {
    fn default() -> Self {
        let since = Time::ZERO;
        let showed = LocalTime(0);
        Self { since, reading: showed, rate_ppm: Self::NORMAL_RATE, jumped: 0 }
    }
}

impl Clock {
    /// The rate of a clock that goes with the world's.
    pub const NORMAL_RATE: u32 = 1_000_000;
    /// The slowest, and the fastest.
    pub(crate) const RATES: (u32, u32) = (Self::NORMAL_RATE / 10, Self::NORMAL_RATE * 10);

    /// The rate, in parts per million of the world's clock.
    #[must_use]
    pub const fn rate_ppm(&self) -> u32 {
        self.rate_ppm
    }

    /// The sum of all jumps, in microseconds.
    #[must_use]
    pub const fn jumped(&self) -> i64 {
        self.jumped
    }

    /// The reading at `now`.
    #[must_use]
    pub const fn read(&self, now: Time) -> LocalTime {
        if self.rate_ppm == Self::NORMAL_RATE {
            return LocalTime(self.reading.0.saturating_add(now.since(self.since).0));
        }
        let went = times(now.since(self.since).0, self.rate_ppm, Self::NORMAL_RATE);
        LocalTime(self.reading.0.saturating_add(went.0))
    }

    /// The time until the clock has advanced by `span`: at least a microsecond, unless `span` is
    /// zero.
    #[must_use]
    pub const fn time_until(&self, duration: Duration) -> Duration {
        if self.rate_ppm == Self::NORMAL_RATE {
            return duration;
        }
        let (whole, is_more) = times(duration.0, Self::NORMAL_RATE, self.rate_ppm);
        Duration(whole + is_more as u64)
    }

    /// Changes the rate from `now` on, without a jump.
    pub(crate) fn set_rate(&mut self, rate_ppm: u32, now: Time) {
        *self = Self { since: now, reading: self.read(now), rate_ppm, ..*self };
    }

    /// Moves the clock forward or back, at most to zero.
    pub(crate) fn jump(&mut self, by: i64, now: Time) {
        let showed = LocalTime(self.read(now).0.saturating_add_signed(by));
        *self =
            Self { since: now, reading: showed, jumped: self.jumped.saturating_add(by), ..*self };
    }
}

/// `span · by / of`, and whether there is a remainder. Without 128-bit numbers, which WebAssembly
/// lacks: the remainder of a division by `of` is small enough to be multiplied.
const fn times(span: u64, by: u32, of: u32) -> (u64, bool) {
    let by = by as u64;
    let of = of as u64;
    let whole = span / of;
    let rest = span % of * by;
    (whole.wrapping_mul(by).wrapping_add(rest / of), !rest.is_multiple_of(of))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_goes_as_wider_numbers_say() {
        let spans = [0, 1, 9, 999_999, 1_000_000, 1_000_001, 123_456_789_012, u64::MAX >> 8];
        let rates = [100_000, 333_333, 999_999, 1_000_001, 7_654_321, 10_000_000];
        for (span, rate) in spans.iter().flat_map(|span| rates.map(|rate| (*span, rate))) {
            let wide = u128::from(span) * u128::from(rate);
            let (went, is_more) = times(span, rate, Clock::NORMAL_RATE);
            assert_eq!(u128::from(went), wide / 1_000_000);
            assert_eq!(is_more, wide % 1_000_000 != 0);
            let until = Clock { rate_ppm: rate, ..Clock::default() }.time_until(Duration(span));
            let parts = u128::from(span) * 1_000_000;
            assert_eq!(u128::from(until.0), parts.div_ceil(u128::from(rate)));
        }
    }
}
