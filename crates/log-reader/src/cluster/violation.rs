//! A violation in a log, with its evidence and its likely cause.

use crate::cluster::proof::Assumption;
use crate::text::field::Field;
use alloc::vec::Vec;
use raft::{Index, NodeId, Term};
use sim::Violation;

/// A violated property, with the lines that show it.
#[derive(Clone, Debug, PartialEq)]
pub struct LogViolation {
    /// The property, and the servers that violated it.
    pub violation: Violation,
    /// The lines that show it, in the order of time. The last one contradicts the others.
    pub evidence: Vec<Evidence>,
    /// A mistake that often has this effect.
    pub cause: Option<Cause>,
}

/// A violation, or a warning that depends on an assumption.
#[derive(Clone, Debug, PartialEq)]
pub struct Suspect {
    /// The property and its evidence.
    pub violation: LogViolation,
    /// The conditions that the log does not state. There are none for a violation.
    pub assumptions: Vec<Assumption>,
}

/// One line of the evidence for a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Evidence {
    /// The record; see `StateAt::record`.
    pub record: u64,
    /// The fact that the line states.
    pub fact: Fact,
}

/// A fact that a line states about its server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fact {
    /// The server leads its term.
    Leads,
    /// The server votes for this one.
    VotesFor(NodeId),
    /// The server is a candidate, and so votes for itself.
    Campaigns,
    /// The server follows.
    Follows,
    /// The server starts.
    Starts,
    /// The server stops.
    Stops,
    /// The server is in this term.
    InTerm(Term),
    /// The commit index.
    Commits(Index),
    /// The last applied index.
    Applies(Index),
    /// An entry of this term at this index.
    HasEntry(Index, Term),
    /// No entry at this index.
    LacksEntry(Index),
}

impl Fact {
    /// The field that states it.
    #[must_use]
    pub const fn field(self) -> Field {
        match self {
            Self::Leads | Self::Campaigns | Self::Follows => Field::Role,
            Self::VotesFor(_) => Field::Vote,
            Self::Starts => Field::Start,
            Self::Stops => Field::Stop,
            Self::InTerm(_) => Field::Term,
            Self::Commits(_) => Field::Commit,
            Self::Applies(_) => Field::Applied,
            Self::HasEntry(..) | Self::LacksEntry(_) => Field::Log,
        }
    }
}

/// A mistake that implementations often make.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// Term and vote were not on disk before the server answered (Figure 2, thesis §3.8).
    NotOnDisk,
    /// The server granted a vote without checking its earlier one (§5.2).
    ForgotVote,
    /// An entry of an earlier term was committed by counting its copies (§5.4.2).
    CountedOldTerm,
    /// The vote was given to a candidate whose log was not up to date (§5.4.1).
    StaleCandidate,
    /// A follower deleted entries that did not conflict, or kept some that did (§5.3).
    WrongTruncation,
}

impl Cause {
    /// The name of its sentence.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::NotOnDisk => "not-on-disk",
            Self::ForgotVote => "forgot-vote",
            Self::CountedOldTerm => "counted-old-term",
            Self::StaleCandidate => "stale-candidate",
            Self::WrongTruncation => "wrong-truncation",
        }
    }

    /// The section that describes the correct behaviour.
    #[must_use]
    pub const fn section(self) -> &'static str {
        match self {
            Self::NotOnDisk => "thesis §3.8",
            Self::ForgotVote => "§5.2",
            Self::CountedOldTerm => "§5.4.2",
            Self::StaleCandidate => "§5.4.1",
            Self::WrongTruncation => "§5.3",
        }
    }
}
