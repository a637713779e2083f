//! The candidate's side of an election (Figure 2, "Rules for Servers: Candidates").
//!
//! Invariant: a candidate requests votes only after its new term and its vote for itself are on disk.

use crate::io::message::Body;
use crate::io::{Effect, Out, Timer};
use crate::node::Node;
use crate::node::progress::Progress;
use crate::node::role::{Candidate, Leader, Role, wrong_role};
use crate::rule::{Fired, Rule};
use crate::types::{Index, NodeId, Term};

impl Node {
    /// Starts an election, or a pre-vote if that is enabled. A leader checks its quorum instead, and a server
    /// that may not campaign only restarts its timer.
    pub(crate) fn on_election_timeout(&mut self, out: &mut impl Out) {
        let term = self.next_term();
        let reason = match self.role {
            Role::Follower(_) | Role::PreCandidate(_) => Fired::ElectionTimeout { term },
            Role::Candidate(_) => Fired::SplitVote { term },
            Role::Leader(_) => {
                self.maybe_abort_transfer(out);
                return self.check_quorum(out);
            }
        };

        out.effect(Effect::Reset(Timer::Election));
        // The leader has been silent for a whole timeout, so stickiness no longer protects it.
        self.last_contact = None;

        if self.abstains_after_wipe(out) {
            return;
        }
        if !self.may_campaign(out) {
            out.fired(Fired::DoesNotCampaign { term: self.current_term() });
            if let Role::Follower(follower) = &mut self.role {
                follower.following = None;
            }
            self.reject_waiting_reads(out);
        } else if self.config.pre_vote {
            self.become_pre_candidate(out);
        } else {
            let disrupt = false;
            self.become_candidate(reason, disrupt, out);
        }
    }

    /// "On conversion to candidate, start election: increment currentTerm, vote for self". The caller resets
    /// the election timer, and [`Self::request_votes`] continues once the vote is on disk.
    ///
    /// `disrupt` is true if the leader asked for this election, so that voters ignore stickiness.
    pub(crate) fn become_candidate(&mut self, reason: Fired, disrupt: bool, out: &mut impl Out) {
        let term = self.next_term();
        // The term saturates at `u64::MAX`, and this server may have voted in that term already.
        if term == self.current_term() {
            return;
        }

        out.fired(reason);
        // Entries from the old term are written under that term.
        self.persist_entries(out);
        self.last_contact = None;
        self.durable.vote_response_pending = false;
        self.persistent.current_term = term;
        self.persistent.voted_for = Some(self.id);

        self.reject_waiting_reads(out);
        let paxos_entries = self.paxos_uncommitted_entries();
        self.role = Role::Candidate(Candidate { disrupt, paxos_entries, ..Candidate::default() });
        self.persist_term_and_vote(out);
    }

    /// "Send RequestVote RPCs to all other servers", once the candidate's own vote is on disk. If it sent them
    /// earlier, a crash could make it a candidate twice in one term, and it could count votes that were given to
    /// a longer log.
    pub(crate) fn request_votes(&mut self, out: &mut impl Out) {
        let id = self.id;
        let is_durable = self.may_send_vote();
        let Role::Candidate(candidate) = &mut self.role else { wrong_role() };
        let has_requested = candidate.tally.votes.contains(id);
        if !is_durable || has_requested {
            return;
        }

        candidate.tally.record_vote(id, true);
        let disrupt = candidate.disrupt;
        out.fired(Fired::VotesForItself { term: self.current_term() });
        self.report_if_vote_not_durable(out);

        let request = self.vote_request_body(disrupt);
        for voter in self.other_voters() {
            self.send(voter, request.clone(), out);
        }

        // A single voter is its own majority.
        self.check_election_won(out);
    }

    /// Counts a vote, unless it is from an earlier term or from a server that is not a voter.
    pub(crate) fn on_request_vote_response(
        &mut self,
        from: NodeId,
        term: Term,
        granted: bool,
        out: &mut impl Out,
    ) {
        let is_voter = self.configurations.latest.is_voter(from);
        let awaits_vote = is_voter && matches!(self.role, Role::Candidate(_));
        if !awaits_vote || self.response_term(term, awaits_vote, out) < self.current_term() {
            return out.fired(Fired::StaleResponse { from, theirs: term });
        }

        // `repeated` is 0 unless that rule is disabled.
        let repeated = if granted { self.count_repeated_vote(from, out) } else { 0 };
        let quorum = self.quorum();
        let Role::Candidate(Candidate { tally, .. }) = &mut self.role else { wrong_role() };
        let count = tally.record_vote(from, granted);
        if granted {
            quorum.report_quorum_counts(Rule::CountsVote, tally.votes, count, out);
            let votes = count.saturating_add(repeated);
            out.fired(Fired::CountsVote { from, votes, needed: quorum.majority() });
            self.check_election_won(out);
        } else {
            out.fired(Fired::VoteDenied { from, denied: count });
        }
    }

    /// "If votes received from majority of servers: become leader".
    fn check_election_won(&mut self, out: &mut impl Out) {
        let Role::Candidate(Candidate { tally, .. }) = self.role else { wrong_role() };
        let term = self.current_term();
        let quorum = self.quorum();
        let majority = tally.winning_votes(quorum);
        let Some(votes) = majority.or_else(|| self.win_by_disabled_rule(out)) else { return };

        if majority.is_some() {
            quorum.report_quorum_counts(Rule::WinsElection, tally.votes, votes, out);
        }
        out.fired(Fired::WinsElection { term, votes, needed: quorum.majority() });
        self.report_if_joint_majority_missing(tally, out);
        self.become_leader(out);
    }

    /// "When a leader first comes to power, it initializes all nextIndex values to the index just after the last
    /// one in its log" (§5.3). It then announces itself with a no-op entry (§8), or else with a heartbeat.
    pub(crate) fn become_leader(&mut self, out: &mut impl Out) {
        let next_index = if self.config.paxos {
            self.adopt_paxos_entries(out)
        } else {
            self.log().last_index().next()
        };
        self.start_leading(|_| next_index, out);

        if self.config.leader_noop {
            self.append_noop(out);
        } else {
            self.broadcast_heartbeat(out);
        }
    }

    /// Takes the leader's role and timers, with this `nextIndex` for each follower.
    pub(crate) fn start_leading(
        &mut self,
        next_index: impl Fn(NodeId) -> Index,
        out: &mut impl Out,
    ) {
        let others = self.configurations.latest.members().iter().filter(|id| *id != self.id);
        let peers = others.map(|id| Progress::new(id, next_index(id))).collect();
        let first_own_index = self.log().last_index().next();
        self.role = Role::Leader(Leader { peers, first_own_index, ..Leader::default() });

        // A leader uses the election timer only for check-quorum.
        if self.config.check_quorum {
            out.effect(Effect::Reset(Timer::Election));
        } else {
            out.effect(Effect::Stop(Timer::Election));
        }
        out.effect(Effect::Reset(Timer::Heartbeat));
    }

    /// The term of this server's next election.
    pub(crate) fn next_term(&self) -> Term {
        if self.config.paxos { self.next_paxos_term() } else { self.current_term().next() }
    }

    /// The message that requests a vote.
    fn vote_request_body(&self, disrupt: bool) -> Body {
        if self.config.paxos {
            Body::PaxosVoteRequest { commit_index: self.commit_index, disrupt }
        } else {
            Body::RequestVoteRequest { last: self.log().last_position(), disrupt }
        }
    }
}
