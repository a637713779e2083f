//! Times as programs write them, and the unit that they count in.

use crate::text::calendar::{NumericDate, civil, days};
use crate::text::scan::Value;
use alloc::string::String;

/// The number in a timestamp: whole units, and billionths of one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Stamp {
    whole: u64,
    billionths: u32,
}

/// A time as a line writes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Timestamp {
    /// A number, whose unit the line does not say.
    Number(Stamp),
    /// Seconds: a date, or a number with its unit.
    Seconds(Stamp),
    /// The seconds of a timestamp without a day or a year, which repeats in this cycle.
    Cyclic(Stamp, Cycle),
    /// The time of day on a date whose order the whole file decides.
    Numeric(Stamp, NumericDate),
    /// A day or a time that does not exist, such as 31 February.
    Impossible,
}

/// The least number that is taken for a Unix timestamp in milliseconds. It is a day in 1973.
const MIN_UNIX_MILLISECONDS: u64 = 100_000_000_000;

/// The seconds of a day.
pub(crate) const DAY: u64 = 86_400;

/// The period with which an incomplete date repeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cycle {
    Day,
    /// A leap year.
    Year,
}

impl Cycle {
    pub(crate) const fn microseconds(self) -> i64 {
        let days = match self {
            Self::Day => 1,
            Self::Year => 366,
        };
        days * DAY as i64 * 1_000_000
    }
}

/// The unit in which a file counts time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Seconds.
    Seconds,
    /// Thousandths of a second.
    Milliseconds,
    /// Millionths of a second.
    Microseconds,
    /// Billionths of a second.
    Nanoseconds,
}

impl Unit {
    /// All of them, the longest first.
    pub const ALL: [Self; 4] =
        [Self::Seconds, Self::Milliseconds, Self::Microseconds, Self::Nanoseconds];

    /// The symbol: `ms`.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Seconds => "s",
            Self::Milliseconds => "ms",
            Self::Microseconds => "us",
            Self::Nanoseconds => "ns",
        }
    }

    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|unit| unit.id() == name)
    }

    /// The unit that the name of a field ends with: `t_us`.
    pub(crate) fn of_name(name: &str) -> Option<Self> {
        name.rsplit_once('_').and_then(|(_, end)| Self::named(end))
    }

    const fn nanoseconds(self) -> u64 {
        match self {
            Self::Seconds => 1_000_000_000,
            Self::Milliseconds => 1_000_000,
            Self::Microseconds => 1_000,
            Self::Nanoseconds => 1,
        }
    }

    /// The unit of a Unix timestamp, by its size.
    pub(crate) fn of_unix(stamp: Stamp) -> Self {
        let has_fractions = false;
        Self::of(stamp, stamp, 1, has_fractions)
    }

    /// Guesses the unit of `count` timestamps between `min` and `max`.
    ///
    /// A Unix timestamp shows it by its size. Others count milliseconds, unless a cluster would then
    /// change only every twenty seconds, or in fractions of a fifth of a millisecond.
    pub(crate) fn of(min: Stamp, max: Stamp, count: u64, has_fractions: bool) -> Self {
        const SINCE_1970: [(u64, Unit); 3] = [
            (100_000_000_000_000_000, Unit::Nanoseconds),
            (100_000_000_000_000, Unit::Microseconds),
            (MIN_UNIX_MILLISECONDS, Unit::Milliseconds),
        ];
        if let Some((_, unit)) = SINCE_1970.into_iter().find(|(from, _)| min.whole >= *from) {
            return unit;
        }

        // These are Unix seconds, unless they span so much that they are a counter in a finer unit.
        let length = max.whole - min.whole;
        if min.whole >= 1_000_000_000 && length < min.whole / 100 {
            return Self::Seconds;
        }

        // As milliseconds, the lines would average less than 0.2 ms apart.
        if has_fractions && length * 5 < count {
            return Self::Seconds;
        }

        // The unit is the coarsest in which the lines average less than 20 seconds apart.
        let mean_interval = length / count.max(1);
        match mean_interval {
            ..20_000 => Self::Milliseconds,
            20_000..20_000_000 => Self::Microseconds,
            _ => Self::Nanoseconds,
        }
    }
}

impl Stamp {
    fn nanoseconds(self, unit: Unit) -> u128 {
        let unit = u128::from(unit.nanoseconds());
        u128::from(self.whole) * unit + u128::from(self.billionths) * unit / 1_000_000_000
    }

    /// The whole microseconds, if it counts in `unit`.
    pub(crate) fn microseconds(self, unit: Unit) -> i64 {
        // The bound leaves room to add and subtract times.
        (self.nanoseconds(unit) / 1_000).min(1 << 58) as i64
    }

