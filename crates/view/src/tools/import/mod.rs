//! The import of logs from a real cluster.

pub(crate) mod state;
pub(super) mod update;
pub(crate) mod view;
