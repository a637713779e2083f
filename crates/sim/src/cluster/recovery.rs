//! Forced recovery: an operator makes one stopped server a cluster of its own, without a majority's consent.
//!
//! This is outside Raft, and can violate every safety property. Both styles write the new configuration into a
//! snapshot. etcd appends removal entries instead, but those could reuse the index and term of a lost entry, which
//! would hide the loss from the checks.

use crate::machine::state::{Applied, EntryContent, StateMachine};
use crate::server::state::Server;
use crate::time::Time;
use alloc::vec::Vec;
use raft::{Index, NodeId, NodeSet, Payload, Persistent, RuleSet};

/// The treatment of entries that the server does not know to be committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecoveryStyle {
    /// Drops them, like `etcd --force-new-cluster`.
    Etcd,
    /// Commits them, like hashicorp/raft with a `peers.json` that lists only this server.
    Hashicorp,
}

impl RecoveryStyle {
    /// All styles.
    pub const ALL: [Self; 2] = [Self::Etcd, Self::Hashicorp];
    /// The names, in the same order.
    pub const IDS: &'static [&'static str] = &["etcd", "hashicorp"];

    /// The name in scenarios.
    #[must_use]
    pub const fn id(self) -> &'static str {
        Self::IDS[self as usize]
    }
}

/// A forced recovery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recovery {
    /// The survivor.
    pub server: NodeId,
    /// The style.
    pub style: RecoveryStyle,
}

/// A forced recovery that has happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PastRecovery {
    /// The record.
    pub record: u64,
    /// The time.
    pub time: Time,
    /// The recovery.
    pub recovery: Recovery,
    /// The servers that existed then.
    pub(super) former: NodeSet,
}

impl Server {
    /// The last index that survives a recovery of this server.
    pub(crate) fn recovered_index(&self, style: RecoveryStyle) -> Index {
        let disk = self.disk.durable();
        match style {
            RecoveryStyle::Etcd => {
                self.saved_commit_index().max(snapshot_index(disk)).min(disk.log.last_index())
            }
            RecoveryStyle::Hashicorp => disk.log.last_index(),
        }
    }
}

pub(crate) fn snapshot_index(disk: &Persistent) -> Index {
    disk.snapshot.as_ref().map_or(Index::ZERO, |snapshot| snapshot.last.index)
}

/// Applies a disk's snapshot and its entries up to `last`, and passes each result to `on_applied`.
pub(crate) fn replay(
    disk: &Persistent,
    last: Index,
    off: RuleSet,
    on_applied: &mut dyn FnMut(Index, EntryContent, Applied),
) -> StateMachine {
    let restored =
        disk.snapshot.as_ref().and_then(|snapshot| StateMachine::decode(&snapshot.state));
    let mut machine = restored.unwrap_or_default();

    let entries = disk.log.iter_from(snapshot_index(disk).next());
    for (index, entry) in entries.take_while(|(index, _)| *index <= last) {
        let Payload::Command(bytes) = &entry.payload else { continue };
        let Some(request) = EntryContent::decode(bytes) else { continue };
        let applied = machine.apply(index, &request, off, &mut Vec::new());
        on_applied(index, request, applied);
    }
    machine
}
