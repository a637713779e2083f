//! Dates in the words of a line, as loggers write them.

use crate::text::scan::Value;
use crate::text::stamp::{Cycle, Stamp, Written, day, days, time_of_day};
use crate::text::words::has_digit;
use alloc::vec::Vec;
use core::ops::Range;

/// The months as dates name them.
const MONTHS: [&str; 12] =
    ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
/// The year for dates without one: a leap year, so that every day exists.
const SOME_YEAR: u64 = 1972;

/// A timestamp, with the range of its words.
pub(crate) struct Date {
    words: Range<usize>,
    time: Written,
    has_year: bool,
    is_of_glog: bool,
}

/// A month, a day, and an optional year.
type Day = (u64, u64, Option<u64>);

impl Date {
    /// The most words up to the time of day.
    const MAX_WORDS: usize = 7;

    /// The timestamp among the first words of a line.
    pub(crate) fn of_line(line: &str) -> Option<Written> {
        Written::at_start(line).or_else(|| {
            let words: Vec<&str> = line.split_whitespace().take(Self::MAX_WORDS).collect();
            Self::find(&words).map(|date| date.time)
        })
    }

    /// True if a text has a time of day, and not only a number that could be a time.
    pub(crate) fn is_in(text: &str) -> bool {
        text.contains(':') && Self::of_line(text).is_some()
    }

    /// The byte range of a line's timestamp.
    pub(crate) fn range(line: &str) -> Range<usize> {
        let words: Vec<&str> = line.split_whitespace().take(Self::MAX_WORDS + 3).collect();
        let is_clock = |word: &str| {
            let points = word.bytes().filter(|byte| *byte == b'.').count();
            word.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.') && points < 2
        };
        if let Some(first) = words.first().filter(|first| is_clock(first) && first.len() >= 6) {
            let begins = first.as_ptr() as usize - line.as_ptr() as usize;
            return begins..begins + first.len();
        }

        let place = |word: &str| word.as_ptr() as usize - line.as_ptr() as usize;
        // Another cell of a table may follow in the same word.
        let end = |word: &str| {
            let ends = |(at, character): &(usize, char)| {
                let digit = word.as_bytes().get(at + 1).is_some_and(u8::is_ascii_digit);
                let is_next_field =
                    *character == '[' && word[..*at].ends_with(']') && has_digit(&word[..*at]);
                *at > 0
                    && (matches!(character, '"' | ';' | '|')
                        || *character == ',' && !digit
                        || is_next_field)
            };
            place(word) + word.char_indices().find(ends).map_or(word.len(), |(at, _)| at)
        };

        // `[WARN][2026-01-02`.
        let start = |word: &str| {
            let prefix =
                word.split(|character: char| character.is_ascii_digit()).next().unwrap_or_default();
            place(word) + prefix.rfind("][").map_or(0, |at| at + 1)
        };

        match words.get(Self::place(&words)) {
            Some([first, .., last]) => start(first)..end(last),
            Some([one]) => start(one)..end(one).max(start(one)),
            Some([]) | None => 0..0,
        }
    }

    /// The first time of day in these words, with the words before it that say its day.
    fn find(words: &[&str]) -> Option<Self> {
        words.iter().enumerate().find_map(|(place, word)| {
            // Also behind a prefix, as in `raft2026/01/02 12:00:00`.
            let text = word.trim_start_matches(|letter: char| !letter.is_ascii_digit());
            if let Some((days, rest)) = day(text) {
                let next = words.get(place + 1).copied().unwrap_or_default();
                let (time, end) = if rest.is_empty() { (next, 2) } else { (rest, 1) };
                let time = Written::Seconds(time_of_day(time)?.0.on(days));
                let words = place..place + end;
                return Some(Self { words, time, has_year: true, is_of_glog: false });
            }

            let half = words.get(place + 1).copied().unwrap_or_default();
            let time = |text| Some(time_of_day(text)?.0.in_half(half));
            time(text).map(|time| Self::with_day(words, place, "", time)).or_else(|| {
                let (day, rest) = text.split_once(':')?;
                Some(Self::with_day(words, place, day, time(rest)?))
            })
        })
    }

