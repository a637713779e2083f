//! The violations of a record, with the entries that they are about.

use super::entries::{identify, log_contains, stored_at};
use super::report::Report;
use crate::check::violation::{Property, Violation};
use crate::records::story::event::{Entry, EventKind};
use alloc::vec::Vec;
use raft::NodeId;

pub(super) fn report_all(report: &mut Report<'_>) {
    for violation in &report.record.consequences.violations {
        let entries = entries(violation, report);
        report.add(EventKind::Violation(*violation, entries));
    }
}

/// The entries at the violation's index that its property speaks of.
fn entries(violation: &Violation, report: &Report<'_>) -> Vec<Entry> {
    let Violation { property, server, other, index, .. } = *violation;
    let world = report.world;
    let writes = report.story().writes_at(index);
    let committed = writes.iter().filter(|write| write.committed.is_some());
    let held_by = |id: NodeId| {
        let stored = stored_at(world, world.server(id)?, index)?;
        Some(identify(index, &stored, report))
    };

    let mut entries: Vec<Entry> = Vec::new();
    match property {
        Property::LeaderCompleteness => {
            entries.extend(committed.map(|write| write.entry.clone()));
            entries.retain(|entry| {
                world.server(server).is_none_or(|it| !log_contains(world, it, entry))
            });
        }
        Property::CommitDurability if other == Some(server) => entries.extend(held_by(server)),
        Property::CommitDurability | Property::ReplicationLiveness => {
            entries.extend(committed.map(|write| write.entry.clone()).take(1));
        }
        Property::WriteDurability => {
            let lost = writes.iter().filter(|it| it.acknowledged.is_some() && it.lost.is_some());
            entries.extend(lost.map(|write| write.entry.clone()));
        }
        Property::LinearizableReads => {
            let acknowledged = writes.iter().filter(|write| write.acknowledged.is_some());
            entries.extend(acknowledged.map(|write| write.entry.clone()));
        }
        Property::StateMachineSafety => {
            // The other server may have replaced the entry since it applied it.
            entries.extend(committed.map(|write| write.entry.clone()));
            entries.extend(held_by(server).filter(|entry| !entries.contains(entry)));
        }
        Property::LogMatching => {
            entries.extend(held_by(server));
            entries.extend(other.and_then(held_by).filter(|entry| !entries.contains(entry)));
        }
        Property::ExactlyOnce => entries.extend(held_by(server)),
        Property::LeaderAppendOnly => {
            entries.extend(report.story().overwrite_at(server, index).map(|(_, it)| it.clone()));
        }
        Property::ElectionSafety
        | Property::OneVotePerTerm
        | Property::MonotonicTerm
        | Property::MonotonicCommit
        | Property::IndexesInOrder
        | Property::LeaderLiveness => {}
    }
    entries
}
