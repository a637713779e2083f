//! A run or the log of another cluster, at a moment.
//!
//! [`Playback::open`] opens whatever [`scenario::open`] reads, [`Playback::seek`] moves in time,
//! [`Playback::act`] does something to the cluster, and [`Playback::observed`] gives the state as plain
//! values. [`Playback::link`] and [`Playback::scenario`] give the run back. The page, pictures, books
//! and the command line all open their runs here.
//!
//! # Layout
//!
//! Its folders, from the top layer down: `update`, `messages` (sentences, also those about tables
//! and searches, which the CLI shares), `source`, `playback` and `observed`, `state`, `health` and
//! `failover`.
//!
//! # Invariants
//!
//! - A run is a [`Playback`], and an imported log is an [`OpenLog`] without any simulator. Code for both takes a
//!   [`Source`], and its [`ObservedCluster`] has an `Option` for what only the simulator knows.
//! - A run's visit, link and text all open the same run (`crates/view/tests/suite/lab`).
//! - Nothing here depends on a page, a browser or a clock.

pub mod clock;
pub mod failover;
mod health;
pub mod messages;
mod notice;
mod observed;
mod playback;
mod source;
mod state;
mod update;

pub use health::forecast::{Forecast, Origin, Outcome, Sliced, pause};
pub use health::{
    Condition, Dispute, Health, Repair, ServerState, Wait, clusters, deciding_configuration,
    failed_sites, founder, is_cut_off, removed_servers,
};
pub use notice::{RunNotice, refusal};
pub use observed::{ObservedCluster, ObservedServer, UnknownValues};
pub use playback::Playback;
pub use source::{Source, SourceKind};
pub use state::address::Address;
pub use state::explanation::Explanation;
pub use state::lesson::{GivenAnswer, Lesson, Passage};
pub use state::log::{LogPosition, OpenLog, record_of};
pub use state::log_stream::{Chunk, LogStream, is_tar};
pub use state::pair::Pair;
pub use update::actions::ActionResult;
pub use update::lesson::{Next, is_harmful};
pub use update::open::{DEFAULT_SEED, OpenRequest, OpenResult};
pub use update::replay::Correction;
pub use update::run_state::RunState;
pub use update::seek::Destination;
pub use update::visit::{Opened, SavedView, Visit};
