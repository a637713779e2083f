//! One step of a server in the cluster: its input, and the effects that it requests.
//!
//! Invariant: effects are performed in the order in which the server emitted them. The digest depends on it.

use super::edit::Field;
use crate::check::properties::{Property, Violation};
use crate::client::request::Outcome;
use crate::cluster::consequences::Consequences;
use crate::cluster::console::Stamped;
use crate::cluster::output::StepOutput;
use crate::cluster::results::StepResults;
use crate::cluster::state::Cluster;
use crate::machine::response::Response;
use crate::machine::state::{Applied, Asked, StateMachine};
use crate::machine::watch::{Held, differences};
use crate::network::flight::MessageKind;
use crate::network::message::InFlight;
use crate::server::role_kind::{Edge, RoleChange, RoleKind};
use crate::server::state::{Server, Status, Summary};
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::{Answer, Effect, Index, Input, NodeId, Payload, RequestId};

impl Cluster {
    /// Passes `input` to a server, and performs its effects. A server that is down receives nothing, and a paused
    /// (frozen) one queues the input.
    pub(crate) fn step_server(
        &mut self,
        id: NodeId,
        input: Input,
        consequences: &mut Consequences,
    ) {
        self.step_server_with(id, input, &mut StepResults::default(), consequences);
    }

    /// Like [`Self::step_server`], but continues the `results` of an enclosing step.
    pub(crate) fn step_server_with(
        &mut self,
        id: NodeId,
        input: Input,
        results: &mut StepResults,
        consequences: &mut Consequences,
    ) {
        let exception =
            if let Input::Receive(message) = &input { self.exception_for(message) } else { None };
        let Some(slot) = self.slot(id) else { return };
        let Some(server) = self.servers.get_mut(slot) else { return };
        let Status::Up(running) = &mut server.status else { return };
        if let Some(frozen) = &mut running.frozen {
            // A frozen server reads the current settings when it resumes.
            if !matches!(input, Input::Settings(_)) {
                frozen.waiting.push(input);
            }
            return;
        }
        let before = server.summary();
        let now = server.clock.shows(self.now);
        let output = &mut self.output;
        self.settings.configure(&mut server.node);
        // A server in `own` runs the user's program instead of `raft::Node::step`.
        match (self.settings.own, &mut server.status) {
            (Some(own), Status::Up(running)) if own.servers.contains(id) => {
                let note = results.note.take();
                let memory = &mut running.memory;
                own.program.step(memory, &mut server.node, input, note.as_deref(), output);
            }
            _ => {
                server.node.step(now, input, output);
                if let Some(rule) = exception {
                    debug_assert!(!rule.can_be_off(), "it would be taken for a disabled rule");
                    output.passed_over = output.passed_over.or(raft::internal::set_of(rule));
                }
            }
        }

        self.perform_output(id, slot, &before, results, consequences);
    }

    /// Records the rules in `self.output`, performs its effects, and checks the properties.
    pub(super) fn perform_output(
        &mut self,
        id: NodeId,
        slot: usize,
        before: &Summary,
        results: &mut StepResults,
        consequences: &mut Consequences,
    ) {
        let mut output = core::mem::take(&mut self.output);
        consequences.server = Some(id);
        consequences.rules.append(&mut output.rules);
        consequences.passed_over =
            consequences.passed_over.or(core::mem::take(&mut output.passed_over));
        consequences.counted.append(&mut output.counted);
        if self.settings.own.is_some() {
            self.collect_program_output(id, &mut output, consequences);
        }

        let ended = self.requests.ended().len();
        for effect in output.effects.drain(..) {
            self.perform_effect(id, slot, before, effect, results, consequences);
        }
        self.output = output;

        self.check_properties(slot, before, consequences);
        if self.requests.ended().len() > ended {
            self.check_replies(slot, ended, consequences);
        }

        // Requests that waited for a session are sent in the same record. The digest depends on this order.
        for request in core::mem::take(&mut results.released) {
            self.deliver_request(request, results, consequences);
        }
        for (index, state) in core::mem::take(&mut results.snapshots) {
            self.step_server(id, Input::SnapshotTaken(index, state), consequences);
        }
    }

    /// Records what only a user server emits: console output, errors, deviations and annotated messages.
    #[inline(never)]
    fn collect_program_output(
        &mut self,
        server: NodeId,
        output: &mut StepOutput,
        consequences: &mut Consequences,
    ) {
        let record = self.record_number;
        let time = self.now;
        if !output.printed.is_empty() || output.fault.is_some() {
            let console = Arc::make_mut(self.console.get_or_insert_default());
            for value in output.printed.drain(..) {
                console.print(Stamped { record, time, server, value });
            }
            if let Some(value) = output.fault.clone() {
                console.faults.push(Stamped { record, time, server, value });
                if let Some(it) = self.running_mut(server) {
                    it.is_stopped = true;
                }
            }
        }
        consequences.fault = output.fault.take().or(consequences.fault.take());
        consequences.deviation = output.deviation.take().or(consequences.deviation.take());
        for (message, note) in core::mem::take(&mut output.annotated_messages) {
            self.send(message, Some(note), consequences);
        }
    }

