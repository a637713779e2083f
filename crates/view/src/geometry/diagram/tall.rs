//! The role diagram with its boxes one below the other, for a narrow area.

use super::parts::{Arrow, Occurs, RoleLayout, Stand};
use crate::geometry::Anchor::{End, Start};
use crate::geometry::Size;
use crate::geometry::curve::Curve;
use sim::{Edge, RoleKind};

pub(super) fn layout(occurs: Occurs) -> RoleLayout {
    let (mut boxes, mut arrows) = if occurs.pre_vote { with_pre_vote() } else { as_in_the_paper() };
    let crashes = Curve::through(&[(300.0, 14.0), (224.0, 14.0)]);
    arrows.push(Arrow::new(Edge::Crashes, crashes, (340.0, 36.0), End).unbroken());

    if occurs.learners {
        boxes.push(Stand::new(RoleKind::Down, 114.0, 1.0, 104.0, 26.0));
        boxes.push(Stand::new(RoleKind::Learner, 1.0, 1.0, 104.0, 26.0));
        let joins = Curve::through(&[(20.0, 27.0), (20.0, 84.0), (88.0, 84.0)]);
        arrows.push(Arrow::new(Edge::BecomesVoter, joins, (26.0, 50.0), Start).unbroken().short());
    } else {
        boxes.push(role(RoleKind::Down, 1.0, 26.0));
    }

    let size = Size { width: 346.0, height: if occurs.pre_vote { 370.0 } else { 366.0 } };
    RoleLayout { size, boxes, arrows, label_size: 11.5, name_size: 13.0 }
}

const fn role(role: RoleKind, y: f64, height: f64) -> Stand {
    Stand::new(role, 94.0, y, 124.0, height)
}

fn vertical(x: f64, from: f64, to: f64) -> Curve {
    Curve::through(&[(x, from), (x, to)])
}

fn as_in_the_paper() -> (Vec<Stand>, Vec<Arrow>) {
    let boxes = vec![
        role(RoleKind::Follower, 76.0, 50.0),
        role(RoleKind::Candidate, 190.0, 50.0),
        role(RoleKind::Leader, 304.0, 50.0),
    ];

    let steps_down = Curve::bezier([(94.0, 334.0), (4.0, 322.0), (4.0, 110.0), (88.0, 102.0)]);
    let again = Curve::bezier([(218.0, 205.0), (254.0, 197.0), (254.0, 236.0), (224.0, 227.0)]);
    let arrows = vec![
        // The labels of the other arrows lie over this one.
        Arrow::new(Edge::LeaderStepsDown, steps_down, (86.0, 348.0), End),
        Arrow::new(Edge::StartsUp, vertical(156.0, 27.0, 70.0), (166.0, 54.0), Start),
        Arrow::new(Edge::StartsElection, vertical(124.0, 126.0, 184.0), (116.0, 152.0), End),
        Arrow::new(Edge::NewElection, again, (252.0, 212.0), Start),
        Arrow::new(Edge::WinsElection, vertical(124.0, 240.0, 298.0), (116.0, 266.0), End),
        Arrow::new(Edge::CandidateStepsDown, vertical(188.0, 190.0, 132.0), (196.0, 156.0), Start),
    ];
    (boxes, arrows)
}

fn with_pre_vote() -> (Vec<Stand>, Vec<Arrow>) {
    let boxes = vec![
        role(RoleKind::Follower, 62.0, 44.0),
        role(RoleKind::PreCandidate, 148.0, 44.0),
        role(RoleKind::Candidate, 234.0, 44.0),
        role(RoleKind::Leader, 320.0, 44.0),
    ];

    let steps_down = Curve::bezier([(94.0, 346.0), (4.0, 334.0), (4.0, 104.0), (88.0, 96.0)]);
    let gives_up = Curve::bezier([(218.0, 244.0), (300.0, 226.0), (300.0, 96.0), (224.0, 86.0)]);
    let again = Curve::bezier([(218.0, 258.0), (254.0, 250.0), (254.0, 284.0), (224.0, 274.0)]);
    let skips = Curve::bezier([(212.0, 106.0), (236.0, 140.0), (236.0, 200.0), (214.0, 232.0)]);
    let arrows = vec![
        Arrow::new(Edge::LeaderStepsDown, steps_down, (86.0, 352.0), End),
        Arrow::new(Edge::StartsUp, vertical(156.0, 27.0, 56.0), (166.0, 52.0), Start),
        Arrow::new(Edge::StartsPreVote, vertical(124.0, 106.0, 142.0), (116.0, 121.0), End),
        Arrow::new(Edge::WinsPreVote, vertical(124.0, 192.0, 228.0), (116.0, 207.0), End),
        Arrow::new(Edge::WinsElection, vertical(124.0, 278.0, 314.0), (116.0, 293.0), End),
        Arrow::new(Edge::CandidateStepsDown, gives_up, (250.0, 196.0), Start),
        Arrow::new(Edge::PreVoteEnds, vertical(188.0, 148.0, 112.0), (194.0, 127.0), Start),
        Arrow::new(Edge::NewElection, again, (252.0, 262.0), Start),
        Arrow::new(Edge::StartsElection, skips, (234.0, 160.0), Start).once_taken(),
    ];
    (boxes, arrows)
}
