//! The Settings, Network and Rules tabs.

pub(crate) mod network;
pub(crate) mod rules;
pub(crate) mod sites;
pub(crate) mod state;
pub(super) mod typed;
pub(super) mod update;
pub(crate) mod view;
