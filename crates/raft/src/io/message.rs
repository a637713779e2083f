//! The RPCs of Figure 2. Each direction is a message of its own, as in raft.tla.

use crate::log::Entries;
use crate::quorum::configuration::Configuration;
use crate::types::{Index, LogPosition, NodeId, RequestId, Round, Term};
use alloc::sync::Arc;

/// A message from one server to another.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Message {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The sender's `current_term`: "current terms are exchanged whenever servers communicate".
    pub term: Term,
    /// The content.
    pub body: Body,
}

/// The content of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Body {
    /// "Invoked by candidates to gather votes" (Figure 2).
    RequestVoteRequest {
        /// The last position of the candidate's log: `lastLogIndex` and `lastLogTerm`.
        last: LogPosition,
        /// True if the candidate may disrupt a leader: "I have permission to disrupt the leader—it
        /// told me to!" (thesis §4.2.3)
        disrupt: bool,
    },
    /// The answer to a RequestVote request.
    RequestVoteResponse {
        /// True if the voter grants its vote.
        granted: bool,
    },
    /// "Invoked by leader to replicate log entries; also used as heartbeat" (Figure 2).
    AppendEntriesRequest {
        /// The entry immediately preceding the new ones: `prevLogIndex` and `prevLogTerm`.
        previous: LogPosition,
        /// "Log entries to store (empty for heartbeat)".
        entries: Entries,
        /// The leader's `commitIndex`.
        leader_commit: Index,
        /// The round of heartbeats; none while rounds are not counted (thesis §6.4).
        round: Round,
    },
    /// The answer to an AppendEntries request.
    AppendEntriesResponse {
        /// The result.
        #[cfg_attr(feature = "serde", serde(rename = "verdict"))]
        result: AppendResult,
        /// The last round that the follower received from this leader.
        round: Round,
    },
    /// Asks whether the receiver would vote for the sender in the next term (thesis §9.6). A type
    /// of its own, so that no answer is ever counted as a vote.
    PreVoteRequest {
        /// The last position of the sender's log.
        last: LogPosition,
    },
    /// The answer to a pre-vote request.
    PreVoteResponse {
        /// True if the receiver would vote for the sender.
        granted: bool,
    },
    /// "Invoked by leader to send chunks of a snapshot to a follower. Leaders always send chunks in
    /// order" (Figure 13).
    InstallSnapshotRequest {
        /// The snapshot without its state: `lastIncludedIndex`, `lastIncludedTerm`, `lastConfig`.
        about: Arc<SnapshotInfo>,
        /// "Byte offset where chunk is positioned in the snapshot file".
        offset: u64,
        /// "Raw bytes of the snapshot chunk, starting at offset".
        data: Arc<[u8]>,
        /// True if this is the last chunk.
        done: bool,
    },
    /// The answer to a chunk that does not complete the snapshot. A complete one is acknowledged
    /// like entries.
    InstallSnapshotResponse {
        /// The last entry of the snapshot.
        last: LogPosition,
        /// The offset of the next chunk that the follower needs.
        offset: u64,
    },
    /// Asks the leader for a read index, for a client of a follower (thesis §6.4).
    ReadIndexRequest {
        /// The identifier of the client's read.
        id: RequestId,
    },
    /// The answer with the read index.
    ReadIndexResponse {
        /// The identifier of the client's read.
        id: RequestId,
        /// The read index; none if the receiver cannot tell.
        index: Option<Index>,
    },
    /// Asks a server to start an election at once (thesis §3.10).
    TimeoutNow,
    /// RequestVote of Paxos, as Howard and Mortier state it: not how long the candidate's log is, but
    /// up to where it needs nothing.
    PaxosVoteRequest {
        /// The candidate's `commitIndex`.
        commit_index: Index,
        /// True if the candidate may disrupt a leader, as in Raft.
        disrupt: bool,
    },
    /// The answer to it.
    PaxosVoteResponse {
        /// True if the voter promises to take part in no older term.
        granted: bool,
        /// The voter's log after the candidate's `commitIndex`.
        entries: Entries,
    },
}

impl Body {
    /// The name in Figures 2 and 13 and in raft.tla.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::RequestVoteRequest { .. } => "RequestVoteRequest",
            Self::RequestVoteResponse { .. } => "RequestVoteResponse",
            Self::AppendEntriesRequest { .. } => "AppendEntriesRequest",
            Self::AppendEntriesResponse { .. } => "AppendEntriesResponse",
            Self::PreVoteRequest { .. } => "PreVoteRequest",
            Self::PreVoteResponse { .. } => "PreVoteResponse",
            Self::InstallSnapshotRequest { .. } => "InstallSnapshotRequest",
            Self::InstallSnapshotResponse { .. } => "InstallSnapshotResponse",
            Self::ReadIndexRequest { .. } => "ReadIndexRequest",
            Self::ReadIndexResponse { .. } => "ReadIndexResponse",
            Self::TimeoutNow => "TimeoutNow",
            Self::PaxosVoteRequest { .. } => "RequestVoteRequest",
            Self::PaxosVoteResponse { .. } => "RequestVoteResponse",
        }
    }
}

/// A RequestVote request, as its handler takes it.
#[derive(Clone, Copy)]
pub(crate) struct RequestVote {
    pub(crate) candidate: NodeId,
    pub(crate) term: Term,
    pub(crate) last: LogPosition,
}

/// An AppendEntries request, as its handler takes it.
pub(crate) struct AppendEntries {
    pub(crate) leader: NodeId,
    pub(crate) term: Term,
    pub(crate) previous: LogPosition,
    pub(crate) entries: Entries,
    pub(crate) leader_commit: Index,
    pub(crate) round: Round,
}

/// A chunk of a snapshot, as its handler takes it.
#[derive(Clone, Copy)]
pub(crate) struct Chunk<'a> {
    pub(crate) about: SnapshotInfo,
    pub(crate) offset: u64,
    pub(crate) data: &'a [u8],
    /// True if this is the last chunk.
    pub(crate) done: bool,
}

/// A snapshot without its state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct SnapshotInfo {
    /// See [`crate::Snapshot::last`].
    pub last: LogPosition,
    /// See [`crate::Snapshot::configuration`].
    pub configuration: Configuration,
    /// See [`crate::Snapshot::configured_at`].
    pub configured_at: Index,
}

/// The result of an AppendEntries request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(rename = "Verdict"))]
pub enum AppendResult {
    /// The follower's log on disk agrees with the leader's up to an index.
    Success {
        /// The index, raft.tla's `mmatchIndex`.
        match_index: Index,
    },
    /// The consistency check failed.
    #[cfg_attr(feature = "serde", serde(rename = "Refused"))]
    Rejected {
        /// The refused `prevLogIndex`, which tells the leader which request this answers.
        previous: Index,
        /// The place where the leader should look next.
        conflict: Conflict,
    },
}

/// "The follower can include the term of the conflicting entry and the first index it stores for
/// that term" (§5.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Conflict {
    /// The term of the conflicting entry; none if the log ends before it.
    pub term: Option<Term>,
    /// The first index of that term, or the one after the last entry.
    pub first: Index,
}
