//! The states of a cluster, and the steps between them.
//!
//! A state has a *head*, which is its servers and the monitor of the safety properties, and the messages in flight.
//! Steps are taken in the order of their terms where that is sound. The current term is the *phase*, and a server in
//! an earlier one is *dormant*. `reductions` says why none of this hides a run.

pub(crate) mod pool;
pub(crate) mod replica;
pub(crate) mod store;
mod symmetry;
pub(crate) mod tables;

use crate::exhaustive::bound_schedule::repeats_timeouts;
use crate::exhaustive::bounds::{Bound, Bounds};
use crate::exhaustive::goal::Goal;
use crate::exhaustive::model::replica::Event;
use crate::exhaustive::model::tables::{
    MonitorChange, Outcome, Properties, ServerInfo, Tables, bit,
};
use crate::exhaustive::reductions::{Reductions, waits_for_disk};
use crate::exhaustive::start::{MAX_SERVERS, Start};
use alloc::vec::Vec;
use raft::{Log, LogPosition, Node, Term};
use sim::Property;

/// A cluster, by the numbers that its model gives to servers, messages and monitors.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    pub(crate) head: Head,
    /// The events that are left; terms are not counted here.
    pub(crate) remaining: Bounds,
    /// The messages in flight, ascending.
    pub(crate) messages: Vec<u32>,
}

/// The part of a state that a covering state must share.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Head {
    pub(crate) servers: [u32; MAX_SERVERS],
    pub(crate) monitor: u32,
    /// The lowest term in which steps are still taken. Servers in earlier terms are dormant: they keep only their log
    /// and commit index.
    pub(crate) phase: u32,
}

/// An event at one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The server, counted from 0.
    pub(crate) server: usize,
    pub(crate) event: Event,
    /// True if a copy of the message stays in flight.
    pub(crate) duplicates: bool,
}

/// The transition system of one search.
#[derive(Clone, Debug)]
pub struct Model {
    pub(crate) tables: Tables,
    pub(crate) reductions: Reductions,
    pub(crate) size: usize,
    first: State,
    goal: Goal,
    bounds: Bounds,
    /// The logs at the moment of the question, which the recovery may have changed.
    present_logs: Vec<Log>,
    /// The highest term at the start.
    known_term: Term,
    /// True if a disk is stalled at the start.
    starts_stalled: bool,
    /// The servers that stay down, one bit each.
    down: u16,
}

impl Model {
    /// The model of a start. The reductions must be among those of [`Reductions::sound`].
    #[must_use]
    pub fn new(start: &Start, goal: Goal, bounds: Bounds, mut reductions: Reductions) -> Self {
        let starts_stalled = !start.stalled.is_empty();
        // The start and the goal may rule out more reductions than the settings do.
        reductions.orders &= !starts_stalled || waits_for_disk(&start.settings);
        reductions.is_symmetric &=
            reductions.orders && !matches!(goal, Goal::Election(_)) && start.down.is_empty();

        let mut tables = Tables::new(start.settings, start.clocks.clone(), reductions.forgets);
        let mut first = State { remaining: bounds, ..State::default() };
        for (number, replica) in first.head.servers.iter_mut().zip(&start.replicas) {
            *number = tables.add_replica(replica.clone());
        }
        first.head.monitor = tables.add_monitor(start.monitor.clone());
        for message in &start.messages {
            insert(&mut first.messages, tables.add_message(message.clone()));
        }

        let size = start.replicas.len();
        let known_term = start.term;
        let present_logs =
            start.origin.world.servers().iter().map(|server| server.node().log().clone()).collect();
        let mut model = Self {
            tables,
            reductions,
            size,
            first: State::default(),
            goal,
            bounds,
            present_logs,
            known_term,
            starts_stalled,
            down: start.down.iter().fold(0, |bits, id| bits | 1 << (id.number() - 1)),
        };

        first.messages.retain(|message| !model.is_dead(&first.head, *message));
        model.first = first;
        model
    }

