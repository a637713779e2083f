//! The parts of the role diagram.

use crate::geometry::curve::Curve;
use crate::geometry::{Anchor, Point, Rect};
use sim::{Edge, RoleKind, Transition};

/// From one line of a label to the next.
pub(crate) const LINE: f64 = 14.0;

/// The roles that can occur besides those of the paper.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ExtraRoles {
    /// True if there can be pre-candidates (thesis §9.6).
    pub pre_vote: bool,
    /// True if there can be learners (thesis §4.2.1).
    pub learners: bool,
}

/// A box for the servers of one role.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct RoleArea {
    /// For which role.
    pub role: RoleKind,
    /// The place.
    pub rect: Rect,
}

impl RoleArea {
    pub(crate) const fn new(role: RoleKind, x: f64, y: f64, width: f64, height: f64) -> Self {
        Self { role, rect: Rect { x, y, width, height } }
    }

    /// True if the name stands left of the servers, not above them.
    pub(crate) const fn is_low(self) -> bool {
        matches!(self.role, RoleKind::Down | RoleKind::Learner)
    }

    /// The height that the name takes above the servers.
    pub(crate) fn name_height(self) -> f64 {
        (0.36 * self.rect.height).max(20.0)
    }
}

/// The roles that an arrow connects.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RolePair {
    /// The role that it leaves; none for the arrow into Down, which all roles share.
    pub from: Option<RoleKind>,
    /// The role that it enters.
    pub to: RoleKind,
}

impl RolePair {
    pub(crate) fn new(from: RoleKind, to: RoleKind) -> Self {
        Self { from: if to == RoleKind::Down { None } else { Some(from) }, to }
    }

    pub(crate) fn of(transition: &Transition) -> Self {
        Self::new(transition.from, transition.to)
    }

    /// The nearest transition of Figure 4 and the thesis; none if Raft has no such arrow.
    pub(crate) fn edge(self) -> Option<Edge> {
        match self.from {
            None => Some(Edge::Crashes),
            Some(from) if from == self.to => Some(Edge::NewElection),
            Some(from) => Edge::between(from, self.to),
        }
    }
}

/// The line of a transition, and the places of its texts.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Arrow {
    pub(crate) curve: Curve,
    pub(crate) label: LabelArea,
    /// The centre of the name of the server that has just taken it.
    pub(crate) badge: Point,
}

/// The room for a label.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct LabelArea {
    /// The baseline of its last line.
    pub(crate) at: Point,
    pub(crate) anchor: Anchor,
    pub(crate) width: f64,
    pub(crate) lines: usize,
}

impl LabelArea {
    pub(super) const fn line(x: f64, y: f64, anchor: Anchor, width: f64) -> Self {
        Self { at: Point::new(x, y), anchor, width, lines: 1 }
    }
}
