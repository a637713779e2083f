//! The roles of a server (§5.1, Figure 4).
//!
//! Invariant: each role owns its volatile state, so a change of role discards it.

use crate::log::Entry;
use crate::node::progress::Progress;
use crate::node::proposals::Proposals;
use crate::node::reads::{Forwarded, Reads};
use crate::quorum::VoteResult;
use crate::quorum::configuration::Configuration;
use crate::types::node_set::NodeSet;
use crate::types::{Index, LocalTime, LogPosition, NodeId, RequestId, Round};
use alloc::vec::Vec;

/// "At any given time each server is in one of three states" (§5.1). Pre-vote adds one between
/// follower and candidate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Role {
    /// Answers the requests of leaders and candidates.
    Follower(Follower),
    /// Asks whether it could win an election (thesis §9.6).
    PreCandidate(PreCandidate),
    /// Asks for votes.
    Candidate(Candidate),
    /// Handles all client requests.
    Leader(Leader),
}

/// The state of a role, for code that runs only in that role.
impl Role {
    #[inline]
    #[cfg_attr(debug_assertions, track_caller)]
    pub(crate) fn expect_leader(&self) -> &Leader {
        let Self::Leader(leader) = self else { wrong_role() };
        leader
    }

    #[inline]
    #[cfg_attr(debug_assertions, track_caller)]
    pub(crate) fn expect_leader_mut(&mut self) -> &mut Leader {
        let Self::Leader(leader) = self else { wrong_role() };
        leader
    }

    #[inline]
    #[cfg_attr(debug_assertions, track_caller)]
    pub(crate) fn expect_follower_mut(&mut self) -> &mut Follower {
        let Self::Follower(follower) = self else { wrong_role() };
        follower
    }
}

/// Panics in a handler that was called for another role. No input can cause that.
#[cold]
#[cfg_attr(debug_assertions, track_caller)]
pub(crate) fn wrong_role() -> ! {
    panic!("wrong role")
}

/// The state of a follower.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Follower {
    /// The leader of the current term, once it has sent a request.
    pub(crate) following: Option<Following>,
    /// Reads for which the leader was asked for a read index.
    pub(crate) reads: Vec<Forwarded>,
}

impl Follower {
    /// A follower of `leader`, or of none that is known yet.
    pub(crate) fn of(leader: Option<NodeId>) -> Self {
        Self { following: leader.map(Following::of), reads: Vec::new() }
    }

    /// The leader, known from AppendEntries in this term.
    #[must_use]
    #[inline]
    pub fn leader(&self) -> Option<NodeId> {
        self.following.as_ref().map(|following| following.leader)
    }

    /// The number of bytes received of an incomplete snapshot.
    #[must_use]
    pub fn snapshot_bytes(&self) -> Option<u64> {
        let incoming = self.following.as_ref()?.incoming.as_ref()?;
        Some(incoming.bytes.len() as u64)
    }

    /// Follows `leader`. True if it was not followed before.
    #[inline]
    pub(crate) fn follow(&mut self, leader: NodeId) -> bool {
        let is_new = self.leader() != Some(leader);
        if is_new {
            self.following = Some(Following::of(leader));
        }
        is_new
    }
}

/// A follower's knowledge of its leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Following {
    pub(crate) leader: NodeId,
    /// The index up to which the log is known to agree with the leader's.
    pub(crate) matched: Index,
    /// The index up to which the agreement was acknowledged.
    acknowledged: Index,
    /// True if the leader waits for an acknowledgement of entries that are not on disk yet.
    acknowledgement_due: bool,
    /// The last round of heartbeats that was received.
    pub(crate) round: Round,
    /// The incoming snapshot.
    pub(crate) incoming: Option<IncomingSnapshot>,
}

/// An acknowledgement that a follower could send.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Acknowledgement {
    pub(crate) match_index: Index,
    /// True if it covers everything that agrees with the leader's log.
    pub(crate) is_fully_durable: bool,
    /// True if it covers more than the last acknowledgement.
    pub(crate) is_new: bool,
}

impl Following {
    const fn of(leader: NodeId) -> Self {
        let none = Index::ZERO;
        Self {
            leader,
            matched: none,
            acknowledged: none,
            acknowledgement_due: false,
            round: Round::NONE,
            incoming: None,
        }
    }

