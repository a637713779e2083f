//! Leader stickiness (thesis §4.2.3) and check-quorum (thesis §6.2).
//!
//! Stickiness reads this server's own clock; the check for a quorum is driven by its timer.

use crate::io::message::Body;
use crate::io::{Effect, Out, Timer};
use crate::log::Entries;
use crate::node::Node;
use crate::node::role::Role;
use crate::quorum::VoteResult;
use crate::rule::{Fired, Rule};
use crate::types::node_set::NodeSet;
use crate::types::{NodeId, Term};

impl Node {
    /// Denies a request for a vote or pre-vote while there is a leader, without taking over its
    /// term: a server that was removed or cut off must not disturb the cluster. True if the request
    /// was denied.
    #[inline]
    pub(crate) fn clings_to_leader(
        &self,
        candidate: NodeId,
        term: Term,
        body: &Body,
        out: &mut impl Out,
    ) -> bool {
        let (denial, may_disrupt) = match body {
            Body::PreVoteRequest { .. } => (Body::PreVoteResponse { granted: false }, false),
            Body::RequestVoteRequest { disrupt, .. } if self.config.stickiness => {
                (Body::RequestVoteResponse { granted: false }, *disrupt)
            }
            Body::PaxosVoteRequest { disrupt, .. } if self.config.stickiness => {
                (Body::PaxosVoteResponse { granted: false, entries: Entries::None }, *disrupt)
            }
            Body::RequestVoteRequest { .. }
            | Body::PaxosVoteRequest { .. }
            | Body::PaxosVoteResponse { .. }
            | Body::RequestVoteResponse { .. }
            | Body::AppendEntriesRequest { .. }
            | Body::AppendEntriesResponse { .. }
            | Body::ReadIndexRequest { .. }
            | Body::ReadIndexResponse { .. }
            | Body::PreVoteResponse { .. }
            | Body::InstallSnapshotRequest { .. }
            | Body::InstallSnapshotResponse { .. }
            | Body::TimeoutNow => return false,
        };
        let woke = self.woke_at.unwrap_or(self.now);
        if self.config.lease_reads
            && !may_disrupt
            && self.current_term() <= term
            && self.now.is_within(self.config.election_timeout, woke)
        {
            out.fired(Fired::MayHaveHeard { candidate });
            self.send(candidate, denial, out);
            return true;
        }
        let Some(leader) = self.present_leader().filter(|_| self.current_term() <= term) else {
            return false;
        };
        if may_disrupt {
            out.fired(Fired::MayDisrupt { candidate });
            return false;
        }
        out.fired(Fired::HeardFromLeader { candidate, leader });
        self.send(candidate, denial, out);
        true
    }

    /// The leader, if this server heard from it within the minimum election timeout, or is the
    /// leader itself.
    fn present_leader(&self) -> Option<NodeId> {
        if matches!(self.role, Role::Leader(_)) {
            return Some(self.id);
        }
        let (leader, at) = self.last_contact?;
        self.now.is_within(self.config.election_timeout, at).then_some(leader)
    }

    /// Check-quorum: a leader steps down unless a majority answered since the last election
    /// timeout.
    pub(crate) fn check_authority(&mut self, out: &mut impl Out) {
        let id = self.id;
        let term = self.current_term();
        let (checks, deciding) = (self.config.check_quorum, self.deciding());
        self.give_up_transfer(out);
        let Role::Leader(leader) = &mut self.role else { return };
        if !checks {
            return;
        }
        let mut answered = core::mem::take(&mut leader.answered);
        answered.insert(id);
        let voters = deciding.voters;
        let (heard, needed) = (answered.and(voters).len() as u32, voters.majority() as u32);
        if deciding.vote_result(answered, NodeSet::EMPTY) == VoteResult::Won {
            out.effect(Effect::Reset(Timer::Election));
        } else {
            deciding.tell_sums(Rule::LosesQuorum, answered, heard, out);
            out.fired(Fired::LosesQuorum { term, heard, needed });
            self.become_follower(None, out);
        }
    }
}
