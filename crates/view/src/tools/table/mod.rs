//! The log editor.

mod analysis;
mod run;
pub(crate) mod state;
pub(super) mod update;
pub(crate) mod view;
