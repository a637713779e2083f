//! Running a scenario, and judging or tracing the result.

pub(crate) mod attempt;
pub(crate) mod blind_spots;
pub(crate) mod check;
mod detail;
mod facts;
pub(crate) mod progress;
pub(crate) mod puzzle;
pub(crate) mod solutions;
pub(crate) mod text_warnings;
pub(crate) mod trace;
pub(crate) mod warnings;
