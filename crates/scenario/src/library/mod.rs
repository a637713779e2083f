//! The built-in lessons, example runs and puzzles.

pub mod corpus;
#[cfg(feature = "fetched-texts")]
pub(crate) mod fetched;
pub mod lessons;
#[cfg(any(feature = "fetched-texts", test))]
mod merge;
pub(crate) mod puzzles;
pub(crate) mod template;

#[cfg(any(feature = "fetched-texts", test))]
use crate::language::scenario_line;
