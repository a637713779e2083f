//! Numbered server states, messages and monitors, with the result of each step between them.
//!
//! Millions of cluster states share some thousands of server states, so most steps are a lookup.

use crate::exhaustive::model::pool::{Map, Pool, hash};
use crate::exhaustive::model::replica::{Context, Event, Replica, hash_log};
use alloc::vec::Vec;
use core::hash::{BuildHasher, Hash, Hasher};
use foldhash::fast::FixedState;
use raft::simulation::forget_unread;
use raft::{Body, Index, LocalTime, Log, Message, Role, StableHash, Term};
use sim::{Monitor, Property, Settings};

/// A set of properties, one bit each.
pub(crate) type Properties = u16;

pub(crate) const fn bit(property: Property) -> Properties {
    1 << property as u16
}

/// The facts about a server state that every step needs.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ServerInfo {
    pub(crate) term: Term,
    /// The term on disk, below which no crash can take it.
    pub(crate) durable_term: Term,
    pub(crate) has_free_crash: bool,
    pub(crate) is_leader: bool,
    pub(crate) is_candidate: bool,
    pub(crate) is_stalled: bool,
    pub(crate) has_election_timer: bool,
    pub(crate) has_heartbeat_timer: bool,
    /// The number of its [`SymmetryKey`].
    pub(crate) symmetry_key: u32,
}

/// The part of a server state that names no server. It is all of a dormant server.
#[derive(Clone, Debug, PartialEq, Eq)]
struct SymmetryKey {
    log: Log,
    commit: Index,
    term: Term,
    can_time_out: bool,
    is_wiped: bool,
}

/// The facts about a message that every step needs.
#[derive(Clone, Copy, Debug)]
pub(crate) struct MessageInfo {
    /// The receiver, counted from 0.
    pub(crate) to: usize,
    pub(crate) term: Term,
    /// For the reply to a vote request: true if it grants the vote.
    pub(crate) vote: Option<bool>,
    /// True if it matters even after its term. With stickiness a leader ignores candidates, and learns of their
    /// term only when they reject its requests.
    pub(crate) outlives_term: bool,
}

/// The result of an event at one server.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Outcome {
    /// The number of the server's new state.
    pub(crate) new_replica: u32,
    /// The position of its first message in [`Tables::sent`].
    pub(crate) sent_from: u32,
    /// The position after its last message.
    pub(crate) sent_until: u32,
    /// True if the checks have something to remember or to report.
    pub(crate) affects_monitor: bool,
    /// True if the log has changed, in memory or on disk.
    pub(crate) changes_log: bool,
}

/// A change of the monitor other than a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum MonitorChange {
    ForgetBefore(Term),
    ForgetWrites,
    /// Remember the log of this symmetry key.
    Remember(u32),
}

/// The numbered values and the known steps.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tables {
    pub(crate) settings: Settings,
    pub(crate) clocks: Vec<LocalTime>,
    /// True if unread fields are cleared.
    pub(crate) forgets: bool,
    pub(crate) replicas: Pool<Replica>,
    pub(crate) server_info: Vec<ServerInfo>,
    pub(crate) messages: Pool<Message>,
    pub(crate) message_info: Vec<MessageInfo>,
    pub(crate) monitors: Pool<Monitor>,
    /// The messages of all outcomes.
    pub(crate) sent: Vec<u32>,
    symmetry_keys: Pool<SymmetryKey>,
    // The caches of the methods `outcome`, `verdict`, `dormant` and `changed_monitor`.
    outcomes: Map<(u32, Event), Outcome>,
    verdicts: Map<(u32, u32, Event), (u32, Properties)>,
    dormant: Map<(u32, Term), u32>,
    changed_monitors: Map<(u32, MonitorChange), u32>,
}

/// The heap memory of a server state and of a monitor, on average. Logs grow in chunks of 64 entries.
const REPLICA_BYTES: usize = 600;
const MONITOR_BYTES: usize = 3_000;

impl Tables {
    pub(crate) fn new(settings: Settings, clocks: Vec<LocalTime>, forgets: bool) -> Self {
        Self { settings, clocks, forgets, ..Self::default() }
    }

    /// An estimate of the memory in bytes.
    pub(crate) fn bytes(&self) -> usize {
        let pools = self.replicas.bytes(REPLICA_BYTES + size_of::<ServerInfo>())
            + self.monitors.bytes(MONITOR_BYTES)
            + self.messages.bytes(size_of::<MessageInfo>())
            + self.symmetry_keys.bytes(REPLICA_BYTES);
        let maps = self.outcomes.allocation_size() + self.verdicts.allocation_size();
        pools + maps + self.dormant.allocation_size() + self.changed_monitors.allocation_size()
    }

    /// Interns a server state, and returns its number.
    pub(crate) fn add_replica(&mut self, mut replica: Replica) -> u32 {
        if self.forgets {
            forget_unread(&mut replica.node);
        }

        let (number, is_new) = self.replicas.add(hash(&replica), replica);
        if !is_new {
            return number;
        }

        let symmetry_key = self.add_symmetry_key(number);
        let replica = &self.replicas[number];
        self.server_info.push(ServerInfo {
            term: replica.node.current_term(),
            durable_term: replica.disk().current_term,
            has_free_crash: replica.has_free_crash,
            is_leader: matches!(replica.node.role(), Role::Leader(_)),
            is_candidate: matches!(replica.node.role(), Role::Candidate(_)),
            is_stalled: replica.is_stalled,
            has_election_timer: replica.has_election_timer,
            has_heartbeat_timer: replica.has_heartbeat_timer,
            symmetry_key,
        });
        number
    }

