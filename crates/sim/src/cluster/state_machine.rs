//! The effects on a server's state machine: restoring a snapshot, applying entries, and answering clients from it.

use super::edit::Field;
use crate::check::violation::{Property, Violation};
use crate::client::request::Outcome;
use crate::cluster::consequences::Consequences;
use crate::cluster::output::skipped_among;
use crate::cluster::results::StepResults;
use crate::cluster::state::Cluster;
use crate::machine::response::Response;
use crate::machine::state::{Applied, EntryContent, StateMachine};
use crate::machine::watch::{WatchedValues, differences};
use crate::server::state::Server;
use alloc::vec::Vec;
use raft::{Answer, Index, NodeId, Payload, RequestId};

impl Cluster {
    /// Replaces a server's state machine with the one in its snapshot.
    pub(super) fn restore_snapshot(
        &mut self,
        id: NodeId,
        slot: usize,
        consequences: &mut Consequences,
    ) {
        let server = &mut self.servers[slot];
        let running = server.status.expect_up();
        let snapshot = server.node.snapshot();
        let machine = snapshot.and_then(|snapshot| StateMachine::decode(&snapshot.state));
        let before = core::mem::replace(&mut running.machine, machine.unwrap_or_default());
        running.is_uncacheable = true;

        self.checks.on_reset(&server.node);
        // Only an edit can give a snapshot another state than its entries do.
        if self.edits.past.iter().any(|past| past.edit.field == Field::Data) {
            self.checks.on_restored(&server.node, &running.machine, &mut consequences.violations);
        }

        if self.requests.is_watched(id) {
            let after = running.machine.store();
            let index = server.node.last_applied();
            let changes = differences(before.store(), after, index);
            self.notify_watchers(id, &changes, consequences);
        }
    }

    /// Applies committed entries to a server's state machine, and returns its responses by index.
    pub(super) fn apply(
        &mut self,
        slot: usize,
        mut first: Index,
        last: Index,
        consequences: &mut Consequences,
    ) -> Vec<(Index, Response)> {
        let mut responses = Vec::new();
        let server = &mut self.servers[slot];
        let running = server.status.expect_up();
        let Consequences { rules, violations, .. } = &mut *consequences;
        let node = &server.node;
        let off = server.node.config().off;
        let is_watched = self.requests.is_watched(node.id());
        let mut changes = Vec::new();

        // An optimization: a restarted server reuses its state machine instead of applying the whole log again.
        let is_from_start = first == Index(1) && !is_watched && off.is_empty();
        if is_from_start
            && let Some(cached) = &server.cached_machine
            && let Some((machine, through)) = cached.after(node.log(), last)
        {
            running.machine = machine;
            first = through.next();
        }

        let known_rules = rules.len();
        let entries = node.log().iter_from(first);
        for (index, entry) in entries.take_while(|(index, _)| *index <= last) {
            let Payload::Command(bytes) = &entry.payload else { continue };
            let Some(request) = EntryContent::decode(bytes) else { continue };

            // The cache holds no sessions, and it relies on Log Matching, which a disabled rule can violate.
            running.is_uncacheable |=
                !matches!(request, EntryContent::Command(_)) || !off.is_empty();

            // Watchers are notified of the difference between the values before and after the command.
            let command = if is_watched { request.command() } else { None };
            let old_values =
                command.map(|command| WatchedValues::of_command(running.machine.store(), command));
            let Applied { response, executed } = running.machine.apply(index, &request, off, rules);
            if let Some(old_values) = old_values {
                old_values.changed(running.machine.store(), index, &mut changes);
            }

            self.checks.on_request(node, index, &request, executed, violations);
            responses.push((index, response));
        }

        // A state machine reports a skipped rule only if it executes a command that the rule forbids.
        let skipped = skipped_among(&consequences.rules[known_rules..]);
        consequences.decisive_rules = consequences.decisive_rules.union(skipped);

        if is_watched {
            let id = node.id();
            self.notify_watchers(id, &changes, consequences);
        }
        responses
    }

    /// Completes a request with a server's answer.
    pub(super) fn reply(
        &mut self,
        slot: usize,
        request: RequestId,
        answer: Answer,
        results: &mut StepResults,
        consequences: &mut Consequences,
    ) {
        let outcome = match answer {
            Answer::Applied { index } => {
                // An entry without a command, such as a membership change, has no response of the store.
                let response =
                    match results.responses.binary_search_by_key(&index, |(index, _)| *index) {
                        Ok(position) => results.responses[position].1.clone(),
                        Err(_) => Response::Done,
                    };
                Outcome::Acknowledged { index, response }
            }
            Answer::NotLeader { leader } => Outcome::Failed { leader },
            Answer::Readable { index } => self.read_and_check(slot, request, index, consequences),
            Answer::Refused => Outcome::Refused,
            Answer::Unknown => Outcome::Unknown,
        };

        // A registered session unblocks the requests that waited for it.
        let unblocked = self.complete_request(request, outcome, consequences);
        results.unblocked_requests.extend(unblocked);
    }

    /// Answers a read at the read index `index`, and reports a violation if that is below an entry that was
    /// acknowledged before the read was sent (thesis §6.4). Any entry counts: even a `get` may have shown its
    /// client a write that was never acknowledged.
    fn read_and_check(
        &mut self,
        slot: usize,
        request: RequestId,
        index: Index,
        consequences: &mut Consequences,
    ) -> Outcome {
        let outcome = self.look_up(slot, request, index);

        if let Outcome::Read { is_stale: true, .. } = outcome {
            let node = &self.servers[slot].node;

            // Naming this server as `other` selects the milder sentence: only its read index was stale.
            let last_acknowledged = self.requests.last_acknowledged(request);
            let has_applied_it = node.last_applied() >= last_acknowledged;
            consequences.violations.push(Violation {
                property: Property::LinearizableReads,
                server: node.id(),
                other: if has_applied_it { Some(node.id()) } else { None },
                term: node.current_term(),
                index: last_acknowledged,
            });
        }
        outcome
    }

    /// The current value in a server's state machine, reported as of `as_of`.
    pub(crate) fn look_up(&self, slot: usize, request: RequestId, as_of: Index) -> Outcome {
        let is_stale = as_of < self.requests.last_acknowledged(request);
        let running = self.servers.get(slot).and_then(Server::running);
        let response = match (running, self.requests.key(request)) {
            (Some(running), Some(key)) => running.store().read(key),
            (None, _) | (_, None) => Response::Value(None),
        };
        Outcome::Read { as_of, response, is_stale }
    }
}
