//! A search for short runs in which a property of Raft breaks.
//!
//! [`Search::advance`] plays random clusters, and shortens each run that breaks. It has no clock and
//! no thread, and its work is counted in records: the same start finds the same run on every machine.
//!
//! Invariant: a found run breaks its property again whenever its script is played.

#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

mod attempt;
mod deed;
mod dice;
mod effect;
pub mod history;
mod influence;
mod judge;
mod mix;
mod reached;
mod recipe;
mod search;
mod shrink;
mod theme;
mod worlds;

pub use effect::{Effect, effects};
pub use judge::{Failure, Found, MOST_RECORDS, Wanted, never_agrees};
pub use mix::{Fault, Mix, Share};
pub use reached::Reached;
pub use search::{Phase, Progress, Search};
