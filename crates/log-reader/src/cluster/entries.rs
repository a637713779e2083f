//! The entries of all logs, stored once each.
//!
//! Each entry points to its predecessor, so a log is identified by its last entry. Copying a log takes constant
//! time, and logs with a common prefix share its entries.

use alloc::vec::Vec;
use core::ops::Range;
use litemap::LiteMap;
use raft::{Index, NodeId, Term};

/// The position of a stored entry. It also identifies the log that ends with this entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EntryId(u32);

impl EntryId {
    /// The log without an entry.
    pub(crate) const EMPTY: Self = Self(0);
}

/// An entry that some server had.
#[derive(Clone, Debug)]
pub(crate) struct StoredEntry {
    pub(crate) index: Index,
    pub(crate) term: Term,
    /// The bytes of its command in the text; empty if the text omits it.
    pub(crate) command: Range<u32>,
    /// The server that had it first, and its record.
    pub(crate) holder: Holder,
    before: EntryId,
    /// A skip pointer to a much earlier entry.
    skip: EntryId,
}

/// A server, and one of its records.
pub(crate) type Holder = (Option<NodeId>, u64);

/// The entries of all logs.
#[derive(Clone, Debug)]
pub(crate) struct Entries {
    all: Vec<StoredEntry>,
    /// The first entry of each index and term, in the order of appearance.
    first: LiteMap<(Index, Term), EntryId>,
    /// The entries that have the index and the term of another, by the entry before them.
    others: LiteMap<(EntryId, Term), Vec<EntryId>>,
    /// The server whose entries are read.
    pub(crate) holder: Holder,
    /// The number of unknown entries that may still be inserted before known ones.
    pub(crate) spare: usize,
}

impl Entries {
    pub(crate) fn new() -> Self {
        let holder = (None, 0);
        let before = EntryId::EMPTY;
        let skip = EntryId::EMPTY;
        let none =
            StoredEntry { index: Index(0), term: Term(0), command: 0..0, holder, before, skip };
        Self {
            all: Vec::from([none]),
            first: LiteMap::new(),
            others: LiteMap::new(),
            holder,
            spare: 0,
        }
    }

    pub(crate) fn get(&self, entry_id: EntryId) -> &StoredEntry {
        &self.all[entry_id.0 as usize]
    }

    /// The last index of a log.
    pub(crate) fn last(&self, log: EntryId) -> Index {
        self.get(log).index
    }

    /// The log up to this index; the whole one if it ends before.
    pub(crate) fn up_to(&self, log: EntryId, index: Index) -> EntryId {
        let mut here = log;
        while self.last(here) > index {
            let skip = self.get(here).skip;
            here = if self.last(skip) >= index { skip } else { self.get(here).before };
        }
        here
    }

    /// The entry of a log at this index.
    pub(crate) fn at(&self, log: EntryId, index: Index) -> Option<EntryId> {
        let found = self.up_to(log, index);
        if index > Index(0) && self.last(found) == index { Some(found) } else { None }
    }

    /// The first index at which two logs differ, up to the end of the shorter; none if they do not, or
    /// if one of them is not known there.
    pub(crate) fn first_conflict(&self, one: EntryId, other: EntryId) -> Option<Index> {
        let index = self.first_difference(one, other)?;
        if self.is_known_at(one, index) && self.is_known_at(other, index) {
            Some(index)
        } else {
            None
        }
    }

    /// True if a line has stated the entry of a log at this index.
    fn is_known_at(&self, log: EntryId, index: Index) -> bool {
        self.at(log, index).is_some_and(|entry| self.get(entry).term > Term(0))
    }

    /// The first index at which two logs have different stored entries, up to the end of the shorter.
    fn first_difference(&self, one: EntryId, other: EntryId) -> Option<Index> {
        let shared = self.last(one).min(self.last(other));
        let mut one = self.up_to(one, shared);
        let mut other = self.up_to(other, shared);

        let mut divergence = None;
        while one != other {
            divergence = Some(self.last(one));
            // Skip pointers depend only on the index, so both logs stay at the same index.
            let ours = self.get(one);
            let theirs = self.get(other);
            let skips_too_far = ours.skip == theirs.skip;
            (one, other) =
                if skips_too_far { (ours.before, theirs.before) } else { (ours.skip, theirs.skip) };
        }
        divergence
    }