    /// The same time in seconds, if it counts in `unit`.
    fn in_seconds(self, unit: Unit) -> Self {
        let nanoseconds = self.nanoseconds(unit);
        let whole = u64::try_from(nanoseconds / 1_000_000_000).unwrap_or(u64::MAX);
        Self { whole, billionths: (nanoseconds % 1_000_000_000) as u32 }
    }

    /// The seconds since 1970 of this time of day, so many days later.
    pub(crate) const fn on(self, day: u64) -> Self {
        Self { whole: day * 86_400 + self.whole, billionths: self.billionths }
    }

    /// The days since 1970 of these seconds.
    pub(crate) const fn day(self) -> u64 {
        self.whole / DAY
    }

    /// The same time of day, at most 18 hours before the Unix time `next` and 6 hours after it.
    pub(crate) fn on_day_of(self, next: Self) -> Self {
        let time = Self { whole: self.whole % DAY, ..self };
        time.on((next.whole.min(1 << 40) + DAY / 4 - time.whole) / DAY)
    }

    /// The same time of day, if `AM` or `PM` follows: `11:59:59 PM` is a second before midnight, and
    /// `12:00:00 AM` is midnight.
    pub(crate) fn with_am_pm(self, rest: &str) -> Self {
        let hour = self.whole / 3_600;
        let whole = match rest.trim_start().as_bytes() {
            [b'P' | b'p', b'M' | b'm', ..] if hour < 12 => self.whole + DAY / 2,
            [b'A' | b'a', b'M' | b'm', ..] if hour == 12 => self.whole - DAY / 2,
            _ => self.whole,
        };
        Self { whole, ..self }
    }

    /// True if a clock that showed `before` must have begun anew.
    pub(crate) fn is_far_below(self, before: Self) -> bool {
        self.whole < before.whole / 2
    }

    /// A number of units.
    pub(crate) const fn whole(whole: u64) -> Self {
        Self { whole, billionths: 0 }
    }

    /// True if this number is large enough to be a Unix timestamp.
    pub(crate) const fn is_unix(self) -> bool {
        self.whole >= 1_000_000_000
    }

    pub(crate) const fn has_fraction(self) -> bool {
        self.billionths != 0
    }

    /// The number at the beginning of this text, and the rest.
    fn read(text: &str) -> Option<(Self, &str)> {
        let (whole, rest) = split_digits(text);
        let whole = Value(whole).number()?;
        let Some(after) = rest.strip_prefix(['.', ',']) else {
            return Some((Self::whole(whole), rest));
        };

        let (fraction, rest) = split_digits(after);
        let nine_digits = fraction.bytes().chain(core::iter::repeat(b'0')).take(9);
        let billionths = nine_digits.fold(0, |sum, digit| sum * 10 + u32::from(digit - b'0'));
        Some((Self { whole, billionths }, rest))
    }
}

impl Timestamp {
    /// This time of a journal, in the zone in which a program writes its own. `outer` and `inner` are the two times
    /// of one of that program's lines.
    pub(crate) fn in_zone_of(self, outer: Self, inner: Self) -> Self {
        /// The difference between two zones is a multiple of this.
        const QUARTER_HOUR: u64 = 900;
        /// The furthest that a journal's zone is taken to be behind the program's. One at −11:00 looks like +13:00.
        const MAX_BEHIND: u64 = 42 * QUARTER_HOUR;

        let Some((outer, inner)) = outer.time_of_day().zip(inner.time_of_day()) else {
            return self;
        };
        let difference = DAY + inner - outer;
        let behind = (difference + QUARTER_HOUR / 2) / QUARTER_HOUR * QUARTER_HOUR % DAY;

        let shift = |stamp: Stamp| {
            let whole = stamp.whole.saturating_add(behind);
            let is_ahead = behind > MAX_BEHIND;
            Stamp { whole: if is_ahead { whole.saturating_sub(DAY) } else { whole }, ..stamp }
        };
        match self {
            Self::Number(_) | Self::Numeric(..) | Self::Impossible => self,
            Self::Seconds(stamp) => Self::Seconds(shift(stamp)),
            Self::Cyclic(stamp, Cycle::Year) => Self::Cyclic(shift(stamp), Cycle::Year),
            Self::Cyclic(stamp, Cycle::Day) => {
                Self::Cyclic(Stamp { whole: (stamp.whole + behind) % DAY, ..stamp }, Cycle::Day)
            }
        }
    }

    /// The whole seconds since midnight; none for a number without a unit.
    const fn time_of_day(self) -> Option<u64> {
        match self {
            Self::Number(_) | Self::Impossible => None,
            Self::Seconds(stamp) | Self::Cyclic(stamp, _) | Self::Numeric(stamp, _) => {
                Some(stamp.whole % DAY)
            }
        }
    }

