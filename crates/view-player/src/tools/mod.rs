//! The player's tools: the parts that its first frame does not need.
//!
//! Each has a folder with its view model and, if it has any, its state, messages and update. The player may use a
//! tool's `state.rs`, its `player.rs` and its types. It reaches the rest only through the tool's `Handler` and its
//! function in `Viewers`.
//!
//! The page starts without tools: a message for an absent one waits, `Player::missing_tools` names the download, and
//! `Player::install` returns the waiting messages.
//!
//! After `Player::defer_work`, the headline leaves out the forecast until `Player::resume_work` has computed it.
//!
//! Invariant: deferred work ends in the same page (`view/tests/suite/deferred.rs`).
//! Invariant: a tool that arrives late gives the same page (`view/tests/suite/toolbox.rs`).

pub(crate) mod algorithm;
pub(crate) mod card;
pub(crate) mod forecast;
pub(crate) mod list;
pub(crate) mod story;
pub(crate) mod violation;

pub use algorithm::names::parse_line;
pub use algorithm::state::AlgorithmState;
pub use algorithm::state::{ALGORITHM, AlgorithmMsg, Purpose};
pub use algorithm::view::with_values;
pub use algorithm::view::without_values;
pub use algorithm::view::{AlgorithmView, Highlight};
pub use card::edit::{Editable, Editing};
pub use card::groups::CardRow;
pub use card::inspector::{Inspector, PeerView};
pub use card::panel::CardPanel;
pub use card::state::CardPlace;
pub use card::view::{CardView, Subject};
pub use list::{ToolSet, Viewers};
pub use story::state::Moment;
pub use story::state::StoryMsg;
pub use story::state::StoryState;
pub use story::view::{StoryRow, StoryView};
pub use violation::state::ViolationMsg;
pub use violation::view::ViolationView;
