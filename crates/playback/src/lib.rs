//! A run or the log of another cluster, at a moment.
//!
//! [`Playback::open`] opens whatever [`scenario::open`] reads, [`Playback::go`] moves in time,
//! [`Playback::act`] does something to the cluster, and [`Playback::shown`] gives the state as plain
//! values. [`Playback::link`] and [`Playback::scenario`] give the run back. The page, pictures, books
//! and the command line all open their runs here.
//!
//! # Layout
//!
//! Its folders, from the top layer down: `update`, `messages` (sentences, also those about tables
//! and searches, which the CLI shares), `playback` and `shown`, `state`, `health` and
//! `failover`.
//!
//! # Invariants
//!
//! - Panels read `Observed`, which both runs and imported logs provide. Data that only the
//!   simulator has is an `Option`, so the compiler enforces this.
//! - A run's visit, link and text all open the same run (`crates/view/tests/suite/store.rs`).
//! - Nothing here depends on a page, a browser or a clock.

pub mod clock;
mod failover;
mod health;
pub mod messages;
mod playback;
mod remark;
mod shown;
mod state;
mod update;

pub use playback::Playback;
pub use remark::{Remark, refusal};
pub use shown::{Observed, Seen};
pub use state::explanation::Explanation;
pub use state::files::Files;
pub use state::lesson::{Answered, Lesson, Passage};
pub use state::log::{OpenLog, record_of};
pub use state::pair::Pair;
pub use state::undo::Deeds;
pub use update::actions::Done;
pub use update::lesson::Next;
pub use update::open::{GREETING_SEED, Opened, Opening};
pub use update::seek::Destination;
pub use update::visit::Visit;

/// Items for the other crates of this workspace. They may change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::health::forecast::{Forecast, Origin, Outcome, Sliced, pause};
    pub use crate::health::{
        Condition, Health, Repair, ServerState, Wait, clusters, deciding_configuration,
        failed_sites, founder, is_cut_off, removed_servers,
    };
    pub use crate::messages::activity::activity;
    pub use crate::messages::causal_chain::selected_step;
    pub use crate::messages::change::{change_names, profile_name, run_names};
    pub use crate::messages::diagnosis::{Diagnosis, Period, lesson};
    pub use crate::messages::fault::{fault_label, network_labels, setting_label};
    pub use crate::messages::file::summary;
    pub use crate::messages::findings::sentence;
    pub use crate::messages::health::with_and;
    pub use crate::messages::leaders::LeaderRow;
    pub use crate::messages::quote::{Quoted, named, noun, place, when, with_member_names};
    pub use crate::messages::record::headline;
    pub use crate::messages::report::StateReport;
    pub use crate::messages::status::cause;
    pub use crate::messages::story::{Narrator, RowReason, RowStep, StepFocus, StoryStep, causes};
    pub use crate::shown::Gaps;
    pub use crate::state::log::Position;
    pub use crate::state::reading::{Chunk, Reading, is_tar};
    pub use crate::update::lesson::is_harmful;
    pub use crate::update::replay::Correction;
    pub use crate::update::visit::SavedView;
    /// Failover times over many seeds.
    pub mod failover {
        pub use crate::failover::*;
        pub use crate::messages::failover::*;
    }
    /// The answers of an exhaustive search.
    pub mod search {
        pub use crate::messages::search::*;
    }
    /// The readings and the errors of a pasted table.
    pub mod paste {
        pub use crate::messages::paste::*;
    }

    /// The answers about a table of logs.
    pub mod table {
        pub use crate::messages::table::*;
    }
    pub use crate::messages::verdict::{
        Claim, PROPERTIES, checked, file_notes, guesses, refusal, skipped_files, skipped_id,
        violation, warnings,
    };
}
