//! One server: its state (Figure 2), the functions that handle an input, and the rule of terms
//! (§5.1).

pub(crate) mod configurations;
pub(crate) mod disabled_rules;
pub(crate) mod flush;
pub(crate) mod mirror;
pub(crate) mod pending;
pub(crate) mod persist;
pub(crate) mod proposals;
pub(crate) mod reads;
pub(crate) mod role;

use crate::config::Config;
use crate::io::message::{AppendEntries, Body, Chunk, Message, RequestVote};
use crate::io::{Answer, Effect, Input, Out, Timer};
use crate::log::{Log, Payload};
use crate::node::configurations::Configurations;
use crate::node::pending::Pending;
use crate::node::role::{Follower, Role};
use crate::quorum::configuration::Configuration;
use crate::rule::{Fired, Rule};
use crate::storage::durable::Durable;
use crate::storage::{Persistent, Snapshot};
use crate::types::node_set::NodeSet;
use crate::types::{Index, LocalTime, NodeId, Term};

/// A server of the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    pub(crate) id: NodeId,
    pub(crate) config: Config,
    pub(crate) persistent: Persistent,
    pub(crate) durable: Durable,
    pub(crate) commit_index: Index,
    pub(crate) last_applied: Index,
    /// The index of the last snapshot that was taken or requested.
    pub(crate) snapshot_asked: Index,
    pub(crate) configurations: Configurations,
    pub(crate) role: Role,
    pub(crate) pending: Pending,
    /// The server's clock at the beginning of the current step. Used by leader stickiness (thesis
    /// §4.2.3), the lease (§6.4.1), the rounds of catching up (§4.2.1), and a follower's wait for a
    /// read index.
    pub(crate) now: LocalTime,
    /// The leader that was last heard, and when. A newer term does not reset it: a lease relies on
    /// every server that heard from the leader, whatever it hears from others.
    pub(crate) last_contact: Option<(NodeId, LocalTime)>,
    /// The clock at the first step since the last start; only set if leases are used.
    pub(crate) woke_at: Option<LocalTime>,
    /// True if a leader sends entries again that a follower acknowledged and then lost.
    pub(crate) repairs_losses: bool,
    /// True if a new leader appends a no-op.
    pub(crate) appends_noop: bool,
}

impl Node {
    /// A server that starts with the contents of its disk, as a follower (§5.2). [`Node::start`]
    /// sets its first timer.
    #[must_use]
    pub fn new(id: NodeId, config: Config, disk: Persistent) -> Self {
        let configurations = Configurations::of(&disk, Configuration::of(config.voters));
        let replaced = disk.snapshot.as_ref().map_or(Index::ZERO, |snapshot| snapshot.last.index);
        let replaced = replaced.min(disk.log.last_index());
        Self {
            id,
            config,
            durable: Durable::of(&disk),
            persistent: disk,
            configurations,
            commit_index: replaced,
            last_applied: replaced,
            snapshot_asked: replaced,
            role: Role::Follower(Follower::default()),
            pending: Pending::default(),
            now: LocalTime(0),
            last_contact: None,
            woke_at: None,
            repairs_losses: false,
            appends_noop: true,
        }
    }

    /// Starts the election timer.
    pub fn start(&self, out: &mut impl Out) {
        if self.persistent.snapshot.is_some() {
            out.effect(Effect::Restore);
        }
        out.effect(Effect::Reset(Timer::Election));
    }

    /// Restarts from `disk`: everything else is lost. A write that was not durable never completes.
    pub fn crash(&mut self, disk: Persistent) {
        let Self { repairs_losses, appends_noop, .. } = *self;
        *self = Self { repairs_losses, appends_noop, ..Self::new(self.id, self.config, disk) };
    }

    /// Makes a leader step back behind a follower's `matchIndex` when that refuses there, as Figure 2
    /// does. Otherwise such a refusal counts as stale, which it is unless a disk lost entries.
    pub const fn repair_losses(&mut self, is_on: bool) {
        self.repairs_losses = is_on;
    }

