//! The page's state and behaviour, without a browser.
//!
//! A [`msg::Msg`] changes the [`store::Store`]. A [`Page`] says what there is to show, and a
//! [`panel::Motion`] what moves between two records. `drawing` lays the panels out as shapes, which
//! the page translates to Yew, and `render-picture` to SVG.
//!
//! # Layout
//!
//! From the top layer down: `page`, `run`, `host`, `saved`, `update`, `tools`, `drawing`, `panel`, `state`, `geometry`,
//! `text`. A layer imports only from lower ones, except that the store in `state` holds the tools' state and
//! messages. A panel has the same name in each layer. `stage` is the simplified view of a lesson; `first_screen`
//! and `puzzle` are screens with their own state and messages.
//!
//! Other crates change a store only through its methods, nearly always `Store::dispatch`.
//! `Msg::class` declares what each message requires and changes.
//!
//! # Where a shown value belongs
//!
//! A value belongs to the panel that draws it. `Page` has a type for each panel, those of a run in
//! its `RunView`. Most are in `panel`, such as `LogsPanel`, and `Chrome` for the header and an
//! embed's frame. A value of a drawer's tool goes in that tool's variant of `Content`.
//!
//! # Invariants
//!
//! - Undo reverses the last change, Back closes the last view, and a reload keeps the run and its
//!   `SavedView`. All three restore a `LabState`, and `update/history.rs` compares that before and after each
//!   message, so handlers record no step (`tests/suite/history.rs`).
//! - A page is a pure function of the state (`tests/suite/store`), and computing it changes nothing
//!   (`tests/suite/deferred.rs`). It may only fill two caches: the algorithm's listing, and the forecast of a store
//!   that defers no work.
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

pub mod drawing;
pub mod first_screen;
pub mod geometry;
mod host;
mod page;
pub mod panel;
pub mod portable;
pub mod puzzle;
mod route;
mod run;
pub mod saved;
mod site;
pub mod stage;
mod state;
mod task;
mod text;
pub mod tools;
mod update;

pub use geometry::shapes;
pub use host::task::{ButtonView, TaskView};
pub use host::{events, queries};
pub use log_reader::{DateOrder, FileSkipReason, Limit, SkippedFile, Unit, is_log};
pub use page::Page;
pub use panel::keys;
pub use playback::Visit;
pub use playback::messages::{RowReason, RowStep};
pub use route::{Location, Route, puzzle_fragment};
pub use run::RunView;
pub use sim_pseudocode::{Handler, LineState};
pub use site::{MISTAKES, PUZZLES, Section};
pub use state::effect::Effect;
pub use state::figure::{FigureMsg, Progress};
pub use state::moment::EmbedMoment;
pub use state::store::Toolbox;
pub use state::tool_id::ToolGroup;
pub use state::undo_history::HistoryStep;
pub use state::writes::NextWrite;
pub use state::{choice, console, course_progress, embed, msg, store, user_code};
pub use task::TaskPlayer;
pub use text::decimal::decimal;
pub use text::{file_name, sources};
pub use tools::card::state::{CardMsg, CardSection};
pub use tools::find::{finder, found};

/// Languages, and helpers for their texts.
pub mod words {
    pub use crate::text::words::{Language, of_codes, parts};
}
