//! The committed retries that a state machine skips, and those that it applies a second time (thesis §6.3).

use super::report::Report;
use crate::EntryContent;
use crate::records::story::event::{Content, Entry, Step};
use alloc::vec::Vec;
use raft::{Fired, Index, NodeId, Payload};

/// Reports them among the entries that a leader has just committed.
pub(super) fn report_all(leader: NodeId, mut entries: Vec<Entry>, report: &mut Report<'_>) {
    for fired in &report.record.consequences.rules {
        // Of several attempts in one commit, the first is applied.
        if let Fired::RepeatsResponse { session, serial, .. }
        | Fired::UnknownSession { session, serial } = *fired
            && let Some(position) =
                entries.iter().rposition(|it| serial_of(it) == Some((session, serial)))
        {
            report.step(leader, Step::Skipped(entries.remove(position)));
        }
    }
    if !report.story().has_retries() {
        return;
    }

    for entry in entries {
        let story = report.story();
        let attempts = story.attempts_of_write(story.write(&entry));
        let latest = attempts
            .applied_commits()
            .filter_map(|commit| commit.entry())
            .max_by_key(|it| it.index);
        if attempts.applied_commits().count() > 1 && latest == Some(&entry) {
            report.step(leader, Step::AppliedAgain(entry));
        }
    }
}

/// The session of an entry's command, and its number there.
fn serial_of(entry: &Entry) -> Option<(Index, u64)> {
    let Content::Payload(Payload::Command(bytes)) = &entry.content else { return None };
    let EntryContent::InSession(serial, _) = EntryContent::decode(bytes)? else { return None };
    Some((serial.session, serial.number))
}
