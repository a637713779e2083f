//! Time in whole microseconds.

use core::fmt;
use core::ops::Add;

/// A moment, in microseconds since the world began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Time(pub u64);

/// A length of time, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Duration(pub u64);

/// A range of durations, both ends included, from which one is drawn each time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct DurationRange {
    /// The shortest.
    pub min: Duration,
    /// The longest.
    pub max: Duration,
}

impl Time {
    /// The start of the world.
    pub const ZERO: Self = Self(0);

    /// No moment that a clock will show.
    pub const NEVER: Self = Self(u64::MAX);

    /// The moment `ms` milliseconds after the start.
    #[must_use]
    pub const fn ms(ms: u64) -> Self {
        Self(ms.saturating_mul(1_000))
    }

    /// The time since `earlier`; zero if that is later.
    #[must_use]
    pub const fn since(self, earlier: Self) -> Duration {
        Duration(self.0.saturating_sub(earlier.0))
    }
}

impl Duration {
    /// No time at all.
    pub const ZERO: Self = Self(0);

    /// A duration of `ms` milliseconds.
    #[must_use]
    pub const fn ms(ms: u64) -> Self {
        Self(ms.saturating_mul(1_000))
    }
}

impl DurationRange {
    /// From `min` to `max` milliseconds.
    #[must_use]
    pub const fn ms(min: u64, max: u64) -> Self {
        Self { min: Duration::ms(min), max: Duration::ms(max) }
    }

    /// Always the same.
    #[must_use]
    pub const fn fixed(duration: Duration) -> Self {
        Self { min: duration, max: duration }
    }
}

impl Add<Duration> for Time {
    type Output = Self;

    fn add(self, duration: Duration) -> Self {
        Self(self.0.saturating_add(duration.0))
    }
}

/// As the user writes it: `400ms`, `1.5s`, `250us`.
impl fmt::Display for Duration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (unit, name) = match self.0 {
            0..1_000 => (1, "us"),
            1_000..1_000_000 => (1_000, "ms"),
            _ => (1_000_000, "s"),
        };
        write!(f, "{}", self.0 / unit)?;
        let mut rest = self.0 % unit;
        if rest != 0 {
            f.write_str(".")?;
        }
        let mut digit = unit / 10;
        while rest != 0 {
            write!(f, "{}", rest / digit)?;
            rest %= digit;
            digit = (digit / 10).max(1);
        }
        f.write_str(name)
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Duration(self.0).fmt(f)
    }
}

/// `10ms..20ms`, or `10ms` where both ends are the same.
impl fmt::Display for DurationRange {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.min == self.max { self.min.fmt(f) } else { write!(f, "{}..{}", self.min, self.max) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::string::ToString;

    #[test]
    fn a_duration_is_written_in_the_largest_unit_that_it_fills_and_loses_nothing() {
        let written = |micros| Duration(micros).to_string();
        assert_eq!(written(0), "0us");
        assert_eq!(written(999), "999us");
        assert_eq!(written(1_000), "1ms");
        assert_eq!(written(1_050), "1.05ms");
        assert_eq!(written(400_000), "400ms");
        assert_eq!(written(1_900_000), "1.9s");
        assert_eq!(written(61_000_001), "61.000001s");
    }
}
