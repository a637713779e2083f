//! A search for short runs that violate a property of Raft.
//!
//! This finds what goes wrong if voters do not compare logs:
//!
//! ```
//! use sim_search::{FaultMix, Search, SearchSpec};
//!
//! let mut settings = sim::Settings::default();
//! settings.raft.off = [raft::Rule::LogNotUpToDate].into_iter().collect();
//!
//! let mix = FaultMix::default();
//! let spec = SearchSpec { settings, property: None, varies_settings: true, mix };
//! let mut search = Search::new(spec, 7);
//! search.advance(200_000);
//!
//! let found = search.shortest().expect("a counterexample");
//! println!("{:?} after {} actions", found.failure, found.script.actions.len());
//! ```
//!
//! [`SearchSpec`] says what to look for, and which settings and faults may be tried. The rules are those of
//! the package `raft-core`, which this example imports as `raft`.
//!
//! [`Search::advance`] plays random clusters, and shortens each run that fails. Call it again if
//! [`Search::shortest`] has no run yet. A search has no clock and no thread, and its work is counted in
//! records: the same start finds the same run on every machine.
//!
//! The module `exhaustive` instead tries every order of events within bounds, and `combined` asks both
//! searches one question.
//!
//! # Layout
//!
//! `random` generates runs, `judge.rs` decides whether one fails, and `shrink` shortens it. `table`
//! answers questions about a table with each server's log, and `linearizability.rs` checks the clients'
//! history. For a user server the search also generates series of
//! short terms (`random/schedule.rs`), and ends each run with a progress check (`random/probe.rs`,
//! `liveness.rs`). The exhaustive search (`exhaustive/mod.rs` lists its layers) calls `Node::step`
//! itself, and the simulator's checks through `Monitor`.
//!
//! # Invariants
//!
//! - A seed always finds the same run, however the work is sliced (`tests/suite/search.rs`).
//! - With all rules enabled nothing fails, and every rule fires in some cluster
//!   (`tests/suite/search.rs`).
//! - The search finds bugs that no disabled rule can simulate, planted in a copy of the algorithm
//!   (`cargo xtask test planted`).
//! - The exhaustive search shows a run only after the simulator has replayed it. Its reductions
//!   keep the reachable logs and commit indexes, and random walks in the simulator reach no others
//!   (`tests/suite/exhaustive.rs`).
//! - Without reductions, it counts the same states as stateright
//!   (`crates/tools/peers/tests/suite/exhaustive.rs`).
//! - The answer that logs can occur, or that an entry can be lost, comes with a run that shows it.
//!   The opposite answers agree with brute force on small tables, also with a leader, commit
//!   indexes, unknown logs and servers that stay down (`tests/suite/tables.rs`).
//! - The linearizability checker agrees with an independent one
//!   (`crates/tools/peers/tests/suite/histories.rs`).
//! - A found run violates its property again whenever its script is played.

#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

mod combined;
mod exhaustive;
mod faults;
mod judge;
mod linearizability;
mod liveness;
mod random;
mod shrink;
mod table;
mod target;

/// Checks that the history of client operations is linearizable.
pub mod history {
    pub use crate::linearizability::*;
}

pub use combined::{CombinedSearch, refusal};
pub use exhaustive::bound_schedule::{Requirement, requirement, small_cluster};
pub use exhaustive::bounds::{Bound, Bounds};
pub use exhaustive::goal::Goal;
pub use exhaustive::model::{Model, State, Step};
pub use exhaustive::pass::{Pass, Status};
pub use exhaustive::reductions::Reductions;
pub use exhaustive::replay::Example;
pub use exhaustive::search::{Answer, ExhaustiveSearch, Plan, Report, StopReason};
pub use exhaustive::start::{Obstacle, Start, obstacle};
pub use faults::{Fault, FaultMix, Frequency};
pub use judge::{Counterexample, Failure, MAX_RECORDS, SearchSpec, is_limit};
pub use liveness::{Liveness, LivenessWatch, Stall};
pub use random::coverage::RuleCoverage;
pub use random::search::{Phase, Progress, Search, half_shortened, is_at_limit, run_length};
pub use shrink::effect::{Effect, effects};
pub use shrink::shrink;
pub use table::answers::{LogQuestions, LossAnswer, Occurrence, is_safely_committed};
pub use table::support::Unsupported;
pub use table::witness::{Driver, Origin, Witness};
