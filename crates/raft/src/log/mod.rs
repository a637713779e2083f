//! The replicated log (§5.3), in memory.
//!
//! Invariant: indexes start at 1 and have no gaps; entries up to `Log::compacted` are replaced by a snapshot.

pub(crate) mod chunked;
pub(crate) mod positions;

use crate::log::chunked::Chunked;
use crate::log::positions::Positions;
use crate::quorum::configuration::Configuration;
use crate::types::{Command, Index, LogPosition, Term};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// "Each log entry stores a state machine command along with the term number when the entry was
/// received by the leader" (§5.3). Its index is its place.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Entry {
    /// The term in which the leader received the command.
    pub term: Term,
    /// The content.
    pub payload: Payload,
}

impl Entry {
    /// The size for limits on bytes: the command, plus a constant for term, index and kind.
    #[must_use]
    pub fn bytes(&self) -> u64 {
        let command = match &self.payload {
            Payload::Command(command) => command.len() as u64,
            Payload::Noop | Payload::Configuration(_) => 0,
        };
        Self::OVERHEAD + command
    }

    const OVERHEAD: u64 = 24;
}

/// The content of an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Payload {
    /// Nothing: a leader appends one at the start of its term (§8).
    Noop,
    /// A command for the state machine.
    Command(Command),
    /// A configuration, in use as soon as it is appended (thesis §4.1). Boxed, so that it does not
    /// enlarge every entry.
    Configuration(Arc<Configuration>),
}

/// The entries of one message or write. A single entry, the usual case, needs no allocation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Entries {
    /// No entry: a heartbeat.
    #[default]
    None,
    /// A single entry.
    One(Entry),
    /// Several, shared by all copies of the message.
    Many(Arc<[Entry]>),
}

impl Entries {
    /// The entries in order.
    #[must_use]
    pub fn as_slice(&self) -> &[Entry] {
        match self {
            Self::None => &[],
            Self::One(entry) => core::slice::from_ref(entry),
            Self::Many(entries) => entries,
        }
    }

    /// The entries with their indexes, if they follow the one at `previous`.
    pub fn after(&self, previous: Index) -> impl Iterator<Item = (Index, &Entry)> {
        let indexes = core::iter::successors(Some(previous.next()), |index| Some(index.next()));
        indexes.zip(self.as_slice())
    }

    /// All but the first `count`.
    #[must_use]
    pub fn without_first(self, count: usize) -> Self {
        if count == 0 { self } else { self.as_slice().get(count..).unwrap_or(&[]).into() }
    }

    /// The number of entries.
    #[must_use]
    pub fn len(&self) -> usize {
        self.as_slice().len()
    }

    /// The size of all entries, as [`Entry::bytes`] counts it.
    #[must_use]
    pub fn bytes(&self) -> u64 {
        self.as_slice().iter().map(Entry::bytes).sum()
    }

    /// True if there is no entry.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.as_slice().is_empty()
    }
}

impl From<&[Entry]> for Entries {
    fn from(entries: &[Entry]) -> Self {
        match entries {
            [] => Self::None,
            [entry] => Self::One(entry.clone()),
            several => Self::Many(several.into()),
        }
    }
}

impl From<Vec<Entry>> for Entries {
    fn from(mut entries: Vec<Entry>) -> Self {
        if entries.len() > 1 {
            return Self::Many(entries.into());
        }
        entries.pop().map_or(Self::None, Self::One)
    }
}

/// One server's log: entries without a gap, from index 1 on or, once it is compacted (§7), from a
/// later one. Copies share what they have in common.
#[derive(Clone, Debug, Default)]
pub struct Log {
    /// The last compacted entry. Its index and term still serve the consistency check.
    compacted: LogPosition,
    entries: Chunked<Entry>,
    positions: Positions,
}

impl PartialEq for Log {
    fn eq(&self, other: &Self) -> bool {
        self.compacted == other.compacted && self.entries == other.entries
    }
}

impl Eq for Log {}

impl Log {
    /// Appends `entry`.
    pub fn append(&mut self, entry: Entry) {
        let is_configuration = matches!(entry.payload, Payload::Configuration(_));
        self.positions.append(self.last_index().next(), entry.term, is_configuration);
        self.entries.push(entry);
    }

