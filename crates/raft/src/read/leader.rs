//! ReadIndex (thesis §6.4): a leader notes its commit index, and confirms its leadership with a round of heartbeats.
//!
//! Invariant: only a response to a request that was sent after a read began confirms that read. Requests and
//! responses therefore carry the number of the round.

use crate::io::message::Body;
use crate::io::{Answer, Effect, Out, ReadMode};
use crate::node::Node;
use crate::node::progress::Progress;
use crate::node::reads::{Forwarded, Reader, Reads};
use crate::node::role::{Follower, Leader, Role};
use crate::quorum::VoteResult;
use crate::rule::{Fired, Rule};
use crate::types::node_set::NodeSet;
use crate::types::{Index, NodeId, RequestId, Round, Term};

/// The maximum number of waiting reads on one server.
const MAX_WAITING_READS: u32 = 1_024;
/// The maximum number of unanswered rounds whose start a leader remembers.
const MAX_ROUNDS: usize = 64;

/// True if no more reads may wait; this also fires the rule.
fn is_full(waiting: usize, out: &mut impl Out) -> bool {
    let is_full = waiting >= MAX_WAITING_READS as usize;
    if is_full {
        out.fired(Fired::TooManyReads { max: MAX_WAITING_READS });
    }
    is_full
}

impl Node {
    /// Handles a client's read.
    pub(crate) fn on_read(&mut self, id: RequestId, mode: ReadMode, out: &mut impl Out) {
        let leader = self.leader_hint();
        match &mut self.role {
            Role::Leader(Leader { transfer: None, .. }) => {
                if mode == ReadMode::Lease && self.has_lease(out) {
                    out.fired(Fired::ServesByLease { index: self.commit_index });
                    self.serve_read(Reader::Client(id), self.commit_index, out);
                } else {
                    self.start_read(Reader::Client(id), out);
                }
            }
            Role::Follower(Follower { following: Some(_), reads }) if is_full(reads.len(), out) => {
                out.effect(Effect::Reply(id, Answer::Refused));
            }
            Role::Follower(Follower { following: Some(following), reads }) => {
                let leader = following.leader;
                reads.push(Forwarded { id, requested_at: self.now, index: None });
                out.fired(Fired::ForwardsRead { leader });
                self.send(leader, Body::ReadIndexRequest { id }, out);
            }
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) | Role::Leader(_) => {
                out.fired(Fired::RejectsClient { leader });
                out.effect(Effect::Reply(id, Answer::NotLeader { leader }));
            }
        }
    }

    /// Handles a follower's request for a read index.
    pub(crate) fn on_read_index_request(
        &mut self,
        from: NodeId,
        term: Term,
        id: RequestId,
        out: &mut impl Out,
    ) {
        let is_leader = matches!(self.role, Role::Leader(Leader { transfer: None, .. }));
        if is_leader && term == self.current_term() {
            self.start_read(Reader::Follower(from, id), out);
        } else {
            self.send(from, Body::ReadIndexResponse { id, index: None }, out);
        }
    }

    /// Queues a read at the current commit index, until the next round of heartbeats confirms it.
    ///
    /// "If the leader has not yet marked an entry from its current term committed, it waits until
    /// it has done so" (thesis §6.4): before that it may not know what is committed.
    fn start_read(&mut self, reader: Reader, out: &mut impl Out) {
        let term = self.current_term();
        let knows_commit_index =
            self.has_committed_in_term() || self.config.skips_rule(Rule::ReadsAfterOwnCommit, out);
        let index = self.commit_index;
        let reads = &mut self.role.expect_leader_mut().reads;

        if is_full(reads.deferred.len() + reads.unconfirmed.len(), out) {
            match reader {
                Reader::Client(id) => out.effect(Effect::Reply(id, Answer::Refused)),
                Reader::Follower(..) => self.reject_read(reader, out),
            }
        } else if !knows_commit_index {
            reads.deferred.push(reader);
            out.fired(Fired::ReadsAfterOwnCommit { term });
        } else if self.config.skips_rule(Rule::ConfirmsLeadership, out) {
            self.serve_read(reader, index, out);
        } else {
            let round = reads.round.next();
            reads.unconfirmed.push_back((round, index, reader));
            out.fired(Fired::ConfirmsLeadership { round, index });
            self.pending.start_round = true;
        }
    }

    /// Begins a round of heartbeats. Messages from now on are sent after every read that waits for
    /// it.
    pub(crate) fn start_round(&mut self) {
        let now = self.now;
        let reads = &mut self.role.expect_leader_mut().reads;
        reads.round = reads.round.next();
        reads.round_starts.push_back((reads.round, now));
        if reads.round_starts.len() > MAX_ROUNDS {
            reads.round_starts.pop_front();
        }
    }

    /// The current round, of this leader or of the leader that this server follows.
    pub(crate) const fn round(&self) -> Round {
        match &self.role {
            Role::Leader(leader) => leader.reads.round,
            Role::Follower(Follower { following: Some(following), .. }) => following.round,
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => Round::NONE,
        }
    }

    /// Counts a follower's answer to this round and all earlier ones.
    pub(crate) fn on_round_acknowledged(&mut self, from: NodeId, round: Round, out: &mut impl Out) {
        let accepts_stale_rounds = self.accepts_stale_rounds();
        let Role::Leader(Leader { reads, peers, .. }) = &mut self.role else { return };
        if reads.round.is_none() {
            return;
        }
        let Some(peer) = peers.iter_mut().find(|peer| peer.id == from) else { return };

        // With its rule disabled, any response counts for the current round.
        let counted = if accepts_stale_rounds { reads.round } else { round.min(reads.round) };
        if counted <= peer.round {
            return;
        }

        peer.round = counted;

        // Only with the rule disabled has an earlier round counted for the current one.
        if counted > round {
            out.skipped(Rule::CountsRound);
        }
        out.fired(Fired::CountsRound { from, round: counted });
        self.confirm_reads(out);
    }

    /// Serves the reads that a majority's answers confirm.
    pub(crate) fn confirm_reads(&mut self, out: &mut impl Out) {
        let Some(confirmed) = self.confirmed_round() else { return };
        let reads = &mut self.role.expect_leader_mut().reads;

        // The lease counts from the start of the last confirmed round.
        while let Some(&(round, started_at)) = reads.round_starts.front()
            && round <= confirmed
        {
            reads.round_starts.pop_front();
            reads.confirmed_at = reads.confirmed_at.max(Some(started_at));
        }

        // `serve_read` borrows the whole node, so each iteration borrows the reads again.
        while let Role::Leader(Leader { reads, .. }) = &mut self.role
            && let Some((_, index, reader)) =
                reads.unconfirmed.pop_front_if(|(awaited, ..)| *awaited <= confirmed)
        {
            self.serve_read(reader, index, out);
        }
    }

    /// The last round that a majority answered. The leader itself counts for every round.
    fn confirmed_round(&self) -> Option<Round> {
        let Leader { reads, peers, .. } = self.role.expect_leader();

        let rounds = peers.iter().map(|peer| peer.round).chain([reads.round]);
        rounds.filter(|round| !round.is_none() && self.majority_answered(*round, peers)).max()
    }

    /// True if the leader and the peers that answered this round or a later one are a majority.
    fn majority_answered(&self, round: Round, peers: &[Progress]) -> bool {
        let followers = peers.iter().filter(|peer| peer.round >= round).map(|peer| peer.id);
        let answered: NodeSet = followers.chain([self.id]).collect();
        self.quorum().vote_result(answered, NodeSet::EMPTY) == VoteResult::Won
    }

    /// Serves a read: the state machine has applied everything up to `index`.
    fn serve_read(&mut self, reader: Reader, index: Index, out: &mut impl Out) {
        match reader {
            Reader::Client(id) => {
                out.fired(Fired::ServesRead { index });
                out.effect(Effect::Reply(id, Answer::Readable { index }));
            }
            Reader::Follower(follower, id) => {
                self.send(follower, Body::ReadIndexResponse { id, index: Some(index) }, out);
            }
        }
    }

    /// Tells a reader that this server cannot serve its read.
    fn reject_read(&self, reader: Reader, out: &mut impl Out) {
        match reader {
            Reader::Client(id) => {
                out.effect(Effect::Reply(id, Answer::NotLeader { leader: None }));
            }
            Reader::Follower(follower, id) => {
                self.send(follower, Body::ReadIndexResponse { id, index: None }, out);
            }
        }
    }

    /// Continues the reads that waited for a committed entry of the leader's own term.
    pub(crate) fn start_deferred_reads(&mut self, out: &mut impl Out) {
        let Role::Leader(Leader { reads, .. }) = &mut self.role else { return };
        if !reads.deferred.is_empty() {
            let deferred = core::mem::take(&mut reads.deferred);
            for reader in deferred {
                self.start_read(reader, out);
            }
        }
    }

    /// Refuses all waiting reads, because the role ends. A client can repeat them.
    pub(crate) fn reject_waiting_reads(&mut self, out: &mut impl Out) {
        match &mut self.role {
            Role::Follower(Follower { reads, .. }) => {
                for read in core::mem::take(reads) {
                    self.reject_read(Reader::Client(read.id), out);
                }
            }
            Role::Leader(Leader { reads, .. }) => {
                let Reads { deferred, unconfirmed, .. } = core::mem::take(reads);
                let unconfirmed = unconfirmed.into_iter().map(|(_, _, reader)| reader);
                for reader in deferred.into_iter().chain(unconfirmed) {
                    self.reject_read(reader, out);
                }
            }
            Role::PreCandidate(_) | Role::Candidate(_) => {}
        }
    }
}
