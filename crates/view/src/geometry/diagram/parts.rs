//! The parts of the role diagram.

use crate::geometry::curve::Curve;
use crate::geometry::{Anchor, Point, Rect, Size};
use sim::{Edge, RoleKind};

/// From one line of a label to the next.
pub const LINE: f64 = 14.0;

/// The diagram, in units of its own.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RoleLayout {
    pub(crate) size: Size,
    pub(crate) boxes: Vec<Stand>,
    pub(crate) arrows: Vec<Arrow>,
    /// The font size of the arrows' labels.
    pub(crate) label_size: f64,
    /// The font size of the roles' names.
    pub(crate) name_size: f64,
}

/// The roles that can occur besides those of the paper.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Occurs {
    /// True if there can be pre-candidates (thesis §9.6).
    pub pre_vote: bool,
    /// True if there can be learners (thesis §4.2.1).
    pub learners: bool,
}

/// A box for the servers of one role.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stand {
    /// For which role.
    pub standing: RoleKind,
    /// The place.
    pub rect: Rect,
}

impl Stand {
    pub(super) const fn new(standing: RoleKind, x: f64, y: f64, width: f64, height: f64) -> Self {
        Self { standing, rect: Rect { x, y, width, height } }
    }

    /// True if the name stands left of the servers, not above them.
    pub(crate) const fn is_low(self) -> bool {
        matches!(self.standing, RoleKind::Down | RoleKind::Learner)
    }

    /// The height that the name takes above the servers.
    pub(crate) fn name_height(self) -> f64 {
        (0.36 * self.rect.height).max(20.0)
    }
}

/// The line of a transition, and the place of its label.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Arrow {
    pub(crate) edge: Edge,
    pub(crate) curve: Curve,
    /// The baseline of the label's first line.
    pub(crate) label: Point,
    pub(crate) anchor: Anchor,
    /// True if the label may take two lines.
    pub(crate) may_break: bool,
    /// True if there is only room for a word or two.
    pub(crate) is_short: bool,
    /// True if it is drawn only after it was taken.
    pub(crate) once_taken: bool,
}

impl Arrow {
    pub(super) const fn new(edge: Edge, curve: Curve, (x, y): (f64, f64), anchor: Anchor) -> Self {
        let label = Point::new(x, y);
        Self { edge, curve, label, anchor, may_break: true, is_short: false, once_taken: false }
    }

    pub(super) fn unbroken(self) -> Self {
        Self { may_break: false, ..self }
    }

    pub(super) fn short(self) -> Self {
        Self { is_short: true, ..self }
    }

    pub(super) fn once_taken(self) -> Self {
        Self { once_taken: true, ..self }
    }
}
