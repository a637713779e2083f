//! Log replication (§5.3): `leader` appends entries and tracks its followers, `sender` builds its requests,
//! `follower` handles AppendEntries, and `commit` commits and applies entries.
//!
//! Handlers mostly record work in `Node::pending`. `Node::flush` does it at the end of the step, so that a batch
//! of inputs causes one write and one request per follower.
//!
//! Rules can be disabled for teaching. In Raft as published, `skips_rule` is always false and each `report_if_…`
//! does nothing.
//!
//! Invariant (Log Matching): if two logs have an entry with the same index and term, they are identical up to it.

mod commit;
mod follower;
mod leader;
mod sender;
