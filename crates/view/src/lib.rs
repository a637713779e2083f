//! The page's state and behaviour, without a browser.
//!
//! A `Msg` changes the [`store::Store`]. A `Page` says what there is to show, and a
//! [`frame::Motion`] what moves between two records. `drawing` lays the panels out as shapes, which
//! the page translates to Yew, and `picture` to SVG.
//!
//! # Layout
//!
//! From the top layer down: `page`, `run`, `host`, `update`, `drawing`, `panel`, `frame`,
//! `state`, `geometry`, `text`. Each of them may use the types in `tools`. `stage` is the simplified
//! view of a lesson; `start` and `puzzle` are screens with their own state and messages.
//!
//! Other crates change a store only through its methods, nearly always `Store::dispatch`.
//! `state/kind.rs` declares what each message requires and changes.
//!
//! # Where a shown value belongs
//!
//! A value belongs to the panel that draws it. `Page` has a type for each panel, those of a run in
//! its `RunView`. Most are in `panel`, such as `LogsPanel`, and `Chrome` for the header and an
//! embed's frame. A value of a drawer's tool goes in that tool's field of `DrawerPanel`.
//!
//! A panel's type holds a struct of `frame`, such as `Cluster`, as its `view`.
//!
//! # Invariants
//!
//! - Undo reverses the last change, Back closes the last view, and a reload keeps the run and its
//!   `SavedView`. All three restore a `Visit`;
//!   `update/history.rs` compares the state before and after each message,
//!   so handlers record nothing (`tests/suite/history.rs`).
//! - A page is a pure function of the state (`tests/suite/store`).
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

mod drawing;
pub mod geometry;
mod host;
mod page;
pub mod panel;
pub mod portable;
mod puzzle;
mod route;
mod run;
mod site;
pub mod stage;
pub mod start;
mod state;
mod task;
mod text;
mod tools;
mod update;

pub use geometry::shapes;
pub use host::{events, queries};
pub use panel::keys;
/// A run with everything that belongs to it, as a browser keeps it.
pub mod visit {
    pub use playback::Visit;
}
pub use state::{choice, console, embed, learned, msg, store, user_code};
pub use text::decimal::decimal;
pub use tools::find::{finder, found};
pub use tools::share::animation;
/// Languages, and helpers for their texts.
pub mod words {
    pub use crate::text::words::{Language, of_codes, parts, refusal};
}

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

    pub use crate::geometry::diagram::RolePair;
    pub use crate::geometry::folds::LogColumn;
    pub use crate::geometry::sites::SiteBox;
    pub use crate::host::task::{ButtonView, TaskView};
    pub use crate::page::Page;
    pub use crate::panel::card::CardPanel;
    pub use crate::panel::chrome::Chrome;
    pub use crate::panel::client::ClientPanel;
    pub use crate::panel::cluster::ClusterPanel;
    pub use crate::panel::drawer::DrawerPanel;
    pub use crate::panel::entries::CarriedEntry;
    pub use crate::panel::headline::Headline;
    pub use crate::panel::key_modes::Keystroke;
    pub use crate::panel::leadership::Leadership;
    pub use crate::panel::lesson::LessonPanel;
    pub use crate::panel::listing::{Fact, FactPart, LineView, ListingView};
    pub use crate::panel::logs::{LogControls, LogsPanel};
    pub use crate::panel::names::ServerNames;
    pub use crate::panel::pending::{Pending, PendingMessage};
    pub use crate::panel::pins::{Pinned, PinnedCard, PinnedVariable};
    pub use crate::panel::roles::RolesPanel;
    pub use crate::panel::sites::SiteDetails;
    pub use crate::panel::table::Table;
    pub use crate::panel::timeline::{LeaderBand, TimelinePanel};
    pub use crate::panel::why::WhyPanel;
    pub use crate::route::{Location, Route, puzzle_fragment};
    pub use crate::run::RunView;
    pub use crate::site::{PUZZLES, Section};
    pub use crate::stage::clients::{ClientCard, Clients};
    pub use crate::stage::clusters::Cluster;
    pub use crate::stage::drawing::{Arrow, EntryMark, FlightMark, ServerMark, StageMark, marks};
    pub use crate::stage::faults::ListedFaults;
    pub use crate::stage::links::{LinkLine, Links};
    pub use crate::stage::measures;
    pub use crate::stage::narration::captioned;
    pub use crate::stage::panel::StagePanel;
    pub use crate::stage::runs::RunTab;
    pub use crate::stage::texts::server_names;
    pub use crate::state::embed::autoplays;
    pub use crate::state::figure::FigureMsg;
    pub use crate::state::past::HistoryStep;
    pub use crate::state::selection::CardEdit;
    pub use crate::state::selection::CardSection;
    pub use crate::state::store::{Effect, Toolbox};
    pub use crate::state::tool_id::ToolGroup;
    pub use crate::state::writes::NextWrite;
    pub use crate::task::TaskPlayer;
    pub use crate::text::{file_name, sources};
    pub use crate::tools::algorithm::names::parse_line;
    pub use crate::tools::algorithm::state::{ALGORITHM, AlgorithmMsg, Purpose};
    pub use crate::tools::algorithm::view::{AlgorithmView, Pointed};
    pub use crate::tools::card::edit::{Editable, Editing};
    pub use crate::tools::card::groups::CardRow;
    pub use crate::tools::card::view::{CardView, Subject};
    pub use crate::tools::compare::state::CompareMsg;
    pub use crate::tools::compare::trials::deployment::Deployment;
    pub use crate::tools::compare::trials::state::TrialsMsg;
    pub use crate::tools::compare::trials::view::{StudyView, TrialProgress, TrialsView};
    pub use crate::tools::compare::trials::worker::{TrialBatch, TrialTask};
    pub use crate::tools::course::state::CourseMsg;
    pub use crate::tools::find::question::model::Answers;
    pub use crate::tools::find::question::model::{Offer, SearchView};
    pub use crate::tools::find::question::state::SearchMsg;
    pub use crate::tools::find::question::view::figure_8_title;
    pub use crate::tools::find::question::worker::{SearchProgress, SearchTask};
    pub use crate::tools::find::state::FindMsg;
    pub use crate::tools::import::state::ImportMsg;
    pub use crate::tools::import::state::Load;
    pub use crate::tools::import::view::{ImportView, LogReport};
    pub use crate::tools::list::ToolSet;
    pub use crate::tools::scenario::state::ScenarioMsg;
    pub use crate::tools::scenario::task::TaskPreview;
    pub use crate::tools::settings::sites::{LAYOUTS, SiteInput, SitesView};
    pub use crate::tools::settings::state::SettingsMsg;
    pub use crate::tools::settings::state::{SiteField, SitesMsg};
    pub use crate::tools::share::state::ShareMsg;
    pub use crate::tools::share::view::{Exports, ShareView, is_local};
    pub use crate::tools::story::state::StoryMsg;
    pub use crate::tools::story::view::{StoryRow, StoryView};
    pub use crate::tools::table::state::{Claim, Edit, PRESETS, RowEdit};
    pub use crate::tools::table::view::{EditorRow, EditorView};
    pub use crate::tools::views::Viewers;
    pub use crate::tools::violation::state::ViolationMsg;
    pub use crate::tools::violation::view::ViolationView;
    pub use listing::internal::{Handler, State};
    pub use playback::internal::{RowReason, RowStep, failover};
    pub use trace::internal::{Limit, Note, Skipped, is_log};
    pub use trace::{DateOrder, Unit};
}
