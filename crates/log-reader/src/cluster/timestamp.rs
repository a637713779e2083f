//! The timestamp of a line, as it is written.

use crate::cluster::trace::Trace;
use crate::line::prose::is_term;
use crate::text::date::Date;
use crate::text::field::Field;
use crate::text::stamp::{Timestamp, Unit};
use crate::text::words::has_digit;

impl Trace {
    /// The part of a line that is its timestamp.
    #[must_use]
    pub fn timestamp(&self, line: u32) -> Option<&str> {
        let text = self.line(line);

        // In JSON, the word that has the time may begin with the last word of a message.
        if text.contains("{\"")
            && let Some(time) = self.time_field(line)
        {
            return Some(time);
        }
        date_outside_fields(text).or_else(|| self.time_field(line)).or_else(|| leading_time(text))
    }

    /// True if a line's time counts in seconds, and has no fraction.
    #[must_use]
    pub fn has_second_precision(&self, line: u32) -> bool {
        let Some(written) = self.timestamp(line) else { return false };
        if !written.contains(':') {
            return self.unit() == Some(Unit::Seconds) && !written.contains('.');
        }

        // After a journal's whole seconds, the program may write a precise time, which then counts.
        let has_fraction = |text: &[u8]| {
            matches!(text, [b':', b'0'..=b'5', b'0'..=b'9', b'.' | b',', b'0'..=b'9'])
        };
        !self.line(line).as_bytes().windows(5).any(has_fraction)
    }

    /// The value of a line's time field. It follows up to two names, as in `"t":{"$date":"…"}`.
    fn time_field(&self, line: u32) -> Option<&str> {
        let text = self.line(line);
        let field = &text[self.field_range(line, Field::Time)?];

        let after_names = field.match_indices([':', '=']).map(|(at, _)| at + 1).take(2);
        for start in core::iter::once(0).chain(after_names) {
            let value = field[start..].trim_matches(['"', '\'', ' ', '{', '}']);
            let has_name = value.contains(['"', '=']) || Date::range(value).start > 0;
            if !has_name && Date::of_field(value).is_some() && !is_term(text, value) {
                return Some(value);
            }
        }
        None
    }
}

/// The date among the first words of a line, unless it is a part of a field.
fn date_outside_fields(line: &str) -> Option<&str> {
    let date = line[Date::range(line)].trim_matches(['[', ']', ',', ':', '"']);
    // Old etcd prints `raft2026/01/02`.
    let date = date.strip_prefix("raft").unwrap_or(date);
    if !has_digit(date) || date.contains(['"', '{', '=']) {
        return None;
    }

    // glog puts the number of a thread after the time.
    let is_glog = matches!(date.as_bytes(), [b'I' | b'W' | b'E' | b'D', b'0'..=b'9', ..]);
    match date.rsplit_once(' ') {
        Some((time, thread)) if is_glog && !thread.contains(':') => Some(time.trim_end()),
        Some(_) | None => Some(date),
    }
}

/// The first word of a line, if it is a time.
fn leading_time(line: &str) -> Option<&str> {
    let first_word = line.trim_start_matches(['[', ' ']).split([' ', ']']).next();
    if Timestamp::at_start(line).is_some() { first_word } else { None }
}
