//! Watch what happened: the story of a run as the steps of a lesson, on a player of its own.

pub(crate) mod state;
pub(super) mod update;
