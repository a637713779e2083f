//! Positions on the stage, as percentages of its size.

use view_player::geometry::Round;

/// The class of a column, by its place from 0.
pub(crate) fn at(position: usize) -> String {
    format!("at-{position}")
}

pub(crate) fn percent(fraction: f32) -> String {
    format!("{}%", f64::from(fraction).precise())
}
