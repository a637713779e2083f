//! The released form of the role diagram's layout.

use crate::geometry::diagram::{Arrow, layout, view_box};
use crate::geometry::{Anchor, Occurs, Point, Rect, Size, Stand};
use sim::Edge;

/// The diagram's shape, in units of its own.
#[derive(Clone, Debug, PartialEq)]
pub struct Diagram {
    /// The size.
    pub size: Size,
    /// The boxes.
    pub stands: Vec<Stand>,
    /// The edges.
    pub edges: Vec<EdgeLine>,
}

/// The line and label of a transition.
#[derive(Clone, Debug, PartialEq)]
pub struct EdgeLine {
    /// The transition.
    pub edge: Edge,
    /// The data of an SVG path; its arrow is at the end.
    pub path: String,
    /// The first line of its label.
    pub label: Point,
    /// The side of `label` on which the text is.
    pub anchor: Anchor,
    /// True if the label may take two lines.
    pub may_break: bool,
    /// True if there is only room for a word or two.
    pub is_short: bool,
    /// True if it is drawn only after it was taken.
    pub once_taken: bool,
}

impl Diagram {
    /// The diagram for an area of this size.
    #[must_use]
    pub fn of(room: Size, occurs: Occurs) -> Self {
        let layout = layout(room, occurs);
        let edges = layout.arrows.into_iter().map(edge_line).collect();
        Self { size: layout.size, stands: layout.boxes, edges }
    }

    /// The visible part of the plane for an area of this size: the diagram in the middle, not too
    /// large.
    #[must_use]
    pub fn shown_in(&self, room: Size) -> Rect {
        view_box(self.size, room)
    }
}

fn edge_line(arrow: Arrow) -> EdgeLine {
    let Arrow { edge, curve, label, anchor, may_break, is_short, once_taken } = arrow;
    EdgeLine { edge, path: curve.data, label, anchor, may_break, is_short, once_taken }
}
