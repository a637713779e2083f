//! The identity of entries, and the servers that have them.

use super::report::Report;
use crate::play::quorum::servers_where;
use crate::play::world::World;
use crate::records::story::event::{Content, Entry, Topic};
use crate::server::state::Server;
use raft::simulation::persistent;
use raft::{Index, NodeSet, Payload};

/// An entry of a log as the story knows it.
pub(super) fn identify(index: Index, stored: &raft::Entry, report: &Report<'_>) -> Entry {
    if let Some(entry) = known(index, stored, report) {
        return entry;
    }

    // Initial entries without a command are stored as no-ops, but are no leader's.
    let is_initial = stored.payload == Payload::Noop;
    let content =
        if is_initial { Content::Unknown } else { Content::Payload(stored.payload.clone()) };
    Entry { index, term: stored.term, content }
}

/// The same, if an earlier event has the entry with its payload.
pub(super) fn known(index: Index, stored: &raft::Entry, report: &Report<'_>) -> Option<Entry> {
    let is_paxos = report.world.settings().raft.paxos;
    let mut entries =
        report.story().events_about(Topic::Index(index)).filter_map(|it| it.1.entry());
    let entry = entries.rfind(|entry| {
        (entry.term == stored.term || is_paxos)
            && matches!(&entry.content, Content::Payload(payload) if *payload == stored.payload)
    });
    entry.cloned()
}

/// The entry at an index of a server's log, or the one whose effect its snapshot has in that place.
pub(crate) fn stored_at(world: &World, server: &Server, index: Index) -> Option<raft::Entry> {
    let state = persistent(server.node());
    match state.log.entry(index) {
        Some(entry) => Some(entry.clone()),
        None => world.cluster.checks.snapshot_entry(server.node().id(), state, index),
    }
}

/// The servers whose logs have this entry, or whose snapshots may have it.
#[must_use]
pub fn holders(world: &World, entry: &Entry) -> NodeSet {
    servers_where(world, |server| log_contains(world, server, entry))
}

/// True if the server's log has this entry, or its snapshot may have it.
pub(super) fn log_contains(world: &World, server: &Server, entry: &Entry) -> bool {
    let Some(stored) = stored_at(world, server, entry.index) else {
        return entry.index <= server.node().log().compacted().index;
    };

    // Paxos writes the same entry again in each leader's term.
    let has_term = stored.term == entry.term || world.settings().raft.paxos;
    match &entry.content {
        Content::Payload(payload) => has_term && stored.payload == *payload,
        Content::Text(_) | Content::Unknown => has_term && stored.payload == Payload::Noop,
    }
}
