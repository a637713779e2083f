//! The ways in which a playback changes, one file for each subject.

pub(crate) mod acting;
mod explanation;
pub(crate) mod going;
pub(crate) mod lesson;
mod log;
mod manual;
mod notes;
pub(crate) mod opening;
mod own;
mod pair;
pub(crate) mod visit;
