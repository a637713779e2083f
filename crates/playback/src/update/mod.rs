//! The operations on a playback, one file for each subject.

pub(crate) mod actions;
mod counted_actions;
mod explanation;
pub(crate) mod lesson;
mod manual;
mod notes;
pub(crate) mod open;
mod pair;
pub(crate) mod replay;
pub(crate) mod run_state;
pub(crate) mod seek;
mod user_branch;
pub(crate) mod visit;
