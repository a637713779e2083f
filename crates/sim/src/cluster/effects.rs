//! The effects that a server asks for, carried out: messages, writes, timers, answers.

use crate::check::properties::{Property, Violation};
use crate::client::request::Outcome;
use crate::cluster::consequences::Consequences;
use crate::cluster::console::Stamped;
use crate::cluster::output::StepOutput;
use crate::cluster::queue::Alarm;
use crate::cluster::refusal::Refusal;
use crate::cluster::results::StepResults;
use crate::cluster::state::Cluster;
use crate::draw::Purpose;
use crate::machine::response::Response;
use crate::machine::state::{Applied, Asked, StateMachine};
use crate::machine::watch::{Held, differences};
use crate::network::flight::MessageKind;
use crate::network::message::InFlight;
use crate::server::disk::{Disk, DiskState};
use crate::server::role_kind::{Edge, RoleChange, RoleKind};
use crate::server::state::{Countdown, Server, Status, Summary};
use crate::time::{Span, Time};
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::{Answer, Effect, Index, Input, NodeId, Payload, RequestId, Timer, Write, WriteId};

impl Cluster {
    /// Hands `input` to a server, and carries out its effects. A server that is down receives nothing;
    /// for one that is frozen the input waits.
    pub(crate) fn step_server(
        &mut self,
        id: NodeId,
        input: Input,
        consequences: &mut Consequences,
    ) {
        self.step_server_with(id, input, &mut StepResults::default(), consequences);
    }

    /// The same for a request that is sent within another step, whose `results` it continues.
    pub(crate) fn step_server_with(
        &mut self,
        id: NodeId,
        input: Input,
        results: &mut StepResults,
        consequences: &mut Consequences,
    ) {
        let Some(position) = self.index_of(id) else { return };
        let Some(server) = self.servers.get_mut(position) else { return };
        let Status::Up(running) = &mut server.status else { return };
        if let Some(frozen) = &mut running.frozen {
            // Settings are read when it wakes.
            if !matches!(input, Input::Settings(_)) {
                frozen.waiting.push(input);
            }
            return;
        }
        let before = server.summary();
        let now = server.clock.shows(self.now);
        let mut output = core::mem::take(&mut self.output);
        self.settings.configure(&mut server.node);
        match (self.settings.own, &mut server.status) {
            (Some(own), Status::Up(running)) if own.servers.contains(id) => {
                let (note, memory) = (results.note.take(), &mut running.memory);
                own.program.step(memory, &mut server.node, input, note.as_deref(), &mut output);
            }
            _ => server.node.step(now, input, &mut output),
        }
        consequences.server = Some(id);
        consequences.rules.append(&mut output.rules);
        consequences.passed_over =
            consequences.passed_over.or(core::mem::take(&mut output.passed_over));
        consequences.counted.append(&mut output.counted);
        if self.settings.own.is_some() {
            self.collect_program_output(id, &mut output, consequences);
        }
        for effect in output.effects.drain(..) {
            self.perform_effect(id, position, &before, effect, results, consequences);
        }
        self.output = output;
        self.check_properties(position, &before, consequences);
        // Requests that an answer releases are part of the same record, in this order: digests have it.
        for request in core::mem::take(&mut results.released) {
            self.deliver_request(request, results, consequences);
        }
        for (index, state) in core::mem::take(&mut results.snapshots) {
            self.step_server(id, Input::SnapshotTaken(index, state), consequences);
        }
    }

    /// Takes over what only another program says.
    #[inline(never)]
    fn collect_program_output(
        &mut self,
        server: NodeId,
        output: &mut StepOutput,
        consequences: &mut Consequences,
    ) {
        let (record, time) = (self.record_number, self.now);
        if !output.printed.is_empty() || output.fault.is_some() {
            let console = Arc::make_mut(self.console.get_or_insert_default());
            output
                .printed
                .drain(..)
                .for_each(|value| console.print(Stamped { record, time, server, value }));
            if let Some(value) = output.fault.clone() {
                console.faults.push(Stamped { record, time, server, value });
                self.running_mut(server).into_iter().for_each(|it| it.is_stopped = true);
            }
        }
        consequences.fault = output.fault.take().or(consequences.fault.take());
        consequences.deviation = output.deviation.take().or(consequences.deviation.take());
        for (message, note) in core::mem::take(&mut output.annotated_messages) {
            self.send(message, Some(note), consequences);
        }
    }

