//! Roles as the world sees them, and the transitions between them.

use crate::time::Time;
use raft::{Node, NodeId, Role, Term};

/// The role of a server without its data, or that it is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RoleKind {
    /// The server is down.
    Down,
    /// A follower that has no vote: it listens only, or is no member any more (thesis §4.2.1).
    Learner,
    /// See [`Role::Follower`].
    Follower,
    /// See [`Role::PreCandidate`].
    PreCandidate,
    /// See [`Role::Candidate`].
    Candidate,
    /// See [`Role::Leader`].
    Leader,
}

impl RoleKind {
    /// The name in files and tables.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Down => "down",
            Self::Learner => "learner",
            Self::Follower => "follower",
            Self::PreCandidate => "pre-candidate",
            Self::Candidate => "candidate",
            Self::Leader => "leader",
        }
    }
}

impl From<&Node> for RoleKind {
    fn from(node: &Node) -> Self {
        match node.role() {
            Role::Follower(_) if node.configuration().0.is_voter(node.id()) => Self::Follower,
            Role::Follower(_) => Self::Learner,
            Role::PreCandidate(_) => Self::PreCandidate,
            Role::Candidate(_) => Self::Candidate,
            Role::Leader(_) => Self::Leader,
        }
    }
}

/// An edge of the role diagram (Figure 4, and thesis §9.6 for the two about pre-votes).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Edge {
    /// "Starts up".
    StartsUp,
    /// "Times out, starts election".
    StartsElection,
    /// "Times out, new election".
    NewElection,
    /// "Receives votes from majority of servers".
    WinsElection,
    /// "Discovers current leader or new term".
    CandidateStepsDown,
    /// "Discovers server with higher term".
    LeaderStepsDown,
    /// Times out, asks first whether it could win (thesis §9.6).
    StartsPreVote,
    /// A majority would vote for it.
    WinsPreVote,
    /// Discovers that there is a leader, or a newer term.
    PreVoteEnds,
    /// The server becomes a voter by its log.
    BecomesVoter,
    /// The server ceases to be a voter by its log.
    LosesVote,
    /// The server crashes.
    Crashes,
}

impl Edge {
    /// The number of edges.
    pub(crate) const COUNT: usize = Self::Crashes as usize + 1;

    /// The name in files and tables.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::StartsUp => "starts-up",
            Self::StartsElection => "starts-election",
            Self::NewElection => "new-election",
            Self::WinsElection => "wins-election",
            Self::CandidateStepsDown => "candidate-steps-down",
            Self::LeaderStepsDown => "leader-steps-down",
            Self::StartsPreVote => "starts-pre-vote",
            Self::WinsPreVote => "wins-pre-vote",
            Self::PreVoteEnds => "pre-vote-ends",
            Self::BecomesVoter => "becomes-voter",
            Self::LosesVote => "loses-vote",
            Self::Crashes => "crashes",
        }
    }

    /// The edge that leads from one role to another, if Figure 4 has one.
    #[must_use]
    pub const fn between(from: RoleKind, to: RoleKind) -> Option<Self> {
        match (from, to) {
            (RoleKind::Down, RoleKind::Follower | RoleKind::Learner) => Some(Self::StartsUp),
            (RoleKind::Learner, RoleKind::Follower) => Some(Self::BecomesVoter),
            (RoleKind::Follower, RoleKind::Learner) => Some(Self::LosesVote),
            (RoleKind::Learner | RoleKind::Follower, RoleKind::Candidate) => {
                Some(Self::StartsElection)
            }
            (RoleKind::PreCandidate, RoleKind::Candidate) => Some(Self::WinsPreVote),
            (
                RoleKind::Learner | RoleKind::Follower | RoleKind::Candidate,
                RoleKind::PreCandidate,
            ) => Some(Self::StartsPreVote),
            (RoleKind::PreCandidate, RoleKind::Follower | RoleKind::Learner) => {
                Some(Self::PreVoteEnds)
            }
            (RoleKind::Candidate, RoleKind::Candidate) => Some(Self::NewElection),
            (RoleKind::Candidate, RoleKind::Leader) => Some(Self::WinsElection),
            (RoleKind::Candidate, RoleKind::Follower | RoleKind::Learner) => {
                Some(Self::CandidateStepsDown)
            }
            (RoleKind::Leader, RoleKind::Follower | RoleKind::Learner) => {
                Some(Self::LeaderStepsDown)
            }
            (
                RoleKind::Learner
                | RoleKind::Follower
                | RoleKind::PreCandidate
                | RoleKind::Candidate
                | RoleKind::Leader,
                RoleKind::Down,
            ) => Some(Self::Crashes),
            (
                RoleKind::Down,
                RoleKind::Down | RoleKind::PreCandidate | RoleKind::Candidate | RoleKind::Leader,
            )
            | (RoleKind::Learner, RoleKind::Learner | RoleKind::Leader)
            | (RoleKind::Follower, RoleKind::Follower | RoleKind::Leader)
            | (RoleKind::PreCandidate, RoleKind::PreCandidate | RoleKind::Leader)
            | (RoleKind::Leader, RoleKind::PreCandidate | RoleKind::Candidate | RoleKind::Leader) => {
                None
            }
        }
    }
}

/// A server's term or role changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RoleChange {
    /// The record that did it.
    pub record: u64,
    /// The time.
    pub time: Time,
    /// The server.
    pub server: NodeId,
    /// The role before.
    pub from: RoleKind,
    /// The role after.
    pub to: RoleKind,
    /// The term it is in now.
    pub term: Term,
    /// The edge of the role diagram, if it has one for this change. A follower's new term has none.
    pub edge: Option<Edge>,
}