    /// The same in seconds, if it is a number of this unit.
    pub(crate) fn counted_in(self, unit: Option<Unit>) -> Self {
        match (self, unit) {
            (Self::Number(stamp), Some(unit)) => Self::Seconds(stamp.in_seconds(unit)),
            (
                Self::Number(_)
                | Self::Seconds(_)
                | Self::Cyclic(..)
                | Self::Numeric(..)
                | Self::Impossible,
                _,
            ) => self,
        }
    }

    /// The time that this text is: `711`, `0.711`, `711ms`, `12:00:00.711`, `2026-01-02T12:00:00Z`.
    pub(crate) fn read(text: &str) -> Option<Self> {
        let text = text.trim();
        let (stamp, rest) = Stamp::read(text)?;
        if rest.is_empty() {
            return Some(Self::Number(stamp));
        }
        if let Some(unit) = Unit::named(if rest == "µs" { "us" } else { rest }) {
            return Some(Self::Seconds(stamp.in_seconds(unit)));
        }

        match text.as_bytes().get(4) {
            Some(b'-' | b'/') => date(text).map(|(stamp, _)| Self::Seconds(stamp)),
            _ => time_of_day(text).map(|(stamp, _)| Self::Cyclic(stamp, Cycle::Day)),
        }
    }

    /// The timestamp at the start of a line.
    pub(crate) fn at_start(line: &str) -> Option<Self> {
        let line = line.trim_start_matches(['[', ' ']);
        if matches!(line.as_bytes().get(4), Some(b'-' | b'/')) {
            return date(line).map(|(stamp, _)| Self::Seconds(stamp));
        }
        if let Some((stamp, _)) = time_of_day(line) {
            return Some(Self::Cyclic(stamp, Cycle::Day));
        }

        // A short bare number is often not a time. One with a fraction or a unit is.
        let word = line.split([' ', ']']).next()?;
        let time = Self::read(word)?;
        let has_fraction = word.contains('.') && !word.ends_with('.');
        let is_short_number = matches!(time, Self::Number(_)) && !has_fraction && word.len() < 6;
        if is_short_number { None } else { Some(time) }
    }
}

/// Splits a text after its leading digits.
fn split_digits(text: &str) -> (&str, &str) {
    text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
}

/// Formats a Unix timestamp in milliseconds or a finer unit as a date; none for a smaller number.
pub(crate) fn unix_date(number: u64) -> Option<String> {
    if number < MIN_UNIX_MILLISECONDS {
        return None;
    }
    let stamp = Stamp::whole(number);
    let Stamp { whole, billionths } = stamp.in_seconds(Unit::of_unix(stamp));

    let (year, month, day) = civil(whole / DAY);
    let time = whole % DAY;
    let hour = time / 3_600;
    let minute = time / 60 % 60;
    let second = time % 60;
    let micros = billionths / 1_000;
    Some(alloc::format!(
        "{year}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}.{micros:06}Z"
    ))
}

/// The days from 1970 to `2026-01-02` or `2026/01/02`, and what follows.
pub(crate) fn day(text: &str) -> Option<(u64, &str)> {
    let part = |from: usize, to: usize| Value(text.get(from..to)?).number();
    let days = days(part(0, 4)?, part(5, 7)?, part(8, 10)?)?;
    Some((days, text.get(10..)?.trim_start_matches(['T', 't', ' ', '-'])))
}

/// The seconds since 1970 of `2026-01-02T12:00:00.711+09:00` or `2026/01/02 12:00:00`, and the rest.
#[inline(never)]
fn date(text: &str) -> Option<(Stamp, &str)> {
    let (days, rest) = day(text)?;
    let (time, rest) = time_of_day(rest)?;
    let seconds = days * 86_400 + time.whole;

    let whole = match rest.split_at_checked(1) {
        Some(("+", after)) => seconds.saturating_sub(zone_seconds(after).unwrap_or(0)),
        Some(("-", after)) => seconds + zone_seconds(after).unwrap_or(0),
        Some(_) | None => seconds,
    };
    Some((Stamp { whole, ..time }, rest))
}

/// The seconds of a time zone's offset without its sign: `09:00` or `0900`.
fn zone_seconds(zone: &str) -> Option<u64> {
    let (hours, rest) = zone.split_at_checked(2)?;
    let minutes = rest.trim_start_matches(':').get(..2)?;
    Some(Value(hours).number()? * 3_600 + Value(minutes).number()? * 60)
}

