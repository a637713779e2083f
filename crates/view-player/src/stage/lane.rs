//! The places of servers on the stage.

use sim::RoleKind;

/// The height at which a server stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lane {
    /// On top.
    Leader,
    /// In the middle.
    Candidate,
    /// Below.
    Follower,
    /// Fallen out of the diagram, onto its log.
    Down,
}

impl Lane {
    /// The middle of the lane, in percent from the top.
    #[must_use]
    pub const fn height(self) -> f32 {
        match self {
            Self::Leader => 12.0,
            Self::Candidate => 39.25,
            Self::Follower => 65.0,
            Self::Down => 77.5,
        }
    }

    pub(super) const fn of(role: RoleKind) -> Self {
        match role {
            RoleKind::Leader => Self::Leader,
            RoleKind::Candidate | RoleKind::PreCandidate => Self::Candidate,
            RoleKind::Follower | RoleKind::Learner => Self::Follower,
            RoleKind::Down => Self::Down,
        }
    }
}

/// The middle of a column, in percent from the left.
pub(super) fn column(position: usize, of: usize) -> f32 {
    (position as f32 + 0.5) * 100.0 / of.max(1) as f32
}
