//! Outages over many seeds, for `raft-lab compare --seeds`, the Compare tool and the articles.
//!
//! A [`Study`] derives a [`Plan`] from the user's script for each variant and each site. A plan and a seed give a
//! [`Trial`]: an ordinary script in which a client writes throughout, and whose link replays it. The callers play the
//! trials, on as many threads as they like.
//!
//! | Stage | Place | Result |
//! | --- | --- | --- |
//! | plan | `playback/src/failover/study.rs` | a `Plan` for each variant and site: the first leader, the steps and the settings |
//! | play | `runner.rs` beside it | for each seed, an ordinary script in which `client.rs` writes throughout, played on a bare `Run` |
//! | measure | `outages.rs` beside it | a `Trial`: the outages that this client saw, each with the step before it |
//! | word | `playback/src/messages/failover` | a `Report`: the sentence, the tables and the curves |
//! | draw | `view-player/src/drawing/curves.rs` | `Shape`s, for the page, SVG files and articles |
//!
//! The callers share out the trials: `raft-lab` among threads, and the page among its search workers.
//! `WorkingLeader` (`sim/src/play/working_leader.rs`) decides both the time without a leader and the needless
//! elections.
//!
//! Invariants: a trial depends only on its plan and its seed, and its link shows the measured times
//! (`raft-lab/tests/suite/failover.rs`). Another client's write fails during an outage, and succeeds at other times
//! (`downtime.rs` beside it).

mod catch_up;
mod client;
mod first_election;
mod limit;
mod needless;
mod options;
mod outages;
mod plan;
mod progress;
mod runner;
mod site;
mod step;
mod study;
mod summary;
mod trial;

pub use limit::{Check, Failure};
pub use options::{Measure, Options};
pub(crate) use outages::CLIENT_TIMEOUT;
pub use plan::{Obstacle, Plan, SiteCrash};
pub(crate) use study::IdleLine;
pub use study::{Series, Study};
pub use summary::{Distribution, percentile_rank};
pub use trial::{Bracket, BracketKind, Outage, Outcome, Period, Skip, Trial};
