//! The known state of a server at a moment.

use crate::cluster::entries::Place;
use raft::{Index, NodeId, Term};
use sim::{RoleKind, Time};

/// The known state of a server at a moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct State {
    /// The role, or that the server is down.
    pub standing: RoleKind,
    /// `currentTerm`.
    pub term: Term,
    /// `votedFor`.
    pub vote: Option<NodeId>,
    /// `commitIndex`.
    pub commit: Index,
    /// `lastApplied`.
    pub applied: Index,
    /// The log.
    pub log: Place,
    /// The last index of the log, also where only that is known.
    pub last: Index,
}

impl State {
    /// A server of which nothing was said.
    pub(crate) const UNKNOWN: Self = Self {
        standing: RoleKind::Follower,
        term: Term(0),
        vote: None,
        commit: Index(0),
        applied: Index(0),
        log: Place::EMPTY,
        last: Index(0),
    };

    /// The state after a start: what was in memory is lost.
    pub(crate) const fn restarted(self) -> Self {
        Self { standing: RoleKind::Follower, commit: Index(0), applied: Index(0), ..self }
    }
}

/// A server after one of its lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The number among all lines that were read, in the order of time, from 1.
    pub record: u64,
    /// The time.
    pub time: Time,
    /// The server.
    pub server: NodeId,
    /// The number of the line in the file, from 0.
    pub line: u32,
    /// True if the server started here.
    pub starts: bool,
    /// The state after it.
    pub state: State,
}
