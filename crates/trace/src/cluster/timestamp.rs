//! The timestamp of a line, as it is written.

use crate::cluster::trace::Trace;
use crate::line::prose::is_term;
use crate::text::date::Date;
use crate::text::field::Field;
use crate::text::stamp::Written;

impl Trace {
    /// The part of a line that is its timestamp.
    pub(crate) fn written_time(&self, line: u32) -> Option<&str> {
        let text = self.line(line);
        let date = text[Date::range(text)].trim_matches(['[', ']', ',', ':', '"']);
        // Old etcd prints `raft2026/01/02`.
        let date = date.strip_prefix("raft").unwrap_or(date);

        let field = || {
            let field = &text[self.place_of(line, Field::Time)?];
            let value = |at: usize| field[at..].trim_matches(['"', '\'', ' ', '{', '}']);
            let starts =
                core::iter::once(0).chain(field.match_indices([':', '=']).map(|(at, _)| at + 1));
            starts
                .take(3)
                .map(value)
                .find(|value| Written::read(value).is_some() && !is_term(text, value))
        };
        let first = text.trim_start_matches(['[', ' ']).split([' ', ']']).next();
        let leading = if Written::at_start(text).is_some() { first } else { None };

        // In JSON, the word that has the time may begin with the last word of a message.
        if let Some(field) = text.contains("{\"").then(field).flatten() {
            return Some(field);
        }

        let is_plain = date.contains(|character: char| character.is_ascii_digit())
            && !date.contains(['"', '{', '=']);
        // glog puts the number of a thread behind the time.
        let has_thread = date.starts_with(['I', 'W', 'E', 'D'])
            && date[1..].starts_with(|character: char| character.is_ascii_digit());
        let thread = date.rsplit_once(' ').filter(|(_, last)| has_thread && !last.contains(':'));
        let date = thread.map_or(date, |(date, _)| date.trim_end());
        if is_plain { Some(date) } else { field().or(leading) }
    }
}
