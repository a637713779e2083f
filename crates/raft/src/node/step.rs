//! One step of a server: it dispatches the inputs, applies the rule of terms (§5.1), and then emits one write, one
//! request per follower and one acknowledgement for all of them (thesis §10.2).
//!
//! Invariant: between steps no work is pending.

use crate::config::Config;
use crate::io::message::{AppendEntries, Body, Chunk, Message, RequestVote};
use crate::io::{Answer, Effect, Input, Out, Timer};
use crate::node::Node;
use crate::node::back_off::BackOff;
use crate::node::pending::Appended;
use crate::node::role::{Follower, Role};
use crate::rule::{Fired, Rule};
use crate::types::node_set::NodeSet;
use crate::types::{LocalTime, NodeId, Term};

impl Node {
    /// Handles `input`, and passes the effects and the fired rules to `out`.
    ///
    /// `now` is what this server's own clock shows; only the mechanisms from the thesis use it.
    pub fn step(&mut self, now: LocalTime, input: Input, out: &mut impl Out) {
        let mut before = self.checkpoint();
        before.note_input(&input);
        self.set_clock(now);
        self.handle(input, out);
        self.flush(out);
        self.assert_invariants(before);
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
        let mut before = self.checkpoint();
        self.set_clock(now);
        for input in inputs {
            before.note_input(&input);
            self.handle(input, out);
        }
        self.flush(out);
        self.assert_invariants(before);
    }

    /// Notes the server's clock at the start of a step.
    fn set_clock(&mut self, now: LocalTime) {
        if now < self.now {
            self.on_clock_set_back(now);
        }
        self.now = now;
        if self.config.lease_reads {
            self.started_at.get_or_insert(now);
        }
    }

    /// Calls the handler of one input.
    fn handle(&mut self, input: Input, out: &mut impl Out) {
        match input {
            Input::Timeout(Timer::Election) => self.on_election_timeout(out),
            Input::Timeout(Timer::Heartbeat) => self.on_heartbeat_timeout(out),
            Input::Receive(message) => self.receive(message, out),
            Input::Persisted(write) => self.on_persisted(write, out),
            Input::Client(request) => self.propose(request, out),
            Input::ClientBatch(requests) => {
                for request in requests {
                    self.propose(request, out);
                }
            }
            Input::Read(id, mode) => self.on_read(id, mode, out),
            Input::Transfer(target) => self.start_transfer(target, out),
            Input::Change(id, change) => self.on_change(id, &change, out),
            Input::Compact => self.request_snapshot(out),
            Input::SetConfig(config) => self.set_config(config, out),
            Input::SnapshotTaken(index, state) => self.save_snapshot(index, state, out),
        }
    }

    /// Applies the rules for all messages, and calls the handler. The guards come first, because a message that
    /// they stop must not raise the term.
    fn receive(&mut self, message: Message, out: &mut impl Out) {
        let Message { from, to, term, body } = message;
        if to != self.id || from == self.id {
            return;
        }
        if self.abstains_after_wipe(out) {
            return;
        }
        let is_denied = self.try_deny_disruptive_vote(from, term, &body, out);
        if is_denied {
            return;
        }

        if self.drops_stale_requests() && term < self.current_term() && is_rejected_if_stale(&body)
        {
            return out.fired(Fired::StaleRequest { ours: self.current_term(), theirs: term });
        }

        // "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower".
        // A pre-vote carries its sender's current term, not the proposed one, so it is no exception.
        if term > self.current_term() {
            out.fired(Fired::NewerTerm { ours: self.current_term(), theirs: term });
            self.adopt_term(term, out);
        }

        match body {
            Body::RequestVoteRequest { last, .. } => {
                self.on_request_vote(RequestVote { candidate: from, term, last }, out);
            }
            Body::RequestVoteResponse { granted } => {
                self.on_request_vote_response(from, term, granted, out)
            }
            Body::PaxosVoteRequest { commit_index, .. } => {
                self.on_paxos_vote_request(from, term, commit_index, out);
            }
            Body::PaxosVoteResponse { granted, entries } => {
                self.on_paxos_vote_response(from, term, granted, &entries, out);
            }
            Body::AppendEntriesRequest { previous, entries, leader_commit, round } => {
                let leader = from;
                let request =
                    AppendEntries { leader, term, previous, entries, leader_commit, round };
                self.on_append_entries(request, out);
            }
            Body::AppendEntriesResponse { result: verdict, round } => {
                self.on_append_entries_response(from, term, verdict, out);
                if term == self.current_term() {
                    self.on_round_acknowledged(from, round, out);
                }
            }
            Body::PreVoteRequest { last } => self.on_pre_vote_request(from, term, last, out),
            Body::PreVoteResponse { granted } => {
                self.on_pre_vote_response(from, term, granted, out)
            }
            Body::TimeoutNow => self.on_timeout_now(from, term, out),
            Body::ReadIndexRequest { id } => self.on_read_index_request(from, term, id, out),
            Body::ReadIndexResponse { id, index } => {
                self.on_read_index_response(term, id, index, out);
            }
            Body::InstallSnapshotRequest { about, offset, data, done } => {
                let chunk = Chunk { about: *about, offset, data: &data, done };
                self.on_install_snapshot(from, term, chunk, out);
            }
            Body::InstallSnapshotResponse { last, offset } => {
                self.on_install_snapshot_response(from, term, last, offset, out);
            }
        }

        // A new term is written even if the handler wrote no vote.
        self.persist_term_and_vote(out);
    }

