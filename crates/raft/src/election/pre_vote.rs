//! Pre-vote (thesis §9.6): a server that could not win an election does not start one, so its term
//! does not grow, and it disturbs nobody when it returns.
//!
//! Absent: no answer here is ever a vote. The types of the two answers differ.

use crate::io::message::Body;
use crate::io::{Effect, Out, Timer};
use crate::node::Node;
use crate::node::role::{PreCandidate, Role};
use crate::rule::{Fired, Rule};
use crate::types::{LogPosition, NodeId, Term};

impl Node {
    /// Asks all voters, in the current term, whether they would vote for this server in the next
    /// one.
    pub(crate) fn ask_for_pre_votes(&mut self, out: &mut impl Out) {
        let term = self.next_term();
        out.fired(Fired::AsksForPreVotes { term });
        self.abandon_reads(out);
        let mut candidate = PreCandidate::default();
        candidate.tally.count(self.id, true);
        self.role = Role::PreCandidate(candidate);
        let last = self.log().last_position();
        for other in self.other_voters() {
            self.send(other, Body::PreVoteRequest { last }, out);
        }
        self.count_pre_votes(out);
    }

    /// Answers whether this server would vote for `candidate`. The answer binds nobody, so nothing
    /// is written. Leader stickiness was checked before.
    pub(crate) fn on_pre_vote_request(
        &mut self,
        candidate: NodeId,
        term: Term,
        last: LogPosition,
        out: &mut impl Out,
    ) {
        let ours = self.log().last_position();
        let refusal = if term < self.current_term() {
            Some(Fired::StaleRequest { ours: self.current_term(), theirs: term })
        } else if last < ours && !self.config.paxos {
            Some(Fired::LogNotUpToDate { ours, theirs: last })
        } else {
            None
        };
        out.fired(refusal.unwrap_or(Fired::GrantsPreVote { candidate }));
        self.send(candidate, Body::PreVoteResponse { granted: refusal.is_none() }, out);
    }

    /// Handles the answer to a pre-vote request.
    pub(crate) fn on_pre_vote(
        &mut self,
        from: NodeId,
        term: Term,
        granted: bool,
        out: &mut impl Out,
    ) {
        let stands = granted && matches!(self.role, Role::Candidate(_));
        if stands && self.config.disregards(Rule::PreVoteIsNoVote, out) {
            return self.on_vote(from, self.current_term(), true, out);
        }
        let stale = term < self.current_term() || !self.configurations.latest.is_voter(from);
        let deciding = self.deciding();
        let candidate = match &mut self.role {
            Role::PreCandidate(candidate) if !stale => candidate,
            Role::PreCandidate(_) | Role::Follower(_) | Role::Candidate(_) | Role::Leader(_) => {
                out.fired(Fired::StaleResponse { from, theirs: term });
                return;
            }
        };
        let said = candidate.tally.count(from, granted);
        if granted {
            let needed = deciding.voters.majority() as u32;
            deciding.tell_sums(Rule::CountsPreVote, candidate.tally.votes, said, out);
            out.fired(Fired::CountsPreVote { from, votes: said, needed });
            self.count_pre_votes(out);
        } else {
            out.fired(Fired::PreVoteDenied { from, denied: said });
        }
    }

    fn count_pre_votes(&mut self, out: &mut impl Out) {
        let Role::PreCandidate(candidate) = &self.role else { return };
        let deciding = self.deciding();
        if let Some(votes) = candidate.tally.won(deciding) {
            let (term, needed) = (self.next_term(), deciding.voters.majority() as u32);
            deciding.tell_sums(Rule::WinsPreVote, candidate.tally.votes, votes, out);
            self.tell_early_win(candidate.tally, out);
            out.effect(Effect::Reset(Timer::Election));
            self.begin_election(Fired::WinsPreVote { term, votes, needed }, false, out);
        }
    }
}
