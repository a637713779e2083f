//! The servers inside a box of the role diagram.

use super::Rect;
use super::diagram::Stand;
use raft::NodeId;
use sim::RoleKind;

/// A server in a box.
#[derive(Clone, Debug, PartialEq)]
pub struct Chip {
    /// The place.
    pub rect: Rect,
    /// `S7`, or `7` where the name does not fit; empty where the number does not fit either.
    pub label: String,
}

/// The widest chip, and the width of a letter.
const WIDEST: f64 = 25.0;
const LETTER: f64 = 8.0;
/// The side of a chip without a label.
const SQUARE: f64 = 7.0;
const GAP: f64 = 2.0;

/// Lays out the servers of a box: names in one row or two, else numbers, else small squares.
#[must_use]
pub fn chips(stand: Stand, servers: &[NodeId]) -> Vec<Chip> {
    let rect = stand.rect;
    let count = servers.len().max(1);
    // A low box has its name at the left of its chips, the others above.
    let is_low = matches!(stand.standing, RoleKind::Down | RoleKind::Learner);
    let room = if is_low { (rect.width - 58.0).clamp(43.0, 64.0) } else { rect.width - 6.0 };
    let digits = if servers.iter().any(|id| 9 < id.number()) { 2.0 } else { 1.0 };
    let width = |rows: usize| WIDEST.min((room + GAP) / count.div_ceil(rows) as f64 - GAP);
    let fits = |(rows, prefix): &(usize, &str)| {
        LETTER * (digits + prefix.len() as f64) + prefix.len() as f64 - 1.0 <= width(*rows)
    };
    let layout = [(1, "S"), (2, "S"), (2, "")].into_iter().find(fits);
    let (per_row, width, height) = match layout {
        Some((rows, _)) => (count.div_ceil(rows), width(rows), if rows == 1 { 18.0 } else { 11.0 }),
        None => (((room / (SQUARE + GAP)) as usize).clamp(1, count), SQUARE, SQUARE),
    };
    let wide = (width + GAP) * per_row as f64 - GAP;
    let high = (height + 1.0) * count.div_ceil(per_row) as f64 - 1.0;
    let (left, top) = if is_low {
        (rect.x + rect.width - 4.0 - wide, rect.y + (rect.height - high) / 2.0)
    } else {
        (rect.x + (rect.width - wide) / 2.0, rect.y + 20.0 + (rect.height - 21.0 - high) / 2.0)
    };
    let chip = |(place, id): (usize, &NodeId)| {
        let (x, y) = (
            left + (width + GAP) * (place % per_row) as f64,
            top + (height + 1.0) * (place / per_row) as f64,
        );
        let label = layout.map_or(String::new(), |(_, prefix)| format!("{prefix}{}", id.number()));
        Chip { rect: Rect { x, y, width, height }, label }
    };
    servers.iter().enumerate().map(chip).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::{Diagram, Occurs, Size};

    #[test]
    fn up_to_nine_servers_are_labelled_and_inside_their_box() {
        for (width, height) in [(346.0, 300.0), (546.0, 137.0), (568.0, 300.0)] {
            for (pre_vote, learners) in [(false, false), (true, false), (false, true), (true, true)]
            {
                for stand in
                    Diagram::of(Size { width, height }, Occurs { pre_vote, learners }).stands
                {
                    for count in 1..=9 {
                        let servers: Vec<NodeId> = raft::NodeSet::first(count).iter().collect();
                        for Chip { rect, label } in chips(stand, &servers) {
                            let outer = stand.rect;
                            let is_inside = outer.x <= rect.x
                                && rect.x + rect.width <= outer.x + outer.width
                                && outer.y <= rect.y
                                && rect.y + rect.height <= outer.y + outer.height;
                            assert!(is_inside && !label.is_empty(), "{count} in {stand:?}");
                            assert!(label.starts_with('S') || stand.standing != RoleKind::Follower);
                        }
                    }
                }
            }
        }
    }
}
