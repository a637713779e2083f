//! The question of a search.

use raft::{Body, Entry, Index, LogPosition, Message, NodeId};
use sim::{Property, World};

/// The event that a search looks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// A violation of this safety property, or of any.
    Violation(Option<Property>),
    /// The removal of this entry from the log and the disk of every server that does not stay down.
    Loss(LogPosition),
    /// An election that this server wins with its present log.
    Election(NodeId),
}

/// True if delivering this message could bring back the entry at `position`, which `is_entry` recognizes. Any
/// snapshot that covers its index counts.
pub(crate) fn restores(
    world: &World,
    message: &Message,
    position: LogPosition,
    is_entry: &dyn Fn(Index, &Entry) -> bool,
) -> bool {
    let Some(receiver) = world.server(message.to) else { return false };
    if message.term < receiver.disk().durable().current_term {
        return false;
    }

    if let Body::AppendEntriesRequest { previous, entries, .. } = &message.body {
        return entries.after(previous.index).any(|(index, entry)| is_entry(index, entry));
    }
    if let Body::PaxosVoteResponse { entries, .. } = &message.body {
        return entries.as_slice().iter().any(|entry| is_entry(position.index, entry));
    }
    if let Body::InstallSnapshotRequest { about, .. } = &message.body {
        return position.index <= about.last.index;
    }
    false
}
