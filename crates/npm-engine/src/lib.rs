//! Raft Playground as a library: create a cluster, act on it and query it, without a page.
//!
//! [`Playground`] is plain Rust. On wasm, the module `js` exports it to JavaScript.
//!
//! # Invariants
//!
//! - Any input gives a result, or an error that says what was expected and what was found.
//!   Nothing panics, and a failed call changes nothing.
//! - A link and a text give the same run as in the page (`a_link_and_a_text_lead_to_the_same_run`).

#[cfg(target_arch = "wasm32")]
mod js;
mod options;
mod playground;
mod time;

pub use json_types::{
    ClientReply, ClusterState, Conclusion, EntryState, LogState, MessageState, PropertyViolation,
    RequestState, RunRecord, SentMessage, ServerState, ServerSummary,
};
pub use options::Options;
pub use playground::{BranchInfo, Expectation, Playground, StopReason};
