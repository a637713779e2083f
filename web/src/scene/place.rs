//! Positions on the stage, as percentages of its size.

use view::geometry::Round;

/// The class of a column, by its place from 0.
pub(crate) fn at(place: usize) -> String {
    format!("at-{place}")
}

pub(crate) fn percent(share: f32) -> String {
    format!("{}%", f64::from(share).precise())
}
