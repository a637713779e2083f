//! A user's Raft server, written in JavaScript, in the simulated cluster.
//!
//! [`UserServer::load`] reads the file, and [`UserServer::on_servers`] makes it the program of some servers. After
//! each event the server's state is mirrored in its [`raft::Node`], and compared with the built-in Raft.
//!
//! # Layout
//!
//! `runtime` is the JavaScript around the user's file, `engine` runs it in QuickJS, `host` implements
//! `sim::Program`, and `judge` turns a run into a verdict. The host mirrors the server's state into
//! a `Node`, so all checks, panels and expectations apply. To assign blame, `host/compare.rs` and
//! `host/omissions.rs` list each event's differences from Figure 2, and `judge/evidence.rs` or
//! `judge/stall.rs` picks one that can cause the failure. The line comes from a replay with a
//! marker before each statement.
//!
//! `runtime/log.js` tracks writes to a long log, so that the cost of an event does not grow with
//! its length. JavaScript state is never copied, because closures and private fields cannot be.
//! Instead, a keyframe holds a position in the server's event journal, and a branch replays that
//! journal.
//!
//! # Invariants
//!
//! - No file causes a panic or a silent failure
//!   (`what_would_fail_in_silence_is_refused_with_its_line_and_a_correction`).
//! - A branch equals a fresh run of its script
//!   (`a_branch_from_the_past_is_the_run_that_its_script_gives`).
//! - Correct servers in many styles pass without blame (`tests/suite/judge.rs`).
//! - The page and the CLI report the same line and rule (`crates/raft-lab/tests/suite/user_server.rs`).
//! - Both QuickJS builds give the same digest, and user code cannot reach the browser
//!   (`web/tests/own.test.mjs`).

mod engine;
mod exercises;
mod host;
mod judge;
mod load_error;
mod prepared;
pub mod tokens;

pub use engine::loader::{Definition, SERVER};
pub use engine::script_error::ScriptError;
pub use engine::source::normalized;
#[cfg(not(target_arch = "wasm32"))]
pub use engine::watchdog::wait_for_hang;
pub use exercises::{COURSE, Exercise, standalone_server};
pub use host::difference::{Difference, Part};
pub use host::program::UserServer;
pub use host::session::Session;
pub use judge::blame::{Blame, execution_path};
pub use judge::evidence::{Ballot, Suspect};
pub use judge::execution_path::ExecutionPath;
pub use judge::features::unsupported;
pub use judge::verdict::{Judgement, Outcome, judge};
pub use load_error::LoadError;
pub use prepared::{FailedRun, first_failure};
