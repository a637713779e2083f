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
    /// The name: `S1`.
    pub id: String,
    /// `down`, `learner`, `follower`, `pre-candidate`, `candidate` or `leader`.
    pub standing: &'static str,
    /// The current term.
    pub term: u64,
    /// The server it voted for in that term.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub voted_for: Option<String>,
    /// The index up to which it knows that its log is committed.
    pub commit_index: u64,
    /// The index up to which its state machine has applied the log.
    pub last_applied: u64,
    /// The last index of its log.
    pub last_index: u64,
}

/// A record: one action, and what followed from it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct RunRecord {
    /// The number, from 1.
    pub number: u64,
    /// The time in milliseconds.
    pub time: f64,
    /// The action as a scenario writes it, if the user did something.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub act: Option<String>,
    /// The event that happened by itself: `deliver`, `lose`, `hold`, `sync`, `timeout`, `batch`,
    /// `patience`, `trouble`.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub event: Option<&'static str>,
    /// The message that was delivered, lost or held: `S1->S2 #3`.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The record in one sentence.
    pub headline: String,
    /// The server that took a step.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub server: Option<String>,
    /// The state of that server after its step, or of the server that the action was about.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<ServerSummary>,
    /// The change of that server's log, if it changed. Only traces have it.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log: Option<LogChange>,
    /// The rules that decided, in order.
    pub rules: Vec<Conclusion>,
    /// The messages that were sent.
    pub sent: Vec<Passed>,
    /// The answers to clients.
    pub told: Vec<Told>,
    /// The properties that broke.
    pub broken: Vec<Broken>,
}

/// A rule that decided.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Conclusion {
    /// The name.
    pub rule: &'static str,
    /// The section that states it: `§5.4.1`.
    pub section: &'static str,
    /// The reason why it decided.
    pub reason: String,
    /// The consequence.
    pub consequence: String,
}

/// A message that was sent.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Passed {
    /// The name: `S1->S2 #3`.
    pub id: String,
    /// The kind: `heartbeat`, `entries`, `vote-request` and so on.
    pub kind: &'static str,
    /// The sender's term.
    pub term: u64,
    /// The size in bytes.
    pub bytes: u32,
    /// The time at which it leaves the network if nobody interferes, in milliseconds.
    pub ends_at: f64,
    /// True if it arrives, if nobody interferes.
    pub arrives: bool,
}

/// An answer to a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Told {
    /// The number of the request.
    pub request: u64,
    /// The outcome: `acknowledged`, `read`, `failed`, `refused`, `unknown`, `closed`; or `change`
    /// for a watch.
    pub outcome: &'static str,
}

/// A property that broke.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Broken {
    /// The name: `election-safety`.
    pub property: &'static str,
    /// The violation in one sentence.
    pub sentence: String,
}
