//! Leader election (§5.2) and its restriction (§5.4.1).

use crate::io::message::{Body, RequestVote};
use crate::io::{Effect, Out, Timer};
use crate::node::Node;
use crate::node::role::{Candidate, Leader, Progress, Role};
use crate::rule::{Fired, Rule};
use crate::types::{NodeId, Term};

impl Node {
    /// Starts an election or a pre-vote, because no leader was heard for an election timeout. A
    /// leader checks its quorum instead.
    pub(crate) fn on_election_timeout(&mut self, out: &mut impl Out) {
        let term = self.next_term();
        let why = match self.role {
            Role::Follower(_) | Role::PreCandidate(_) => Fired::ElectionTimeout { term },
            Role::Candidate(_) => Fired::SplitVote { term },
            Role::Leader(_) => return self.check_authority(out),
        };
        out.effect(Effect::Reset(Timer::Election));
        // The server waited for its leader and for its answers as long as there is to wait.
        self.last_contact = None;
        if self.has_lost_its_identity(out) {
            return;
        }
        if !self.may_stand(out) {
            out.fired(Fired::DoesNotStand { term: self.current_term() });
            if let Role::Follower(follower) = &mut self.role {
                follower.following = None;
            }
            self.abandon_reads(out);
            return;
        }
        if self.config.pre_vote {
            self.ask_for_pre_votes(out);
        } else {
            self.begin_election(why, false, out);
        }
    }

    /// §5.2: "To begin an election, a follower increments its current term and transitions to
    /// candidate state."
    pub(crate) fn begin_election(&mut self, why: Fired, disrupt: bool, out: &mut impl Out) {
        let term = self.next_term();
        // After the greatest number there is no next term, and in this one the vote may be given.
        if term == self.current_term() {
            return;
        }
        out.fired(why);
        self.write_appended(out);
        self.last_contact = None;
        self.durable.vote_due = false;
        self.persistent.current_term = term;
        self.persistent.voted_for = Some(self.id);
        self.abandon_reads(out);
        let learned = self.own_entries_to_take_over();
        self.role = Role::Candidate(Candidate { disrupt, learned, ..Candidate::default() });
        self.save_vote(out);
    }

    /// Counts the candidate's vote for itself once it is durable, and asks the others. If it asked
    /// earlier, a crash could make it a candidate twice in one term, and it could count votes that
    /// were given to a longer log.
    pub(crate) fn vote_for_itself(&mut self, out: &mut impl Out) {
        let id = self.id;
        let durable = self.may_give_vote();
        let Role::Candidate(candidate) = &mut self.role else { return };
        if !durable || candidate.tally.votes.contains(id) {
            return;
        }
        candidate.tally.count(id, true);
        let disrupt = candidate.disrupt;
        out.fired(Fired::VotesForItself { term: self.current_term() });
        self.tell_early_vote(out);
        let (last, commit_index) = (self.log().last_position(), self.commit_index);
        for other in self.other_voters() {
            let body = if self.config.paxos {
                Body::PaxosVoteRequest { commit_index, disrupt }
            } else {
                Body::RequestVoteRequest { last, disrupt }
            };
            self.send(other, body, out);
        }
        self.count_votes(out);
    }

    /// Handles a RequestVote request.
    pub(crate) fn on_request_vote(&mut self, request: RequestVote, out: &mut impl Out) {
        let RequestVote { candidate, term, .. } = request;
        let objections = self.objections_to_vote(request);
        let objection = self.in_force(objections, out);
        match objection.or_else(|| self.disowns(candidate, out)) {
            Some(objection) => {
                out.fired(objection);
                let waits = matches!(self.role, Role::Follower(_));
                if waits && self.config.disregards(Rule::RefusalKeepsTimer, out) {
                    out.effect(Effect::Reset(Timer::Election));
                }
                self.send(candidate, Body::RequestVoteResponse { granted: false }, out);
            }
            None => {
                out.fired(Fired::GrantsVote { candidate, term });
                self.promise_vote(candidate, out);
            }
        }
    }

