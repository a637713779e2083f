//! Dates in the words of a line, as loggers write them.

use crate::text::calendar::{NumericDate, days};
use crate::text::scan::Value;
use crate::text::stamp::{Cycle, Stamp, Timestamp, day, time_of_day};
use crate::text::words::{has_digit, offset_in};
use alloc::vec::Vec;
use core::ops::Range;

/// The months as dates name them.
const MONTHS: [&str; 12] =
    ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
/// The year for dates without one: a leap year, so that every day exists.
pub(crate) const SOME_YEAR: u64 = 1972;

/// A timestamp, with the range of its words.
pub(crate) struct Date {
    words: Range<usize>,
    time: Timestamp,
    has_year: bool,
    is_of_glog: bool,
}

/// The day of a timestamp.
#[derive(Clone, Copy)]
enum Day {
    /// A month, a day, and an optional year.
    Known(u64, u64, Option<u64>),
    Numeric(NumericDate),
}

impl Day {
    /// True if the numbers are meant as a date even if there is no such day. `1.13.2` is a version.
    fn is_clearly_date(self) -> bool {
        match self {
            Self::Known(month, day, year) => year.is_some() || (1..=12).contains(&month) && day > 0,
            Self::Numeric(date) => date.has_century(),
        }
    }
}

impl Date {
    /// The most words up to the time of day.
    const MAX_WORDS: usize = 7;
    /// The number of further words that are searched for a zone, a year or a thread.
    const MAX_SUFFIX_WORDS: usize = 3;

    /// The timestamp among the first words of a line.
    pub(crate) fn of_line(line: &str) -> Option<Timestamp> {
        Timestamp::at_start(line).or_else(|| {
            let words: Vec<&str> = line.split_whitespace().take(Self::MAX_WORDS).collect();
            Self::find(&words).map(|date| date.time)
        })
    }

    /// The timestamp that is the value of a field.
    pub(crate) fn of_field(value: &str) -> Option<Timestamp> {
        Timestamp::read(value).or_else(|| Self::of_line(value))
    }

    /// True if a text has a time of day, and not only a number that could be a time.
    pub(crate) fn is_in(text: &str) -> bool {
        text.contains(':') && Self::of_line(text).is_some()
    }

    /// The byte range of a line's timestamp; `0..0` if it has none.
    pub(crate) fn range(line: &str) -> Range<usize> {
        let words: Vec<&str> =
            line.split_whitespace().take(Self::MAX_WORDS + Self::MAX_SUFFIX_WORDS).collect();
        if let Some(first) = words.first()
            && is_plain_time(first)
        {
            let start = offset_in(line, first);
            return start..start + first.len();
        }

        let stamp = words.get(Self::word_range(&words)).unwrap_or_default();
        let (Some(first), Some(last)) = (stamp.first(), stamp.last()) else { return 0..0 };
        let start = offset_in(line, first) + start_of_stamp(first);
        let end = offset_in(line, last) + end_of_stamp(last);
        start..end.max(start)
    }

    /// The first time of day in these words, with the words before it that give its day.
    fn find(words: &[&str]) -> Option<Self> {
        (0..words.len()).find_map(|index| Self::at_word(words, index))
    }

    /// The timestamp whose time of day, or whose ISO date, is in the word at this index.
    fn at_word(words: &[&str], index: usize) -> Option<Self> {
        // The date may follow a prefix, as in `raft2026/01/02 12:00:00`.
        let text = words[index].trim_start_matches(|letter: char| !letter.is_ascii_digit());
        let next = words.get(index + 1).copied().unwrap_or_default();

        let date = day(text);
        if let Some(rest) = date.map(|(_, rest)| rest).or_else(|| after_iso_date(text)) {
            let (time, word_count) = if rest.is_empty() { (next, 2) } else { (rest, 1) };
            let time = match date.zip(time_of_day(time)) {
                Some(((days, _), (time, _))) => Timestamp::Seconds(time.on(days)),
                None if has_form_of_time(time) => Timestamp::Impossible,
                None => return None,
            };
            return Some(Self {
                words: index..index + word_count,
                time,
                has_year: true,
                is_of_glog: false,
            });
        }
        if let Some((time, _)) = time_of_day(text) {
            return Some(Self::with_day(words, index, "", time.with_am_pm(next)));
        }

        // `02/Jan/2026:12:00:00`.
        let (day, rest) = text.split_once(':')?;
        let (time, _) = time_of_day(rest)?;
        Some(Self::with_day(words, index, day, time.with_am_pm(next)))
    }