    /// Checks the safety properties after a server's step.
    pub(super) fn check_properties(
        &mut self,
        slot: usize,
        before: &Summary,
        consequences: &mut Consequences,
    ) {
        debug_assert!(slot < self.servers.len());
        let committed = self.checks.committed_through();
        let Some(server) = self.servers.get(slot) else { return };
        self.checks.on_step(before, server, &self.servers, &mut consequences.violations);
        if committed < self.checks.committed_through() {
            self.durability.on_commit(committed.next(), *server.node.configuration().0);
        }

        self.check_durability(consequences);
        self.record_role_change(slot, before, consequences);
    }

    /// Records a change of a server's role or term, for the role diagram and the liveness check.
    pub(crate) fn record_role_change(
        &mut self,
        slot: usize,
        before: &Summary,
        consequences: &mut Consequences,
    ) {
        debug_assert!(slot < self.servers.len());
        let Some(server) = self.servers.get_mut(slot) else { return };
        let role = server.standing();
        let term = server.node.current_term();
        let is_new_election = before.standing == RoleKind::Candidate && before.term != term;
        if before.standing != role || before.term != term {
            let edge = Edge::between(before.standing, role)
                .filter(|edge| *edge != Edge::NewElection || is_new_election);
            if let Some(edge) = edge {
                server.tally.count_edge(edge);
            }
            if [before.standing, role].contains(&RoleKind::Leader) {
                self.leader_watch.restart(self.now);
            }
            consequences.change = Some(RoleChange {
                record: self.record_number,
                time: self.now,
                server: server.node.id(),
                from: before.standing,
                to: role,
                term,
                edge,
            });
        }
    }

    pub(crate) fn perform_effect(
        &mut self,
        id: NodeId,
        slot: usize,
        before: &Summary,
        effect: Effect,
        results: &mut StepResults,
        consequences: &mut Consequences,
    ) {
        debug_assert!(
            self.servers.get(slot).is_some_and(|it| it.running().is_some()),
            "{id} is down"
        );
        match effect {
            Effect::Send(message) => self.send(message, None, consequences),
            Effect::Persist(write_id, write) => {
                self.persist(id, before, write_id, write, consequences)
            }
            Effect::Reset(timer) => self.reset_timer(id, timer),
            Effect::Stop(timer) => self.stop_timer(id, timer),
            Effect::Apply { first, last } => {
                results.responses = self.apply(slot, first, last, consequences);
            }
            Effect::Reply(request, answer) => {
                let log = self.servers.get(slot).map(|server| server.node.log());
                if let (Answer::Applied { index }, Some(log)) = (&answer, log) {
                    self.durability
                        .on_acknowledged(*index, log.term_at(*index).unwrap_or_default());
                }
                self.reply(slot, request, answer, results, consequences);
            }
            Effect::TakeSnapshot(index) => {
                let Some(server) = self.servers.get(slot) else { return };
                let off = server.node.config().off;
                let state = server.running().map(|it| (index, it.machine.encode(off)));
                results.snapshots.extend(state);
            }
            Effect::Restore => {
                let Some(server) = self.servers.get_mut(slot) else { return };
                let Status::Up(running) = &mut server.status else { return };
                let snapshot = server.node.snapshot();
                let machine = snapshot.and_then(|snapshot| StateMachine::decode(&snapshot.state));
                let before = core::mem::replace(&mut running.machine, machine.unwrap_or_default());
                running.is_uncacheable = true;
                self.checks.on_reset(&server.node);
                // Only an edit can give a snapshot another state than its entries do.
                if self.edits.past.iter().any(|past| past.edit.field == Field::Data) {
                    self.checks.on_restored(
                        &server.node,
                        &running.machine,
                        &mut consequences.violations,
                    );
                }
                if self.requests.is_watched(id) {
                    let after = running.machine.store();
                    let index = server.node.last_applied();
                    let changes = differences(before.store(), after, index);
                    self.notify_watchers(id, &changes, consequences);
                }
            }
        }
    }

