//! Failover times over many seeds, for `raft-lab compare --seeds`, the Compare tool and the articles.
//!
//! A [`Study`] derives a [`Plan`] from the user's script for each variant and each site. A plan and a seed give a
//! [`Trial`]: an ordinary script with a few probe writes, whose link replays it. The callers play the trials, on as
//! many threads as they like.
//!
//! Invariant: a trial depends only on its plan and its seed, and its link shows the measured times
//! (`lab/tests/suite/failover.rs`).

mod fault;
mod needless;
mod options;
mod plan;
mod probes;
mod runner;
mod study;
mod summary;
mod trial;

pub use fault::Fault;
pub use options::{Measure, Options};
pub use plan::{Obstacle, Plan};
pub use study::{Series, Study};
pub use summary::{Distribution, percentile_rank};
pub use trial::{Bracket, BracketKind, Outcome, Period, Skip, Trial};
