//! The tool "Can it fail?": the questions about a moment, and the search for a counterexample to a disabled rule.

pub mod finder;
pub mod found;
pub(crate) mod question;
pub(crate) mod state;
pub(super) mod update;
pub(crate) mod view;
