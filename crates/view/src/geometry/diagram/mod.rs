//! The role diagram (Figure 4): the places of its boxes and arrows.

mod narrow;
mod parts;
mod wide;

pub(crate) use parts::{Arrow, RoleLayout};
pub use parts::{LINE, Occurs, Stand};

use super::{Rect, Size};

/// The width below which the wide diagram's labels would be too small.
const NARROW: f64 = 440.0;
/// The largest scale of the diagram, so that its text does not become too large.
const MAX_SCALE: f64 = 1.2;

/// The diagram for an area of this size.
pub(crate) fn layout(room: Size, occurs: Occurs) -> RoleLayout {
    if room.width < NARROW {
        return narrow::layout(occurs);
    }
    let scale = (room.width / wide::WIDTH).min(MAX_SCALE);
    wide::layout(room.height / scale, occurs)
}

/// The visible part of the plane in an area: a diagram of this size in the middle, not too large.
pub(crate) fn view_box(size: Size, room: Size) -> Rect {
    let width = size.width.max(room.width / MAX_SCALE);
    let height = size.height.max(room.height / MAX_SCALE);
    Rect { x: (size.width - width) / 2.0, y: (size.height - height) / 2.0, width, height }
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::{Edge, RoleKind};

    const ROOMS: [Size; 3] = [
        Size { width: 346.0, height: 300.0 },
        Size { width: 546.0, height: 137.0 },
        Size { width: 568.0, height: 300.0 },
    ];

    fn all() -> impl Iterator<Item = (Size, Occurs, RoleLayout)> {
        ROOMS.into_iter().flat_map(|room| {
            [false, true].into_iter().flat_map(move |pre_vote| {
                [false, true].into_iter().map(move |learners| {
                    let occurs = Occurs { pre_vote, learners };
                    (room, occurs, layout(room, occurs))
                })
            })
        })
    }

    #[test]
    fn every_box_and_label_lies_inside_and_no_box_on_another() {
        for (_, occurs, diagram) in all() {
            for (place, Stand { rect, .. }) in diagram.boxes.iter().enumerate() {
                assert!(0.0 <= rect.x && rect.x + rect.width <= diagram.size.width);
                assert!(0.0 <= rect.y && rect.y + rect.height <= diagram.size.height);
                for Stand { rect: other, standing } in &diagram.boxes[..place] {
                    let apart = rect.x + rect.width < other.x
                        || other.x + other.width < rect.x
                        || rect.y + rect.height < other.y
                        || other.y + other.height < rect.y;
                    assert!(apart, "{occurs:?} {standing:?}");
                }
            }
            for line in diagram.arrows {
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
            assert!(scale <= MAX_SCALE + 0.001, "{scale}");
        }
    }

    #[test]
    fn a_box_and_its_edges_are_there_if_the_role_can_occur_and_no_edge_is_drawn_twice() {
        for (_, occurs, diagram) in all() {
            let mut edges: Vec<Edge> = diagram.arrows.iter().map(|line| line.edge).collect();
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
            let has = |role| diagram.boxes.iter().any(|stand| stand.standing == role);
            assert_eq!(has(RoleKind::PreCandidate), occurs.pre_vote);
            assert_eq!(has(RoleKind::Learner), occurs.learners);
        }
    }
}
