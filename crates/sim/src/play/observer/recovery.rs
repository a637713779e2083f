//! The writes that a forced recovery loses, and those that it commits.

use super::entries::log_contains;
use super::previous::Previous;
use super::report::Report;
use crate::machine::state::EntryContent;
use crate::play::quorum::servers_where;
use crate::play::world::World;
use crate::records::story::event::{Content, Entry, Step};
use crate::server::state::Server;
use alloc::vec::Vec;
use raft::Payload;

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
        if log_contains(world, server, entry) || story.write(entry).lost.is_some() {
            break;
        }
        if !is_duplicate(world, entry) {
            let holders =
                servers_where(world, |it| it.running().is_some() && log_contains(world, it, entry));
            steps.push(Step::LostInRecovery(entry.clone(), holders));
        }
    }
    steps.reverse();

    for (index, stored) in previous.log.iter_from(previous.log.compacted().index.next()) {
        let entry =
            Entry { index, term: stored.term, content: Content::Payload(stored.payload.clone()) };
        let write = story.write(&entry);
        if write.appended.is_some()
            && write.committed.is_none()
            && log_contains(world, server, &entry)
        {
            steps.push(Step::CommittedByRecovery(entry));
        }
    }

    for step in steps {
        report.step(previous.id, step);
    }
}

/// True for a retry whose request took effect at another index.
fn is_duplicate(world: &World, entry: &Entry) -> bool {
    let Content::Payload(Payload::Command(bytes)) = &entry.content else { return false };
    let Some(serial) = EntryContent::decode(bytes).and_then(|request| request.serial()) else {
        return false;
    };
    world.cluster.checks.exactly_once.effect(serial).is_some_and(|index| index != entry.index)
}