    /// Notes that the log agrees with the leader's up to `index`, and that an acknowledgement is
    /// due.
    #[inline]
    pub(crate) fn record_match(&mut self, index: Index) {
        self.matched = self.matched.max(index);
        self.acknowledgement_due = true;
    }

    /// The acknowledgement that is due, up to the index that is `written`.
    #[inline]
    pub(crate) fn due_acknowledgement(&self, written: Index) -> Option<Acknowledgement> {
        if !self.acknowledgement_due {
            return None;
        }

        let match_index = self.matched.min(written);
        let is_fully_durable = match_index == self.matched;
        let is_new = match_index > self.acknowledged;
        Some(Acknowledgement { match_index, is_fully_durable, is_new })
    }

    /// Records that this acknowledgement was sent.
    #[inline]
    pub(crate) fn record_acknowledgement(&mut self, sent: Acknowledgement) {
        self.acknowledgement_due = !sent.is_fully_durable;
        self.acknowledged = self.acknowledged.max(sent.match_index);
    }
}

/// The received part of a snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct IncomingSnapshot {
    pub(crate) last: LogPosition,
    pub(crate) bytes: Vec<u8>,
}

/// The votes in an election.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// The servers that voted for the candidate, including itself once its own vote is durable.
    pub votes: NodeSet,
    /// The servers that denied their vote.
    pub denied: NodeSet,
}

impl Tally {
    /// Counts a vote of `from`. Returns the number of servers with the same answer.
    pub(crate) fn record_vote(&mut self, from: NodeId, granted: bool) -> u32 {
        let servers = if granted { &mut self.votes } else { &mut self.denied };
        servers.insert(from);
        servers.len() as u32
    }

    /// The number of votes that count, if the election is won.
    pub(crate) fn winning_votes(self, quorum: Configuration) -> Option<u32> {
        let is_won = quorum.vote_result(self.votes, self.denied) == VoteResult::Won;
        if is_won { Some(self.votes.intersection(quorum.voters).len() as u32) } else { None }
    }
}

/// The state of a server that runs a pre-vote.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PreCandidate {
    /// The answers.
    pub tally: Tally,
}

/// The state of a candidate.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Candidate {
    /// The votes.
    pub tally: Tally,
    /// True if the leader sent TimeoutNow (thesis §4.2.3).
    pub(crate) disrupt: bool,
    /// The votes that were counted again, which only a disabled rule does.
    pub(crate) repeated_votes: u32,
    /// In Paxos, the entry of the latest term that it or its voters have, for each index after its
    /// commit index.
    pub(crate) paxos_entries: Vec<Entry>,
}

/// The state of a leader ("Volatile state on leaders", Figure 2).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Leader {
    /// The progress of every other server, ascending by identity.
    pub peers: Vec<Progress>,
    /// The leadership transfer in progress.
    pub transfer: Option<Transfer>,
    /// The server that catches up before it becomes a voter.
    pub(crate) catch_up: Option<CatchUp>,
    /// The waiting reads.
    pub(crate) reads: Reads,
    /// The servers that answered since the last quorum check.
    pub(crate) recent_active: NodeSet,
    /// With `fast_step_down`, the time from which that check counts instead.
    pub(crate) quorum_seen_at: Option<LocalTime>,
    /// The clients that wait for their entries to be applied.
    pub(crate) proposals: Proposals,
    /// The index of its first own entry.
    pub(crate) first_own_index: Index,
}

/// A leadership transfer (thesis §3.10).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transfer {
    /// The server that shall lead.
    pub target: NodeId,
    /// True if TimeoutNow was sent to the target.
    pub has_sent_timeout_now: bool,
    /// True if an election timeout has begun since the transfer did.
    pub(crate) has_skipped_timeout: bool,
    /// The start of the variant's `transfer_delay`, until that has passed.
    pub(crate) delayed_since: Option<LocalTime>,
}

/// A server that receives the log before it becomes a voter (thesis §4.2.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct CatchUp {
    pub(crate) server: NodeId,
    /// The request to add it.
    pub(crate) request: RequestId,
    /// The number of completed rounds.
    pub(crate) rounds: u32,
    /// The last index of the leader's log when the round began.
    pub(crate) target: Index,
    /// The leader's clock when the round began.
    pub(crate) round_start: LocalTime,
}
