//! The comparison over many runs: failover times, with the run behind each.
//!
//! The words of the address and the user's script decide the study. A message only changes the words or the run;
//! `sync.rs` then brings the results and the workers in line, so Undo, Back and a reload need nothing of their own.

pub(crate) mod deployment;
pub(crate) mod state;
pub(crate) mod sync;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod worker;
