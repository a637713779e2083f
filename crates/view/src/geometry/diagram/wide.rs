//! The role diagram with its boxes side by side, as in the paper. It grows with the height of its area.

use super::parts::{Arrow, LINE, Occurs, RoleLayout, Stand};
use crate::geometry::Anchor::{Middle, Start};
use crate::geometry::curve::Curve;
use crate::geometry::{Rect, Size};
use sim::{Edge, RoleKind};

pub(super) const WIDTH: f64 = 568.0;
const MIN_HEIGHT: f64 = 140.0;
const MAX_HEIGHT: f64 = 290.0;
/// The distance between the end of an arrow's line and its box.
const TIP: f64 = 5.0;

/// The diagram that fills this height as far as it can.
pub(super) fn layout(height: f64, occurs: Occurs) -> RoleLayout {
    // An area can take its height from the diagram. With steps of ten, rounding errors do not add up.
    let height = (10.0 * (height / 10.0 + 0.2).floor()).clamp(MIN_HEIGHT, MAX_HEIGHT);
    let growth = (height - MIN_HEIGHT) / (MAX_HEIGHT - MIN_HEIGHT);
    let rows = Rows::new(growth);

    // Four boxes in a row leave no room for larger type.
    let type_growth = if occurs.pre_vote { 0.0 } else { growth };
    let mut layout = RoleLayout {
        size: Size { width: WIDTH, height },
        boxes: Vec::new(),
        arrows: Vec::new(),
        label_size: 11.5 + type_growth,
        name_size: 13.0 + 2.0 * type_growth,
    };
    if occurs.pre_vote {
        rows.add_roles_with_pre_vote(&mut layout);
    } else {
        rows.add_roles(&mut layout, occurs);
    }
    if occurs.learners {
        rows.add_down_and_learner(&mut layout);
    } else {
        rows.add_down(&mut layout);
    }
    layout
}

/// The vertical positions.
struct Rows {
    /// The bottom of the upper boxes, Down and Learner.
    upper: f64,
    /// The top and the bottom of the other boxes.
    top: f64,
    bottom: f64,
    /// The two lines that return below them.
    returns: [f64; 2],
    /// The distance from such a line to its label's baseline. In a low diagram, the label is on the line.
    label_offset: f64,
}

impl Rows {
    /// The rows between those of the lowest diagram, at 0, and of the highest, at 1.
    fn new(growth: f64) -> Self {
        let between = |low: f64, high: f64| (low + (high - low) * growth).round();
        Self {
            upper: between(27.0, 43.0),
            top: between(47.0, 108.0),
            bottom: between(93.0, 192.0),
            returns: [between(110.0, 228.0), between(129.0, 266.0)],
            label_offset: if growth < 0.6 { 4.0 } else { 15.0 },
        }
    }

    fn add_box(&self, layout: &mut RoleLayout, role: RoleKind, x: f64, width: f64) -> Rect {
        let stand = Stand::new(role, x, self.top, width, self.bottom - self.top);
        layout.boxes.push(stand);
        stand.rect
    }

    fn add_roles(&self, layout: &mut RoleLayout, occurs: Occurs) {
        let follower = self.add_box(layout, RoleKind::Follower, 1.0, 128.0);
        let candidate = self.add_box(layout, RoleKind::Candidate, 232.0, 120.0);
        let leader = self.add_box(layout, RoleKind::Leader, 451.0, 116.0);

        // Beside the learners' box, Down reaches over the candidates' left half.
        let loop_x = if occurs.learners { 312.0 } else { 274.0 };
        layout.arrows.extend([
            self.forward(Edge::StartsElection, follower, candidate, 1).unbroken().short(),
            self.again(loop_x).unbroken(),
            self.forward(Edge::WinsElection, candidate, leader, 2),
            self.back(Edge::CandidateStepsDown, 318.0, 191.0),
            self.back(Edge::LeaderStepsDown, 509.0, 284.0),
        ]);
    }

