//! Somebody's own Raft server, written in JavaScript, in the simulated cluster.
//!
//! [`OwnServer::load`] reads the file, and [`OwnServer::on`] makes it the program of some servers. After
//! each event the server's state is shown in its [`raft::Node`], so all checks, panels and expectations work
//! for it; and our own algorithm is asked what it would have done.
//!
//! Invariant: no file makes it panic, and nothing fails in silence: a mistake is part of the record.

mod exercises;
mod host;
mod js;
mod judge;
mod prepared;
mod refused;
pub mod tokens;

pub use exercises::{EXERCISES, Exercise};
pub use host::program::OwnServer;
pub use js::engine::SERVER;
pub use judge::trail::Trail;
pub use refused::Refused;

/// Items for the other crates of this workspace. They may change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::exercises::{COURSE, Task, standalone_server};
    pub use crate::host::difference::{Difference, Part};
    pub use crate::host::session::Session;
    pub use crate::js::engine::Definition;
    pub use crate::js::mistake::Mistake;
    pub use crate::js::source::normalized;
    pub use crate::judge::blame::{Blame, trail};
    pub use crate::judge::evidence::{Ballot, Suspect};
    pub use crate::judge::verdict::{Judgement, Outcome, judge, unsupported};
    pub use crate::prepared::{FailedRun, first_failure};
}
