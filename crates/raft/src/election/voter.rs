//! The receiver of RequestVote (Figure 2), with the election restriction (§5.4.1).
//!
//! Invariant: a server grants at most one vote per term, and sends it only once it is on disk (thesis §3.8).

use crate::io::message::{Body, RequestVote};
use crate::io::{Effect, Out, Timer};
use crate::node::Node;
use crate::node::role::Role;
use crate::rule::{Fired, Rule};
use crate::types::NodeId;

impl Node {
    /// Handles RequestVote. A higher term has already been adopted, in `Node::receive`. Each `enforces_…` is true
    /// unless its rule is disabled.
    pub(crate) fn on_request_vote(&mut self, request: RequestVote, out: &mut impl Out) {
        let RequestVote { candidate, term, last: theirs } = request;

        // 1. "Reply false if term < currentTerm" (§5.1).
        if term < self.current_term() && self.enforces_request_term(out) {
            let reason = Fired::StaleRequest { ours: self.current_term(), theirs: term };
            return self.deny_vote(candidate, reason, out);
        }

        // 2. "If votedFor is null or candidateId, …" (§5.2)
        if let Some(voted_for) = self.voted_for()
            && voted_for != candidate
            && self.enforces_one_vote(out)
        {
            return self.deny_vote(candidate, Fired::VotedForAnother { candidate, voted_for }, out);
        }

        // "… and candidate's log is at least as up-to-date as receiver's log, …" (§5.4.1)
        // Positions compare by term, then by index.
        let ours = self.log().last_position();
        if theirs < ours && self.enforces_up_to_date_log(ours, theirs, out) {
            return self.deny_vote(candidate, Fired::LogNotUpToDate { ours, theirs }, out);
        }
        if let Some(reason) = self.denial_by_disabled_rule(candidate, theirs, out) {
            return self.deny_vote(candidate, reason, out);
        }

        // "… grant vote."
        out.fired(Fired::GrantsVote { candidate, term });
        self.grant_vote(candidate, out);
    }

    /// Replies false. The election timer keeps running, unless that rule is disabled.
    fn deny_vote(&self, candidate: NodeId, reason: Fired, out: &mut impl Out) {
        out.fired(reason);
        if matches!(self.role, Role::Follower(_))
            && self.config.skips_rule(Rule::DenialKeepsTimer, out)
        {
            out.effect(Effect::Reset(Timer::Election));
        }
        self.send(candidate, Body::RequestVoteResponse { granted: false }, out);
    }

    /// Records the vote and resets the election timer. The response waits for the disk.
    pub(crate) fn grant_vote(&mut self, candidate: NodeId, out: &mut impl Out) {
        // A leader goes on leading only with a disabled rule.
        if !self.never_reverts() {
            if !matches!(self.role, Role::Follower(_)) {
                self.become_follower(None, out);
            }
            out.effect(Effect::Reset(Timer::Election));
        }

        self.persistent.voted_for = Some(candidate);
        self.persist_term_and_vote(out);

        self.durable.vote_response_pending = true;
        if self.may_send_vote() {
            // The vote is on disk already if the request is a retry.
            self.send_granted_vote(out);
        } else {
            let term = self.current_term();
            let index = self.log().last_index();
            out.fired(Fired::WaitsForDisk { term, index });
        }
    }

    /// Sends the granted vote if it is on disk and has not been sent yet.
    pub(crate) fn send_granted_vote(&mut self, out: &mut impl Out) {
        let Some(candidate) = self.persistent.voted_for else { return };
        if self.durable.vote_response_pending && self.may_send_vote() {
            self.durable.vote_response_pending = false;
            self.report_if_vote_not_durable(out);
            self.send(candidate, self.granted_vote_body(), out);
        }
    }

    /// The message that grants a vote.
    fn granted_vote_body(&self) -> Body {
        if self.config.paxos {
            let entries =
                self.log().entries_from(self.durable.candidate_commit_index.next(), usize::MAX);
            Body::PaxosVoteResponse { granted: true, entries }
        } else {
            Body::RequestVoteResponse { granted: true }
        }
    }
}
