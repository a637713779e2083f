//! The exercises of the page, without a browser: people write a part of a server, and the cluster runs it.
//!
//! A [`Msg`] changes the [`ExerciseState`], and a [`ViewModel`] describes the screen. A [`Job`] tests the code in a
//! worker, which replies with [`WorkerMsg`].
//!
//! # Layout
//!
//! The page uses a prebuilt QuickJS from npm (`web/own`), so it needs no C compiler for wasm. The
//! editor is CodeMirror, bundled from `web/editor`; the scenario tool loads the same file.
//!
//! # Invariants
//!
//! - Each exercise fails in its intended ways, at the responsible line (`tests/exercises.rs`).
//! - The page replays user code only as far as a job has judged it.

#![allow(clippy::float_arithmetic, reason = "real time is a float; nothing of a run depends on it")]

mod cells;
mod dots;
mod editing;
mod editor;
mod evidence;
mod exercise;
mod job;
mod open;
mod replay;
mod report;
mod sentence;
mod share;
mod state;
mod texts;
mod trial;
mod update;
mod view_model;

pub use dots::Dots;
pub use editing::{WHOLE_FILE, archive, earlier, follow, set_saved};
pub use editor::{API, CellView, Mark, MarkKind, cells, console, marks};
pub use evidence::Evidence;
pub use exercise::{EXERCISES, Exercise};
pub use job::{Job, Work, WorkerMsg};
pub use state::{Effect, ExerciseState, Msg, SavedExercise};
pub use texts::row;
pub use view_model::{Choice, ViewModel};
