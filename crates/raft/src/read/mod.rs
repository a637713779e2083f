//! Linearizable reads without a log entry (thesis §6.4).
//!
//! Invariant: a read sees every write that was acknowledged before it began.

mod follower;
mod leader;
mod lease;
