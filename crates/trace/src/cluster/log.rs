//! Parses the log entries that a line lists.

use crate::cluster::entries::{Entries, Place};
use crate::text::field::Field;
use crate::text::scan::{Value, elements};
use core::ops::Range;
use raft::{Index, Term};

/// The longest stretch of entries that may be missing before those that a line names.
const MAX_MISSING: u64 = 100_000;

/// A server's log, and the text that last listed it.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownLog {
    pub(crate) place: Place,
    /// The place of the last array in the text, if it was the whole log.
    whole: Option<Range<u32>>,
}

/// An entry as a line writes it.
#[derive(Clone, Debug, Default)]
struct Element {
    index: Option<u64>,
    term: Term,
    command: Range<u32>,
}

impl KnownLog {
    /// Reads the entries at `range` in the text, the first of which has the index `from`. If the text gives only
    /// their number, returns that.
    pub(crate) fn take(
        &mut self,
        entries: &mut Entries,
        text: &str,
        range: &Range<u32>,
        from: Option<Index>,
    ) -> Option<Index> {
        let slice = |range: &Range<u32>| &text[range.start as usize..range.end as usize];
        let listed = slice(range);
        if let Some(count) = Value(listed).number() {
            return Some(Index(count));
        }

        // A program that prints its whole log mostly repeats itself, so only the new suffix is parsed.
        let same = match &self.whole {
            Some(previous) if from.is_none() => repeated_prefix(slice(previous), listed),
            Some(_) | None => None,
        };

        let (rest, mut log) = match same {
            Some(before) => (range.start as usize + before.len(), Some(self.place)),
            None => (range.start as usize + 1, None),
        };
        let rest = text[rest..range.end as usize].trim_start_matches([',', ' ']);

        let mut is_first = same.is_none();
        for value in elements(rest) {
            let element = Element::of(value, text);
            // Some keep an empty entry at index 0, so that the first real one has index 1.
            if core::mem::take(&mut is_first) {
                if element.term == Term(0) && element.index.unwrap_or(0) == 0 && from.is_none() {
                    log = Some(Place::EMPTY);
                    continue;
                }
                let first = element.index.or(from.map(|from| from.0)).unwrap_or(1);
                log = self.before(entries, Index(first));
            }
            let Some(here) = log else { break };
            log = Some(entries.append_or_adopt(here, element.term, element.command, text));
        }

        // An empty log, or nothing from an index on.
        if is_first {
            log = self.before(entries, from.unwrap_or(Index(1)));
        }
        self.place = log.unwrap_or(self.place);
        self.whole = if from.is_none() { Some(range.clone()) } else { None };
        None
    }

    /// The log up to the entry before `first`. Unknown entries get term 0.
    fn before(&self, entries: &mut Entries, first: Index) -> Option<Place> {
        let end = Index(first.0.saturating_sub(1));
        let missing = end.0.saturating_sub(entries.last(self.place).0);
        if missing > MAX_MISSING {
            return None;
        }

        entries.spare = entries.spare.checked_sub(missing as usize)?;
        let known = entries.up_to(self.place, end);
        Some((0..missing).fold(known, |log, _| entries.append(log, Term(0), 0..0, "")))
    }
}

impl Element {
    /// Reads `{"term":1,"command":"x=1"}`, `[1,"x=1"]` or `1`.
    fn of(value: Value<'_>, text: &str) -> Self {
        let place = |value: &str| {
            let from = (value.as_ptr() as usize - text.as_ptr() as usize) as u32;
            from..from + value.len() as u32
        };

        let mut element = Self::default();
        if let Some(members) = value.members() {
            let mut rank = usize::MAX;
            for (name, value) in members {
                let is = |known: &str| name.eq_ignore_ascii_case(known);
                if is("t") || Field::named(name) == Some(Field::Term) {
                    element.term = Term(value.number().unwrap_or(0));
                } else if is("index") || is("idx") {
                    element.index = value.number();
                } else if let Some(place_of_name) = COMMANDS.iter().position(|known| is(known))
                    && place_of_name < rank
                {
                    rank = place_of_name;
                    element.command = place(value.text());
                }
            }
        } else if let Some(mut parts) = value.elements() {
            element.term = Term(parts.next().and_then(Value::number).unwrap_or(0));
            element.command = parts.next().map(|command| place(command.text())).unwrap_or_default();
        } else {
            element.term = Term(value.number().unwrap_or(0));
        }
        element
    }
}

/// The names of an entry's command; earlier ones count more.
const COMMANDS: [&str; 8] = ["command", "cmd", "data", "value", "op", "payload", "type", "kind"];

/// The list `previous` without its closing bracket, if it has entries and `listed` starts with all of them.
fn repeated_prefix<'a>(previous: &'a str, listed: &str) -> Option<&'a str> {
    let prefix = previous.strip_suffix(']')?.trim_end();
    let rest = listed.strip_prefix(prefix)?.trim_start();

    let has_entries = prefix.len() > 1;
    if has_entries && rest.starts_with([',', ']']) { Some(prefix) } else { None }
}
