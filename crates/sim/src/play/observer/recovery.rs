//! The writes that a forced recovery loses, and those that it commits.

use super::previous::Previous;
use super::report::Report;
use crate::machine::state::Asked;
use crate::play::quorum::servers_where;
use crate::play::world::World;
use crate::records::story::event::{Content, Entry, Step};
use crate::server::state::Server;
use alloc::vec::Vec;
use raft::Payload;
use raft::internal::persistent;

/// Reports both, if this record recovers the server. `previous` still has its old log.
pub(super) fn report_writes(previous: &Previous, server: &Server, report: &mut Report<'_>) {
    let world = report.world;
    let Some(past) = world.cluster.recoveries.last() else { return };
    if past.record != report.record.number || past.recovery.server != previous.id {
        return;
    }

    // A log that has a committed entry has all earlier ones.
    let story = report.story();
    let mut steps = Vec::new();
    for entry in story.committed_writes().rev() {
        if is_kept(world, server, entry) || story.write(entry).lost.is_some() {
            break;
        }
        if !is_duplicate(world, entry) {
            let holders =
                servers_where(world, |it| it.running().is_some() && is_kept(world, it, entry));
            steps.push(Step::LostInRecovery(entry.clone(), holders));
        }
    }
    steps.reverse();

    for (index, stored) in previous.log.iter_from(previous.log.compacted().index.next()) {
        let entry =
            Entry { index, term: stored.term, content: Content::Payload(stored.payload.clone()) };
        let write = story.write(&entry);
        if write.appended.is_some() && write.committed.is_none() && is_kept(world, server, &entry) {
            steps.push(Step::CommittedByRecovery(entry));
        }
    }

    for step in steps {
        report.step(previous.id, step);
    }
}

/// True if the server's log has this entry, or its snapshot may have it.
fn is_kept(world: &World, server: &Server, entry: &Entry) -> bool {
    let state = persistent(server.node());
    let in_snapshot = world.cluster.checks.snapshot_entry(server.node().id(), state, entry.index);
    match state.log.entry(entry.index).or(in_snapshot.as_ref()) {
        Some(stored) => matches!(&entry.content, Content::Payload(it) if *it == stored.payload),
        None => entry.index <= state.log.compacted().index,
    }
}

/// True for a retry whose request took effect at another index.
fn is_duplicate(world: &World, entry: &Entry) -> bool {
    let Content::Payload(Payload::Command(bytes)) = &entry.content else { return false };
    let Some(serial) = Asked::decode(bytes).and_then(|request| request.serial()) else {
        return false;
    };
    world.cluster.checks.once.effect(serial).is_some_and(|index| index != entry.index)
}
