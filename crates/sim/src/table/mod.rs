//! A table of logs, and the check that a run's initial logs can occur in Raft.
//!
//! `sim-search` asks the other questions about a table, and replays the answers on the real core.

pub(crate) mod logs;
pub(crate) mod past;
pub(crate) mod start;

pub use logs::{Impossibility, Logs, Vote, common, key, row};
pub use past::Leadership;
pub use start::{History, Table, impossible_start, needs_unknown_logs};