    /// Applies committed entries to a server's state machine, and returns its responses by index.
    fn apply(
        &mut self,
        slot: usize,
        first: Index,
        last: Index,
        consequences: &mut Consequences,
    ) -> Vec<(Index, Response)> {
        let mut responses = Vec::new();
        let Some(server) = self.servers.get_mut(slot) else { return responses };
        let Status::Up(running) = &mut server.status else { return responses };
        let Consequences { rules, violations, .. } = &mut *consequences;
        let node = &server.node;
        let off = server.node.config().off;
        let is_watched = self.requests.is_watched(node.id());
        let mut changes = Vec::new();
        // An optimization: a restarted server reuses its state machine instead of applying the whole log again.
        let is_from_start = first == Index(1) && !is_watched && off.is_empty();
        let cached = if is_from_start { server.cached_machine.as_ref() } else { None };
        let cached = cached.and_then(|cached| cached.after(node.log(), last));
        let first = cached.map_or(first, |(machine, through)| {
            running.machine = machine;
            through.next()
        });
        let entries = node.log().iter_from(first);
        for (index, entry) in entries.take_while(|(index, _)| *index <= last) {
            let Payload::Command(bytes) = &entry.payload else { continue };
            let Some(asked) = Asked::decode(bytes) else { continue };
            // The cache holds no sessions, and it relies on Log Matching, which a disabled rule can violate.
            running.is_uncacheable |= !matches!(asked, Asked::Command(_)) || !off.is_empty();
            let command = if is_watched { asked.command() } else { None };
            let held = command.map(|command| Held::of_command(running.machine.store(), command));
            let Applied { response, executed } = running.machine.apply(index, &asked, off, rules);
            if let Some(held) = held {
                held.changed(running.machine.store(), index, &mut changes);
            }
            self.checks.on_request(node, index, &asked, executed, violations);
            responses.push((index, response));
        }
        if is_watched {
            let id = node.id();
            self.notify_watchers(id, &changes, consequences);
        }
        responses
    }

    fn reply(
        &mut self,
        slot: usize,
        request: RequestId,
        answer: Answer,
        results: &mut StepResults,
        consequences: &mut Consequences,
    ) {
        let outcome = match answer {
            Answer::Applied { index } => {
                let found = results.responses.binary_search_by_key(&index, |(at, _)| *at);
                let response = found.ok().and_then(|slot| results.responses.get(slot));
                let response = response.map_or(Response::Done, |(_, response)| response.clone());
                Outcome::Acknowledged { index, response }
            }
            Answer::NotLeader { leader } => Outcome::Failed { leader },
            Answer::Readable { index } => self.read(slot, request, index, consequences),
            Answer::Refused => Outcome::Refused,
            Answer::Unknown => Outcome::Unknown,
        };
        results.released.extend(self.complete_request(request, outcome, consequences));
    }

    /// The answer to a read, from a state machine that has applied at least the entry at `index`.
    /// It must be "at least as recent as any write that was acknowledged before the read was
    /// issued" (thesis §6.4).
    fn read(
        &mut self,
        slot: usize,
        request: RequestId,
        index: Index,
        consequences: &mut Consequences,
    ) -> Outcome {
        let known = self.requests.last_acknowledged(request);
        let outcome = self.look_up(slot, request, index);
        if let (Outcome::Read { is_stale: true, .. }, Some(server)) =
            (&outcome, self.servers.get(slot))
        {
            // `other` is this server if it has applied the write by now, so that only its read index was stale.
            let has_write = known <= server.node.last_applied();
            let (server, term) = (server.node.id(), server.node.current_term());
            let property = Property::ReadsAreCurrent;
            let other = has_write.then_some(server);
            consequences.violations.push(Violation { property, server, other, term, index: known });
        }
        outcome
    }

    /// The current value in a server's state machine, reported as of `as_of`.
    pub(crate) fn look_up(&self, slot: usize, request: RequestId, as_of: Index) -> Outcome {
        let is_stale = as_of < self.requests.last_acknowledged(request);
        let running = self.servers.get(slot).and_then(Server::running);
        let key = self.requests.key(request);
        let response = running.zip(key).map(|(running, key)| running.store().read(key));
        Outcome::Read { as_of, response: response.unwrap_or(Response::Value(None)), is_stale }
    }

    /// Adds a delivered message to the statistics.
    pub(crate) fn count_arrival(&mut self, flight: &InFlight) {
        let id = flight.id;
        let after = self.now.since(flight.sent_at);
        let now = self.now;
        let Some(from) = self.slot(id.from) else { return };
        if let Some(sender) = self.servers.get_mut(from) {
            sender.tally.count_arrived(after);
        }
        let Some(to) = self.slot(id.to) else { return };
        if let Some(server) = self.servers.get_mut(to) {
            server.tally.count_received(
                MessageKind::from(&flight.message.body),
                id.from,
                after,
                now,
            );
        }
    }
}
