//! A run or an imported log at one moment, and its panels, without a browser.
//!
//! A [`PlayerMsg`] changes a [`Player`]. Each panel is a function of `&Player`, and a [`panel::Motion`] says what moves
//! between two records. `drawing` lays the panels out as shapes, which the page translates to Yew, and
//! `render-picture` to SVG.
//!
//! A `Player<OpenLog>` has an imported log, and none of the methods that need a simulator. A panel that shows both
//! takes an [`AnyPlayer`].
//!
//! A player has an owner: the lab (`view`), or a figure or a puzzle (`view-figure`). The owner chooses the panels, and
//! puts the handlers of its own messages between [`Player::begin`] and [`Player::finish`].
//!
//! # Layout
//!
//! From the top layer down: `run`, `panels`, `update`, `tools`, `drawing`, `panel`, `state`, `geometry`, `text`. A
//! layer imports only from lower ones, except that the player in `state` holds the tools' state and messages. A panel
//! has the same name in each layer. `stage` is the simplified view of a lesson or a figure.
//!
//! # Invariants
//!
//! - A panel is a pure function of the player, and computing it changes nothing (`view/tests/suite/deferred.rs`). It
//!   may only fill two caches: the algorithm's listing, and the forecast of a player that defers no work.
//! - The servers, indexes and terms in the explanation of a violation agree with the run
//!   (`view/tests/suite/violations.rs`).
//! - Nothing here depends on Yew, a browser or a clock.

#![allow(
    clippy::float_arithmetic,
    reason = "places on the page are floats; nothing of a run depends on them"
)]

pub mod drawing;
pub mod geometry;
pub mod panel;
mod panels;
mod run;
mod shared;
mod site;
pub mod stage;
mod state;
mod text;
pub mod tools;
mod update;

pub use geometry::shapes;
pub use panel::keys;
pub use panels::{LogsView, WhyView};
pub use playback::messages::{RowReason, RowStep};
pub use run::RunView;
pub use shared::Shared;
pub use sim_pseudocode::{Handler, LineState};
pub use site::{MISTAKES, PUZZLES, Section};
pub use state::clip::{AtEnd, Clip, Span};
pub use state::groups::{GroupDraft, Groups};
pub use state::layout::Layout;
pub use state::lost_write::LostWrite;
pub use state::moment::{EmbedMoment, moment};
pub use state::msg::{LabRequest, PlayerMsg};
pub use state::msg_class::{ADDRESS, CHANGES, MsgClass, MsgKind, OPENS, RUN, VIEW};
pub use state::notice::{Notice, Notices, OptionError};
pub use state::pace::{BEFORE_VIOLATION, Pace, Speed};
pub use state::player::{AnyPlayer, Handler as ToolHandler, Journal, Player, PlayerTools};
pub use state::selection::{Selection, SelectionState};
pub use state::stage::{StageSubject, Turn};
pub use state::stage_size::shows;
pub use state::surroundings::{HeadlineRoom, Surroundings};
pub use state::toolbox::{ToolGroup, ToolId, Toolbox};
pub use state::versions::Parts;
pub use state::view_options::{BETWEEN, pin_options, range_of, with_options, with_value};
pub use state::window::Window;
pub use state::writes::NextWrite;
pub use state::{choice, console, user_code};
pub use text::reading_time;
pub use text::{file_name, sources};
pub use tools::card::state::{CardMsg, CardSection};
pub use update::dispatch::{Before, Change};

/// Languages, and helpers for their texts.
pub mod words {
    pub use crate::text::words::{Language, of_codes, parts};
}