    /// Completes the time of day at this position with a day from the same word (`own`), or from those before it.
    fn with_day(words: &[&str], place: usize, own: &str, time: Stamp) -> Self {
        let before = |back: usize| place.checked_sub(back).map_or("", |place| words[place]);
        let one = before(1);
        let two = before(2);
        let in_two = || month(two).zip(number(one)).or_else(|| month(one).zip(number(two)));

        // `back` is the number of earlier words that belong to the date.
        let (back, day, is_of_glog) = if let Some(day) = in_word(own) {
            (0, Some(day), false)
        } else if let Some(day) = in_word(one) {
            (1, Some(day), false)
        } else if let Some(day) = of_glog(one) {
            (1, Some(day), true)
        } else if let Some((month, day)) = in_two() {
            (2, Some((month, day, None)), false)
        } else {
            (0, None, false)
        };

        let date = |(month, day, year): Day| {
            let stamp = time.on(days(year.unwrap_or(SOME_YEAR), month, day)?);
            Some(year.map_or(Written::Again(stamp, Cycle::Year), |_| Written::Seconds(stamp)))
        };
        Self {
            words: place - back..place + 1,
            time: day.and_then(date).unwrap_or(Written::Again(time, Cycle::Day)),
            has_year: day.is_none_or(|(_, _, year)| year.is_some()),
            is_of_glog,
        }
    }

    /// The range of the words of a line's timestamp, including a zone or a thread after it.
    pub(crate) fn place(line: &[&str]) -> Range<usize> {
        let Some(date) = Self::find(line.get(..Self::MAX_WORDS).unwrap_or(line)) else {
            return 0..0;
        };

        let at = |place: usize| line.get(place).copied().unwrap_or_default();
        let is_number = |word: &str| word.bytes().all(|digit| digit.is_ascii_digit());
        let is_year = |place: &usize| at(*place).len() == 4 && is_number(at(*place));
        let end = date.words.end;
        let zone = at(end).strip_prefix(['+', '-']).map(|zone| zone.trim_end_matches(']'));

        let more = if date.is_of_glog {
            // The number of a thread.
            usize::from(is_number(at(end)))
        } else if ["AM", "PM"].iter().any(|half| at(end).eq_ignore_ascii_case(half)) {
            1
        } else if date.has_year {
            usize::from(zone.is_some_and(|zone| zone.len() == 4 && is_number(zone)))
        } else {
            // `2026` or `UTC 2026`.
            [end, end + 1].iter().position(is_year).map_or(0, |place| place + 1)
        };
        date.words.start..end + more
    }
}

/// The day of `02-Jan-2026`, `02/Jan/2026`, `1/2/2026` or `02.01.2026`.
fn in_word(word: &str) -> Option<Day> {
    let word = word.trim_end_matches(',');
    let mut parts = word.split(['-', '/', '.']);
    let one = parts.next()?;
    let two = parts.next()?;
    let year = number(parts.next()?);
    if let Some(month) = month(two) {
        return Some((month, number(one)?, year));
    }

    // With dots the day comes first, and with slashes the month, unless there is no such month.
    let one = number(one)?;
    let two = number(two)?;
    let day_first = word.contains('.') || one > 12;
    let (month, day) = if day_first { (two, one) } else { (one, two) };
    Some((month, day, year.filter(|year| *year >= 1970)))
}

/// The day of `I0102`, `I260102` or `I20260102`: the level, the year, the month and the day.
fn of_glog(word: &str) -> Option<Day> {
    let day = word.strip_prefix(['I', 'W', 'E', 'F', 'D', 'V'])?;
    let (year, day) = day.split_at_checked(day.len().checked_sub(4)?)?;
    let year = match year.len() {
        0 => None,
        2 => Some(2_000 + number(year)?),
        4 => Some(number(year)?),
        _ => return None,
    };
    Some((number(day.get(..2)?)?, number(day.get(2..)?)?, year))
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
    let place = MONTHS.iter().position(|month| name.eq_ignore_ascii_case(month))?;
    Some(place as u64 + 1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::stamp::Unit;

    #[test]
    fn a_time_and_its_day_are_found_in_the_first_words() {
        let seconds = |line| match Date::of_line(line) {
            Some(Written::Seconds(stamp) | Written::Again(stamp, _)) => {
                stamp.microseconds(Unit::Seconds) / 1_000_000
            }
            Some(Written::Number(_)) | None => 0,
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
