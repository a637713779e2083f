//! The list of lessons.

pub(crate) mod state;
pub(super) mod update;
pub(crate) mod view;
