//! A world, the scripts that drive it, and the timeline that travels in a run.
//!
//! [`World::step`](world::World::step) performs one action and returns its record.

pub(crate) mod blame;
pub(crate) mod branch;
pub(crate) mod causal_step;
pub(crate) mod cause;
pub(crate) mod comparison;
pub(crate) mod cost;
pub(crate) mod departures;
pub(crate) mod divergence;
pub(crate) mod faults;
pub(crate) mod lanes;
pub(crate) mod observer;
mod queries;
pub(crate) mod quorum;
pub(crate) mod recovery_cost;
pub(crate) mod replay;
pub(crate) mod role;
pub(crate) mod run;
pub(crate) mod schedule;
pub(crate) mod site_folds;
pub(crate) mod stats;
pub(crate) mod timeline;
pub(crate) mod working_leader;
pub(crate) mod world;
