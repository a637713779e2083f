//! Leader election (§5.2): `candidate` requests votes, and `voter` handles RequestVote.
//!
//! The other files are optional mechanisms, each off by default or started by an operator.
//!
//! Rules can be disabled for teaching. In Raft as published, `skips_rule` is always false and each `report_if_…`
//! does nothing.
//!
//! Invariant: a term has at most one leader, because a server votes once per term and a leader needs a majority.

mod candidate;
mod check_quorum;
mod paxos;
mod pre_vote;
mod stickiness;
mod transfer;
mod voter;
