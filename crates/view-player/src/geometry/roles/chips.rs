//! The servers inside a box of the role diagram.

use super::RoleArea;
use crate::geometry::Rect;
use raft::NodeId;

/// A server in a box.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Chip {
    pub(crate) rect: Rect,
    /// `S7`, or `7` where the name does not fit; empty where the number does not fit either.
    pub(crate) label: String,
}

/// The diameter of the largest chip.
const LARGEST: f64 = 28.0;
/// The room for one letter of a label.
const LETTER_WIDTH: f64 = 8.0;
/// The least height of a chip with a name, and of one with a single digit.
const NAME_HEIGHT: f64 = 14.0;
const DIGIT_HEIGHT: f64 = 12.0;
const GAP: f64 = 2.0;
const MAX_ROWS: usize = 5;

/// An arrangement of equal chips.
#[derive(Clone, Copy)]
struct Grid {
    columns: usize,
    width: f64,
    height: f64,
}

impl Grid {
    /// The grid with the largest chips that have room for so many letters.
    fn fitting(space: Rect, count: usize, letters: u8) -> Option<Self> {
        let min_width = LETTER_WIDTH * f64::from(letters) + if letters > 1 { 3.0 } else { 0.0 };
        let min_height = match letters {
            0 => 0.0,
            1 => DIGIT_HEIGHT,
            _ => NAME_HEIGHT,
        };

        let mut best: Option<Self> = None;
        for rows in 1..=MAX_ROWS {
            let columns = count.div_ceil(rows);
            let width = LARGEST.min((space.width + GAP) / columns as f64 - GAP);
            let height = LARGEST.min((space.height + GAP) / rows as f64 - GAP);
            if letters > 0 && (width < min_width || height < min_height) {
                continue;
            }

            // A chip is a circle, unless its label needs more.
            let diameter = width.min(height);
            let grid =
                Self { columns, width: diameter.max(min_width), height: diameter.max(min_height) };
            if best.is_none_or(|best| grid.height > best.height + 1.0) {
                best = Some(grid);
            }
        }
        best
    }
}

/// Lays out the servers of a box: with their names, else with numbers, else as dots. `name_width` is
/// that of the role's name.
pub(crate) fn chips(area: RoleArea, name_width: f64, servers: &[NodeId]) -> Vec<Chip> {
    let rect = area.rect;
    let left = if area.is_low() { name_width + 9.0 } else { 3.0 };
    let top = if area.is_low() { 2.0 } else { area.name_height() };
    let space = Rect {
        x: rect.x + left,
        y: rect.y + top,
        width: rect.width - left - 3.0,
        height: rect.height - top - 2.0,
    };

    let count = servers.len().max(1);
    let digits = if servers.iter().any(|id| id.number() > 9) { 2 } else { 1 };
    let labels = [(Some("S"), digits + 1), (Some(""), digits), (None, 0)];
    let fitting = labels
        .into_iter()
        .find_map(|(prefix, letters)| Some((prefix, Grid::fitting(space, count, letters)?)));
    let Some((prefix, Grid { columns, width, height })) = fitting else { return Vec::new() };

    let left = space.x + (space.width + GAP - (width + GAP) * columns as f64) / 2.0;
    let top =
        space.y + (space.height + GAP - (height + GAP) * count.div_ceil(columns) as f64) / 2.0;
    let mut chips = Vec::new();
    for (position, id) in servers.iter().enumerate() {
        let x = left + (width + GAP) * (position % columns) as f64;
        let y = top + (height + GAP) * (position / columns) as f64;
        let label = prefix.map_or(String::new(), |prefix| format!("{prefix}{}", id.number()));
        chips.push(Chip { rect: Rect { x, y, width, height }, label });
    }
    chips
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::Size;
    use crate::geometry::roles::RoleLayout;
    use sim::RoleKind;

    #[test]
    fn up_to_nine_servers_are_labelled_and_inside_their_box() {
        for (width, height) in [(346.0, 300.0), (546.0, 137.0), (568.0, 300.0)] {
            for pre_vote in [false, true] {
                for area in RoleLayout::new(Size { width, height }, pre_vote).boxes {
                    for count in 1..=9 {
                        let servers: Vec<NodeId> = raft::NodeSet::first(count).iter().collect();
                        for Chip { rect, label } in chips(area, 48.0, &servers) {
                            let outer = area.rect;
                            let is_inside = outer.x <= rect.x
                                && rect.x + rect.width <= outer.x + outer.width
                                && outer.y <= rect.y
                                && rect.y + rect.height <= outer.y + outer.height;
                            assert!(is_inside && !label.is_empty(), "{count} in {area:?}");
                            let is_usual = count <= 5 && area.role == RoleKind::Follower;
                            assert!(label.starts_with('S') || !is_usual, "{count} in {area:?}");
                        }
                    }
                }
            }
        }
    }
}
