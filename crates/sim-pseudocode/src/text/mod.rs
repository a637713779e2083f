//! The pseudocode.

mod handler;
mod line;
mod table;

pub use handler::{Handler, LineId};
pub use line::Line;
pub(crate) use line::Situation;
