//! The random search: it plays generated clusters with faults until a property is violated.

pub(crate) mod action;
pub(crate) mod attempt;
pub(crate) mod coverage;
pub(crate) mod generator;
pub(crate) mod probe;
pub(crate) mod recipe;
pub(crate) mod rng;
pub(crate) mod schedule;
pub(crate) mod search;
pub(crate) mod theme;
