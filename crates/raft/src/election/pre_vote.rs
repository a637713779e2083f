//! Pre-vote (thesis §9.6): a server that could not win an election does not start one. Its term does not grow, so
//! it does not disrupt the leader when it returns.
//!
//! Invariant: a pre-vote starts no new term, records no vote, and is never counted as a vote.

use crate::io::message::Body;
use crate::io::{Effect, Out, Timer};
use crate::node::Node;
use crate::node::role::{PreCandidate, Role, wrong_role};
use crate::rule::{Fired, Rule};
use crate::types::{LogPosition, NodeId, Term};

impl Node {
    /// Asks all voters, in the current term, whether they would vote for this server in the next
    /// one. Unlike in etcd, the request carries the current term, which a receiver that is behind adopts.
    pub(crate) fn become_pre_candidate(&mut self, out: &mut impl Out) {
        let term = self.next_term();
        out.fired(Fired::RequestsPreVotes { term });
        self.reject_waiting_reads(out);

        let mut candidate = PreCandidate::default();
        candidate.tally.record_vote(self.id, true);
        self.role = Role::PreCandidate(candidate);

        let last = self.log().last_position();
        for other in self.other_voters() {
            self.send(other, Body::PreVoteRequest { last }, out);
        }
        self.check_pre_vote_won(out);
    }

    /// Answers whether this server would vote for `candidate`. The answer is not binding, so no vote
    /// is written. `Node::receive` has already checked leader stickiness.
    pub(crate) fn on_pre_vote_request(
        &mut self,
        candidate: NodeId,
        term: Term,
        last: LogPosition,
        out: &mut impl Out,
    ) {
        let ours = self.log().last_position();
        let denial = if term < self.current_term() {
            Some(Fired::StaleRequest { ours: self.current_term(), theirs: term })
        } else if last < ours && !self.config.paxos {
            Some(Fired::LogNotUpToDate { ours, theirs: last })
        } else {
            None
        };

        out.fired(denial.unwrap_or(Fired::GrantsPreVote { candidate }));
        self.send(candidate, Body::PreVoteResponse { granted: denial.is_none() }, out);
    }

    /// Handles the answer to a pre-vote request.
    pub(crate) fn on_pre_vote_response(
        &mut self,
        from: NodeId,
        term: Term,
        granted: bool,
        out: &mut impl Out,
    ) {
        // With its rule disabled, a late pre-vote is mistaken for a vote.
        let is_late_grant = granted && matches!(self.role, Role::Candidate(_));
        if is_late_grant && self.config.skips_rule(Rule::PreVoteIsNoVote, out) {
            return self.on_request_vote_response(from, self.current_term(), true, out);
        }

        let is_stale = term < self.current_term() || !self.configurations.latest.is_voter(from);
        let quorum = self.quorum();
        let candidate = match &mut self.role {
            Role::PreCandidate(candidate) if !is_stale => candidate,
            Role::PreCandidate(_) | Role::Follower(_) | Role::Candidate(_) | Role::Leader(_) => {
                out.fired(Fired::StaleResponse { from, theirs: term });
                return;
            }
        };

        let same_answers = candidate.tally.record_vote(from, granted);
        if granted {
            let needed = quorum.majority();
            quorum.report_quorum_counts(
                Rule::CountsPreVote,
                candidate.tally.votes,
                same_answers,
                out,
            );
            out.fired(Fired::CountsPreVote { from, votes: same_answers, needed });
            self.check_pre_vote_won(out);
        } else {
            out.fired(Fired::PreVoteDenied { from, denied: same_answers });
        }
    }

    /// Starts the real election once a majority has granted its pre-vote.
    fn check_pre_vote_won(&mut self, out: &mut impl Out) {
        let Role::PreCandidate(candidate) = &self.role else { wrong_role() };
        let quorum = self.quorum();
        let Some(votes) = candidate.tally.winning_votes(quorum) else { return };

        quorum.report_quorum_counts(Rule::WinsPreVote, candidate.tally.votes, votes, out);
        self.report_if_joint_majority_missing(candidate.tally, out);
        out.effect(Effect::Reset(Timer::Election));

        let reason =
            Fired::WinsPreVote { term: self.next_term(), votes, needed: quorum.majority() };
        let disrupt = false;
        self.become_candidate(reason, disrupt, out);
    }
}