    /// Interns the symmetry key of the server state with this number, and returns the key's number.
    fn add_symmetry_key(&mut self, replica: u32) -> u32 {
        let replica = &self.replicas[replica];
        let key = SymmetryKey {
            log: replica.node.log().clone(),
            commit: replica.node.commit_index(),
            term: replica.node.current_term(),
            can_time_out: replica.has_election_timer,
            is_wiped: replica.disk().replaced,
        };

        let mut hasher = FixedState::default().build_hasher();
        (key.term, key.commit).hash(&mut hasher);
        hash_log(&key.log, &mut hasher);
        let (number, _) = self.symmetry_keys.add(hasher.finish(), key);
        number
    }

    /// Interns a message, and returns its number.
    pub(crate) fn add_message(&mut self, message: Message) -> u32 {
        let mut hasher = FixedState::default().build_hasher();
        message.words(&mut |word| hasher.write_u64(word));

        let vote = if let Body::RequestVoteResponse { granted } = message.body {
            Some(granted)
        } else {
            None
        };
        let is_request = matches!(
            message.body,
            Body::AppendEntriesRequest { .. } | Body::RequestVoteRequest { .. }
        );
        let outlives_term = is_request && self.settings.raft.stickiness;
        let to = usize::from(message.to.number()) - 1;
        let term = message.term;
        let info = MessageInfo { to, term, vote, outlives_term };

        let (number, is_new) = self.messages.add(hasher.finish(), message);
        if is_new {
            self.message_info.push(info);
        }
        number
    }

    /// Interns a monitor, and returns its number.
    pub(crate) fn add_monitor(&mut self, monitor: Monitor) -> u32 {
        self.monitors.add(hash(&monitor), monitor).0
    }

    /// Runs the core, and returns the new state, the messages and the violated properties.
    fn run(
        &self,
        from: u32,
        event: Event,
        monitor: &mut Monitor,
    ) -> (Replica, Vec<Message>, Properties) {
        let old = &self.replicas[from];
        let now = self.clocks[usize::from(old.node.id().number()) - 1];
        let sent = Vec::new();
        let violations = Vec::new();
        let mut context = Context { now, monitor, sent, violations };

        let message =
            if let Event::Receive(number) = event { Some(&self.messages[number]) } else { None };
        let new = old.after(event, message, &mut context);

        let violated =
            context.violations.iter().fold(0, |bits, violation| bits | bit(violation.property));
        (new, context.sent, violated)
    }

    /// The result of an event at the server state with the number `from`.
    #[inline]
    pub(crate) fn outcome(&mut self, from: u32, event: Event) -> Outcome {
        let known = self.outcomes.get(&(from, event)).copied();
        known.unwrap_or_else(|| self.new_outcome(from, event))
    }

    /// Computes and caches an outcome that is not known yet.
    #[cold]
    fn new_outcome(&mut self, from: u32, event: Event) -> Outcome {
        // A step that leaves an empty monitor empty changes no other monitor either.
        let mut monitor = Monitor::default();
        let (new, messages, broken) = self.run(from, event, &mut monitor);
        let old = &self.replicas[from];
        let changes_log = old.node.log() != new.node.log() || old.disk().log != new.disk().log;

        let sent_from = self.sent.len() as u32;
        for message in messages {
            let number = self.add_message(message);
            self.sent.push(number);
        }

        let outcome = Outcome {
            new_replica: self.add_replica(new),
            sent_from,
            sent_until: self.sent.len() as u32,
            affects_monitor: broken != 0 || monitor != Monitor::default(),
            changes_log,
        };
        self.outcomes.insert((from, event), outcome);
        outcome
    }

    /// The monitor after an event, and the properties that the event violates.
    pub(crate) fn verdict(&mut self, monitor: u32, from: u32, event: Event) -> (u32, Properties) {
        if let Some(known) = self.verdicts.get(&(monitor, from, event)) {
            return *known;
        }

        let mut new = self.monitors[monitor].clone();
        let (.., broken) = self.run(from, event, &mut new);
        let verdict = (self.add_monitor(new), broken);
        self.verdicts.insert((monitor, from, event), verdict);
        verdict
    }

    /// The number of the dormant form of a server state, once `phase` has begun without it.
    pub(crate) fn dormant(&mut self, replica: u32, phase: Term) -> u32 {
        if let Some(known) = self.dormant.get(&(replica, phase)) {
            return *known;
        }

        let number = self.add_replica(self.replicas[replica].dormant(phase));
        self.dormant.insert((replica, phase), number);
        number
    }

    /// The number of a monitor after this change.
    pub(crate) fn changed_monitor(&mut self, monitor: u32, change: MonitorChange) -> u32 {
        if let Some(known) = self.changed_monitors.get(&(monitor, change)) {
            return *known;
        }

        let mut new = self.monitors[monitor].clone();
        match change {
            MonitorChange::ForgetBefore(term) => new.forget_before(term),
            MonitorChange::ForgetWrites => new.forget_writes(),
            MonitorChange::Remember(symmetry_key) => {
                new.record_log(&self.symmetry_keys[symmetry_key].log)
            }
        }

        let number = self.add_monitor(new);
        self.changed_monitors.insert((monitor, change), number);
        number
    }
}