    /// The state at the start.
    #[must_use]
    pub const fn first(&self) -> &State {
        &self.first
    }

    /// The servers of a state.
    pub fn nodes(&self, state: &State) -> impl Iterator<Item = &Node> {
        state.head.servers[..self.size].iter().map(|number| &self.tables.replicas[*number].node)
    }

    fn info(&self, head: &Head, server: usize) -> &ServerInfo {
        &self.tables.server_info[head.servers[server] as usize]
    }

    /// Lists the steps that may be possible in a state.
    pub fn steps(&self, state: &State, steps: &mut Vec<Step>) {
        steps.clear();
        // A server that stays down takes no step, and of interchangeable servers only the first does.
        let skipped_servers = self.symmetric_duplicates(&state.head) | self.down;

        // Equal messages give equal steps, so one copy is enough.
        for copies in state.messages.chunk_by(|one, other| one == other) {
            let server = self.tables.message_info[copies[0] as usize].to;
            if has_server(skipped_servers, server) {
                continue;
            }

            let event = Event::Receive(copies[0]);
            steps.push(Step { server, event, duplicates: false });
            if state.remaining[Bound::Duplicates] > 0 {
                steps.push(Step { server, event, duplicates: true });
            }
        }

        for server in 0..self.size {
            if !has_server(skipped_servers, server) {
                self.add_local_steps(state, server, steps);
            }
        }
    }

    /// Adds the steps of one server that need no message: timeouts, commands, crashes and disk events.
    #[inline]
    fn add_local_steps(&self, state: &State, server: usize, steps: &mut Vec<Step>) {
        let info = self.info(&state.head, server);
        let commands_sent = self.bounds[Bound::Commands] - state.remaining[Bound::Commands];

        // A server in a term before the current phase uses up none of the bounded events.
        let is_dormant = info.term.0 < u64::from(state.head.phase);
        let allows = |bound| state.remaining[bound] > 0 && !is_dormant;

        let events = [
            (info.has_election_timer, Event::ElectionTimeout),
            (info.has_heartbeat_timer && allows(Bound::Heartbeats), Event::HeartbeatTimeout),
            (
                info.is_leader && allows(Bound::Commands),
                Event::Command(commands_sent.wrapping_add(1)),
            ),
            (allows(Bound::Crashes) || info.has_free_crash, Event::Crash),
            (!info.is_stalled && allows(Bound::Stalls), Event::Stall),
            (info.is_stalled, Event::Sync),
        ];
        for (is_possible, event) in events {
            if is_possible {
                steps.push(Step { server, event, duplicates: false });
            }
        }
    }

    /// Writes the state after a step to `new`. Returns true if the step reaches the goal, and none if it is beyond
    /// the bounds or a reduction leaves it out.
    pub fn next(&mut self, old: &State, step: Step, new: &mut State) -> Option<bool> {
        let old_replica = old.head.servers[step.server];
        let outcome = self.tables.outcome(old_replica, step.event);
        let before = *self.info(&old.head, step.server);
        let after = self.tables.server_info[outcome.new_replica as usize];

        let is_ordering_postponed = self.postpones_order(&old.head);
        if !self.allows_term(&old.head, after.term, is_ordering_postponed) {
            return None;
        }

        // A step that changes no server and sends nothing only uses up a message or an event, so it shows nothing new.
        let changes_nothing =
            outcome.new_replica == old_replica && outcome.sent_from == outcome.sent_until;
        if changes_nothing && self.reductions.covers {
            return None;
        }

        new.head = old.head;
        new.remaining = self.events_left_after(old.remaining, step, &before, &after)?;
        new.messages.clone_from(&old.messages);
        if let Event::Receive(message) = step.event
            && !step.duplicates
        {
            let position = old.messages.binary_search(&message).ok()?;
            new.messages.remove(position);
        }

        // The first step in a higher term makes the servers of earlier terms dormant.
        let is_ordered = self.reductions.orders && !is_ordering_postponed;
        let begins_phase = is_ordered && after.term.0 > u64::from(old.head.phase);
        if begins_phase {
            self.begin_phase(&mut new.head, after.term);
        }
        new.head.servers[step.server] = outcome.new_replica;

        // Only these changes can make a message in flight irrelevant.
        if begins_phase || after.durable_term != before.durable_term || before.is_candidate {
            new.messages.retain(|message| !self.is_dead(&new.head, *message));
        }
        for message in &self.tables.sent[outcome.sent_from as usize..outcome.sent_until as usize] {
            if !self.is_dead(&new.head, *message) {
                insert(&mut new.messages, *message);
            }
        }

        Some(self.reaches_goal(&mut new.head, old_replica, step, outcome))
    }

