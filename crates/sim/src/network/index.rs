//! An index from the identifiers of messages to their positions in a list.

use crate::network::message::MessageId;
use alloc::collections::VecDeque;
use litemap::LiteMap;
use raft::NodeId;

/// The originals or the copies on one link. Each of them is numbered in the order of sending.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Sequence {
    pub(crate) from: NodeId,
    pub(crate) to: NodeId,
    pub(crate) is_copy: bool,
}

impl From<MessageId> for Sequence {
    fn from(id: MessageId) -> Self {
        Self { from: id.from, to: id.to, is_copy: id.as_copy().is_some() }
    }
}

/// The position of each message. Messages usually enter a sequence at its back and leave at its
/// front, which takes constant time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct MessageIndex {
    /// The numbers of each sequence, ascending, with their positions.
    sequences: LiteMap<Sequence, VecDeque<(u32, u32)>>,
}

impl MessageIndex {
    pub(crate) fn insert(&mut self, id: MessageId, position: usize) {
        let entries = self.sequences.entry(id.into()).or_default();
        let entry = (id.number, position as u32);
        if entries.back().is_none_or(|last| *last < entry) {
            entries.push_back(entry);
        } else {
            entries.insert(entries.partition_point(|other| *other < entry), entry);
        }
    }

    pub(crate) fn get(&self, id: MessageId) -> Option<usize> {
        let entries = self.sequences.get(&id.into())?;
        let (_, position) = entries[search(entries, id)?];
        Some(position as usize)
    }

    pub(crate) fn remove(&mut self, id: MessageId) -> Option<usize> {
        let entries = self.sequences.get_mut(&id.into())?;
        let (_, position) = match search(entries, id)? {
            0 => entries.pop_front()?,
            later => entries.remove(later)?,
        };
        Some(position as usize)
    }

    /// The positions of a sequence's messages, by ascending number.
    pub(crate) fn positions(&self, sequence: Sequence) -> impl DoubleEndedIterator<Item = usize> {
        let entries = self.sequences.get(&sequence).into_iter().flatten();
        entries.map(|(_, position)| *position as usize)
    }
}

fn search(entries: &VecDeque<(u32, u32)>, id: MessageId) -> Option<usize> {
    if entries.front()?.0 == id.number {
        return Some(0);
    }
    entries.binary_search_by_key(&id.number, |(number, _)| *number).ok()
}
