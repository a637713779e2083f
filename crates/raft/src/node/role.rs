//! The roles of a server (§5.1, Figure 4), each with its own state.

use crate::log::Entry;
use crate::node::proposals::Waiting;
use crate::node::reads::{Forwarded, Reads};
use crate::quorum::VoteResult;
use crate::quorum::configuration::Configuration;
use crate::storage::Snapshot;
use crate::types::node_set::NodeSet;
use crate::types::{Index, LocalTime, LogPosition, NodeId, RequestId, Round};
use alloc::sync::Arc;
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

/// The state of a follower.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Follower {
    /// The leader of the current term, once it was heard.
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
    matched: Index,
    /// The index up to which the agreement was acknowledged.
    acknowledged: Index,
    /// True if the leader waits for an acknowledgement of entries that are not on disk yet.
    answer_due: bool,
    /// The last round of heartbeats that was received.
    pub(crate) round: Round,
    /// The incoming snapshot.
    pub(crate) incoming: Option<Incoming>,
}

/// An acknowledgement that a follower could send.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Acknowledgement {
    pub(crate) match_index: Index,
    /// True if it covers everything that agrees with the leader's log.
    pub(crate) is_whole: bool,
    /// True if it covers more than the last acknowledgement.
    pub(crate) is_more: bool,
}

impl Following {
    const fn of(leader: NodeId) -> Self {
        let none = Index::ZERO;
        Self {
            leader,
            matched: none,
            acknowledged: none,
            answer_due: false,
            round: Round::NONE,
            incoming: None,
        }
    }

    /// Notes that the log agrees with the leader's up to `index`, and that an acknowledgement is
    /// due.
    #[inline]
    pub(crate) fn agrees_up_to(&mut self, index: Index) {
        self.matched = self.matched.max(index);
        self.answer_due = true;
    }

    /// The acknowledgement that is due, up to the index that is `written`.
    #[inline]
    pub(crate) fn could_acknowledge(&self, written: Index) -> Option<Acknowledgement> {
        let match_index = self.matched.min(written);
        let (is_whole, is_more) = (match_index == self.matched, self.acknowledged < match_index);
        self.answer_due.then_some(Acknowledgement { match_index, is_whole, is_more })
    }

    /// Records that this acknowledgement was sent.
    #[inline]
    pub(crate) fn acknowledges(&mut self, told: Acknowledgement) {
        self.answer_due = !told.is_whole;
        self.acknowledged = self.acknowledged.max(told.match_index);
    }
}

/// The received part of a snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Incoming {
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
    /// Counts a vote of `from`. Returns the number of servers that answered the same.
    pub(crate) fn count(&mut self, from: NodeId, granted: bool) -> u32 {
        let said = if granted { &mut self.votes } else { &mut self.denied };
        said.insert(from);
        said.len() as u32
    }

    /// The number of votes that count, if the election is won.
    pub(crate) fn won(self, deciding: Configuration) -> Option<u32> {
        let is_won = deciding.vote_result(self.votes, self.denied) == VoteResult::Won;
        is_won.then(|| self.votes.and(deciding.voters).len() as u32)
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
    /// True if a leader told it to start the election (thesis §4.2.3).
    pub(crate) disrupt: bool,
    /// In Paxos, the entry of the latest term that it or its voters have, for each index after its
    /// commit index.
    pub(crate) learned: Vec<Entry>,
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
    pub(crate) answered: NodeSet,
    /// The clients that wait for their entries to be applied.
    pub(crate) waiting: Waiting,
    /// The index of its first own entry.
    pub(crate) begins: Index,
}

/// A leadership transfer (thesis §3.10).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transfer {
    /// The server that shall lead.
    pub target: NodeId,
    /// True if the target was told to start an election.
    pub told: bool,
    /// True if an election timeout has begun since the transfer did.
    pub(crate) waited: bool,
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
    pub(crate) began: LocalTime,
}

