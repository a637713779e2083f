//! The released form of the role diagram's layout.

use crate::geometry::diagram::{LINE, RoleLayout, RolePair, view_box};
use crate::geometry::{Anchor, Occurs, Point, Rect, Size, Stand, path};
use sim::{Edge, RoleKind};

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
        let layout = RoleLayout::new(room, occurs.pre_vote);

        // An `Edge` can stand for several arrows, of which it gets the first.
        let usual = layout.usual_arrows();
        let elections = [RoleKind::Follower, RoleKind::Candidate];
        let elections = elections.map(|from| RolePair::new(from, RoleKind::Candidate));
        let mut edges: Vec<EdgeLine> = Vec::new();
        for pair in elections.iter().chain(&usual) {
            if let Some(edge) = pair.edge()
                && edges.iter().all(|line| line.edge != edge)
            {
                edges.push(edge_line(&layout, *pair, edge, !usual.contains(pair)));
            }
        }

        let mut diagram = Self { size: layout.size, stands: layout.boxes, edges };
        if occurs.learners {
            diagram.add_learners();
        }
        diagram
    }

    /// Adds a box for the learners, whom the page draws among the followers.
    fn add_learners(&mut self) {
        let x = self.size.width - 70.0;
        let follower = self.stands[0].rect;
        let end = follower.x + follower.width - 4.0;
        let corners = [(x, 23.0), (x, 28.0), (end, 28.0), (end, follower.y - 4.0)];

        self.stands.push(Stand::new(RoleKind::Learner, x - 10.0, 1.0, 79.0, 22.0));
        self.edges.push(EdgeLine {
            edge: Edge::BecomesVoter,
            path: path(&corners.map(|(x, y)| Point::new(x, y))),
            label: Point::new(self.size.width - 2.0, 35.0),
            anchor: Anchor::End,
            may_break: false,
            is_short: true,
            once_taken: false,
        });
    }

    /// The visible part of the plane for an area of this size: the diagram in the middle, not too
    /// large.
    #[must_use]
    pub fn shown_in(&self, room: Size) -> Rect {
        view_box(self.size, room)
    }
}

fn edge_line(layout: &RoleLayout, pair: RolePair, edge: Edge, once_taken: bool) -> EdgeLine {
    let arrow = layout.arrow(pair);
    let area = arrow.label;
    EdgeLine {
        edge,
        path: arrow.curve.data,
        label: Point::new(area.at.x, area.at.y - LINE * (area.lines - 1) as f64),
        anchor: area.anchor,
        may_break: area.lines > 1,
        is_short: area.width * (area.lines as f64) < 180.0,
        once_taken,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ROOMS: [Size; 3] = [
        Size { width: 346.0, height: 300.0 },
        Size { width: 546.0, height: 137.0 },
        Size { width: 568.0, height: 300.0 },
    ];

    fn all() -> impl Iterator<Item = (Size, Occurs, Diagram)> {
        ROOMS.into_iter().flat_map(|room| {
            [false, true].into_iter().flat_map(move |pre_vote| {
                [false, true].into_iter().map(move |learners| {
                    let occurs = Occurs { pre_vote, learners };
                    (room, occurs, Diagram::of(room, occurs))
                })
            })
        })
    }

    #[test]
    fn every_box_and_label_lies_inside_and_no_box_on_another() {
        for (_, occurs, diagram) in all() {
            for (place, Stand { rect, .. }) in diagram.stands.iter().enumerate() {
                assert!(0.0 <= rect.x && rect.x + rect.width <= diagram.size.width);
                assert!(0.0 <= rect.y && rect.y + rect.height <= diagram.size.height);
                for Stand { rect: other, standing } in &diagram.stands[..place] {
                    let apart = rect.x + rect.width < other.x
                        || other.x + other.width < rect.x
                        || rect.y + rect.height < other.y
                        || other.y + other.height < rect.y;
                    assert!(apart, "{occurs:?} {standing:?}");
                }
            }
            for line in diagram.edges {
                assert!(line.label.x < diagram.size.width && line.label.y < diagram.size.height);
            }
        }
    }

    #[test]
    fn a_large_area_shows_it_in_the_middle_and_not_larger_than_it_reads_well() {
        for (room, _, diagram) in all() {
            let shown = view_box(diagram.size, room);
            assert!(shown.x <= 0.0 && shown.y <= 0.0);
            assert!(diagram.size.width <= shown.width && diagram.size.height <= shown.height);
            let scale = (room.width / shown.width).min(room.height / shown.height);
            assert!(scale <= 1.201, "{scale}");
        }
    }

    #[test]
    fn a_box_and_its_edges_are_there_if_the_role_can_occur_and_no_edge_is_drawn_twice() {
        for (_, occurs, diagram) in all() {
            let mut edges: Vec<Edge> = diagram.edges.iter().map(|line| line.edge).collect();
            edges.sort_unstable();
            let mut expected = vec![
                Edge::StartsUp,
                Edge::StartsElection,
                Edge::NewElection,
                Edge::WinsElection,
                Edge::CandidateStepsDown,
                Edge::LeaderStepsDown,
            ];
            if occurs.pre_vote {
                expected.extend([Edge::StartsPreVote, Edge::WinsPreVote, Edge::PreVoteEnds]);
            }
            expected.extend(occurs.learners.then_some(Edge::BecomesVoter));
            expected.push(Edge::Crashes);
            expected.sort_unstable();
            assert_eq!(edges, expected, "{occurs:?}");
            let has = |role| diagram.stands.iter().any(|stand| stand.standing == role);
            assert_eq!(has(RoleKind::PreCandidate), occurs.pre_vote);
            assert_eq!(has(RoleKind::Learner), occurs.learners);
        }
    }
}
