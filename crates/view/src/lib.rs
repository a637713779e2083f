//! The page's state and behaviour, without a browser.
//!
//! An `Intent` changes the [`store::Store`], and a `Page` says what there is to show. They contain
//! the released [`msg::Msg`] and [`frame::Frame`]. `drawing` lays the panels out as shapes.
//! The page translates those to Yew, and `picture` to SVG.
//!
//! # Layout
//!
//! Its folders, from the top layer down: `tools`, `host`, `update`, `drawing`, `frame`, `state`,
//! `geometry`, `text`. The module `start` is the first screen, with its own state and messages. `stage`
//! computes the simplified view as a resolution-independent `Scene`. `stage/drawing.rs` lists its
//! marks as closed enums, which `web/src/scene.rs` and `picture/src/stage` both match in full
//! (`each_mark_changes_the_picture`). Both take their layout from `stage/measures.rs`.
//!
//! The store's fields are private. State changes go through `Store::dispatch`, apart from
//! `return_to`, `show_words`, `hold_still`, `install`, `cancel_missing_tools`, `merge_learned` and
//! `of_other`. `state/kind.rs` declares what each message requires and changes.
//!
//! # Where a shown value belongs
//!
//! Choose by what draws the value:
//!
//! | Drawn by | Type |
//! | --- | --- |
//! | the ring, the role diagram, the logs or the timeline, on the page and in pictures | `PanelDetails` |
//! | the stage, on the page and in pictures | `StageDetails` |
//! | one tool | that tool's view model, such as `CardView` |
//! | anything else, such as a button or the layout | `Page`, which holds all the others |
//!
//! `Frame`, `Annex` and `Scene` are released. Read the values that they have, and add none.
//!
//! # Invariants
//!
//! - Released exhaustive types cannot grow, so new messages go in `Intent`, and new requests in
//!   `Effect` (`cargo xtask test released`).
//! - Undo reverses the last change, Back closes the last view, and a reload keeps the run and its
//!   `SavedView`. All three restore a `Visit`;
//!   `update/history.rs` compares the state before and after each message,
//!   so handlers record nothing (`tests/suite/history.rs`).
//! - A frame is a pure function of the state (`tests/suite/store`).
//! - Every address produces a page (`no_address_and_no_query_breaks_the_page`).
//! - Each sentence on the first screen is derived from the cluster's state
//!   (`every_sentence_about_a_random_run_is_true`), and each guided question is a scenario in the
//!   corpus.
//! - The servers, indexes and terms in the explanation of a violation agree with the run
//!   (`tests/suite/violations.rs`).
//! - The stage and the lab share one store, so a lesson is at the same moment in both
//!   (`tests/suite/stage.rs`).
//! - Nothing here depends on Yew, a browser or a clock.

#![allow(
    clippy::float_arithmetic,
    reason = "places on the page are floats; nothing of a run depends on them"
)]

mod compat;
mod drawing;
pub mod frame;
pub mod geometry;
mod host;
mod page;
pub mod portable;
mod puzzle;
mod route;
mod site;
pub mod stage;
pub mod start;
mod state;
mod text;
mod tools;
mod update;

pub use frame::keys;
pub use geometry::shapes;
pub use host::{events, queries};
/// A run with everything that belongs to it, as a browser keeps it.
pub mod visit {
    pub use playback::Visit;
}
pub use state::{choice, console, embed, intent, learned, msg, store, user_code};
pub use text::decimal::decimal;
pub use tools::find::{finder, found};
pub use tools::share::animation;
/// Languages, and helpers for their texts.
pub mod words {
    pub use crate::compat::Sheets;
    pub use crate::text::words::{Language, of_codes, parts, refusal};
}

pub use compat::{film, foreign};

#[doc(hidden)]
pub use compat::{asked, told};

