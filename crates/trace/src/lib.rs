//! Logs of other Raft clusters: what their servers did, why they had no leader, and what they violated.
//!
//! [`Trace::read`] takes any text. Each line that tells of a server counts, as JSON, as `key=value` or as
//! a plain print; the others are listed with a reason.
//!
//! Invariant: no text makes it panic, and every line is either taken in or listed.
//! Invariant: a server's state is a value, so a million lines are travelled like a hundred.

#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

mod cluster;
mod compat;
mod file;
mod format;
#[doc(hidden)]
pub mod internal;
mod line;
mod log;
#[cfg(test)]
mod samples;
mod text;

pub use cluster::check::{Broken, Cause, Evidence, Fact};
pub use cluster::entries::Place;
pub use cluster::leaders::Leadership;
pub use cluster::state::{Moment, State};
pub use cluster::trace::{Counts, Entry, Trace};
pub use file::LeftOut;
pub use format::pattern::{NoPattern, Pattern};
pub use format::{Format, lines as pattern_lines};
pub use line::Unread;
pub use text::field::Field;
pub use text::stamp::Unit;
