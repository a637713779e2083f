//! Plain types that describe a cluster at a moment, and what happened to it.
//!
//! The npm package, embedded playgrounds and `raft-lab --json` give their data in these types. They
//! know no engine, so a log of another cluster can be described as well.
//!
//! # Invariants
//!
//! - A field keeps its name and meaning within a [`VERSION`], and new ones may be added
//!   (`a_trace_in_json_is_read_by_any_parser_and_ends_with_the_run`, `package.test.mjs`).

#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

mod log;
mod record;
mod state;

pub use log::{EntryState, LogChange, LogState};
pub use record::{
    ClientReply, Conclusion, PropertyViolation, RunRecord, SentMessage, ServerSummary,
};
pub use state::{ClusterState, MessageState, RequestState, ServerState};

/// The version of this description.
pub const VERSION: u32 = 1;
