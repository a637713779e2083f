//! The private state that an explanation of a step reads.

use crate::node::Node;
use crate::node::progress::Progress;
use crate::node::role::{Following, Role};
use crate::types::{Index, LocalSpan, LocalTime, NodeId};

/// A view of a server's private state.
#[derive(Clone, Copy, Debug)]
pub struct Inspect<'a>(pub &'a Node);

impl<'a> Inspect<'a> {
    /// The highest index that is known to match the log of the leader that it follows.
    #[must_use]
    pub fn matched(self) -> Index {
        self.following().map_or(Index::ZERO, |following| following.matched)
    }

    /// True if an acknowledgement waits, and has something to tell once the disk has reached this index.
    #[must_use]
    pub fn has_pending_acknowledgement(self, durable: Index) -> bool {
        let due = self.following().and_then(|following| following.due_acknowledgement(durable));
        due.is_some_and(|due| due.is_fully_durable || due.is_new)
    }

    /// The votes that a candidate has counted again, which only a disabled rule does.
    #[must_use]
    pub const fn repeated_votes(self) -> u32 {
        if let Role::Candidate(candidate) = &self.0.role { candidate.repeated_votes } else { 0 }
    }

    /// True if a granted vote has not been sent yet.
    #[must_use]
    pub const fn has_pending_vote(self) -> bool {
        self.0.durable.vote_response_pending
    }

    /// True if the current vote is on disk.
    #[must_use]
    pub fn is_vote_durable(self) -> bool {
        self.0.vote_is_durable()
    }

    /// True if the current term is on disk.
    #[must_use]
    pub fn is_term_durable(self) -> bool {
        self.0.term_is_durable()
    }

    /// True if its leader counts responses, for reads or for check-quorum.
    #[must_use]
    pub const fn leader_counts_responses(self) -> bool {
        self.0.config.check_quorum || !self.0.round().is_none()
    }

    /// The leader that it has heard from recently enough to deny votes.
    #[must_use]
    pub fn recent_leader(self, now: LocalTime) -> Option<NodeId> {
        let (leader, at) = self.0.last_contact?;
        let is_recent = now >= self.0.now && self.0.is_recent_contact(at, now);
        if is_recent { Some(leader) } else { None }
    }

    /// The time since a majority had last responded to this leader, as of its last quorum check.
    #[must_use]
    pub fn time_since_quorum_contact(self) -> LocalSpan {
        let Role::Leader(leader) = &self.0.role else { return LocalSpan(0) };
        LocalSpan(leader.quorum_seen_at.map_or(0, |at| self.0.now.0.saturating_sub(at.0)))
    }

    /// True if it started within the minimum election timeout, and so may have forgotten a lease.
    #[must_use]
    pub fn is_in_startup_vote_delay(self) -> bool {
        let node = self.0;
        let started = node.started_at.unwrap_or(node.now);
        !node.config.variants.early_vote
            && node.now.is_within(node.config.election_timeout, started)
    }

    /// True if it is a voter in a configuration that may still be in use.
    #[must_use]
    pub fn is_needed_as_voter(self) -> bool {
        let node = self.0;
        node.configurations.since(node.commit_index).any(|members| members.is_voter(node.id))
    }

    /// The highest index that a leader counts as being on a majority.
    #[must_use]
    pub fn majority_match_index(self) -> Option<Index> {
        self.0.majority_match_index(self.0.config.off)
    }

    /// The index up to which a leader counts its own log.
    #[must_use]
    pub fn own_match_index(self) -> Index {
        self.0.own_match_index(self.0.config.off)
    }

    /// True if a leader ignores a rejection of this prevLogIndex.
    #[must_use]
    pub fn is_stale_rejection(peer: &Progress, previous: Index) -> bool {
        peer.is_stale_rejection(previous)
    }

    const fn following(self) -> Option<&'a Following> {
        let Role::Follower(follower) = &self.0.role else { return None };
        follower.following.as_ref()
    }
}
