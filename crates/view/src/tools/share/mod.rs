//! The Share dialog.

pub(crate) mod exports;
pub(crate) mod figure;
pub(crate) mod range;
pub(crate) mod state;
pub(super) mod update;
pub(crate) mod view;
