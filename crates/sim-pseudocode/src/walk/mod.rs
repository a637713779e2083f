//! The evaluation of a handler's lines for one step.
//!
//! A walk decides and assigns by itself. From the real step it takes only the progress of the disk and the clock,
//! and flow control.

mod clients;
mod dispatch;
mod election;
mod follower;
mod leader;
mod shared;
mod state;
mod variables;

pub(crate) use leader::messages;
#[cfg(test)]
pub(crate) use state::PLANTED;
pub(crate) use state::{Sent, Walk};
pub(crate) use variables::Variables;
