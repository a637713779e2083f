//! Leader stickiness (thesis §4.2.3): a server that has a leader denies votes, so that a removed or partitioned
//! server cannot disrupt the cluster. Pre-vote requests are always treated so.
//!
//! Invariant: such a denial does not adopt the candidate's term. Leases rely on it (thesis §6.4.1).

use crate::io::Out;
use crate::io::message::Body;
use crate::log::Entries;
use crate::node::Node;
use crate::node::role::Role;
use crate::rule::Fired;
use crate::types::{LocalTime, NodeId, Term};

impl Node {
    /// Denies a request for a vote or pre-vote while there is a leader, or with leases for one election timeout after
    /// a start. True if `body` was such a request, and has been denied.
    #[inline]
    pub(crate) fn try_deny_disruptive_vote(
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

        // The usual handler denies a request from an earlier term.
        if term < self.current_term() {
            return false;
        }

        // A restarted server may have forgotten a leader whose lease still counts on it.
        let started = self.started_at.unwrap_or(self.now);
        let waits_after_start = self.config.lease_reads
            && !self.config.variants.early_vote
            && self.now.is_within(self.config.election_timeout, started);
        if waits_after_start && !may_disrupt {
            out.fired(Fired::WaitsAfterRestart { candidate });
            self.send(candidate, denial, out);
            return true;
        }

        let Some(leader) = self.recent_leader() else { return false };
        if may_disrupt {
            out.fired(Fired::MayDisrupt { candidate });
            return false;
        }

        out.fired(Fired::HeardFromLeader { candidate, leader });
        self.send(candidate, denial, out);
        true
    }

    /// The leader, if this server heard from it recently, or is the leader itself.
    fn recent_leader(&self) -> Option<NodeId> {
        if matches!(self.role, Role::Leader(_)) {
            return Some(self.id);
        }
        let (leader, at) = self.last_contact?;
        if self.is_recent_contact(at, self.now) { Some(leader) } else { None }
    }

    /// True within the minimum election timeout. With polling, only the election timer ends a contact.
    pub(crate) fn is_recent_contact(&self, at: LocalTime, now: LocalTime) -> bool {
        self.config.variants.polling || now.is_within(self.config.election_timeout, at)
    }
}