    fn check_properties(
        &mut self,
        position: usize,
        before: &Summary,
        consequences: &mut Consequences,
    ) {
        let committed = self.checks.committed_through();
        let Some(server) = self.servers.get(position) else { return };
        self.checks.on_step(before, server, &self.servers, &mut consequences.violations);
        if committed < self.checks.committed_through() {
            self.durability.on_commit(*server.node.configuration().0);
            self.check_kept(consequences);
        }
        self.record_role_change(position, before, consequences);
    }

    pub(crate) fn record_role_change(
        &mut self,
        position: usize,
        before: &Summary,
        consequences: &mut Consequences,
    ) {
        let Some(server) = self.servers.get_mut(position) else { return };
        let role = server.standing();
        let term = server.node.current_term();
        let again = before.standing == RoleKind::Candidate && before.term != term;
        if before.standing != role || before.term != term {
            let edge = Edge::between(before.standing, role)
                .filter(|edge| *edge != Edge::NewElection || again);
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
        position: usize,
        before: &Summary,
        effect: Effect,
        results: &mut StepResults,
        consequences: &mut Consequences,
    ) {
        match effect {
            Effect::Send(message) => self.send(message, None, consequences),
            Effect::Persist(write_id, write) => {
                self.persist(id, before, write_id, write, consequences)
            }
            Effect::Reset(timer) => self.reset_timer(id, timer),
            Effect::Stop(timer) => self.stop_timer(id, timer),
            Effect::Apply { first, last } => {
                results.responses = self.apply(position, first, last, consequences);
            }
            Effect::Reply(request, answer) => {
                let log = self.servers.get(position).map(|server| server.node.log());
                if let (Answer::Applied { index }, Some(log)) = (&answer, log) {
                    self.durability
                        .on_acknowledged(*index, log.term_at(*index).unwrap_or_default());
                }
                self.reply(position, request, answer, results, consequences);
            }
            Effect::TakeSnapshot(index) => {
                let Some(server) = self.servers.get(position) else { return };
                let off = server.node.config().off;
                let state = server.running().map(|it| (index, it.machine.encode(off)));
                results.snapshots.extend(state);
            }
            Effect::Restore => {
                let Some(server) = self.servers.get_mut(position) else { return };
                let Status::Up(running) = &mut server.status else { return };
                let snapshot = server.node.snapshot();
                let machine = snapshot.and_then(|snapshot| StateMachine::decode(&snapshot.state));
                let before = core::mem::replace(&mut running.machine, machine.unwrap_or_default());
                running.is_uncacheable = true;
                if self.requests.is_watched(id) {
                    let (after, index) = (running.machine.store(), server.node.last_applied());
                    let changes = differences(before.store(), after, index);
                    self.notify_watchers(id, &changes, consequences);
                }
            }
        }
    }

    /// Applies committed entries to a server's state machine, and returns its responses by index.
    fn apply(
        &mut self,
        position: usize,
        first: Index,
        last: Index,
        consequences: &mut Consequences,
    ) -> Vec<(Index, Response)> {
        let mut responses = Vec::new();
        let Some(server) = self.servers.get_mut(position) else { return responses };
        let Status::Up(running) = &mut server.status else { return responses };
        let Consequences { rules, violations, .. } = &mut *consequences;
        let (node, off) = (&server.node, server.node.config().off);
        let (is_watched, mut changes) = (self.requests.is_watched(node.id()), Vec::new());
        let begins = first == Index(1) && !is_watched && off.is_empty();
        let known = server.cached_machine.as_ref().filter(|_| begins);
        let known = known.and_then(|known| known.after(node.log(), last));
        let first = known.map_or(first, |(machine, through)| {
            running.machine = machine;
            through.next()
        });
        let entries = node.log().iter_from(first);
        for (index, entry) in entries.take_while(|(index, _)| *index <= last) {
            let Payload::Command(bytes) = &entry.payload else { continue };
            let Some(asked) = Asked::decode(bytes) else { continue };
            // Without all rules a log may begin as another did and be of others.
            running.is_uncacheable |= !matches!(asked, Asked::Command(_)) || !off.is_empty();
            let command = asked.command().filter(|_| is_watched);
            let held = command.map(|command| Held::of_command(running.machine.store(), command));
            let Applied { response, executed } = running.machine.apply(index, &asked, off, rules);
            if let Some(held) = held {
                held.changed(running.machine.store(), index, &mut changes);
            }
            if let Some(serial) = asked.serial() {
                let broken = self.checks.once.check(index, serial, executed);
                violations.extend(broken.then_some(Violation {
                    property: Property::AppliedOnce,
                    server: node.id(),
                    other: None,
                    term: node.current_term(),
                    index,
                }));
            }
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
        position: usize,
        request: RequestId,
        answer: Answer,
        results: &mut StepResults,
        consequences: &mut Consequences,
    ) {
        let outcome = match answer {
            Answer::Applied { index } => {
                let found = results.responses.binary_search_by_key(&index, |(at, _)| *at);
                let response = found.ok().and_then(|position| results.responses.get(position));
                let response = response.map_or(Response::Done, |(_, response)| response.clone());
                Outcome::Acknowledged { index, response }
            }
            Answer::NotLeader { leader } => Outcome::Failed { leader },
            Answer::Readable { index } => self.read(position, request, index, consequences),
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
        position: usize,
        request: RequestId,
        index: Index,
        consequences: &mut Consequences,
    ) -> Outcome {
        let known = self.requests.last_acknowledged(request);
        let outcome = self.look_up(position, request, index);
        if let (Outcome::Read { is_stale: true, .. }, Some(server)) =
            (&outcome, self.servers.get(position))
        {
            // A server that has applied the write since it chose the read index names itself as the other one.
            let has_write = known <= server.node.last_applied();
            let (server, term) = (server.node.id(), server.node.current_term());
            let (property, other) = (Property::ReadsAreCurrent, has_write.then_some(server));
            consequences.violations.push(Violation { property, server, other, term, index: known });
        }
        outcome
    }

    /// The value in a server's state machine, as of this index.
    pub(crate) fn look_up(&self, position: usize, request: RequestId, as_of: Index) -> Outcome {
        let is_stale = as_of < self.requests.last_acknowledged(request);
        let running = self.servers.get(position).and_then(Server::running);
        let key = self.requests.key(request);
        let response = running.zip(key).map(|(running, key)| running.store().read(key));
        Outcome::Read { as_of, response: response.unwrap_or(Response::Value(None)), is_stale }
    }

    /// Counts a message that a server reads now.
    pub(crate) fn count_arrival(&mut self, flight: &InFlight) {
        let (id, after, now) = (flight.id, self.now.since(flight.sent_at), self.now);
        let Some(from) = self.index_of(id.from) else { return };
        if let Some(sender) = self.servers.get_mut(from) {
            sender.tally.count_arrived(after);
        }
        let Some(to) = self.index_of(id.to) else { return };
        if let Some(server) = self.servers.get_mut(to) {
            server.tally.count_received(
                MessageKind::from(&flight.message.body),
                id.from,
                after,
                now,
            );
        }
    }

    fn persist(
        &mut self,
        id: NodeId,
        before: &Summary,
        write_id: WriteId,
        write: Write,
        consequences: &mut Consequences,
    ) {
        let Some(position) = self.index_of(id) else { return };
        let Some(server) = self.servers.get_mut(position) else { return };
        if let Write::Entries { previous, entries } | Write::Places { previous, entries } = &write {
            let broken = &mut consequences.violations;
            self.checks.on_write(before, &server.node, *previous, entries, broken);
            server.tally.count_appended(*previous, entries.len(), self.now);
        }
        server.disk.push(write_id, write, self.now);
        self.begin_sync(id);
    }

    fn begin_sync(&mut self, id: NodeId) {
        let Some(position) = self.index_of(id) else { return };
        let Some(server) = self.servers.get_mut(position) else { return };
        if server.disk.begin_sync(self.now + self.settings.group_wait) {
            self.schedule_sync(id);
        }
    }

    fn schedule_sync(&mut self, id: NodeId) {
        let Some(server) = self.server(id) else { return };
        let (who, disk) = (u64::from(id.number()), &server.disk);
        let Span(takes) =
            self.draws.within(Purpose::DiskSync, who, disk.syncs(), self.settings.disk_sync);
        let slower = if disk.state() == DiskState::Slow { DiskState::SLOWER } else { 1 };
        let begins = self.now.max(disk.batch_deadline());
        self.queue.set(id, Alarm::Sync, begins + Span(takes * slower));
    }

    /// Changes the condition of a disk. A sync that was stalled starts again.
    pub(crate) fn set_disk_state(&mut self, id: NodeId, state: DiskState) {
        let Some(position) = self.index_of(id) else { return };
        let Some(server) = self.servers.get_mut(position) else { return };
        let was_stalled = server.disk.state() == DiskState::Stalled;
        server.disk.set_state(state);
        match (state, server.disk.is_syncing()) {
            (DiskState::Stalled, _) => self.queue.stop(id, Alarm::Sync),
            (DiskState::Fine | DiskState::Slow | DiskState::Full, true) if was_stalled => {
                self.schedule_sync(id);
            }
            (DiskState::Fine | DiskState::Slow | DiskState::Full, _) => self.begin_sync(id),
        }
    }

    pub(crate) fn complete_sync(
        &mut self,
        id: NodeId,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        let position = self.index_of(id).ok_or(Refusal::NoSuchServer(id))?;
        let server = self.servers.get_mut(position).ok_or(Refusal::NoSuchServer(id))?;
        if !server.disk.is_syncing() {
            return Err(Refusal::NothingToSync(id));
        }
        let (writes, rewrites) = (server.disk.syncing(), server.disk.rewrites());
        self.queue.stop(id, Alarm::Sync);
        for _ in 0..writes {
            let disk = self.servers.get_mut(position).map(|server| &mut server.disk);
            let Some(write) = disk.and_then(Disk::complete_one) else { break };
            self.step_server(id, Input::Persisted(write), consequences);
        }
        if let Some(server) = self.servers.get_mut(position) {
            server.disk.end_sync();
        }
        // A log that only grows takes nothing from a majority.
        if rewrites {
            self.check_kept(consequences);
        }
        self.begin_sync(id);
        Ok(())
    }

    fn reset_timer(&mut self, id: NodeId, timer: Timer) {
        let Some(position) = self.index_of(id) else { return };
        let Some(server) = self.servers.get_mut(position) else { return };
        let Status::Up(running) = &mut server.status else { return };
        let takes = match timer {
            Timer::Heartbeat => self.settings.heartbeat,
            Timer::Election => {
                server.elections_drawn += 1;
                let (who, count) = (u64::from(id.number()), server.elections_drawn);
                let range = self.settings.election_timeout;
                self.draws.within(Purpose::ElectionTimeout, who, count, range)
            }
        };
        let ends_at = self.now + server.clock.until(takes);
        self.queue.set(id, Alarm::Timer(timer), ends_at);
        *running.timer(timer) = Some(Countdown { set_at: self.now, ends_at });
    }

    /// A timer that runs runs out at this moment. One of a frozen server does so when that wakes.
    pub(crate) fn set_timer_deadline(&mut self, id: NodeId, timer: Timer, ends_at: Time) {
        let Some(running) = self.running_mut(id) else { return };
        let is_frozen = running.frozen.is_some();
        let Some(countdown) = running.timer(timer) else { return };
        countdown.ends_at = ends_at;
        if !is_frozen {
            self.queue.set(id, Alarm::Timer(timer), ends_at);
        }
    }

    pub(crate) fn stop_timer(&mut self, id: NodeId, timer: Timer) {
        let Some(position) = self.index_of(id) else { return };
        let Some(server) = self.servers.get_mut(position) else { return };
        let Status::Up(running) = &mut server.status else { return };
        if running.timer(timer).take().is_some() {
            self.queue.stop(id, Alarm::Timer(timer));
        }
    }
}
