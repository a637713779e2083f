//! Membership changes: one server at a time (thesis §4.1), or any change by joint consensus (thesis §4.3).
//!
//! Invariant: majorities of two successive configurations overlap, and at most one change is uncommitted.

mod catch_up;
mod change;
