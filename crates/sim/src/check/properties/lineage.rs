//! The entries that went into each state machine and each snapshot.
//!
//! In standard Raft these are always the committed entries. Once State Machine Safety is violated, a snapshot can
//! cover an index without containing the entry that was first committed there.

use super::{Checks, committed_position};
use crate::check::histories::Lineage;
use litemap::LiteMap;
use raft::{Entry, Index, Log, LogPosition, Node, NodeId, Persistent};

/// Stores a lineage, or removes the old one if there is none.
fn assign<K: Ord>(lineages: &mut LiteMap<K, Lineage>, key: K, lineage: Option<Lineage>) {
    match lineage {
        Some(lineage) => lineages.insert(key, lineage),
        None => lineages.remove(&key),
    };
}

impl Checks {
    /// Resets a server's state machine to its snapshot, or to nothing if it has none.
    pub(crate) fn on_reset(&mut self, node: &Node) {
        let last = node.snapshot().map(|snapshot| snapshot.last).unwrap_or_default();
        let lineage = self.lineages.snapshots.get(&(node.id(), last)).cloned();
        assign(&mut self.lineages.machines, node.id(), lineage);
    }

    /// Records a snapshot that a server has received from `sender`, or else taken itself.
    pub(crate) fn on_snapshot(&mut self, id: NodeId, last: LogPosition, sender: Option<NodeId>) {
        let lineage = match sender {
            Some(sender) => self.lineages.snapshots.get(&(sender, last)).cloned(),
            None => self.lineages.machines.get(&id).cloned(),
        };
        assign(&mut self.lineages.snapshots, (id, last), lineage);
    }

    /// Records that a restored snapshot lacks the effects of its entries.
    pub(super) fn on_erased(&mut self, id: NodeId, last: LogPosition) {
        let lineage = Lineage { erased_through: last.index, ..Lineage::default() };
        self.lineages.machines.insert(id, lineage);
        self.on_snapshot(id, last, None);
    }

    /// Adds the entries after `previous` and up to `last` to the lineage of a server's state machine.
    #[inline(never)]
    pub(super) fn extend_lineage(&mut self, node: &Node, previous: Index, last: Index) {
        let restored = node.snapshot().map_or(Index::ZERO, |snapshot| snapshot.last.index);
        let entries = node.log().iter_from(previous.max(restored).next());

        for (index, entry) in entries.take_while(|(index, _)| *index <= last) {
            if self.committed_entry(index).is_some_and(|first| !self.is_same(&first, entry)) {
                let lineage = self.lineages.machines.entry(node.id()).or_default();
                lineage.deviations.push((index, entry.clone()));
            }
        }
    }

    /// The entry that was committed first at an index.
    pub(crate) fn committed_entry(&self, index: Index) -> Option<Entry> {
        self.committed.get(committed_position(index))?.entry()
    }

    /// True if two entries are the same. In Paxos, a later leader writes an operation again in its own term.
    pub(super) fn is_same(&self, one: &Entry, other: &Entry) -> bool {
        (self.is_paxos || one.term == other.term) && one.payload == other.payload
    }

    /// The entry at an index whose effect is in a server's snapshot, if any.
    pub(crate) fn snapshot_entry(
        &self,
        id: NodeId,
        state: &Persistent,
        index: Index,
    ) -> Option<Entry> {
        let last = state.snapshot.as_ref()?.last;
        if index > last.index {
            return None;
        }

        if let Some(lineage) = self.lineages.snapshots.get(&(id, last)) {
            if index <= lineage.erased_through {
                return None;
            }

            let position = lineage.deviations.partition_point(|(other, _)| *other < index);
            if let Some((other, entry)) = lineage.deviations.get(position)
                && *other == index
            {
                return Some(entry.clone());
            }
        }
        self.committed_entry(index)
    }

    /// True if a server's log or its snapshot has this very entry.
    pub(crate) fn contains(
        &self,
        id: NodeId,
        state: &Persistent,
        index: Index,
        entry: &Entry,
    ) -> bool {
        self.is_in_log(&state.log, index, entry)
            || self.snapshot_entry(id, state, index).is_some_and(|own| self.is_same(&own, entry))
    }

    pub(super) fn is_in_log(&self, log: &Log, index: Index, entry: &Entry) -> bool {
        log.entry(index).is_some_and(|own| self.is_same(own, entry))
    }
}
