//! The role diagram for a phone. Its boxes stand close together, with short labels above them.

use super::parts::{Arrow, Occurs, RoleLayout, Stand};
use crate::geometry::Anchor::{End, Middle, Start};
use crate::geometry::Size;
use crate::geometry::curve::Curve;
use sim::{Edge, RoleKind};

const SIZE: Size = Size { width: 346.0, height: 166.0 };
/// The bottom of the upper boxes, and the top and the bottom of the others.
const UPPER: f64 = 29.0;
const TOP: f64 = 70.0;
const BOTTOM: f64 = 127.0;
/// The distance between the end of an arrow's line and its box.
const TIP: f64 = 4.0;

pub(super) fn layout(occurs: Occurs) -> RoleLayout {
    let name_size = if occurs.pre_vote { 11.0 } else { 13.0 };
    let (mut boxes, mut arrows) = if occurs.pre_vote { with_pre_vote() } else { as_in_the_paper() };

    let into_follower = Curve::through(&[(14.0, UPPER), (14.0, TOP - TIP)]);
    if occurs.learners {
        boxes.push(Stand::new(RoleKind::Learner, 1.0, 1.0, 108.0, UPPER - 1.0));
        boxes.push(Stand::new(RoleKind::Down, 122.0, 1.0, 108.0, UPPER - 1.0));
        let starts =
            Curve::through(&[(132.0, UPPER), (132.0, 48.0), (30.0, 48.0), (30.0, TOP - TIP)]);
        arrows.extend([
            Arrow::new(Edge::BecomesVoter, into_follower, (20.0, 42.0), Start).short(),
            Arrow::new(Edge::StartsUp, starts, (138.0, 42.0), Start).short(),
            crashes(230.0).short(),
        ]);
    } else {
        boxes.push(Stand::new(RoleKind::Down, 1.0, 1.0, 112.0, UPPER - 1.0));
        arrows.extend([
            Arrow::new(Edge::StartsUp, into_follower, (21.0, 45.0), Start),
            crashes(113.0),
        ]);
    }

    let arrows = arrows.into_iter().map(Arrow::unbroken).collect();
    RoleLayout { size: SIZE, boxes, arrows, label_size: 11.0, name_size }
}

fn as_in_the_paper() -> (Vec<Stand>, Vec<Arrow>) {
    let boxes = vec![
        role(RoleKind::Follower, 1.0, 113.0),
        role(RoleKind::Candidate, 141.0, 237.0),
        role(RoleKind::Leader, 265.0, 345.0),
    ];
    let arrows = vec![
        forward(Edge::StartsElection, 113.0, 141.0),
        again(190.0),
        forward(Edge::WinsElection, 237.0, 265.0),
        back(Edge::CandidateStepsDown, 215.0, 128.0).short(),
        back(Edge::LeaderStepsDown, 305.0, 165.0),
    ];
    (boxes, arrows)
}

fn with_pre_vote() -> (Vec<Stand>, Vec<Arrow>) {
    let boxes = vec![
        role(RoleKind::Follower, 1.0, 83.0),
        role(RoleKind::PreCandidate, 97.0, 191.0),
        role(RoleKind::Candidate, 207.0, 277.0),
        role(RoleKind::Leader, 293.0, 345.0),
    ];

    // A leadership transfer skips the pre-vote. The other labels lie over its arrow.
    let skips = Curve::through(&[(40.0, TOP), (40.0, 52.0), (230.0, 52.0), (230.0, TOP - TIP)]);
    let arrows = vec![
        Arrow::new(Edge::StartsElection, skips, (160.0, 53.0), Middle).short().once_taken(),
        forward(Edge::StartsPreVote, 83.0, 97.0),
        Arrow { anchor: End, ..forward(Edge::WinsPreVote, 191.0, 207.0) },
        again(238.0),
        Arrow { anchor: Start, ..forward(Edge::WinsElection, 277.0, 293.0) },
        back(Edge::CandidateStepsDown, 272.0, 212.0).short(),
        back(Edge::PreVoteEnds, 154.0, 96.0).short(),
        back(Edge::LeaderStepsDown, 319.0, 165.0),
    ];
    (boxes, arrows)
}

const fn role(role: RoleKind, left: f64, right: f64) -> Stand {
    Stand::new(role, left, TOP, right - left, BOTTOM - TOP)
}

/// The arrow into the Down box, whose right edge is at `x`.
fn crashes(x: f64) -> Arrow {
    Arrow::new(
        Edge::Crashes,
        Curve::through(&[(x + 22.0, 15.0), (x + TIP, 15.0)]),
        (x + 27.0, 19.0),
        Start,
    )
}

/// An arrow across the gap between two boxes.
fn forward(edge: Edge, from: f64, to: f64) -> Arrow {
    let curve = Curve::through(&[(from, TOP + 12.0), (to - TIP, TOP + 12.0)]);
    Arrow::new(edge, curve, (f64::midpoint(from, to), TOP - 5.0), Middle).short()
}

/// The loop above the candidates, which starts at `x`.
fn again(x: f64) -> Arrow {
    let curve = Curve::bezier([(x, TOP), (x, 42.0), (x + 22.0, 42.0), (x + 22.0, TOP - TIP)]);
    Arrow::new(Edge::NewElection, curve, ((x + 14.0).min(220.0), 43.0), Start)
}

/// An arrow below the boxes, from `x` back to the followers. The leader's passes below the others.
fn back(edge: Edge, x: f64, label_x: f64) -> Arrow {
    let (y, end) = if edge == Edge::LeaderStepsDown { (158.0, 14.0) } else { (142.0, 34.0) };
    let curve = Curve::through(&[(x, BOTTOM), (x, y), (end, y), (end, BOTTOM + TIP)]);
    Arrow::new(edge, curve, (label_x, y + 4.0), Middle)
}
