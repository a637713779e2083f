//! A cluster: whose lines are whose, when each was written, and what they prove.
//!
//! `assembly` drives the stages. `members`, `attribution`, `times`, `clocks` and `runs` decide the cluster,
//! server and time of each event. `builder` then computes the states, with `proof`, `check` and `doubt` for
//! the verdicts, and `leaders`, `opening` and `outage` for the diagnosis.

mod appender;
pub(crate) mod assembly;
mod attribution;
mod builder;
pub(crate) mod check;
mod clocks;
mod date_order;
mod details;
pub(crate) mod doubt;
pub(crate) mod elections;
pub(crate) mod entries;
mod event;
pub(crate) mod findings;
pub(crate) mod gone;
pub(crate) mod leaders;
mod line_names;
mod log;
mod members;
mod next_state;
pub(crate) mod opening;
pub(crate) mod options;
pub(crate) mod outage;
pub(crate) mod outages;
pub(crate) mod proof;
mod runs;
pub(crate) mod state;
pub(crate) mod status;
mod story;
mod tags;
mod times;
mod timestamp;
pub(crate) mod trace;
pub(crate) mod violation;
