//! A table of logs, and the check that a run's initial logs can occur in Raft.
//!
//! `explore` asks the other questions about a table, and replays the answers on the real core.

pub(crate) mod logs;
pub(crate) mod past;
pub(crate) mod start;
