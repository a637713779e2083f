//! Runs in words and as plain data.

pub(crate) mod cause;
pub mod counts;
pub(crate) mod departure;
pub mod described;
pub(crate) mod difference;
pub(crate) mod edit;
pub(crate) mod recovery;
pub(crate) mod refusals;
pub(crate) mod rejection;
pub(crate) mod rules;
pub(crate) mod sentences;
pub(crate) mod sites;
mod values;
