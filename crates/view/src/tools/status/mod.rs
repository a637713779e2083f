//! The Status tab: the state of each server, and metrics over time.

pub(crate) mod metrics;
pub(crate) mod view;