    /// "Delete the existing entry and all that follow it" (Figure 2).
    pub fn delete_from(&mut self, index: Index) {
        if let Some(offset) = self.offset(index)
            && offset < self.entries.len()
        {
            self.entries.truncate(offset);
            self.positions.delete_from(index);
        }
    }

    /// Replaces everything after `previous` by `entries`.
    pub fn replace_after(&mut self, previous: Index, entries: &Entries) {
        self.delete_from(previous.next());
        for entry in entries.as_slice() {
            self.append(entry.clone());
        }
    }

    /// Replaces the entries after `previous`, each in its place. What follows them stays.
    pub fn replace_in_place(&mut self, previous: Index, entries: &Entries) {
        let next = Index(previous.next().0.saturating_add(entries.len() as u64));
        let rest = self.entries_from(next, usize::MAX);
        self.replace_after(previous, entries);
        for entry in rest.as_slice() {
            self.append(entry.clone());
        }
    }

    /// "Discard log entries up through" `last` (§7), if they are there.
    pub fn compact(&mut self, last: Index) {
        if let Some(position) = self.position(last) {
            let count = last.0.saturating_sub(self.compacted.index.0);
            self.entries.drop_front(usize::try_from(count).unwrap_or(usize::MAX));
            self.compacted = position;
            self.positions.compact(last);
        }
    }

    /// Discards the entire log; a snapshot that ends at `last` is in its place.
    pub fn restart_after(&mut self, last: LogPosition) {
        *self = Self { compacted: last, ..Self::default() };
    }

    /// The position of `index` in the list, if it is not compacted.
    fn offset(&self, index: Index) -> Option<usize> {
        let before = index.0.checked_sub(self.compacted.index.0)?;
        usize::try_from(before.checked_sub(1)?).ok()
    }

    /// The position of the last compacted entry; the one before the first entry if none was
    /// compacted.
    #[must_use]
    pub const fn compacted(&self) -> LogPosition {
        self.compacted
    }

    /// The entry at `index`.
    #[must_use]
    pub fn entry(&self, index: Index) -> Option<&Entry> {
        self.entries.get(self.offset(index)?)
    }

    /// The term of the entry at `index`, or of the last compacted one; 0 before the first entry.
    #[must_use]
    pub fn term_at(&self, index: Index) -> Option<Term> {
        if index == self.compacted.index {
            Some(self.compacted.term)
        } else {
            self.entry(index).map(|entry| entry.term)
        }
    }

    /// The index of the last entry.
    #[must_use]
    pub fn last_index(&self) -> Index {
        Index(self.compacted.index.0.saturating_add(self.entries.len() as u64))
    }

    /// The position of the last entry.
    #[must_use]
    pub fn last_position(&self) -> LogPosition {
        let index = self.last_index();
        LogPosition { term: self.term_at(index).unwrap_or_default(), index }
    }

    /// The position at `index`, if the log reaches it.
    #[must_use]
    pub fn position(&self, index: Index) -> Option<LogPosition> {
        self.term_at(index).map(|term| LogPosition { term, index })
    }

    /// True if the log has an entry with this index and term, or a snapshot that covers the index.
    /// A snapshot covers committed entries, which are the same everywhere.
    #[must_use]
    pub fn contains(&self, index: Index, term: Term) -> bool {
        index < self.compacted.index || self.term_at(index) == Some(term)
    }

    /// True if both logs are equal up to `index` and neither is compacted.
    #[must_use]
    pub fn has_same_prefix(&self, other: &Self, index: Index) -> bool {
        let are_uncompacted =
            self.compacted == LogPosition::default() && other.compacted == self.compacted;
        let count = usize::try_from(index.0).unwrap_or(usize::MAX);
        are_uncompacted && self.entries.has_same_prefix(&other.entries, count)
    }

    /// At most `max_entries` entries from `first` on.
    #[must_use]
    pub fn entries_from(&self, first: Index, max_entries: usize) -> Entries {
        self.run_from(first, max_entries, u64::MAX)
    }

