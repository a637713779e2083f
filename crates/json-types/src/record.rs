//! Records: what happened in a cluster, and why.

use crate::log::LogChange;
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;

/// The summary of a server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct ServerSummary {
    /// The name, such as `S1`.
    pub id: String,
    /// The role: `down`, `learner`, `follower`, `pre-candidate`, `candidate` or `leader`.
    #[serde(rename = "standing")]
    pub role: &'static str,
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
    /// The last index of its log.
    pub last_index: u64,
}

/// One simulated event or user action, with its effects.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct RunRecord {
    /// The sequence number, starting at 1.
    pub number: u64,
    /// The time in milliseconds.
    pub time: f64,
    /// The user's action in scenario syntax; absent for a simulated event.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    #[serde(rename = "act")]
    pub action: Option<String>,
    /// The kind of a simulated event: `deliver` or `lose` (a message), `hold` (a message reaches a frozen
    /// server), `sync` (a disk write completes), `timeout` (a server's timer), `batch` (a server handles the
    /// requests that it has collected), `patience` (a client timeout), `trouble` (a random fault) or `autopilot` (a
    /// check of a joining server).
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event: Option<&'static str>,
    /// The message that was delivered, lost or held, such as `S1->S2 #3`.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// A one-sentence summary.
    pub headline: String,
    /// The server that handled the event.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub server: Option<String>,
    /// The resulting state of `server`, or of the action's target.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<ServerSummary>,
    /// The change to the server's log, if any. Only the JSON output of `raft-lab trace` has it.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log: Option<LogChange>,
    /// The rules that fired, in order.
    pub rules: Vec<Conclusion>,
    /// The messages that were sent.
    pub sent: Vec<SentMessage>,
    /// The replies to clients.
    #[serde(rename = "told")]
    pub replies: Vec<ClientReply>,
    /// The properties that this record violated.
    #[serde(rename = "broken")]
    pub violations: Vec<PropertyViolation>,
}

/// A rule of Raft that fired.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Conclusion {
    /// The rule's name.
    pub rule: &'static str,
    /// The rule's source: a section of the paper, such as `§5.4.1`, or `thesis §10.2.1`.
    pub section: &'static str,
    /// The condition that made it fire.
    pub reason: String,
    /// The rule's effect.
    pub consequence: String,
}

/// A message that was sent.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct SentMessage {
    /// The sender, the receiver and the message's number on that link, such as `S1->S2 #3`.
    pub id: String,
    /// The kind, as in `MessageState`.
    pub kind: &'static str,
    /// The sender's term.
    pub term: u64,
    /// The size in bytes.
    pub bytes: u32,
    /// The scheduled time of delivery or loss, in milliseconds.
    pub ends_at: f64,
    /// True if it will be delivered, unless a later fault prevents that.
    pub arrives: bool,
}

/// A reply to a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct ClientReply {
    /// The number of the request.
    pub request: u64,
    /// The outcome. `acknowledged` is a committed write, and `read` an answered read. A request had no effect
    /// if it `failed`, for example at a follower, or was `refused` by the leader. After `unknown`, it may have
    /// taken effect. A watch reports each `change`, until it is `closed`.
    pub outcome: &'static str,
}

/// A violated property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct PropertyViolation {
    /// The name, such as `election-safety`.
    pub property: &'static str,
    /// A one-sentence summary.
    pub sentence: String,
}