    /// Completes the time of day at this position with a day from the same word (`day_text`), or from those before it.
    fn with_day(words: &[&str], index: usize, day_text: &str, time: Stamp) -> Self {
        let [third_previous, second_previous, previous] =
            [3, 2, 1].map(|distance| index.checked_sub(distance).map_or("", |index| words[index]));

        let mut is_of_glog = false;
        let (earlier_words, day) = if let Some(day) = day_in_word(day_text) {
            (0, Some(day))
        } else if let Some(day) = day_in_word(previous) {
            (1, Some(day))
        } else if let Some(day) = day_of_glog(previous) {
            is_of_glog = true;
            (1, Some(day))
        } else if let Some(year) = year(previous)
            && let Some((month, day)) = day_in_two_words(third_previous, second_previous)
        {
            (3, Some(Day::Known(month, day, Some(year))))
        } else if let Some((month, day)) = day_in_two_words(second_previous, previous) {
            (2, Some(Day::Known(month, day, None)))
        } else {
            (0, None)
        };

        let is_date = day.is_some_and(Day::is_clearly_date);
        let undated =
            if is_date { Timestamp::Impossible } else { Timestamp::Cyclic(time, Cycle::Day) };
        let dated = day.and_then(|day| on_day(time, day));
        Self {
            words: index - earlier_words..index + 1,
            time: dated.unwrap_or(undated),
            // This is also true without a day, so that no year is sought after a bare time.
            has_year: !matches!(day, Some(Day::Known(_, _, None))),
            is_of_glog,
        }
    }

    /// The range of the words of a line's timestamp, including a zone or a thread after it.
    pub(crate) fn word_range(line: &[&str]) -> Range<usize> {
        let Some(date) = Self::find(line.get(..Self::MAX_WORDS).unwrap_or(line)) else {
            return 0..0;
        };

        let end = date.words.end;
        let next = line.get(end).copied().unwrap_or_default();
        let second_next = line.get(end + 1).copied().unwrap_or_default();

        let later_words = if date.is_of_glog {
            // The number of a thread.
            usize::from(has_only_digits(next))
        } else if ["AM", "PM"].iter().any(|half| next.eq_ignore_ascii_case(half)) {
            1
        } else if date.has_year {
            // `+0100`.
            let zone = next.strip_prefix(['+', '-']).unwrap_or_default();
            usize::from(is_four_digits(zone.trim_end_matches(']')))
        } else {
            // `2026` or `UTC 2026`.
            [next, second_next].into_iter().position(is_four_digits).map_or(0, |index| index + 1)
        };
        date.words.start..end + later_words
    }
}

/// The text after something of the form `2026-01-02` or `2026/01/02`, whether or not that day exists.
fn after_iso_date(text: &str) -> Option<&str> {
    let (date, rest) = text.split_at_checked(10)?;
    let mut parts = date.split(['-', '/']);
    let has_form = [4, 2, 2].into_iter().all(|length| {
        parts.next().is_some_and(|part| part.len() == length && has_only_digits(part))
    });
    if has_form { Some(rest.trim_start_matches(['T', 't'])) } else { None }
}

/// True for something of the form `12:00:00`, whether or not a day has that time.
fn has_form_of_time(text: &str) -> bool {
    let is_numeric = |part: &&str| part.starts_with(|it: char| it.is_ascii_digit());
    text.splitn(3, ':').filter(is_numeric).count() == 3
}