    /// Returns the log with one more entry, which is stored only if no equal log exists. `command` is a range of `text`.
    pub(crate) fn append(
        &mut self,
        log: EntryId,
        term: Term,
        command: Range<u32>,
        text: &str,
    ) -> EntryId {
        let index = self.last(log).next();
        let first = self.first(index, term);
        let others = self.others.get(&(log, term)).into_iter().flatten().copied();
        for known in first.into_iter().chain(others) {
            let entry = self.get(known);
            if entry.before == log && slice(text, &entry.command) == slice(text, &command) {
                return known;
            }
        }

        let entry_id = EntryId(self.all.len() as u32);
        let skip = self.skip(log);
        let holder = self.holder;
        self.all.push(StoredEntry { index, term, command, holder, before: log, skip });
        if first.is_none() {
            self.first.insert((index, term), entry_id);
        } else {
            self.others.entry((log, term)).or_default().push(entry_id);
        }
        entry_id
    }

    /// Like `append`, but if the preceding entries are unknown, adopts those of a server that has the same
    /// entry (Log Matching).
    pub(crate) fn append_or_adopt(
        &mut self,
        log: EntryId,
        term: Term,
        command: Range<u32>,
        text: &str,
    ) -> EntryId {
        let is_unknown = log != EntryId::EMPTY && self.get(log).term == Term(0);
        let known = if is_unknown { self.first(self.last(log).next(), term) } else { None };
        known.unwrap_or_else(|| self.append(log, term, command, text))
    }

    /// The first entry of this index and term that any server had.
    pub(crate) fn first(&self, index: Index, term: Term) -> Option<EntryId> {
        self.first.get(&(index, term)).copied()
    }

    /// Finds the last entry of `log` after index `shared` that differs from the first one with its index and term.
    /// Returns that first one, and the entry.
    pub(crate) fn last_duplicate(&self, log: EntryId, shared: Index) -> Option<(EntryId, EntryId)> {
        let mut here = log;
        while !self.others.is_empty() && self.last(here) > shared {
            let entry = self.get(here);
            let first = self.first(entry.index, entry.term).filter(|first| *first != here);
            if let Some(first) = first {
                return Some((first, here));
            }
            here = entry.before;
        }
        None
    }

    /// The skip pointer of the entry after `before`. Two skips of equal length merge into one, so an entry among a
    /// million is found in about forty steps.
    fn skip(&self, before: EntryId) -> EntryId {
        let near = self.get(before).skip;
        let length = |from: EntryId, to: EntryId| self.last(from).0 - self.last(to).0;
        let farther = self.get(near).skip;
        if length(before, near) == length(near, farther) { farther } else { before }
    }
}

/// These bytes of the log's text.
pub(crate) fn slice<'a>(text: &'a str, range: &Range<u32>) -> &'a str {
    text.get(range.start as usize..range.end as usize).unwrap_or("")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(entries: &mut Entries, from: EntryId, terms: &[u64]) -> EntryId {
        terms.iter().fold(from, |log, term| entries.append(log, Term(*term), 0..0, ""))
    }

    #[test]
    fn an_entry_is_found_in_few_steps_however_long_the_log_is() {
        let mut entries = Entries::new();
        let long = log(&mut entries, EntryId::EMPTY, &[1; 10_000]);
        for index in 1..=10_000 {
            let found = entries.at(long, Index(index)).expect("an entry");
            assert_eq!(entries.last(found), Index(index));
        }
        assert_eq!(entries.at(long, Index(0)), None);
        assert_eq!(entries.at(long, Index(10_001)), None);
        let (mut here, mut steps) = (long, 0);
        while here != EntryId::EMPTY {
            (here, steps) = (entries.get(here).skip, steps + 1);
        }
        assert!(steps < 30, "{steps}");
    }

    #[test]
    fn equal_logs_are_one_and_others_part_where_they_differ() {
        let mut entries = Entries::new();
        let shared = log(&mut entries, EntryId::EMPTY, &[1; 100]);
        for (ours, theirs) in [(3_usize, 3_usize), (1, 50), (60, 1), (0, 0), (0, 5)] {
            let one = log(&mut entries, shared, &alloc::vec![2; ours]);
            let other = log(&mut entries, shared, &alloc::vec![3; theirs]);
            let parts = (0 < ours && 0 < theirs).then_some(Index(101));
            assert_eq!(entries.first_conflict(one, other), parts, "{ours} {theirs}");
            assert_eq!(log(&mut entries, shared, &alloc::vec![2; ours]), one);
        }
    }

    #[test]
    fn an_entry_with_another_command_is_another() {
        let mut entries = Entries::new();
        let text = "x=1 x=2 x=1";
        let one = entries.append(EntryId::EMPTY, Term(1), 0..3, text);
        let other = entries.append(EntryId::EMPTY, Term(1), 4..7, text);
        assert_ne!(one, other);
        assert_eq!(entries.append(EntryId::EMPTY, Term(1), 8..11, text), one);
        assert_eq!(entries.append(EntryId::EMPTY, Term(1), 4..7, text), other);
        assert_eq!(entries.first_conflict(one, other), Some(Index(1)));
    }
}