    fn add_roles_with_pre_vote(&self, layout: &mut RoleLayout) {
        let follower = self.add_box(layout, RoleKind::Follower, 1.0, 125.0);
        let pre_candidate = self.add_box(layout, RoleKind::PreCandidate, 190.0, 112.0);
        let candidate = self.add_box(layout, RoleKind::Candidate, 368.0, 86.0);
        let leader = self.add_box(layout, RoleKind::Leader, 500.0, 67.0);

        // A leadership transfer skips the pre-vote.
        let low = self.top + 4.0;
        let high = self.top - 14.0;
        let skips = Curve::bezier([(126.0, low), (150.0, high), (320.0, high), (364.0, low)]);
        let skips = Arrow::new(Edge::StartsElection, skips, (246.0, self.top - 6.0), Middle);
        layout.arrows.extend([
            self.forward(Edge::StartsPreVote, follower, pre_candidate, 2).short(),
            self.forward(Edge::WinsPreVote, pre_candidate, candidate, 2).short(),
            skips.unbroken().once_taken(),
            self.again(396.0).unbroken(),
            self.forward(Edge::WinsElection, candidate, leader, 2).short(),
            self.back(Edge::CandidateStepsDown, 411.0, 328.0).short(),
            self.back(Edge::PreVoteEnds, 246.0, 160.0).short(),
            self.back(Edge::LeaderStepsDown, 533.0, 284.0),
        ]);
    }

    fn add_down(&self, layout: &mut RoleLayout) {
        layout.boxes.push(Stand::new(RoleKind::Down, 1.0, 1.0, 128.0, self.upper - 1.0));
        layout.arrows.extend([self.down_to_follower(Edge::StartsUp), self.crashes(129.0)]);
    }

    fn add_down_and_learner(&self, layout: &mut RoleLayout) {
        layout.boxes.push(Stand::new(RoleKind::Learner, 1.0, 1.0, 108.0, self.upper - 1.0));
        layout.boxes.push(Stand::new(RoleKind::Down, 200.0, 1.0, 104.0, self.upper - 1.0));

        let y = f64::midpoint(1.0, self.upper);
        let starts = Curve::through(&[(200.0, y), (117.0, y), (117.0, self.top - TIP)]);
        layout.arrows.extend([
            self.down_to_follower(Edge::BecomesVoter).short(),
            Arrow::new(Edge::StartsUp, starts, (161.0, y + 4.0), Middle).unbroken().short(),
            self.crashes(304.0).short(),
        ]);
    }

    fn down_to_follower(&self, edge: Edge) -> Arrow {
        let curve = Curve::through(&[(25.0, self.upper), (25.0, self.top - TIP)]);
        Arrow::new(edge, curve, (34.0, f64::midpoint(self.upper, self.top) + 4.0), Start).unbroken()
    }

    /// The arrow into the Down box, whose right edge is at `x`.
    fn crashes(&self, x: f64) -> Arrow {
        let y = f64::midpoint(1.0, self.upper);
        let curve = Curve::through(&[(x + 24.0, y), (x + TIP, y)]);
        Arrow::new(Edge::Crashes, curve, (x + 30.0, y + 4.0), Start).unbroken()
    }

    /// An arrow from one box to the next, with a label of so many lines above it.
    fn forward(&self, edge: Edge, from: Rect, to: Rect, lines: u8) -> Arrow {
        let start = from.x + from.width;
        let y = f64::midpoint(self.top, self.bottom).max(self.top + 30.0);
        let curve = Curve::through(&[(start, y), (to.x - TIP, y)]);
        let baseline = y - 9.0 - LINE * f64::from(lines - 1);
        Arrow::new(edge, curve, (f64::midpoint(start, to.x), baseline), Middle)
    }

    /// The loop above the candidates, which starts at `x`.
    fn again(&self, x: f64) -> Arrow {
        let rise = (self.top - self.upper + 8.0).min(46.0);
        let high = self.top - rise;
        let right = x + 32.0;
        let curve =
            Curve::bezier([(x, self.top), (x, high), (right, high), (right, self.top - TIP)]);
        Arrow::new(Edge::NewElection, curve, (right + 9.0, self.top - 0.4 * rise), Start)
    }

    /// An arrow below the boxes, from `x` back to the followers. The leader's passes below the others.
    fn back(&self, edge: Edge, x: f64, label_x: f64) -> Arrow {
        let (y, end) = if edge == Edge::LeaderStepsDown {
            (self.returns[1], 25.0)
        } else {
            (self.returns[0], 64.0)
        };
        let curve = Curve::through(&[(x, self.bottom), (x, y), (end, y), (end, self.bottom + TIP)]);
        Arrow::new(edge, curve, (label_x, y + self.label_offset), Middle).unbroken()
    }
}