    /// Sets whether a new leader appends a no-op (§8); by default it does. Without one, entries from earlier
    /// terms, reads and membership changes wait until a client's command is committed.
    pub const fn use_noop(&mut self, is_on: bool) {
        self.appends_noop = is_on;
    }

    /// Lets a second vote of a term become durable whichever server it is for, until the next crash.
    /// Only a server with a rule switched off votes twice.
    #[doc(hidden)]
    pub const fn track_every_vote(&mut self, is_on: bool) {
        self.durable.tracks_every_vote = is_on;
    }

    /// Handles `input`, and passes the effects and the fired rules to `out`.
    ///
    /// `now` is what this server's own clock shows; no rule of the paper looks at it.
    pub fn step(&mut self, now: LocalTime, input: Input, out: &mut impl Out) {
        self.look_at_clock(now);
        self.handle(input, out);
        self.flush(out);
    }

    /// Handles inputs that arrived together, then emits one write, one request for each peer, one
    /// advance of the commit index and one acknowledgement for all of them. For embedders that
    /// batch.
    pub fn step_all(
        &mut self,
        now: LocalTime,
        inputs: impl IntoIterator<Item = Input>,
        out: &mut impl Out,
    ) {
        self.look_at_clock(now);
        inputs.into_iter().for_each(|input| self.handle(input, out));
        self.flush(out);
    }

    fn look_at_clock(&mut self, now: LocalTime) {
        if now < self.now {
            self.start_clock_anew(now);
        }
        self.now = now;
        if self.config.lease_reads {
            self.woke_at.get_or_insert(now);
        }
    }

    fn handle(&mut self, input: Input, out: &mut impl Out) {
        match input {
            Input::Timeout(Timer::Election) => self.on_election_timeout(out),
            Input::Timeout(Timer::Heartbeat) => self.on_heartbeat_timeout(out),
            Input::Receive(message) => self.receive(message, out),
            Input::Persisted(write) => self.on_persisted(write, out),
            Input::Client(request) => self.serve(request, out),
            Input::Clients(requests) => requests.into_iter().for_each(|it| self.serve(it, out)),
            Input::Read(id, mode) => self.on_read(id, mode, out),
            Input::Transfer(target) => self.begin_transfer(target, out),
            Input::Change(id, change) => self.on_change(id, &change, out),
            Input::Compact => self.ask_for_snapshot(out),
            Input::Settings(config) => self.run_with(config, out),
            Input::SnapshotTaken(index, state) => self.save_snapshot(index, state, out),
        }
    }

    /// Checks everything that waits for a condition. It runs after every step, because a list of
    /// the events that can make a condition true would be incomplete.
    #[inline]
    pub(crate) fn look_again(&mut self, out: &mut impl Out) {
        match &self.role {
            Role::Follower(follower) if !follower.reads.is_empty() => self.serve_forwarded(out),
            Role::Leader(leader) => {
                let reads = !leader.reads.unconfirmed.is_empty();
                if self.configurations.latest.is_joint() {
                    self.leave_joint(out);
                }
                if reads {
                    self.confirm_reads(out);
                }
                self.leave_too_early(out);
            }
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => {}
        }
    }

    /// Resets everything measured with a clock that was set back: waits begin anew, and no lease
    /// holds.
    fn start_clock_anew(&mut self, now: LocalTime) {
        self.last_contact = None;
        self.woke_at = self.woke_at.map(|_| now);
        match &mut self.role {
            Role::Leader(leader) => {
                leader.reads.began.clear();
                leader.reads.confirmed_at = None;
                if let Some(catch_up) = &mut leader.catch_up {
                    catch_up.began = now;
                }
            }
            Role::Follower(follower) => {
                follower.reads.iter_mut().for_each(|read| read.asked_at = now);
            }
            Role::PreCandidate(_) | Role::Candidate(_) => {}
        }
    }