/// A leader's knowledge of one follower.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The follower.
    pub id: NodeId,
    /// "Index of the next log entry to send to that server".
    pub next_index: Index,
    /// "Index of highest log entry known to be replicated on server".
    pub match_index: Index,
    /// The first unacknowledged entry in flight; equal to `next_index` if there is none.
    pub(crate) in_flight_from: Index,
    /// True if the logs were found to differ. Until a success shows where they agree, only one
    /// request is in flight: each of several would be refused, and each refusal would cause as many
    /// new ones.
    pub(crate) probing: bool,
    /// The maximum number of entries in flight to this follower, within the window. It is small
    /// after a gap, and doubles with every acknowledgement: on a network that reorders messages, a
    /// full window after each refusal would be refused again.
    pub(crate) room: u32,
    /// The commit index that was last sent to it.
    pub(crate) told_commit: Index,
    /// The last round of heartbeats that it answered.
    pub(crate) round: Round,
    /// The snapshot that is being sent to it.
    pub(crate) sending: Option<Sending>,
}

/// An outgoing snapshot. It stays the same if the leader takes a newer one; otherwise a follower
/// would never complete one if they came faster than they can be sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Sending {
    pub(crate) snapshot: Arc<Snapshot>,
    /// The number of bytes that are known to have arrived.
    pub(crate) offset: u64,
    /// True if the follower may still report fewer bytes, as after a restart. Allowed once for each
    /// heartbeat, because a delayed answer reports the same.
    pub(crate) may_turn_back: bool,
}

impl Progress {
    /// The snapshot that is being sent to it, if any.
    #[must_use]
    pub fn snapshot(&self) -> Option<&Snapshot> {
        self.sending.as_ref().map(|sending| &*sending.snapshot)
    }

    /// The progress of a follower of which nothing is known: its log may agree up to the entry
    /// before `next_index`.
    pub(crate) const fn new(id: NodeId, next_index: Index) -> Self {
        let match_index = Index::ZERO;
        let (in_flight_from, told_commit) = (next_index, Index::ZERO);
        Self {
            id,
            next_index,
            match_index,
            in_flight_from,
            probing: false,
            room: u32::MAX,
            told_commit,
            round: Round::NONE,
            sending: None,
        }
    }

    /// True if a refusal of a request after `previous` is outdated: the logs agree there, or it was
    /// sent before the last step back. While only one request is in flight, only its own refusal
    /// counts.
    pub(crate) fn knows_better(&self, previous: Index) -> bool {
        let is_of_another = self.probing && previous.next() != self.next_index;
        previous <= self.match_index || self.next_index <= previous || is_of_another
    }

    /// Records that the log agrees up to `match_index`. True if anything changed.
    pub(crate) fn acknowledged(&mut self, match_index: Index, compacted: Index) -> bool {
        let before = (self.match_index, self.next_index, self.in_flight_from, self.probing);
        if self.match_index < match_index {
            self.match_index = match_index;
            self.room = self.room.saturating_mul(2);
        }
        let first_unknown = self.match_index.next();
        self.probing &= first_unknown < self.next_index;
        self.next_index = self.next_index.max(first_unknown);
        self.in_flight_from = self.in_flight_from.max(first_unknown);
        let is_over = |sending: &mut Sending| {
            compacted < self.next_index || sending.snapshot.last.index <= self.match_index
        };
        let has_snapshot = self.sending.take_if(is_over).is_some();
        let now = (self.match_index, self.next_index, self.in_flight_from, self.probing);
        has_snapshot || before != now
    }

    /// Restarts from `next_index`, because the log differs or has a gap.
    pub(crate) fn steps_back(&mut self, next_index: Index, batch: u32) {
        (self.next_index, self.in_flight_from, self.probing) = (next_index, next_index, true);
        self.room = batch.max(1);
    }

    /// Records that the follower needs the chunk from `offset` on. True if it must be sent: forward
    /// always, backward once for each heartbeat.
    pub(crate) fn wants_chunk(&mut self, last: LogPosition, offset: u64) -> bool {
        let is_it = |sending: &&mut Sending| sending.snapshot.last == last;
        let Some(sending) = self.sending.as_mut().filter(is_it) else { return false };
        let goes_on = sending.offset < offset;
        let turns_back = offset < sending.offset && sending.may_turn_back;
        if goes_on || turns_back {
            sending.may_turn_back &= !turns_back;
            sending.offset = offset;
        }
        goes_on || turns_back
    }
}
