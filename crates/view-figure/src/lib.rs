//! Embeds, tasks and puzzles: the owners of a [`Player`](view_player::Player) that need no lab.
//!
//! A [`Figure`] is a player in a [`Frame`], which has the options of an embed and the turns of a task. A
//! [`FigureMsg`] changes it, and a [`FigurePage`] has the panels that its options name. `host` is its conversation
//! with the page around it. `puzzle` owns a player without a frame.
//!
//! # Invariants
//!
//! - A read-only figure never changes its run, and playing never passes its end (`view/tests/suite/embeds.rs`).
//! - Nothing here depends on the lab, Yew, a browser or a clock.

#![allow(
    clippy::float_arithmetic,
    reason = "places on the page are floats; nothing of a run depends on them"
)]

pub mod embed;
mod figure;
mod frame;
mod frame_view;
mod host;
mod msg;
mod page;
pub mod puzzle;
mod stand_in;
mod task;

pub use figure::Figure;
pub use frame::state::Frame;
pub use frame_view::EmbedView;
pub use host::task::{ButtonView, TaskView};
pub use host::{events, queries};
pub use msg::{FigureMsg, Progress};
pub use page::FigurePage;
pub use stand_in::{figure_options, fits_lesson_view, panels_of_option};
pub use task::TaskPlayer;