    fn receive(&mut self, message: Message, out: &mut impl Out) {
        let Message { from, to, term, body } = message;
        if to != self.id || from == self.id {
            return;
        }
        if self.has_lost_its_identity(out) {
            return;
        }
        if self.clings_to_leader(from, term, &body, out) {
            return;
        }
        if self.current_term() < term {
            out.fired(Fired::NewerTerm { ours: self.current_term(), theirs: term });
            self.take_over_term(term, out);
        }
        match body {
            Body::RequestVoteRequest { last, .. } => {
                self.on_request_vote(RequestVote { candidate: from, term, last }, out);
            }
            Body::RequestVoteResponse { granted } => self.on_vote(from, term, granted, out),
            Body::PaxosVoteRequest { commit_index, .. } => {
                self.on_paxos_vote_request(from, term, commit_index, out);
            }
            Body::PaxosVoteResponse { granted, entries } => {
                self.on_paxos_vote(from, term, granted, &entries, out);
            }
            Body::AppendEntriesRequest { previous, entries, leader_commit, round } => {
                let leader = from;
                let request =
                    AppendEntries { leader, term, previous, entries, leader_commit, round };
                self.on_append_entries(request, out);
            }
            Body::AppendEntriesResponse { verdict, round } => {
                self.on_verdict(from, term, verdict, out);
                if term == self.current_term() {
                    self.on_round_answered(from, round, out);
                }
            }
            Body::PreVoteRequest { last } => self.on_pre_vote_request(from, term, last, out),
            Body::PreVoteResponse { granted } => self.on_pre_vote(from, term, granted, out),
            Body::TimeoutNow => self.on_timeout_now(from, term, out),
            Body::ReadIndexRequest { id } => self.on_read_index(from, term, id, out),
            Body::ReadIndexResponse { id, index } => {
                self.on_read_index_known(term, id, index, out);
            }
            Body::InstallSnapshotRequest { about, offset, data, done } => {
                let chunk = Chunk { about: *about, offset, data: &data, done };
                self.on_install_snapshot(from, term, chunk, out);
            }
            Body::InstallSnapshotResponse { last, offset } => {
                self.on_chunk_taken(from, term, last, offset, out);
            }
        }
        self.save_vote(out);
    }

    /// Uses new settings; the voters stay. A leader that begins to check its quorum has an election
    /// timeout from now to hear one.
    fn run_with(&mut self, config: Config, out: &mut impl Out) {
        let watched = self.config.check_quorum;
        self.config = Config { voters: self.config.voters, paxos: self.config.paxos, ..config };
        let Role::Leader(leader) = &mut self.role else { return };
        if !watched && config.check_quorum {
            leader.answered = NodeSet::EMPTY;
            out.effect(Effect::Reset(Timer::Election));
        } else if watched && !config.check_quorum && leader.transfer.is_none() {
            out.effect(Effect::Stop(Timer::Election));
        }
        // The consequences happen at once: more messages, a commit that is announced.
        (self.pending.sends, self.pending.counts) = (NodeSet::ALL, true);
    }

    /// §5.1: takes over a newer term, in which this server has not voted yet.
    fn take_over_term(&mut self, term: Term, out: &mut impl Out) {
        self.write_appended(out);
        self.persistent.current_term = term;
        self.persistent.voted_for = None;
        self.durable.vote_due = false;
        if !matches!(self.role, Role::Follower(_)) {
            out.fired(Fired::RevertsToFollower { term });
        }
        self.become_follower(None, out);
    }