    /// Adopts a higher term (§5.1), in which this server has not voted yet. Both conditions on disabled
    /// rules are false in Raft.
    fn adopt_term(&mut self, term: Term, out: &mut impl Out) {
        // Entries from the old term are written under that term.
        self.persist_entries(out);
        self.persistent.current_term = term;
        if !self.keeps_old_vote(out) {
            self.persistent.voted_for = None;
        }
        self.durable.vote_response_pending = false;

        if self.stays_leader(out) {
            return;
        }
        if !matches!(self.role, Role::Follower(_)) {
            out.fired(Fired::RevertsToFollower { term });
        }
        self.become_follower(None, out);
    }

    /// Becomes a follower of `leader` in the current term. Waiting reads are rejected. A former leader
    /// switches to the election timer, and tells its clients that their outcomes are unknown.
    pub(crate) fn become_follower(&mut self, leader: Option<NodeId>, out: &mut impl Out) {
        // A deliberate bug, only with this rule disabled: a server that forgets its vote can vote twice.
        if self.persistent.voted_for.is_some() && self.config.skips_rule(Rule::KeepsVote, out) {
            self.persistent.voted_for = None;
        }
        self.reject_waiting_reads(out);

        let follower = Role::Follower(Follower::of(leader));
        match core::mem::replace(&mut self.role, follower) {
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => {}
            Role::Leader(old) => {
                out.effect(Effect::Stop(Timer::Heartbeat));
                out.effect(Effect::Reset(Timer::Election));

                // The next leader may still commit a proposal, or keep a catching-up server as a learner.
                let catch_up_request = old.catch_up.map(|catch_up| catch_up.request);
                let waiting = old.proposals.requests().chain(catch_up_request);
                for id in waiting {
                    out.effect(Effect::Reply(id, Answer::Unknown));
                }
            }
        }
    }

    /// Emits pending writes, messages and commits; repeats, because a commit may append another
    /// entry.
    #[inline]
    pub(crate) fn flush(&mut self, out: &mut impl Out) {
        loop {
            let previous = self.durable.requested_index();
            let entries = self.persist_entries(out);
            let appended = Appended { previous, entries: &entries };

            let pending = core::mem::take(&mut self.pending);
            match self.role {
                Role::Follower(_) => self.maybe_send_acknowledgement(pending, out),
                Role::PreCandidate(_) | Role::Candidate(_) => {}
                Role::Leader(_) => self.flush_leader(pending, appended, out),
            }

            self.apply_committed(out);
            self.check_waiting_work(out);

            // These two calls may have appended a configuration or started a deferred read. Either needs another
            // pass.
            if self.pending.send_to.is_empty() && !self.pending.start_round {
                return;
            }
        }
    }

    /// Checks everything that waits for a condition. It runs after every step, because a list of
    /// the events that can make a condition true would be incomplete.
    #[inline]
    pub(crate) fn check_waiting_work(&mut self, out: &mut impl Out) {
        match &self.role {
            Role::Follower(follower) if !follower.reads.is_empty() => {
                self.serve_forwarded_reads(out)
            }
            Role::Leader(leader) => {
                let has_unconfirmed_reads = !leader.reads.unconfirmed.is_empty();
                if self.configurations.latest.is_joint() {
                    self.leave_joint(out);
                }
                if has_unconfirmed_reads {
                    self.confirm_reads(out);
                }
                self.step_down_if_removed_early(out);
            }
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => {}
        }
    }

    /// Resets everything measured with a clock that was set back: waits restart, and no lease
    /// holds.
    fn on_clock_set_back(&mut self, now: LocalTime) {
        self.last_contact = None;
        self.started_at = self.started_at.map(|_| now);

        match &mut self.role {
            Role::Leader(leader) => {
                leader.reads.round_starts.clear();
                leader.reads.confirmed_at = None;
                if let Some(catch_up) = &mut leader.catch_up {
                    catch_up.round_start = now;
                }
                if let Some(transfer) = &mut leader.transfer {
                    transfer.delayed_since = transfer.delayed_since.map(|_| now);
                }
                for peer in &mut leader.peers {
                    peer.back_off.on_clock_set_back(now);
                }
            }
            Role::Follower(follower) => {
                for read in &mut follower.reads {
                    read.requested_at = now;
                }
            }
            Role::PreCandidate(_) | Role::Candidate(_) => {}
        }
    }

    /// Uses new settings; the voters and the Paxos mode stay. A leader that begins to check its quorum has an
    /// election timeout from now to reach it.
    fn set_config(&mut self, config: Config, out: &mut impl Out) {
        let was_checking = self.config.check_quorum;
        self.config = Config { voters: self.config.voters, paxos: self.config.paxos, ..config };
        let Role::Leader(leader) = &mut self.role else { return };

        if !was_checking && config.check_quorum {
            leader.recent_active = NodeSet::EMPTY;
            leader.quorum_seen_at = None;
            out.effect(Effect::Reset(Timer::Election));
        } else if was_checking && !config.check_quorum && leader.transfer.is_none() {
            // Without check-quorum, only a transfer needs this timer.
            out.effect(Effect::Stop(Timer::Election));
        }

        if !self.config.variants.back_off {
            for peer in &mut leader.peers {
                peer.back_off = BackOff::IDLE;
            }
        }

        // The new settings may allow more messages or a commit at once.
        self.pending.send_to = NodeSet::ALL;
        self.pending.check_commit = true;
    }
}

/// True if the receiver of this message would reject it, if its term were old.
const fn is_rejected_if_stale(body: &Body) -> bool {
    matches!(
        body,
        Body::RequestVoteRequest { .. }
            | Body::PaxosVoteRequest { .. }
            | Body::PreVoteRequest { .. }
            | Body::AppendEntriesRequest { .. }
            | Body::InstallSnapshotRequest { .. }
    )
}
