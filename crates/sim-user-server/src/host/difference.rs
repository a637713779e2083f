//! A difference between a user server and Raft.

use raft::{Fired, Index, NodeId, Rule, Term};

/// The part of a server's behaviour that differs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// `currentTerm`.
    Term,
    /// `voteGranted` or `success`.
    Answer,
    /// `votedFor`.
    Vote,
    /// `votes`.
    Votes,
    /// `role`.
    Role,
    /// `log`.
    Log,
    /// `nextIndex`.
    NextIndex,
    /// `matchIndex`.
    MatchIndex,
    /// `commitIndex`.
    Commit,
    /// The election timer.
    Timer,
    /// The fields of a request.
    Request,
    /// The right to send AppendEntries, which only the leader of a term has.
    Sender,
    /// A request, or a part of one, that was not sent.
    Omission,
    /// A field that is not in `disk`.
    Disk(&'static str),
}

impl Part {
    /// The name of the field, or a word for the part.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Term => "currentTerm",
            Self::Answer => "answer",
            Self::Vote => "votedFor",
            Self::Votes => "votes",
            Self::Role => "role",
            Self::Log => "log",
            Self::NextIndex => "nextIndex",
            Self::MatchIndex => "matchIndex",
            Self::Commit => "commitIndex",
            Self::Timer => "election timer",
            Self::Request | Self::Sender | Self::Omission => "request",
            Self::Disk(_) => "disk",
        }
    }
}

/// A difference from Raft in one event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The server.
    pub server: NodeId,
    /// The handler of the event.
    pub handler: &'static str,
    /// The part that differs.
    pub part: Part,
    /// The rule that decides this part.
    pub rule: Rule,
    /// That rule with the values that the built-in Raft compared, if it ran the event too.
    pub fired: Option<Fired>,
    /// True if the server did something that Raft forbids. Otherwise it only did less, which can cost
    /// progress but not safety.
    pub(crate) is_unsafe: bool,
    /// True if the server leads after the event.
    pub(crate) leads: bool,
    pub(crate) term: Term,
    /// The sender of the message, if the event was one.
    pub(crate) peer: Option<NodeId>,
    /// The index before the entries that it affects.
    pub(crate) affects_after: Index,
    /// The last index that it affects; 0 if it is not about entries.
    pub(crate) affects_through: Index,
}

impl Difference {
    /// The same difference, about the entries after one index and up to another.
    pub(super) const fn affecting(self, after: Index, last: Index) -> Self {
        Self { affects_after: after, affects_through: last, ..self }
    }
}