    /// Becomes a follower of `leader` in the current term. The vote of the term stays: a server
    /// that forgot it could vote twice.
    pub(crate) fn become_follower(&mut self, leader: Option<NodeId>, out: &mut impl Out) {
        if self.persistent.voted_for.is_some() && self.config.disregards(Rule::KeepsVote, out) {
            self.persistent.voted_for = None;
        }
        self.abandon_reads(out);
        let follower = Role::Follower(Follower::of(leader));
        match core::mem::replace(&mut self.role, follower) {
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => {}
            Role::Leader(old) => {
                out.effect(Effect::Stop(Timer::Heartbeat));
                out.effect(Effect::Reset(Timer::Election));
                // A learner that was added for it may stay one.
                let caught_up = old.catch_up.map(|catch_up| catch_up.request);
                let waiting = old.waiting.requests().chain(caught_up);
                waiting.for_each(|id| out.effect(Effect::Reply(id, Answer::Unknown)));
            }
        }
    }

    pub(crate) fn send(&self, to: NodeId, body: Body, out: &mut impl Out) {
        let message = Message { from: self.id, to, term: self.persistent.current_term, body };
        out.effect(Effect::Send(message));
    }

    /// The other servers that vote.
    pub(crate) fn other_voters(&self) -> impl Iterator<Item = NodeId> + use<> {
        let (id, Configuration { voters, outgoing, .. }) = (self.id, self.configurations.latest);
        voters.or(outgoing).iter().filter(move |other| *other != id)
    }

    /// The server's identity.
    #[must_use]
    pub const fn id(&self) -> NodeId {
        self.id
    }

    /// The server's settings.
    #[must_use]
    pub const fn config(&self) -> &Config {
        &self.config
    }

    /// The configuration in use, and the index of its entry; 0 for the first one.
    #[must_use]
    pub const fn configuration(&self) -> (&Configuration, Index) {
        (&self.configurations.latest, self.configurations.index)
    }

    /// The configuration in use before `index`. None if a snapshot covers it, or if this server was
    /// started to be added later.
    #[must_use]
    pub fn configuration_before(&self, index: Index) -> Option<Configuration> {
        let before = self.log().configurations_after(Index::ZERO).take_while(|at| *at < index);
        match before.last().and_then(|at| self.payload(at)) {
            Some(Payload::Configuration(configuration)) => Some(**configuration),
            Some(Payload::Noop | Payload::Command(_)) | None => {
                let first = Configuration::of(self.config.voters);
                let is_known = self.log().compacted().index == Index::ZERO;
                Some(first).filter(|first| is_known && !first.voters.is_empty())
            }
        }
    }

    /// "Latest term server has seen".
    #[must_use]
    pub const fn current_term(&self) -> Term {
        self.persistent.current_term
    }

    /// The candidate this server voted for in the current term.
    #[must_use]
    pub const fn voted_for(&self) -> Option<NodeId> {
        self.persistent.voted_for
    }

    /// The log in memory.
    #[must_use]
    pub const fn log(&self) -> &Log {
        &self.persistent.log
    }

    /// The snapshot that replaces the compacted entries.
    #[must_use]
    pub fn snapshot(&self) -> Option<&Snapshot> {
        self.persistent.snapshot.as_deref()
    }

    /// The index up to which the log is known to be on disk.
    #[must_use]
    pub const fn durable_index(&self) -> Index {
        self.durable.last_index()
    }

    /// "Index of highest log entry known to be committed".
    #[must_use]
    pub const fn commit_index(&self) -> Index {
        self.commit_index
    }

    /// "Index of highest log entry applied to state machine".
    #[must_use]
    pub const fn last_applied(&self) -> Index {
        self.last_applied
    }

    /// The role, with the state that belongs to it.
    #[must_use]
    pub const fn role(&self) -> &Role {
        &self.role
    }

    /// The leader of the current term, as far as this server knows.
    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        match &self.role {
            Role::Follower(follower) => follower.leader(),
            Role::PreCandidate(_) | Role::Candidate(_) => None,
            Role::Leader(_) => Some(self.id),
        }
    }

    /// The payload of the entry at `index`.
    #[must_use]
    pub fn payload(&self, index: Index) -> Option<&Payload> {
        self.log().entry(index).map(|entry| &entry.payload)
    }
}
