//! The events that a record states itself.

use crate::action::input::WorldInput;
use crate::action::{Action, CallerAction, ServerAction};
use crate::client::request::{ClientOperation, ClientRequest, Outcome};
use crate::cluster::edit::{EditTarget, PastEdit};
use crate::play::quorum::{VoterCount, reached_by, servers_where};
use crate::play::world::World;
use crate::records::history::History;
use crate::records::mark::is_routine;
use crate::records::record::Record;
use crate::records::story::event::{Event, EventKind, Performed, Request, Step};
use crate::records::story::rows::Story;
use crate::server::fault::ServerFault;
use crate::server::state::peers;
use alloc::sync::Arc;
use raft::simulation::back_off;
use raft::{Body, Configuration, Fired, NodeId, Rule, Term};

/// The rules that have a row of their own.
const DECISIONS: [Rule; 9] = [
    Rule::LosesQuorum,
    Rule::AbortsTransfer,
    Rule::FailsToCatchUp,
    Rule::OneChangeAtATime,
    Rule::ChangesAfterOwnCommit,
    Rule::RejectsChange,
    Rule::DiskReplaced,
    Rule::OldTermNotCounted,
    Rule::SnapshotTooLarge,
];

/// The rules by which a server denies its vote.
const DENIALS: [Rule; 5] = [
    Rule::StaleRequest,
    Rule::VotedForAnother,
    Rule::LogNotUpToDate,
    Rule::HeardFromLeader,
    Rule::WaitsAfterRestart,
];

/// A record, the world after it, and the history that gets its events.
pub(super) struct Report<'a> {
    pub(super) world: &'a World,
    pub(super) record: &'a Record,
    pub(super) history: &'a mut History,
}

