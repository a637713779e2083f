//! The Compare tab, which starts a second run and explains how it differs, or plots the failover of many runs.

pub(crate) mod state;
pub(crate) mod trials;
pub(super) mod update;
pub(crate) mod view;
