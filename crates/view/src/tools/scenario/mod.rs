//! The scenario editor.

pub(crate) mod state;
pub(crate) mod task;
pub(super) mod update;
pub(crate) mod view;
