//! An index from the identifiers of messages to their positions in a list.

use crate::network::message::MessageId;
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use raft::NodeId;

/// The originals or the copies on one link. Each of them is numbered in the order of sending.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Sequence {
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    pub(crate) is_copy: bool,
}

impl Sequence {
    /// The row and the column in `MessageIndex::sequences`.
    fn cell(self) -> (usize, usize) {
        let [from, to] = [self.from, self.to].map(|server| usize::from(server.number()) - 1);
        (from, 2 * to + usize::from(self.is_copy))
    }
}

impl From<MessageId> for Sequence {
    fn from(id: MessageId) -> Self {
        Self { from: id.from, to: id.to, is_copy: id.as_copy().is_some() }
    }
}

/// The numbers of a sequence, ascending, with their positions.
type Entries = VecDeque<(u32, u32)>;

/// The position of each message. Messages usually enter a sequence at its back and leave at its
/// front, which takes constant time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct MessageIndex {
    /// A table that grows on demand. Every message passes through it twice, so it is not searched.
    sequences: Vec<Vec<Entries>>,
}

impl MessageIndex {
    pub(crate) fn insert(&mut self, id: MessageId, position: usize) {
        let (row, column) = Sequence::from(id).cell();
        if self.sequences.len() <= row {
            self.sequences.resize_with(row + 1, Vec::new);
        }
        let row = &mut self.sequences[row];
        if row.len() <= column {
            row.resize_with(column + 1, Entries::new);
        }

        let entries = &mut row[column];
        let entry = (id.number, position as u32);
        if entries.back().is_none_or(|last| *last < entry) {
            entries.push_back(entry);
        } else {
            entries.insert(entries.partition_point(|other| *other < entry), entry);
        }
    }

    fn entries(&self, sequence: Sequence) -> Option<&Entries> {
        let (row, column) = sequence.cell();
        self.sequences.get(row)?.get(column)
    }

    pub(crate) fn get(&self, id: MessageId) -> Option<usize> {
        let entries = self.entries(id.into())?;
        let (_, position) = entries[search(entries, id)?];
        Some(position as usize)
    }

    pub(crate) fn remove(&mut self, id: MessageId) -> Option<usize> {
        let (row, column) = Sequence::from(id).cell();
        let entries = self.sequences.get_mut(row)?.get_mut(column)?;
        let (_, position) = match search(entries, id)? {
            0 => entries.pop_front()?,
            later => entries.remove(later)?,
        };
        Some(position as usize)
    }

    /// The positions of a sequence's messages, by ascending number.
    pub(crate) fn positions(&self, sequence: Sequence) -> impl DoubleEndedIterator<Item = usize> {
        let entries = self.entries(sequence).into_iter().flatten();
        entries.map(|(_, position)| *position as usize)
    }
}

fn search(entries: &Entries, id: MessageId) -> Option<usize> {
    if entries.front()?.0 == id.number {
        return Some(0);
    }
    entries.binary_search_by_key(&id.number, |(number, _)| *number).ok()
}