    /// True if a step may leave its server in this term. Steps are taken in the order of their terms, up to the last
    /// that the bounds allow. No new term begins while that order is postponed.
    #[inline]
    fn allows_term(&self, head: &Head, term: Term, is_ordering_postponed: bool) -> bool {
        let new_terms = if is_ordering_postponed { 0 } else { self.bounds[Bound::Terms] };
        let last_term = self.known_term.0 + u64::from(new_terms);
        (u64::from(head.phase)..=last_term).contains(&term.0)
    }

    /// The events that are left after a step; none if its kind is used up. `before` and `after` describe its server.
    #[inline]
    fn events_left_after(
        &self,
        mut left: Bounds,
        step: Step,
        before: &ServerInfo,
        after: &ServerInfo,
    ) -> Option<Bounds> {
        // The crash that loses the unfinished writes of the start costs nothing.
        if step.event == Event::Crash && before.has_free_crash {
            return Some(left);
        }

        let may_repeat = after.term == before.term && repeats_timeouts(&self.tables.settings);
        if let Some(bound) = cost(step, may_repeat) {
            left[bound] = left[bound].checked_sub(1)?;
        }
        Some(left)
    }

    /// True if steps are not ordered by term yet, and no new term begins, because a disk is still stalled.
    #[inline]
    fn postpones_order(&self, head: &Head) -> bool {
        self.starts_stalled
            && self.reductions.orders
            && (0..self.size).any(|server| self.info(head, server).is_stalled)
    }

    /// True if a message can no longer change anything.
    #[inline]
    fn is_dead(&self, head: &Head, message: u32) -> bool {
        let info = &self.tables.message_info[message as usize];
        if has_server(self.down, info.to) {
            return true;
        }
        if !self.reductions.prunes || info.outlives_term {
            return false;
        }

        let receiver = self.info(head, info.to);
        if info.term.0 < receiver.durable_term.0.max(head.phase.into()) {
            return true;
        }

        // Of the answers to a RequestVote in this term, only a vote for a candidate matters.
        let Some(is_granted) = info.vote else { return false };
        let is_counted = is_granted && receiver.is_candidate;
        info.term == receiver.durable_term && !is_counted
    }

    /// Makes the servers of earlier terms dormant, and forgets the history that only they could contradict.
    fn begin_phase(&mut self, head: &mut Head, term: Term) {
        head.phase = term.0 as u32;
        for server in 0..self.size {
            if self.info(head, server).term < term {
                head.servers[server] = self.tables.dormant(head.servers[server], term);
            }
        }

        // No other goal consults the monitor.
        if !matches!(self.goal, Goal::Violation(_)) {
            return;
        }
        head.monitor = self.tables.changed_monitor(head.monitor, MonitorChange::ForgetBefore(term));

        // From now on an old entry can only be copied from a log, so the monitor needs only the current logs. Their
        // keys are sorted, so that the result does not depend on the servers' names.
        if term > self.known_term {
            head.monitor = self.tables.changed_monitor(head.monitor, MonitorChange::ForgetWrites);
            for symmetry_key in &self.symmetry_keys(head)[..self.size] {
                head.monitor = self
                    .tables
                    .changed_monitor(head.monitor, MonitorChange::Remember(*symmetry_key));
            }
        }
    }

