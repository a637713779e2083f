//! The lab and the first screen, without a browser.
//!
//! A [`Lab`] owns a [`Player`](view_player::Player), and has the tools, the dialogs, Undo and the saved runs around it.
//! A [`msg::Msg`] changes it, and a [`Page`] says what there is to show. A [`FramedLab`] is the lab behind an embed
//! that shows one of its tools.
//!
//! # Layout
//!
//! From the top layer down: `framed`, `page`, `keys`, `saved`, `update`, `tools`, `state`. A layer imports only from
//! lower ones, except that the lab in `state` holds the tools' state and messages. `first_screen` is a screen with its
//! own state and messages, and `route` chooses the screen for an address.
//!
//! Other crates change a lab only through its methods, nearly always `Lab::dispatch`.
//! `Msg::class` declares what each message requires and changes.
//!
//! # Where a shown value belongs
//!
//! A value belongs to the panel that draws it. The panels of a run are in `view-player`, and `Chrome` has the header.
//! A value of a drawer's tool goes in that tool's variant of `Content`.
//!
//! # Invariants
//!
//! - Undo reverses the last change, Back closes the last view, and a reload keeps the run and its
//!   `SavedView`. All three restore a `LabState`, and `update/history.rs` compares that before and after each
//!   message, so handlers record no step (`tests/suite/history.rs`).
//! - A page is a pure function of the state (`tests/suite/lab`).
//! - Every address produces a page (`no_address_and_no_query_breaks_the_page`).
//! - Each sentence on the first screen is derived from the cluster's state
//!   (`every_sentence_about_a_random_run_is_true`), and each guided question is a scenario in the
//!   corpus.
//! - The stage and the panels share one player, so a lesson is at the same moment in both
//!   (`tests/suite/stage.rs`).
//! - Nothing here depends on Yew, a browser or a clock.

#![allow(
    clippy::float_arithmetic,
    reason = "places on the page are floats; nothing of a run depends on them"
)]

mod chrome;
pub mod first_screen;
mod framed;
mod keys;
mod page;
pub mod portable;
mod route;
pub mod saved;
mod state;
pub mod tools;
mod update;

pub use chrome::Chrome;
pub use framed::FramedLab;
pub use log_reader::{DateOrder, FileSkipReason, Limit, SkippedFile, Unit, is_log};
pub use page::{ComparedRun, Page};
pub use playback::Visit;
pub use route::{Location, Route};
pub use state::dialogs::DialogKind;
pub use state::effect::Effect;
pub use state::lab::{Lab, Toolboxes};
pub use state::tool_id::Download;
pub use state::undo_history::HistoryStep;
pub use state::{course_progress, msg};
pub use tools::find::{finder, found};