fn has_only_digits(word: &str) -> bool {
    word.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_four_digits(word: &str) -> bool {
    word.len() == 4 && has_only_digits(word)
}

/// True if the word is a number that is long enough for a timestamp, such as `1767312000.25`.
fn is_plain_time(word: &str) -> bool {
    let (whole, fraction) = word.split_once('.').unwrap_or((word, ""));
    word.len() >= 6 && has_only_digits(whole) && has_only_digits(fraction)
}

/// The offset of a timestamp in its first word, which may start with other fields: `[WARN][2026-01-02`.
fn start_of_stamp(word: &str) -> usize {
    let prefix = word.split(|character: char| character.is_ascii_digit()).next();
    prefix.unwrap_or_default().rfind("][").map_or(0, |at| at + 1)
}

/// The end of a timestamp in its last word, which may continue with another field or table cell.
fn end_of_stamp(word: &str) -> usize {
    for (at, character) in word.char_indices().skip(1) {
        let starts_next_field = match character {
            '"' | ';' | '|' => true,
            // A comma before a digit is a decimal comma.
            ',' => !word.as_bytes().get(at + 1).is_some_and(u8::is_ascii_digit),
            '[' => word[..at].ends_with(']') && has_digit(&word[..at]),
            _ => false,
        };
        if starts_next_field {
            return at;
        }
    }
    word.len()
}

/// The timestamp for a time on this day; none if the day does not exist.
fn on_day(time: Stamp, day: Day) -> Option<Timestamp> {
    match day {
        Day::Known(month, day, Some(year)) => {
            Some(Timestamp::Seconds(time.on(days(year, month, day)?)))
        }
        Day::Known(month, day, None) => {
            Some(Timestamp::Cyclic(time.on(days(SOME_YEAR, month, day)?), Cycle::Year))
        }
        Day::Numeric(date) if date.exists() => Some(Timestamp::Numeric(time, date)),
        Day::Numeric(_) => None,
    }
}

/// The month and the day of `Jan 2`, `Jan 2,` or `2 Jan`.
fn day_in_two_words(first: &str, second: &str) -> Option<(u64, u64)> {
    let first = first.trim_start_matches(['[', '"']);
    let second = second.trim_end_matches(',');
    let month_first = month(first).zip(number(second));
    month_first.or_else(|| month(second).zip(number(first)))
}

/// The year of `2026` or `2026,`.
fn year(word: &str) -> Option<u64> {
    let word = word.trim_end_matches(',');
    if is_four_digits(word) { number(word) } else { None }
}

/// The day of `02-Jan-2026`, `02/Jan/2026`, `1/2/2026` or `02.01.2026`.
fn day_in_word(word: &str) -> Option<Day> {
    let word = word.trim_end_matches(',');
    let mut parts = word.split(['-', '/', '.']);
    let one = number(parts.next()?)?;
    let two = parts.next()?;
    let three = number(parts.next()?);
    let year = three.filter(|year| *year >= 1970);
    if let Some(month) = month(two) {
        return Some(Day::Known(month, one, year));
    }

    // With dots the day comes first.
    let two = number(two)?;
    if word.contains('.') {
        return Some(Day::Known(two, one, year));
    }
    let date = NumericDate(one.try_into().ok()?, two.try_into().ok()?, three?.try_into().ok()?);
    Some(Day::Numeric(date))
}

/// The day of `I0102`, `I260102` or `I20260102`: the level, the year, the month and the day.
fn day_of_glog(word: &str) -> Option<Day> {
    let day = word.strip_prefix(['I', 'W', 'E', 'F', 'D', 'V'])?;
    let (year, day) = day.split_at_checked(day.len().checked_sub(4)?)?;
    let year = match year.len() {
        0 => None,
        2 => Some(2_000 + number(year)?),
        4 => Some(number(year)?),
        _ => return None,
    };
    Some(Day::Known(number(day.get(..2)?)?, number(day.get(2..)?)?, year))
}

fn number(word: &str) -> Option<u64> {
    Value(word.trim_start_matches('[')).number()
}

/// The number of a month by its name.
fn month(word: &str) -> Option<u64> {
    let is_name = word.bytes().all(|letter| letter.is_ascii_alphabetic());
    if !is_name {
        return None;
    }
    let name = word.get(..3)?;
    let index = MONTHS.iter().position(|month| name.eq_ignore_ascii_case(month))?;
    Some(index as u64 + 1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::stamp::Unit;

    #[test]
    fn a_time_and_its_day_are_found_in_the_first_words() {
        let seconds = |line| match Date::of_line(line) {
            Some(Timestamp::Seconds(stamp) | Timestamp::Cyclic(stamp, _)) => {
                stamp.microseconds(Unit::Seconds) / 1_000_000
            }
            Some(Timestamp::Numeric(time, date)) => {
                let day = date.days(crate::DateOrder::MonthFirst).unwrap_or_default();
                time.on(day).microseconds(Unit::Seconds) / 1_000_000
            }
            Some(Timestamp::Number(_) | Timestamp::Impossible) | None => 0,
        };
        let noon = 1_767_355_200;
        assert_eq!(seconds("2026/01/02 12:00:00 S1 leads"), noon);
        assert_eq!(seconds("raft2026/01/02 12:00:00 S1 leads"), noon);
        assert_eq!(seconds("node1  | 2026-01-02T12:00:00Z leads"), noon);
        assert_eq!(seconds("[02/Jan/2026:12:00:00 +0000] S1 leads"), noon);
        assert_eq!(seconds("I20260102 12:00:00.320000 4711 raft.cc:30] S1 leads"), noon);
        assert_eq!(seconds("I260102 12:00:00.320000 4711 raft.go:30 S1 leads"), noon);
        assert_eq!(seconds("2026.01.02 12:00:00.003265 [ 118 ] S1 leads"), noon);
        assert_eq!(seconds("1/2/2026, 12:00:00 PM S1 leads"), noon);
        assert_eq!(seconds("[02.01.2026 12:00:00] S1 leads"), noon);
        assert_eq!(
            seconds("Mar  1 00:00:09 S1 leads") - seconds("Feb 29 00:00:08 S1 leads"),
            86_401
        );
        assert_eq!(seconds("S1 leads"), 0);
    }
}