    /// At most `max_entries` entries from `first` on, of at most `bytes` bytes; but at least one.
    #[must_use]
    pub fn run_from(&self, first: Index, max_entries: usize, bytes: u64) -> Entries {
        let Some(offset) = self.offset(first) else { return Entries::None };
        let count = self.entries.len().saturating_sub(offset).min(max_entries);
        if count == 0 {
            return Entries::None;
        }
        if count == 1 {
            return self.entries.get(offset).cloned().map_or(Entries::None, Entries::One);
        }

        let mut run = Vec::with_capacity(count);
        let mut total_bytes = 0;
        for entry in self.entries.iter_from(offset).take(count) {
            total_bytes += entry.bytes();
            if total_bytes > bytes && !run.is_empty() {
                break;
            }
            run.push(entry.clone());
        }
        run.into()
    }

    /// The entries from `first` on, with their indexes.
    pub fn iter_from(&self, first: Index) -> impl Iterator<Item = (Index, &Entry)> {
        let start = self.offset(first).unwrap_or(0);
        let before = self.compacted.index.0;
        let index = move |offset| Index(before.saturating_add(offset + 1));
        (start as u64..).map(index).zip(self.entries.iter_from(start))
    }

    /// The first index of the run of entries that have the same term as `index` (§5.3: "the first
    /// index it stores for that term").
    #[must_use]
    pub fn first_of_term_at(&self, index: Index) -> Index {
        self.positions.first_of_term_at(index).max(self.compacted.index.next()).min(index)
    }

    /// The last index up to `index` whose term is not later than `term`. Terms never decrease along
    /// a log.
    #[must_use]
    pub fn last_not_after(&self, index: Index, term: Term) -> Index {
        let later = self.positions.first_after(term);
        let last = index.min(self.last_index());
        later.map_or(last, |first| last.min(first.previous()))
    }

    /// The indexes of the configurations after `index`.
    pub(crate) fn configurations_after(&self, index: Index) -> impl Iterator<Item = Index> {
        self.positions.configurations_after(index)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    /// The same answers by a walk along the log.
    fn walked(log: &Log, index: Index, term: Term) -> (Index, Index, Vec<Index>) {
        let mut first = index;
        while log.compacted.index.next() < first
            && log.term_at(first.previous()) == log.term_at(index)
        {
            first = first.previous();
        }
        let mut last = index;
        while log.term_at(last).is_some_and(|here| term < here) && log.compacted.index < last {
            last = last.previous();
        }
        let is_configuration = |entry: &Entry| matches!(entry.payload, Payload::Configuration(_));
        let here = log.iter_from(index.next()).filter(|(_, entry)| is_configuration(entry));
        (first, last, here.map(|(index, _)| index).collect())
    }

    #[test]
    fn landmarks_say_what_a_walk_along_the_log_says() {
        let mut seed = 1_u64;
        let mut below = |limit: u64| {
            seed = seed
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            (seed >> 33) % limit
        };
        let configuration = Arc::new(Configuration::default());
        for _ in 0..300 {
            let (mut log, mut term) = (Log::default(), 1);
            for _ in 0..60 {
                match below(20) {
                    0 => log.delete_from(Index(below(log.last_index().0 + 3))),
                    1 => log.compact(Index(below(log.last_index().0 + 3))),
                    2 if below(5) == 0 => {
                        log.restart_after(LogPosition { term: Term(term), index: Index(below(90)) })
                    }
                    roll => {
                        term += u64::from(roll < 6);
                        let payload = if roll == 7 {
                            Payload::Configuration(Arc::clone(&configuration))
                        } else {
                            Payload::Noop
                        };
                        log.append(Entry { term: Term(term), payload });
                    }
                }
                let (.., configurations) = walked(&log, Index::ZERO, Term(0));
                let known = log.configurations_after(Index::ZERO);
                assert_eq!(known.collect::<Vec<_>>(), configurations, "what is gone is forgotten");
                for index in log.compacted.index.0 + 1..=log.last_index().0 {
                    let (index, of) = (Index(index), Term(below(term + 2)));
                    let actual = (
                        log.first_of_term_at(index),
                        log.last_not_after(index, of).max(log.compacted.index),
                        log.configurations_after(index).collect(),
                    );
                    assert_eq!(actual, walked(&log, index, of), "{log:?} {index} {of}");
                }
            }
        }
        assert_eq!(Log::default().configurations_after(Index(0)).collect::<Vec<_>>(), vec![]);
    }
}