    /// Votes for `candidate`, which is told once the vote is on disk.
    pub(crate) fn promise_vote(&mut self, candidate: NodeId, out: &mut impl Out) {
        if !matches!(self.role, Role::Follower(_)) {
            self.become_follower(None, out);
        }
        self.persistent.voted_for = Some(candidate);
        out.effect(Effect::Reset(Timer::Election));
        self.save_vote(out);
        self.durable.vote_due = true;
        self.give_vote(out);
        if !self.may_give_vote() {
            let (term, index) = (self.current_term(), self.log().last_index());
            out.fired(Fired::WaitsForDisk { term, index });
        }
    }

    /// The reasons to deny `candidate` a vote, in the paper's order.
    fn objections_to_vote(
        &self,
        RequestVote { candidate, term, last }: RequestVote,
    ) -> impl Iterator<Item = Fired> + use<> {
        let current = self.current_term();
        let stale = Fired::StaleRequest { ours: current, theirs: term };
        let other = self.voted_for().filter(|other| *other != candidate);
        let ours = self.log().last_position();
        let behind = Fired::LogNotUpToDate { ours, theirs: last };
        let voted = other.map(|voted_for| Fired::VotedForAnother { candidate, voted_for });
        let stale = (term < current).then_some(stale);
        stale.into_iter().chain(voted).chain((last < ours).then_some(behind))
    }

    /// Sends the granted vote once it is on disk (thesis §3.8).
    pub(crate) fn give_vote(&mut self, out: &mut impl Out) {
        let durable = self.may_give_vote();
        let Some(candidate) = self.persistent.voted_for else { return };
        if durable && core::mem::take(&mut self.durable.vote_due) {
            self.tell_early_vote(out);
            self.send(candidate, self.vote_for_another(), out);
        }
    }

    /// Handles the answer to a RequestVote request.
    pub(crate) fn on_vote(&mut self, from: NodeId, term: Term, granted: bool, out: &mut impl Out) {
        let ours = self.persistent.current_term;
        let (is_voter, deciding) = (self.configurations.latest.is_voter(from), self.deciding());
        let Role::Candidate(candidate) = &mut self.role else {
            out.fired(Fired::StaleResponse { from, theirs: term });
            return;
        };
        if term < ours || !is_voter {
            out.fired(Fired::StaleResponse { from, theirs: term });
            return;
        }
        let said = candidate.tally.count(from, granted);
        if granted {
            let needed = deciding.voters.majority() as u32;
            deciding.tell_sums(Rule::CountsVote, candidate.tally.votes, said, out);
            out.fired(Fired::CountsVote { from, votes: said, needed });
            self.count_votes(out);
        } else {
            out.fired(Fired::VoteDenied { from, denied: said });
        }
    }

    fn count_votes(&mut self, out: &mut impl Out) {
        let Role::Candidate(candidate) = &self.role else { return };
        let deciding = self.deciding();
        if let Some(votes) = candidate.tally.won(deciding) {
            let (term, needed) = (self.current_term(), deciding.voters.majority() as u32);
            deciding.tell_sums(Rule::WinsElection, candidate.tally.votes, votes, out);
            out.fired(Fired::WinsElection { term, votes, needed });
            self.tell_early_win(candidate.tally, out);
            self.become_leader(out);
        }
    }

    /// "When a leader first comes to power, it initializes all nextIndex values to the index just
    /// after the last one in its log" (§5.3), and appends a no-op (§8).
    fn become_leader(&mut self, out: &mut impl Out) {
        let next_index = self.take_over(out);
        let members = self.configurations.latest.members().iter();
        let others = members.filter(|id| *id != self.id);
        let peers = others.map(|id| Progress::new(id, next_index)).collect();
        let begins = self.log().last_index().next();
        self.role = Role::Leader(Leader { peers, begins, ..Leader::default() });
        let watches = self.config.check_quorum;
        let election = if watches { Effect::Reset } else { Effect::Stop };
        out.effect(election(Timer::Election));
        out.effect(Effect::Reset(Timer::Heartbeat));
        if self.appends_noop {
            self.append_noop(out);
        } else if let Some((desk, leader)) = self.leading() {
            leader.peers.iter_mut().for_each(|peer| desk.send_heartbeat(peer, out));
        }
    }
}
