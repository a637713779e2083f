//! One step of a server in the cluster: its input, and the effects that it requests.
//!
//! Effects are carried out as they arise, so `effects.rs` and `requests.rs` call each other. Queueing them in one
//! loop would reorder messages and replies, and change every digest.
//!
//! Invariant: effects are performed in the order in which the server emitted them. The digest depends on it.

use crate::cluster::capture::{ServerStep, capture};
use crate::cluster::caveats::variant_caveat;
use crate::cluster::consequences::Consequences;
use crate::cluster::console::Stamped;
use crate::cluster::output::StepOutput;
use crate::cluster::results::StepResults;
use crate::cluster::state::Cluster;
use crate::server::role_kind::{Edge, RoleChange, RoleKind};
use crate::server::state::{Status, Summary};
use alloc::sync::Arc;
use raft::{Answer, Effect, Input, Node, NodeId, Rule, RuleSet};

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
        let caveat =
            if let Input::Receive(message) = &input { self.message_caveat(message) } else { None };

        let slot = self.slot(id);
        let server = &mut self.servers[slot];
        let Status::Up(running) = &mut server.status else { return };
        if let Some(frozen) = &mut running.frozen {
            // A frozen server reads the current settings when it resumes.
            if !matches!(input, Input::SetConfig(_)) {
                frozen.waiting.push(input);
            }
            return;
        }

        let before = server.summary();
        let now = server.clock.read(self.now);
        let output = &mut self.output;

        // A server in `user_servers` runs the user's program instead of `raft::Node::step`.
        match (self.settings.user_servers, &mut server.status) {
            (Some(user_servers), Status::Up(running)) if user_servers.servers.contains(id) => {
                let note = results.annotation.take();
                let memory = &mut running.memory;
                user_servers.program.step(memory, &mut server.node, input, note.as_deref(), output);
            }
            _ => {
                if let Some(steps) = &mut self.captured {
                    capture(steps, &server.node, now, Some(&input));
                }

                let off = server.node.config().off;
                if !off.is_empty() && self.verifies_skips {
                    let node = server.node.clone();
                    let step = ServerStep { node, now, input: Some(input.clone()) };
                    step.test_disabled_rules(consequences);
                }

                server.node.step(now, input, output);
                if !off.is_empty() && !self.verifies_skips {
                    consequences.decisive_rules =
                        consequences.decisive_rules.union(output.skipped_rules());
                }
                consequences
                    .caveats
                    .extend(caveat.or(variant_caveat(&self.settings, &output.rules)));
            }
        }

        self.perform_output(id, slot, &before, results, consequences);
    }

    /// Starts a server whose `Node` has just been created.
    pub(crate) fn start(&mut self, id: NodeId, consequences: &mut Consequences) {
        let slot = self.slot(id);
        self.checks.on_reset(&self.servers[slot].node);
        self.change_node(id, &|node, output| node.start(output), consequences);
    }

    /// Changes a server other than by a step, and performs the effects.
    pub(super) fn change_node(
        &mut self,
        id: NodeId,
        change: &dyn Fn(&mut Node, &mut StepOutput),
        consequences: &mut Consequences,
    ) {
        let position = self.slot(id);
        let server = &mut self.servers[position];
        let before = server.summary();

        let mut output = core::mem::take(&mut self.output);
        let mut results = StepResults::default();
        change(&mut server.node, &mut output);

        for effect in output.effects.drain(..) {
            self.perform_effect(id, position, &before, effect, &mut results, consequences);
        }
        self.output = output;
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
        output.skipped = RuleSet::NONE;
        consequences.quorum_counts.append(&mut output.quorum_counts);
        if self.settings.user_servers.is_some() {
            self.collect_program_output(id, &mut output, consequences);
        }

        let ended_before = self.requests.completed().len();
        for effect in output.effects.drain(..) {
            self.perform_effect(id, slot, before, effect, results, consequences);
        }
        self.output = output;

        self.check_properties(slot, before, consequences);
        if self.requests.completed().len() > ended_before {
            self.check_replies(slot, ended_before, consequences);
        }

        // Requests that waited for a session are sent in the same record. The digest depends on this order.
        for request in core::mem::take(&mut results.unblocked_requests) {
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
        if !output.printed.is_empty() || output.program_error.is_some() {
            let console = Arc::make_mut(self.console.get_or_insert_default());
            for value in output.printed.drain(..) {
                console.print(Stamped { record, time, server, value });
            }
            if let Some(value) = output.program_error.clone() {
                console.faults.push(Stamped { record, time, server, value });
                if let Some(running) = self.running_mut(server) {
                    running.is_stopped = true;
                }
            }
        }

        consequences.program_error =
            output.program_error.take().or(consequences.program_error.take());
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
        let committed_before = self.checks.committed_through();
        let server = &self.servers[slot];

        self.checks.on_step(before, server, &self.servers, &mut consequences.violations);
        if self.checks.committed_through() > committed_before {
            self.durability.on_commit(committed_before.next(), *server.node.configuration().0);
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
        let server = &mut self.servers[slot];
        let role = server.role();
        let term = server.node.current_term();
        if before.role == role && before.term == term {
            return;
        }

        let edge = Edge::between(before.role, role);
        if let Some(edge) = edge {
            server.stats.count_edge(edge);
        }
        if [before.role, role].contains(&RoleKind::Leader) {
            self.leader_watch.restart(self.now);
        }

        consequences.role_change = Some(RoleChange {
            record: self.record_number,
            time: self.now,
            server: server.node.id(),
            from: before.role,
            to: role,
            term,
            edge,
        });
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
        debug_assert!(self.servers[slot].running().is_some(), "{id} is down");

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
                if let Answer::Applied { index } = answer {
                    let term = self.servers[slot].node.log().term_at(index).unwrap_or_default();
                    self.durability.on_acknowledged(index, term);
                }
                self.reply(slot, request, answer, results, consequences);
            }
            Effect::TakeSnapshot(index) => {
                let server = &mut self.servers[slot];
                let machine = &server.status.expect_up().machine;
                let off = server.node.config().off;
                let state = machine.encode(off);

                let rule = Rule::SnapshotHoldsSessions;
                if off.contains(rule) && machine.encode(off.without(rule)) != state {
                    consequences.decisive_rules = consequences.decisive_rules.with(rule);
                }
                results.snapshots.push((index, state));
            }
            Effect::Restore => self.restore_snapshot(id, slot, consequences),
        }
    }
}