/// Items for the other crates of this workspace. They may change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::update::recent::{RecentRun, RunKeeper};
    /// The panels as shapes.
    pub mod drawing {
        pub use crate::drawing::*;
    }

    /// The puzzles of Break it.
    pub mod puzzle {
        pub use crate::puzzle::*;
    }

    pub use crate::frame::details::PanelDetails;
    pub use crate::frame::entries::CarriedEntry;
    pub use crate::frame::headline::Headline;
    pub use crate::frame::key_modes::Keystroke;
    pub use crate::frame::listing::{Fact, FactPart, LineView, ListingView};
    pub use crate::frame::pending::{Pending, PendingMessage};
    pub use crate::frame::pins::{Pinned, PinnedCard, PinnedVariable};
    pub use crate::frame::sites::SiteDetails;
    pub use crate::frame::table::Table;
    pub use crate::geometry::sites::SiteBox;
    pub use crate::host::task::{ButtonView, TaskRequest, TaskView};
    pub use crate::page::{ComparedRun, Page, panels};
    pub use crate::route::{Location, Route, puzzle_fragment};
    pub use crate::site::{PUZZLES, Section};
    pub use crate::stage::clients::{ClientCard, Clients};
    pub use crate::stage::clusters::Cluster;
    pub use crate::stage::details::StageDetails;
    pub use crate::stage::drawing::{Arrow, EntryMark, FlightMark, ServerMark, StageMark, marks};
    pub use crate::stage::faults::ListedFaults;
    pub use crate::stage::links::{LinkLine, Links};
    pub use crate::stage::measures;
    pub use crate::stage::narration::captioned;
    pub use crate::stage::runs::RunTab;
    pub use crate::stage::texts::server_names;
    pub use crate::state::embed::autoplays;
    pub use crate::state::figure::FigureMsg;
    pub use crate::state::past::HistoryStep;
    pub use crate::state::selection::CardEdit;
    pub use crate::state::selection::CardSection;
    pub use crate::state::store::{Effect, Toolbox};
    pub use crate::state::tool_id::ToolGroup;
    pub use crate::text::{file_name, sources};
    pub use crate::tools::algorithm::names::parse_line;
    pub use crate::tools::algorithm::state::{ALGORITHM, AlgorithmMsg, Purpose};
    pub use crate::tools::algorithm::view::AlgorithmView;
    pub use crate::tools::card::edit::{Editable, Editing};
    pub use crate::tools::card::groups::CardRow;
    pub use crate::tools::card::view::{CardView, Subject};
    pub use crate::tools::compare::trials::state::TrialsMsg;
    pub use crate::tools::compare::trials::view::{StudyView, TrialProgress, TrialsView};
    pub use crate::tools::compare::trials::worker::{TrialBatch, TrialTask};
    pub use crate::tools::find::question::answers::Answers;
    pub use crate::tools::find::question::state::SearchMsg;
    pub use crate::tools::find::question::view::{Offer, SearchView, figure_8_title};
    pub use crate::tools::find::question::worker::{SearchProgress, SearchTask};
    pub use crate::tools::import::state::Load;
    pub use crate::tools::import::view::LogReport;
    pub use crate::tools::list::ToolSet;
    pub use crate::tools::scenario::task::TaskPreview;
    pub use crate::tools::scenario::view::DraftView;
    pub use crate::tools::settings::sites::{LAYOUTS, SiteInput, SitesView};
    pub use crate::tools::settings::state::{SiteField, SitesMsg};
    pub use crate::tools::share::view::{Exports, Sharing, is_local};
    pub use crate::tools::story::state::StoryMsg;
    pub use crate::tools::story::view::{StoryRow, StoryView};
    pub use crate::tools::table::state::{Claim, Edit, PRESETS, RowEdit};
    pub use crate::tools::table::view::{EditorRow, EditorView};
    pub use crate::tools::views::Viewers;
    pub use listing::internal::{Handler, State};
    pub use playback::internal::{RowReason, RowStep, failover};
    pub use trace::internal::{Limit, Note, Skipped, is_log};
}
