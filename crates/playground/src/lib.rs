//! Raft Playground for programs: a cluster that is made, acted on and asked, without a page.
//!
//! [`Playground`] is that, and knows no JavaScript. `js` is the door for it, where there is any.
//!
//! # Invariants
//!
//! - Whatever comes in gives an answer or an error that says what was expected and what was found.
//!   Nothing panics, and what could not be done changed nothing.
//! - A link and a text give the same run as in the page (`a_link_and_a_text_lead_to_the_same_run`).

mod compat;
#[cfg(target_arch = "wasm32")]
mod js;
mod options;
mod playground;
mod time;

pub use options::Options;
pub use playground::{BranchInfo, Expectation, Playground, Reached};
pub use report::{
    Broken, ClusterState, Conclusion, EntryState, LogState, MessageState, Passed, RequestState,
    RunRecord, ServerState, ServerSummary, Told,
};
