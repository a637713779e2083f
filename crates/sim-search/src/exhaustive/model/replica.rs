//! One server with its disk and timers, and its reaction to an input.

use alloc::format;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};
use raft::simulation::{dormant, persistent};
use raft::{
    Effect, Index, Input, LocalTime, Log, Message, Node, Persistent, Request, RequestId, Role,
    StableHash, Term, Timer, Write, WriteId,
};
use sim::replay::effects_of_step;
use sim::{Command, DiskState, Monitor, SentVote, Server, Summary, Violation, World};

/// Something that happens to one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Event {
    ElectionTimeout,
    HeartbeatTimeout,
    /// A crash and the restart after it.
    Crash,
    /// The disk stalls.
    Stall,
    /// The disk works again, and completes its writes.
    Sync,
    /// A client's command. Each has another number, so that Log Matching can tell them apart.
    Command(u8),
    /// The message with this number arrives.
    Receive(u32),
}

/// The command with this number.
pub(crate) fn command(number: u8) -> Command {
    Command::Put { key: "x".into(), value: format!("{number}") }
}

/// A server. One that stays down gets no events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Replica {
    pub(crate) node: Node,
    /// The disk, if it differs from the node's memory.
    disk: Option<Persistent>,
    /// The writes that a stalled disk has not completed.
    pub(crate) writes: Vec<(WriteId, Write)>,
    pub(crate) is_stalled: bool,
    /// True if its next crash counts against no bound, because it loses writes that were unfinished at the start.
    pub(crate) has_free_crash: bool,
    pub(crate) has_election_timer: bool,
    pub(crate) has_heartbeat_timer: bool,
    /// The last vote that it has sent, for the check that it votes once per term.
    vote: Option<SentVote>,
}

/// The inputs of a step other than its event, and the messages and violations that it produces.
pub(crate) struct Context<'a> {
    pub(crate) now: LocalTime,
    pub(crate) monitor: &'a mut Monitor,
    pub(crate) sent: Vec<Message>,
    pub(crate) violations: Vec<Violation>,
}

impl Replica {
    /// A server of a world in which only stalled disks have unfinished writes.
    pub(crate) fn of(world: &World, server: &Server) -> Self {
        let node = server.node().clone();
        let is_set =
            |timer| server.running().is_some_and(|running| running.deadline(timer).is_some());
        let disk = server.disk().durable();

        Self {
            disk: if disk == persistent(&node) { None } else { Some(disk.clone()) },
            writes: server.pending_writes().cloned().collect(),
            is_stalled: server.disk().state() == DiskState::Stalled,
            has_free_crash: false,
            has_election_timer: is_set(Timer::Election),
            has_heartbeat_timer: is_set(Timer::Heartbeat),
            vote: world.last_vote(node.id()),
            node,
        }
    }

    /// The contents of the disk.
    pub(crate) fn disk(&self) -> &Persistent {
        self.disk.as_ref().unwrap_or_else(|| persistent(&self.node))
    }

    /// The server with only its log and commit index, once the term `phase` has begun without it. It keeps its term
    /// if its next election would start `phase`. Otherwise its term becomes 0, so that more states are equal.
    pub(crate) fn dormant(&self, phase: Term) -> Self {
        let is_leader = matches!(self.node.role(), Role::Leader(_));
        let can_campaign =
            self.has_election_timer && !is_leader && self.node.current_term().0 + 1 == phase.0;
        let node = dormant(&self.node, Term(if can_campaign { phase.0 - 1 } else { 0 }));

        Self {
            node,
            disk: None,
            writes: Vec::new(),
            is_stalled: false,
            has_free_crash: false,
            has_election_timer: can_campaign,
            has_heartbeat_timer: false,
            vote: None,
        }
    }

    /// The server after an event. `message` is the one that it receives.
    pub(crate) fn after(
        &self,
        event: Event,
        message: Option<&Message>,
        context: &mut Context<'_>,
    ) -> Self {
        let mut new = self.clone();
        let mut disk = self.disk().clone();

        let input = match event {
            Event::ElectionTimeout => {
                new.has_election_timer = false;
                Some(Input::Timeout(Timer::Election))
            }
            Event::HeartbeatTimeout => {
                new.has_heartbeat_timer = false;
                Some(Input::Timeout(Timer::Heartbeat))
            }
            Event::Crash => {
                new.node.crash(disk.clone());
                new.has_election_timer = true;
                new.has_heartbeat_timer = false;
                new.writes.clear();
                None
            }
            Event::Stall | Event::Sync => {
                new.is_stalled = event == Event::Stall;
                None
            }
            Event::Command(number) => {
                Some(Input::Client(Request { id: RequestId(0), command: command(number).encode() }))
            }
            Event::Receive(_) => message.cloned().map(Input::Receive),
        };

        if let Some(input) = input {
            new.step(input, context);
        }

        // A working disk completes all writes within the step.
        while !new.is_stalled && !new.writes.is_empty() {
            let (id, write) = new.writes.remove(0);
            disk.write(&write);
            new.step(Input::Persisted(id), context);
        }

        // A dormant server gets its timer back when it learns of the new term.
        let is_follower = matches!(new.node.role(), Role::Follower(_));
        new.has_election_timer |= is_follower && new.node.current_term() > self.node.current_term();

        new.has_free_crash &= !new.writes.is_empty();
        new.writes.shrink_to_fit();
        new.disk = if disk == *persistent(&new.node) { None } else { Some(disk) };
        new
    }

    /// Gives the core one input, shows the result to the monitor, and carries out the effects.
    fn step(&mut self, input: Input, context: &mut Context<'_>) {
        let before = Summary::of(&self.node);
        let effects = effects_of_step(&mut self.node, context.now, input);

        let change = (&before, &self.node);
        context.monitor.observe(change, &effects, &mut self.vote, &mut context.violations);

        for effect in effects {
            let is_reset = matches!(effect, Effect::Reset(_));
            match effect {
                Effect::Send(message) => context.sent.push(message),
                Effect::Persist(id, write) => self.writes.push((id, write)),
                Effect::Reset(timer) | Effect::Stop(timer) => match timer {
                    Timer::Election => self.has_election_timer = is_reset,
                    Timer::Heartbeat => self.has_heartbeat_timer = is_reset,
                },
                Effect::Apply { .. }
                | Effect::Reply(..)
                | Effect::TakeSnapshot(_)
                | Effect::Restore => {}
            }
        }
    }
}

/// Hashes the end of a log; the rest seldom differs within one search.
pub(crate) fn hash_log(log: &Log, state: &mut impl Hasher) {
    log.last_index().hash(state);
    let recent = log.iter_from(Index(log.last_index().0.saturating_sub(8).max(1)));
    for (_, entry) in recent {
        entry.words(&mut |word| state.write_u64(word));
    }
}

impl Hash for Replica {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let node = &self.node;
        (node.id(), node.current_term(), node.voted_for(), node.commit_index()).hash(state);
        (node.leader(), self.writes.len(), self.is_stalled, self.vote).hash(state);
        hash_log(node.log(), state);

        match node.role() {
            Role::Follower(_) => {}
            Role::PreCandidate(candidate) => (candidate.tally.votes, 0_u8).hash(state),
            Role::Candidate(candidate) => candidate.tally.votes.hash(state),
            Role::Leader(leader) => {
                for peer in &leader.peers {
                    (peer.next_index, peer.match_index).hash(state);
                }
            }
        }
    }
}
