//! The result of one run with user code, as plain values that a worker sends to the page.

use serde::{Deserialize, Serialize};

/// A server's reply to a vote request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct VoteReply {
    pub(crate) voter: u8,
    pub(crate) candidate: u8,
    pub(crate) term: u64,
    pub(crate) is_granted: bool,
}

/// The result of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The run as a scenario; empty if the code could not be read.
    pub(crate) run: String,
    /// The playback limit: a time in microseconds, and a record number.
    pub(crate) stop: (u64, u64),
    pub(crate) outcome: Outcome,
    pub(crate) blame: Blame,
    /// The replies that decided an election.
    pub(crate) answers: Vec<VoteReply>,
    /// A misspelt word and the intended one.
    pub(crate) correction: Option<(String, String)>,
    /// True if `votedFor` is in `disk`.
    pub(crate) keeps_vote: bool,
    /// The lines that answered two candidates.
    pub(crate) replies: Vec<Reply>,
    /// The number of actions after each step of shrinking, from the original run to this one.
    pub(crate) lengths: Vec<u32>,
}

/// The answer of one line to a candidate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Reply {
    pub(crate) record: u64,
    pub(crate) line: u32,
    pub(crate) candidate: u8,
    pub(crate) is_yes: bool,
}

/// The end of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Outcome {
    /// Nothing failed.
    #[default]
    Passed,
    /// A property was violated in the last record.
    Violated,
    /// The cluster makes no progress. Holds the explanation's translation key.
    Stuck(String),
    /// An error stopped a server: its kind, and the JavaScript engine's message.
    Error(String, String),
}

/// The event in which the code went wrong. Numbers that are unknown are 0.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Blame {
    /// The key of a mistake that has its own explanation; may be empty.
    pub(crate) key: String,
    pub(crate) server: u8,
    pub(crate) handler: String,
    pub(crate) line: u32,
    /// The rule that Raft follows there; may be empty.
    pub(crate) rule: String,
    /// The names that the code could have used, with their values.
    pub(crate) knew: Vec<(String, String)>,
}

impl Report {
    /// The report of a mistake that keeps the code from running.
    pub(crate) fn error(kind: &str, text: String, line: u32) -> Self {
        let blame = Blame { line, ..Blame::default() };
        Self { outcome: Outcome::Error(kind.to_owned(), text), blame, ..Self::default() }
    }

    /// The misspelt word and the one that is meant.
    pub(crate) fn correction(&self) -> Option<(&str, &str)> {
        self.correction.as_ref().map(|(wrong, right)| (wrong.as_str(), right.as_str()))
    }
}
