//! Parses the log entries that a line lists.

use crate::cluster::entries::{Entries, EntryId, slice};
use crate::text::field::Field;
use crate::text::scan::{Members, Value, elements};
use crate::text::words::{is_one_of, offset_in};
use core::ops::Range;
use raft::{Index, Term};

/// The longest stretch of entries that may be missing before those that a line names.
const MAX_MISSING: u64 = 100_000;

/// A server's log, and the text that last listed it.
#[derive(Clone, Debug, Default)]
pub(crate) struct KnownLog {
    /// The last entry, which identifies the log.
    pub(crate) last: EntryId,
    /// The bytes of the last list in the text, if it was the whole log.
    last_whole_list: Option<Range<u32>>,
}

/// An entry as a line writes it.
#[derive(Clone, Debug, Default)]
struct Element {
    index: Option<u64>,
    term: Term,
    command: Range<u32>,
}

impl KnownLog {
    /// Updates the log from the list at `range` in the text. `from` is the index of its first entry; without one, the
    /// list is the whole log.
    pub(crate) fn read(
        &mut self,
        entries: &mut Entries,
        text: &str,
        range: &Range<u32>,
        from: Option<Index>,
    ) {
        let list = slice(text, range);
        let is_whole_log = from.is_none();
        let previous_list = self.last_whole_list.take();
        if is_whole_log {
            self.last_whole_list = Some(range.clone());
        }

        // A program that prints its whole log mostly repeats itself, so only the new suffix is parsed.
        if is_whole_log
            && let Some(previous) = previous_list
            && let Some(repeated) = repeated_prefix(slice(text, &previous), list)
        {
            self.extend(entries, text, parse_elements(&list[repeated.len()..], text));
            return;
        }

        let mut listed = parse_elements(&list["[".len()..], text).peekable();
        let first = listed.peek();

        // Some programs keep a dummy entry at index 0, which is not part of the log.
        if is_whole_log && first.is_some_and(Element::is_placeholder) {
            self.last = EntryId::EMPTY;
            self.extend(entries, text, listed.skip(1));
            return;
        }

        // The list is ignored if too many entries before it are unknown.
        let stated_index = first.and_then(|first| first.index).map(Index);
        if let Some(prefix) = self.prefix_before(entries, stated_index.or(from).unwrap_or(Index(1)))
        {
            self.last = prefix;
            self.extend(entries, text, listed);
        }
    }

    fn extend(&mut self, entries: &mut Entries, text: &str, listed: impl Iterator<Item = Element>) {
        for element in listed {
            self.last = entries.append_or_adopt(self.last, element.term, element.command, text);
        }
    }

    /// The log up to the entry before `first`. Unknown entries get term 0; none if there are too many.
    fn prefix_before(&self, entries: &mut Entries, first: Index) -> Option<EntryId> {
        let end = Index(first.0.saturating_sub(1));
        let missing = end.0.saturating_sub(entries.last(self.last).0);
        if missing > MAX_MISSING {
            return None;
        }

        entries.spare = entries.spare.checked_sub(missing as usize)?;
        let known = entries.up_to(self.last, end);
        Some((0..missing).fold(known, |log, _| entries.append(log, Term(0), 0..0, "")))
    }
}

impl Element {
    /// Reads `{"term":1,"command":"x=1"}`, `[1,"x=1"]` or `1`.
    fn of(value: Value<'_>, text: &str) -> Self {
        if let Some(members) = value.members() {
            return Self::of_object(members, text);
        }
        let Some(mut parts) = value.elements() else {
            return Self { term: Term(value.number().unwrap_or(0)), ..Self::default() };
        };

        let term = Term(parts.next().and_then(Value::number).unwrap_or(0));
        let command = parts.next().map(|command| range_in(text, command.text()));
        Self { index: None, term, command: command.unwrap_or_default() }
    }

    fn of_object(members: Members<'_>, text: &str) -> Self {
        let mut element = Self::default();
        let mut best_rank = usize::MAX;
        for (name, value) in members {
            if name.eq_ignore_ascii_case("t") || Field::named(name) == Some(Field::Term) {
                element.term = Term(value.number().unwrap_or(0));
            } else if is_one_of(name, &["index", "idx"]) {
                element.index = value.number();
            } else if let Some(rank) =
                COMMANDS.iter().position(|known| name.eq_ignore_ascii_case(known))
                && rank < best_rank
            {
                best_rank = rank;
                element.command = range_in(text, value.text());
            }
        }
        element
    }

    /// True for the empty entry that some programs keep at index 0, so that the first real one has index 1.
    fn is_placeholder(&self) -> bool {
        self.term == Term(0) && self.index.unwrap_or(0) == 0
    }
}

/// The entries in the rest of a list, which is a slice of `text`.
fn parse_elements(rest: &str, text: &str) -> impl Iterator<Item = Element> {
    elements(rest).map(move |value| Element::of(value, text))
}

/// The bytes that `part` takes in `text`.
fn range_in(text: &str, part: &str) -> Range<u32> {
    let start = offset_in(text, part) as u32;
    start..start + part.len() as u32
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
