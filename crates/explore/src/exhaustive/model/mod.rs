//! The states of a cluster, and the steps between them.

pub(crate) mod pool;
pub(crate) mod replica;
pub(crate) mod store;
pub(crate) mod tables;

use crate::exhaustive::bounds::{Bound, Bounds};
use crate::exhaustive::goal::Goal;
use crate::exhaustive::ladder::repeats_timeouts;
use crate::exhaustive::model::replica::Event;
use crate::exhaustive::model::tables::{Aging, Outcome, Properties, ServerInfo, Tables, bit};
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
    pub(crate) left: Bounds,
    /// The messages in flight, ascending.
    pub(crate) messages: Vec<u32>,
}

/// The part of a state that a covering state must share.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Head {
    pub(crate) servers: [u32; MAX_SERVERS],
    pub(crate) monitor: u32,
    /// The lowest term in which steps are still taken.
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
        reductions.orders &= !starts_stalled || waits_for_disk(&start.settings);
        reductions.is_symmetric &=
            reductions.orders && !matches!(goal, Goal::Election(_)) && start.down.is_empty();

        let mut tables = Tables::new(start.settings, start.clocks.clone(), reductions.forgets);
        let mut first = State { left: bounds, ..State::default() };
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
    pub fn steps(&self, State { head, left, messages }: &State, steps: &mut Vec<Step>) {
        steps.clear();
        let idle = self.twins(head) | self.down;
        let mut add = |server: usize, event, duplicates| {
            if idle >> server & 1 == 0 {
                steps.push(Step { server, event, duplicates });
            }
        };

        for copies in messages.chunk_by(|one, other| one == other) {
            let server = self.tables.message_info[copies[0] as usize].to;
            add(server, Event::Receive(copies[0]), false);
            if left[Bound::Duplicates] > 0 {
                add(server, Event::Receive(copies[0]), true);
            }
        }

        let command = self.bounds[Bound::Commands] - left[Bound::Commands];
        for server in 0..self.size {
            let info = self.info(head, server);
            let allows = |bound| left[bound] > 0 && u64::from(head.phase) <= info.term.0;
            let events = [
                (info.has_election_timer, Event::ElectionTimeout),
                (info.has_heartbeat_timer && allows(Bound::Heartbeats), Event::HeartbeatTimeout),
                (
                    info.is_leader && allows(Bound::Commands),
                    Event::Command(command.wrapping_add(1)),
                ),
                (allows(Bound::Crashes) || info.has_free_crash, Event::Crash),
                (!info.is_stalled && allows(Bound::Stalls), Event::Stall),
                (info.is_stalled, Event::Sync),
            ];
            for (is_possible, event) in events {
                if is_possible {
                    add(server, event, false);
                }
            }
        }
    }

    /// The dormant servers that equal a lower one, one bit each. Neither has sent anything in this term, so the
    /// others treat both alike; in a term that began before the start, they may not.
    fn twins(&self, head: &Head) -> u16 {
        if !self.reductions.is_symmetric || u64::from(head.phase) <= self.known_term.0 {
            return 0;
        }

        let mut twins = 0;
        for server in 1..self.size {
            let info = self.info(head, server);
            let is_dormant = info.term.0 < head.phase.into();
            if is_dormant
                && (0..server).any(|lower| self.info(head, lower).symmetry_key == info.symmetry_key)
            {
                twins |= 1 << server;
            }
        }
        twins
    }

    /// The first state of a new term without the servers' names; none for any other state.
    pub(crate) fn anonymous(&self, old: &State, new: &State) -> Option<(Head, Bounds)> {
        let is_new_term =
            old.head.phase < new.head.phase && self.known_term.0 < new.head.phase.into();
        if !self.reductions.is_symmetric || !is_new_term {
            return None;
        }

        let mut head = new.head;
        head.servers = self.symmetry_keys(&head);
        Some((head, new.left))
    }

    /// The servers' symmetry keys, ascending.
    fn symmetry_keys(&self, head: &Head) -> [u32; MAX_SERVERS] {
        let mut keys = [0; MAX_SERVERS];
        for (server, key) in keys[..self.size].iter_mut().enumerate() {
            *key = self.info(head, server).symmetry_key;
        }
        sim::ascend(&mut keys[..self.size], |key| *key);
        keys
    }

    /// Writes the state after a step to `new`. Returns true if the step reaches the goal, and none if it is beyond
    /// the bounds or a reduction leaves it out.
    pub fn next(&mut self, old: &State, step: Step, new: &mut State) -> Option<bool> {
        let from = old.head.servers[step.server];
        let before = *self.info(&old.head, step.server);
        let outcome = self.tables.outcome(from, step.event);
        let ServerInfo { term, durable_term, .. } = self.tables.server_info[outcome.to as usize];

        let is_postponed = self.postpones_order(&old.head);
        let new_terms = if is_postponed { 0 } else { self.bounds[Bound::Terms] };
        let last_term = self.known_term.0 + u64::from(new_terms);
        let is_idle = outcome.to == from && outcome.sent.0 == outcome.sent.1;
        if last_term < term.0 || term.0 < old.head.phase.into() || is_idle && self.reductions.covers
        {
            return None;
        }

        new.head = old.head;
        new.left = old.left;
        let may_repeat = term == before.term && repeats_timeouts(&self.tables.settings);
        let is_free = step.event == Event::Crash && before.has_free_crash;
        if !is_free && let Some(bound) = cost(step, may_repeat) {
            new.left[bound] = old.left[bound].checked_sub(1)?;
        }

        new.messages.clone_from(&old.messages);
        if let (Event::Receive(message), false) = (step.event, step.duplicates) {
            new.messages.remove(old.messages.binary_search(&message).ok()?);
        }

        let begins_phase =
            self.reductions.orders && !is_postponed && u64::from(old.head.phase) < term.0;
        if begins_phase {
            self.begin_phase(&mut new.head, term);
        }
        new.head.servers[step.server] = outcome.to;

        if begins_phase || durable_term != before.durable_term || before.is_candidate {
            new.messages.retain(|message| !self.is_dead(&new.head, *message));
        }
        for message in &self.tables.sent[outcome.sent.0 as usize..outcome.sent.1 as usize] {
            if !self.is_dead(&new.head, *message) {
                insert(&mut new.messages, *message);
            }
        }

        Some(self.reaches_goal(&mut new.head, (from, step), outcome))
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
        if self.down >> info.to & 1 == 1 {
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

        if !matches!(self.goal, Goal::Violation(_)) {
            return;
        }
        head.monitor = self.tables.aged(head.monitor, Aging::ForgetBefore(term));
        // From now on an old entry can only be copied from a log.
        if self.known_term < term {
            head.monitor = self.tables.aged(head.monitor, Aging::ForgetWrites);
            for symmetry_key in &self.symmetry_keys(head)[..self.size] {
                head.monitor = self.tables.aged(head.monitor, Aging::Know(*symmetry_key));
            }
        }
    }

    /// True if a step reaches the goal. `from` is the number of its server's state before the step.
    fn reaches_goal(
        &mut self,
        head: &mut Head,
        (from, step): (u32, Step),
        outcome: Outcome,
    ) -> bool {
        let replicas = &self.tables.replicas;
        match self.goal {
            Goal::Violation(property) => {
                if !outcome.is_checked && !outcome.writes {
                    return false;
                }
                let violated = self.check_step(head, (from, step.event), outcome);
                let wanted = property.map_or(!0, bit);
                violated & wanted != 0
            }
            Goal::Loss(LogPosition { index, term }) => {
                let has = |log: &Log| log.holds(index, term);
                let up = (0..self.size).filter(|server| self.down >> server & 1 == 0);
                let mut running = up.map(|server| &replicas[head.servers[server]]);
                outcome.writes
                    && !running.any(|replica| has(replica.node.log()) || has(&replica.disk().log))
            }
            Goal::Election(id) => {
                let old = &replicas[from].node;
                let was_leader = self.tables.server_info[from as usize].is_leader;
                let wins = !was_leader && self.info(head, step.server).is_leader;
                wins && old.id() == id && *old.log() == self.present_logs[step.server]
            }
        }
    }

    /// Advances the monitor in `head` by an event, and returns the properties that it violates.
    fn check_step(
        &mut self,
        head: &mut Head,
        (old_replica, event): (u32, Event),
        outcome: Outcome,
    ) -> Properties {
        let committed_before = self.tables.monitors[head.monitor].committed_through();
        let mut violated = 0;
        if outcome.is_checked {
            (head.monitor, violated) = self.tables.verdict(head.monitor, old_replica, event);
        }

        let Tables { replicas, monitors, server_info, .. } = &self.tables;
        let monitor = &monitors[head.monitor];
        let servers = &head.servers[..self.size];
        let commit_advanced = committed_before < monitor.committed_through();
        let mut leaders = servers.iter().filter(|number| server_info[**number as usize].is_leader);
        if commit_advanced && !leaders.all(|number| monitor.is_complete(&replicas[*number].node)) {
            violated |= bit(Property::LeaderCompleteness);
        }

        let disks = servers
            .iter()
            .map(|number| (replicas[*number].node.id(), &replicas[*number].disk().log));
        if (commit_advanced || outcome.writes)
            && !monitor.is_kept(replicas[old_replica].node.configuration().0, disks)
        {
            violated |= bit(Property::CommittedIsKept);
        }
        violated
    }
}

/// The bound that a step counts against.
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

fn insert(messages: &mut Vec<u32>, message: u32) {
    messages.insert(messages.partition_point(|other| *other < message), message);
}