/// The seconds of `12:00:00.711`, and the rest.
#[inline(never)]
pub(crate) fn time_of_day(text: &str) -> Option<(Stamp, &str)> {
    let (hours, rest) = Stamp::read(text)?;
    let (minutes, rest) = Stamp::read(rest.strip_prefix(':')?)?;
    let (seconds, rest) = Stamp::read(rest.strip_prefix(':')?)?;
    if hours.whole > 24 || minutes.whole > 59 || seconds.whole > 60 {
        return None;
    }

    let whole = hours.whole * 3_600 + minutes.whole * 60 + seconds.whole;
    Some((Stamp { whole, ..seconds }.with_am_pm(rest), rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn seconds(text: &str) -> Option<i64> {
        match Timestamp::read(text)? {
            Timestamp::Seconds(stamp) | Timestamp::Cyclic(stamp, _) => {
                Some(stamp.microseconds(Unit::Seconds))
            }
            Timestamp::Number(_) | Timestamp::Numeric(..) | Timestamp::Impossible => None,
        }
    }

    #[test]
    fn dates_are_seconds_since_1970() {
        assert_eq!(seconds("1970-01-01T00:00:00Z"), Some(0));
        assert_eq!(seconds("2026-01-02T12:00:00.711Z"), Some(1_767_355_200_711_000));
        assert_eq!(seconds("2026/01/02 12:00:00.711"), Some(1_767_355_200_711_000));
        assert_eq!(seconds("2026-01-02T21:00:00.711+09:00"), Some(1_767_355_200_711_000));
        assert_eq!(seconds("2026-01-02T21:00:00.711+0900"), Some(1_767_355_200_711_000));
        assert_eq!(seconds("2024-02-29 00:00:00"), Some(1_709_164_800_000_000));
        for no_time in
            ["2026-13-02T12:00:00Z", "2026-01-02", "12:60:00", "x", "", "2026-01-02T99:00:00"]
        {
            assert_eq!(Timestamp::read(no_time), None, "{no_time}");
        }
    }

    #[test]
    fn a_number_may_name_its_unit() {
        for text in ["0.711s", "711ms", "711000us", "711000µs", "711000000ns"] {
            assert_eq!(seconds(text), Some(711_000), "{text}");
        }
        assert_eq!(Timestamp::read("711"), Some(Timestamp::Number(Stamp::whole(711))));
    }

    #[test]
    fn a_time_at_the_beginning_of_a_line_is_found() {
        let micros = |line| match Timestamp::at_start(line) {
            Some(Timestamp::Seconds(stamp) | Timestamp::Cyclic(stamp, _)) => {
                Some(stamp.microseconds(Unit::Seconds))
            }
            Some(Timestamp::Number(_) | Timestamp::Numeric(..) | Timestamp::Impossible) | None => {
                None
            }
        };
        assert_eq!(micros("2026/01/02 12:00:00 S1 leads"), Some(1_767_355_200_000_000));
        assert_eq!(micros("[12:00:00.5] S1 leads"), Some(43_200_500_000));
        assert_eq!(micros("11:59:59 PM S1 leads"), Some(86_399_000_000));
        assert_eq!(micros("12:00:01 am S1 leads"), Some(1_000_000));
        assert_eq!(micros("711ms S1 leads"), Some(711_000));
        assert_eq!(Timestamp::at_start("1 became leader"), None);
        assert!(matches!(Timestamp::at_start("0.711 S1 leads"), Some(Timestamp::Number(_))));
    }

    #[test]
    fn the_unit_is_inferred_from_the_size_of_the_numbers_and_by_their_distance() {
        let unit = |min, max, count| Unit::of(Stamp::whole(min), Stamp::whole(max), count, false);
        assert_eq!(unit(1_767_355_200, 1_767_355_260, 100), Unit::Seconds);
        assert_eq!(unit(1_767_355_200_000, 1_767_355_260_000, 100), Unit::Milliseconds);
        assert_eq!(unit(1_767_355_200_000_000, 1_767_355_260_000_000, 100), Unit::Microseconds);
        assert_eq!(
            unit(1_767_355_200_000_000_000, 1_767_355_260_000_000_000, 100),
            Unit::Nanoseconds
        );
        assert_eq!(unit(0, 20_000, 50), Unit::Milliseconds);
        assert_eq!(unit(0, 20_000_000, 50), Unit::Microseconds);
        assert_eq!(unit(0, 20_000_000_000, 50), Unit::Nanoseconds);
        assert_eq!(Unit::of(Stamp::whole(0), Stamp::whole(9), 50, true), Unit::Seconds);
        assert_eq!(Unit::of(Stamp::whole(0), Stamp::whole(90), 50, true), Unit::Milliseconds);
        assert_eq!(unit(5, 5, 1), Unit::Milliseconds);
    }
}