    /// True if a step reaches the goal. `old_replica` is the number of its server's state before the step.
    fn reaches_goal(
        &mut self,
        head: &mut Head,
        old_replica: u32,
        step: Step,
        outcome: Outcome,
    ) -> bool {
        let replicas = &self.tables.replicas;
        match self.goal {
            Goal::Violation(property) => {
                if !outcome.affects_monitor && !outcome.changes_log {
                    return false;
                }
                let violated = self.check_step(head, old_replica, step.event, outcome);
                let expected = property.map_or(!0, bit);
                violated & expected != 0
            }
            Goal::Loss(LogPosition { index, term }) => {
                let has = |log: &Log| log.contains(index, term);
                let up = (0..self.size).filter(|server| !has_server(self.down, *server));
                let mut running = up.map(|server| &replicas[head.servers[server]]);
                outcome.changes_log
                    && !running.any(|replica| has(replica.node.log()) || has(&replica.disk().log))
            }
            Goal::Election(id) => {
                let old = &replicas[old_replica].node;
                let was_leader = self.tables.server_info[old_replica as usize].is_leader;
                let wins = !was_leader && self.info(head, step.server).is_leader;
                wins && old.id() == id && *old.log() == self.present_logs[step.server]
            }
        }
    }

    /// Advances the monitor in `head` by an event, and returns the properties that it violates.
    fn check_step(
        &mut self,
        head: &mut Head,
        old_replica: u32,
        event: Event,
        outcome: Outcome,
    ) -> Properties {
        let committed_before = self.tables.monitors[head.monitor].committed_through();
        let mut violated = 0;
        if outcome.affects_monitor {
            (head.monitor, violated) = self.tables.verdict(head.monitor, old_replica, event);
        }

        let Tables { replicas, monitors, server_info, .. } = &self.tables;
        let monitor = &monitors[head.monitor];
        let servers = &head.servers[..self.size];
        let commit_advanced = monitor.committed_through() > committed_before;

        // The monitor sees one server at a time, but these two properties concern all of them.
        let mut leaders = servers.iter().filter(|number| server_info[**number as usize].is_leader);
        if commit_advanced && !leaders.all(|number| monitor.is_complete(&replicas[*number].node)) {
            violated |= bit(Property::LeaderCompleteness);
        }

        let disks = servers
            .iter()
            .map(|number| (replicas[*number].node.id(), &replicas[*number].disk().log));
        if (commit_advanced || outcome.changes_log)
            && !monitor.is_durable(replicas[old_replica].node.configuration().0, disks)
        {
            violated |= bit(Property::CommitDurability);
        }
        violated
    }
}

/// The bound that a step counts against. `may_repeat` is true if an election timeout starts no term, and could
/// fire again and again.
const fn cost(step: Step, may_repeat: bool) -> Option<Bound> {
    match step.event {
        Event::ElectionTimeout if may_repeat => Some(Bound::Timeouts),
        Event::HeartbeatTimeout => Some(Bound::Heartbeats),
        Event::Crash => Some(Bound::Crashes),
        Event::Stall => Some(Bound::Stalls),
        Event::Command(_) => Some(Bound::Commands),
        Event::Receive(_) if step.duplicates => Some(Bound::Duplicates),
        Event::ElectionTimeout | Event::Sync | Event::Receive(_) => None,
    }
}

/// Adds a message, and keeps the list ascending.
fn insert(messages: &mut Vec<u32>, message: u32) {
    let position = messages.partition_point(|other| *other < message);
    messages.insert(position, message);
}

/// True if a set with one bit for each server includes this one.
const fn has_server(servers: u16, server: usize) -> bool {
    servers >> server & 1 == 1
}
