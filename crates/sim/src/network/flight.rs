//! The history of a message.

use crate::network::message::MessageId;
use crate::time::{Duration, Time};
use raft::{AppendResult, Body, StableHash, Term};

/// The kinds of messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MessageKind {
    /// RequestVoteRequest.
    VoteRequest,
    /// RequestVoteResponse, granted.
    Vote,
    /// RequestVoteResponse, denied.
    VoteDenial,
    /// AppendEntriesRequest with entries.
    Entries,
    /// AppendEntriesRequest without.
    Heartbeat,
    /// AppendEntriesResponse, success.
    Acknowledgement,
    /// AppendEntriesResponse, refused.
    Rejection,
    /// PreVoteRequest.
    PreVoteRequest,
    /// PreVoteResponse, granted.
    PreVote,
    /// PreVoteResponse, denied.
    PreVoteDenial,
    /// TimeoutNow.
    TimeoutNow,
    /// InstallSnapshotRequest.
    Snapshot,
    /// InstallSnapshotResponse.
    SnapshotProgress,
    /// ReadIndexRequest.
    ReadIndexRequest,
    /// ReadIndexResponse.
    ReadIndex,
}

impl MessageKind {
    /// The number of kinds.
    pub(crate) const COUNT: usize = Self::ReadIndex as usize + 1;

    /// All of them.
    pub const ALL: [Self; Self::COUNT] = [
        Self::VoteRequest,
        Self::Vote,
        Self::VoteDenial,
        Self::Entries,
        Self::Heartbeat,
        Self::Acknowledgement,
        Self::Rejection,
        Self::PreVoteRequest,
        Self::PreVote,
        Self::PreVoteDenial,
        Self::TimeoutNow,
        Self::Snapshot,
        Self::SnapshotProgress,
        Self::ReadIndexRequest,
        Self::ReadIndex,
    ];

    /// The name in files and tables.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::VoteRequest => "vote-request",
            Self::Vote => "vote",
            Self::VoteDenial => "vote-denial",
            Self::Entries => "entries",
            Self::Heartbeat => "heartbeat",
            Self::Acknowledgement => "acknowledgement",
            Self::Rejection => "refusal",
            Self::PreVoteRequest => "pre-vote-request",
            Self::PreVote => "pre-vote",
            Self::PreVoteDenial => "pre-vote-denial",
            Self::TimeoutNow => "timeout-now",
            Self::Snapshot => "snapshot",
            Self::SnapshotProgress => "snapshot-progress",
            Self::ReadIndexRequest => "read-index-request",
            Self::ReadIndex => "read-index",
        }
    }
}

impl From<&Body> for MessageKind {
    fn from(body: &Body) -> Self {
        match body {
            Body::RequestVoteRequest { .. } | Body::PaxosVoteRequest { .. } => Self::VoteRequest,
            Body::RequestVoteResponse { granted: true }
            | Body::PaxosVoteResponse { granted: true, .. } => Self::Vote,
            Body::RequestVoteResponse { granted: false }
            | Body::PaxosVoteResponse { granted: false, .. } => Self::VoteDenial,
            Body::AppendEntriesRequest { entries, .. } if entries.is_empty() => Self::Heartbeat,
            Body::AppendEntriesRequest { .. } => Self::Entries,
            Body::AppendEntriesResponse { result: AppendResult::Success { .. }, .. } => {
                Self::Acknowledgement
            }
            Body::AppendEntriesResponse { result: AppendResult::Rejected { .. }, .. } => {
                Self::Rejection
            }
            Body::PreVoteRequest { .. } => Self::PreVoteRequest,
            Body::PreVoteResponse { granted: true } => Self::PreVote,
            Body::PreVoteResponse { granted: false } => Self::PreVoteDenial,
            Body::TimeoutNow => Self::TimeoutNow,
            Body::ReadIndexRequest { .. } => Self::ReadIndexRequest,
            Body::ReadIndexResponse { .. } => Self::ReadIndex,
            Body::InstallSnapshotRequest { .. } => Self::Snapshot,
            Body::InstallSnapshotResponse { .. } => Self::SnapshotProgress,
        }
    }
}

/// The path of one message, as a line between two bands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flight {
    /// The identifier.
    pub id: MessageId,
    /// The record that sent it.
    pub record: u64,
    /// The sender's term.
    pub term: Term,
    /// The kind.
    pub kind: MessageKind,
    /// The time of sending.
    pub sent_at: Time,
    /// The arrival time, also of a lost message.
    pub arrives_at: Time,
    /// The time at which it arrived or was lost.
    pub ended_at: Time,
    /// True if it arrived.
    pub arrived: bool,
    /// The size: eight bytes for each number of its [`StableHash`].
    pub bytes: u32,
}

impl Flight {
    /// True if the message waits in manual mode, so that its end is not known.
    #[must_use]
    pub fn is_held(&self) -> bool {
        !self.arrived && self.arrives_at == self.sent_at && self.ended_at == self.sent_at
    }

    /// The time in flight, also of a lost message.
    pub(crate) fn length(&self) -> Duration {
        self.arrives_at.max(self.ended_at).since(self.sent_at)
    }
}

/// The size of a value with eight bytes for each of its numbers.
pub(crate) fn bytes_of(value: &impl StableHash) -> u32 {
    let mut bytes = 0;
    value.words(&mut |_| bytes += 8);
    bytes
}
