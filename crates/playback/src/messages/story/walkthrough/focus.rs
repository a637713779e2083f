//! The servers, entries and requests that a step is about, from its events.

use super::priority::Ranked;
use crate::messages::story::narrator::Narrator;
use raft::{Index, NodeId, NodeSet, RequestId};
use sim::OperandValue;
use sim::story::{Entry, Event, EventKind, Row, Step, Topic};

/// The things that the picture of a step marks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StepFocus {
    /// The servers that act, or are acted on.
    pub servers: NodeSet,
    /// The entries in their logs.
    pub marked_entries: Vec<(NodeId, Index)>,
    /// The entries that they have lost, by index.
    pub deleted: Vec<(NodeId, Entry)>,
    /// The votes: each voter with its candidate.
    pub votes: Vec<(NodeId, NodeId)>,
    /// The requests that are received or answered, or whose entries are marked, in ascending order.
    pub requests: Vec<RequestId>,
    /// True if a client found no server for its request.
    pub has_unsent_request: bool,
}

impl StepFocus {
    /// The indexes of all marked entries.
    pub fn indexes(&self) -> impl Iterator<Item = Index> {
        let deleted = self.deleted.iter().map(|(_, entry)| entry.index);
        self.marked_entries.iter().map(|(_, index)| *index).chain(deleted)
    }

    /// Adds the subject of a row.
    pub(super) fn add(&mut self, Ranked { row, split, .. }: &Ranked<'_>, narrator: &Narrator<'_>) {
        if let Some(split) = split {
            for (candidate, voters) in &split.votes {
                self.add_votes(*candidate, *voters);
            }
            return;
        }

        self.add_requests(row, narrator);
        match &row.event.kind {
            EventKind::Action(action) => {
                if let [OperandValue::Server(id), ..] = action.action.to_parts().1[..] {
                    self.servers.insert(id);
                }
                self.servers = self.servers.union(narrator.site_servers(row));
            }
            EventKind::Refused(action, _) => {
                self.has_unsent_request |= action.client_request().is_some()
            }
            EventKind::Server(server, _, step) => self.add_step(*server, step, row, narrator),
            EventKind::Violation(violation, _) if violation.property.is_liveness() => {}
            EventKind::Violation(violation, entries) => {
                let servers = [violation.server].into_iter().chain(violation.other).collect();
                self.servers = self.servers.union(servers);
                self.add_cells(servers, &entries.iter().collect::<Vec<_>>());
            }
        }
    }

    fn add_step(&mut self, server: NodeId, step: &Step, row: &Row<'_>, narrator: &Narrator<'_>) {
        self.servers = self.servers.union(row.servers);
        let entries = narrator.entries_in(row);
        let own = NodeSet::from_iter([server]);
        match step {
            Step::Won(votes) => self.add_votes(server, votes.from.without(votes.edited)),
            Step::Committed(_, holders) => self.add_cells(*holders, &entries),
            Step::LostInRecovery(_, holders) => self.add_cells(*holders, &entries),
            Step::Appended(..)
            | Step::AppliedAgain(_)
            | Step::Skipped(_)
            | Step::Regained(_)
            | Step::CommittedByRecovery(_) => self.add_cells(own, &entries),
            Step::Overwrote(..) | Step::LostEntry(..) => self.add_deleted(row, &entries, narrator),
            Step::Campaigned
            | Step::Voted(_)
            | Step::Denied(..)
            | Step::LostElection(_)
            | Step::LostPreVote
            | Step::SteppedDown(_)
            | Step::Received(_)
            | Step::Answered(..)
            | Step::AdvancedCommit
            | Step::SavedSnapshot(_)
            | Step::InstalledSnapshot(_)
            | Step::Decided(..)
            | Step::BackedOff(..)
            | Step::Blocked
            | Step::Stopped(_) => {}
        }
    }

    fn add_requests(&mut self, row: &Row<'_>, narrator: &Narrator<'_>) {
        for position in narrator.story.events_of_row(row, row.count).into_iter().rev() {
            if let Some(event) = narrator.story.event(position)
                && let Some(request) = originating_request(event, narrator)
                && let Err(position) = self.requests.binary_search(&request)
            {
                self.requests.insert(position, request);
            }
        }
    }

    fn add_votes(&mut self, candidate: NodeId, voters: NodeSet) {
        self.servers.insert(candidate);
        self.votes.extend(voters.iter().filter(|id| *id != candidate).map(|id| (id, candidate)));
    }

    fn add_cells(&mut self, servers: NodeSet, entries: &[&Entry]) {
        for cell in entries.iter().flat_map(|entry| servers.iter().map(|id| (id, entry.index))) {
            if !self.marked_entries.contains(&cell) {
                self.marked_entries.push(cell);
            }
        }
    }

    /// Adds each entry for those of the row's servers that had it.
    fn add_deleted(&mut self, row: &Row<'_>, entries: &[&Entry], narrator: &Narrator<'_>) {
        let story = narrator.story.up_to(row.event.record);
        for entry in entries {
            for (_, event) in story.events_about(Topic::Index(entry.index)) {
                if let EventKind::Server(id, _, Step::Overwrote(old, _) | Step::LostEntry(old, _)) =
                    &event.kind
                    && old == *entry
                    && row.servers.contains(*id)
                {
                    self.deleted.push((*id, old.clone()));
                }
            }
        }
    }
}

/// The request that an event is about, or for which its entry was appended.
fn originating_request<'a>(event: &'a Event, narrator: &Narrator<'a>) -> Option<RequestId> {
    let Some(entry) = event.entry() else { return event.request() };
    let mut write = narrator.story.write(entry);

    // The loss of one attempt means nothing to a client whose retry has succeeded.
    if matches!(event.step(), Some(Step::Overwrote(..) | Step::LostEntry(..))) {
        write = narrator.story.attempts_of_write(write).decisive().unwrap_or(write);
    }
    write.appended?.request()
}