impl Report<'_> {
    /// The story with the events so far.
    pub(super) fn story(&self) -> Story<'_> {
        self.history.story(self.record.number)
    }

    /// The edit that this record makes.
    pub(super) fn edit(&self) -> Option<PastEdit> {
        self.world.cluster.edits.past.last().copied().filter(|it| it.record == self.record.number)
    }

    pub(super) fn add(&mut self, kind: EventKind) {
        let event = Event { record: self.record.number, time: self.record.time, kind };
        self.history.add_event(event, History::MAX_CHANGES);
    }

    /// Adds a step of a server in its current term.
    pub(super) fn step(&mut self, id: NodeId, step: Step) {
        let term = self.world.server(id).map_or(Term(0), |server| server.node().current_term());
        self.step_in(id, term, step);
    }

    pub(super) fn step_in(&mut self, id: NodeId, term: Term, step: Step) {
        self.add(EventKind::Server(id, term, step));
    }

    pub(super) fn action(&mut self, resets_links: bool) {
        let record = self.record;
        if let (WorldInput::Action(action), Some(refusal)) = (&record.input, record.refusal) {
            return self.add(EventKind::Refused(Arc::new(action.clone()), refusal));
        }
        let Some(action) = record.action().or(record.injected_fault.as_ref()) else { return };

        let has_own_events = matches!(
            action,
            Action::Client(_)
                | Action::Caller(CallerAction::AsClient(..) | CallerAction::Retry(..))
                | Action::Server(ServerAction::Compact(_))
        );
        let is_implied = has_own_events || self.world.settings().manual && is_routine(action);

        let edit = self.edit();
        if let Some(past) = edit {
            let message = match past.edit.target {
                EditTarget::Message(id) => self.world.cluster.queue.messages.find(id),
                EditTarget::Server(_) => None,
            };
            self.history.add_edit(past, message);
        }
        self.add(EventKind::Action(Arc::new(Performed {
            edit,
            resets_links,
            action: action.clone(),
            is_random: record.injected_fault.is_some(),
            is_implied,
            record: if is_implied { None } else { Some(Arc::new(record.clone())) },
        })));
    }

    pub(super) fn request(&mut self) {
        let Some(id) = self.record.consequences.request else { return };
        let Some(request) = self.world.cluster.requests.find(id) else { return };

        // A membership change has the row of its action.
        if !matches!(request.operation, ClientOperation::Change(_) | ClientOperation::Session) {
            self.step(request.server, Step::Received(summary(request)));
        }
    }

    pub(super) fn decisions(&mut self) {
        let consequences = &self.record.consequences;
        let Some(server) = consequences.server else { return };

        if !consequences.decisive_rules.is_empty() {
            for rule in consequences.decisive_rules.iter() {
                self.decision(server, Fired::SkipsDisabledRule { rule });
            }
        }

        for fired in &consequences.rules {
            if DENIALS.contains(&fired.rule())
                && let Some(request) = &consequences.message
                && matches!(
                    request.body,
                    Body::RequestVoteRequest { .. } | Body::PaxosVoteRequest { .. }
                )
            {
                let voters = winnable_configuration(self.world, request.from);
                self.step_in(server, request.term, Step::Denied(request.from, *fired, voters));
            }

            // A new leader cannot count the copies of an old entry, but its predecessor may have committed it.
            if let Fired::OldTermNotCounted { index, theirs, .. } = *fired
                && self.world.cluster.checks.committed_term(index) == Some(theirs)
            {
                continue;
            }
            if DECISIONS.contains(&fired.rule()) || self.record.is_about_lost_entries(fired) {
                self.decision(server, *fired);
            }
        }
    }

    fn decision(&mut self, server: NodeId, fired: Fired) {
        // Each rejected request needs its reason, even if that is the same as the last one's.
        let completed = &self.record.consequences.completed;
        let rejects = completed.iter().any(|(_, outcome)| *outcome == Outcome::Refused);
        if rejects || !self.story().is_recent_decision(server, &fired) {
            self.step(server, Step::Decided(fired, Arc::new(self.record.clone())));
        }
    }

    /// Adds the snapshots, and the decisions that follow from a commit.
    pub(super) fn after_commits(&mut self) {
        let consequences = &self.record.consequences;
        let Some(server) = consequences.server else { return };

        for fired in &consequences.rules {
            // Every server skips a duplicate command, but only one answers its client.
            let answers_duplicate =
                fired.rule() == Rule::RepeatsResponse && !consequences.completed.is_empty();
            if answers_duplicate || fired.rule() == Rule::RemovedLeaderStepsDown {
                self.step(server, Step::Decided(*fired, Arc::new(self.record.clone())));
            } else if let Fired::SavesSnapshot { last, .. } = fired {
                self.step(server, Step::SavedSnapshot(last.index));
            } else if let Fired::KeepsSuffix { last } | Fired::DropsLog { last, .. } = fired {
                self.step(server, Step::InstalledSnapshot(last.index));
            }
        }
    }

    pub(super) fn answers(&mut self) {
        let completed = &self.record.consequences.completed;
        if completed.is_empty() {
            return;
        }

        let requests = self.world.completed_from(self.world.completed() - completed.len());
        for (request, (id, outcome)) in requests.zip(completed) {
            debug_assert_eq!(request.id, *id);
            if !matches!(request.operation, ClientOperation::Session) {
                let outcome = Arc::new(outcome.clone());
                self.step(request.server, Step::Answered(summary(request), outcome));
            }
        }
    }

    /// Adds the exception of a user server.
    pub(super) fn exception(&mut self) {
        let consequences = &self.record.consequences;
        if let (Some(server), Some(_)) = (consequences.server, &consequences.program_error) {
            self.step(server, Step::Stopped(Arc::new(self.record.clone())));
        }
    }

    pub(super) fn blocked_servers(&mut self) {
        let record = Some(self.record.number);
        if self.world.cluster.blocking_changed_in != record {
            return;
        }
        for server in self.world.servers().iter().filter(|server| server.blocked_in() == record) {
            self.step(server.node.id(), Step::Blocked);
        }
    }

    /// Adds the first response of a follower during a back-off, unless that ends with the next heartbeat.
    pub(super) fn back_off(&mut self) {
        let world = self.world;
        let consequences = &self.record.consequences;
        if !world.settings().raft.variants.back_off {
            return;
        }
        let Some(message) = &consequences.message else { return };
        let Some(leader) = consequences.server.and_then(|id| world.server(id)) else { return };

        let is_response = matches!(message.body, Body::AppendEntriesResponse { .. })
            && message.term == leader.node().current_term();
        let is_first = peers(leader.node())
            .iter()
            .any(|peer| peer.id == message.from && back_off(peer).has_one_response());
        if is_response
            && is_first
            && let Some((_, left)) = world.cluster.sleeps(leader).find(|it| it.0 == message.from)
            && left > world.settings().heartbeat
        {
            self.step(message.to, Step::BackedOff(message.from, left));
        }
    }
}

/// A candidate's configuration, if it reaches a majority of voters that can store a vote.
fn winnable_configuration(world: &World, candidate: NodeId) -> Option<Configuration> {
    let configuration = world.server(candidate)?.node().configuration().0;
    let blocked = servers_where(world, |server| {
        ServerFault::of(server).iter().any(|fault| fault.blocks_disk())
    });
    let voters = reached_by(world, candidate).without(blocked);
    if VoterCount::of(world, configuration, voters).is_majority() {
        Some(*configuration)
    } else {
        None
    }
}

fn summary(request: &ClientRequest) -> Arc<Request> {
    let operation = request.operation.clone();
    Arc::new(Request { id: request.id, operation, retry_of: request.retry_of })
}
