//! The state of a cluster at a moment.

use crate::log::LogState;
use crate::record::PropertyViolation;
use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;

/// The state of the cluster at a moment.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(hashmap_as_object))]
pub struct ClusterState {
    /// The time in milliseconds.
    pub time: f64,
    /// The number of the last record.
    pub record: u64,
    /// A hash of the run up to this moment. Identical runs have the same hash.
    pub digest: String,
    /// The leader. If several servers claim leadership, this is the one with the highest term.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub leader: Option<String>,
    /// The servers, ordered by number.
    pub servers: Vec<ServerState>,
    /// The messages in flight.
    pub messages: Vec<MessageState>,
    /// The groups of a partitioned network; empty without a partition.
    pub groups: Vec<Vec<String>>,
    /// The pending client requests, and the most recently completed ones.
    pub requests: Vec<RequestState>,
    /// The violations so far.
    #[serde(rename = "broken")]
    pub violations: Vec<PropertyViolation>,
    /// The run's departures from standard Raft, such as disabled rules; absent if there are none.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub modified: Option<String>,
    /// The manual edits so far, each with its old and its new value; absent if there are none.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub edits: Vec<String>,
}

/// One server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(hashmap_as_object))]
pub struct ServerState {
    /// The name, such as `S1`.
    pub id: String,
    /// The role: `down`, `learner`, `follower`, `pre-candidate`, `candidate` or `leader`.
    #[serde(rename = "standing")]
    pub role: &'static str,
    /// True if the server is frozen (paused).
    pub frozen: bool,
    /// The current term.
    pub term: u64,
    /// The candidate that this server voted for in `term`; absent if it has not voted.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub voted_for: Option<String>,
    /// The highest index that the server knows to be committed.
    pub commit_index: u64,
    /// The highest index that was applied to the state machine.
    pub last_applied: u64,
    /// The log.
    pub log: LogState,
    /// The keys and values of its state machine.
    pub store: BTreeMap<String, String>,
    /// The lines of its journal, an append-only list in the state machine.
    pub journal: Vec<String>,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct MessageState {
    /// The sender, the receiver and the message's number on that link, such as `S1->S2 #3`.
    pub id: String,
    /// The sender.
    pub from: String,
    /// The receiver.
    pub to: String,
    /// The kind: `vote-request`, `vote` or `vote-denial`; the same three with `pre-` before them; `entries`,
    /// `heartbeat`, `acknowledgement` or `refusal` for AppendEntries; `snapshot`, `snapshot-progress`,
    /// `timeout-now`, `read-index-request` or `read-index`.
    pub kind: &'static str,
    /// The sender's term.
    pub term: u64,
    /// The send time in milliseconds.
    pub sent_at: f64,
    /// The scheduled arrival time in milliseconds. A message whose `fate` is `lost` never arrives.
    pub arrives_at: f64,
    /// The delivery status: `arrives`, `lost`, or `waits` while a frozen receiver has not read it.
    pub fate: &'static str,
}

/// A client's request.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct RequestState {
    /// The request's sequence number.
    pub number: u64,
    /// The client, such as `C1`.
    pub client: String,
    /// The server that received the request.
    pub server: String,
    /// The operation, such as `put x 1`.
    #[serde(rename = "asks")]
    pub operation: String,
    /// The send time in milliseconds.
    #[serde(rename = "askedAt")]
    pub sent_at: f64,
    /// The status: `pending`, `watching` for an open watch, or an outcome as in `Told`.
    pub outcome: &'static str,
    /// The completion time in milliseconds.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    #[serde(rename = "endedAt")]
    pub completed_at: Option<f64>,
}
