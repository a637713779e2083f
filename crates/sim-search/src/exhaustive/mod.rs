//! A breadth-first search of every order of events, on the real core and within bounds.
//!
//! Each step of the model is an action of manual mode, so a path is a scenario. A message is lost by never being
//! delivered. From the top layer down:
//!
//! - `search` tries the bounds that the `bound_schedule` chooses, and has `replay` confirm each path in the simulator;
//! - `pass` searches within fixed `bounds`, and keeps its states in `model/store`;
//! - `model` has the states and their steps, and applies the `reductions`;
//! - `model/tables` numbers servers and messages, so that the core runs once for each server state and input;
//! - `model/replica` is one server with its disk and timers, and `start` prepares them from a moment of a run.

pub(crate) mod bound_schedule;
pub(crate) mod bounds;
pub(crate) mod goal;
pub(crate) mod model;
pub(crate) mod pass;
pub(crate) mod reductions;
pub(crate) mod replay;
pub(crate) mod search;
pub(crate) mod start;
