//! The stage: cluster, roles and logs as one picture. The roles are the room in which the servers stand;
//! each has a column, and its log stands below. A partition puts the columns of each group side by side.
//!
//! A [`Stage`] is the cluster at a moment, a [`Scene`] adds what can be clicked, and a [`Narration`] the
//! text of a lesson. All places are shares of the picture, so that it fits every size without being
//! measured.

pub(crate) mod captions;
pub(crate) mod clients;
mod cluster;
pub(crate) mod clusters;
pub(crate) mod columns;
mod description;
pub(crate) mod details;
pub(crate) mod drawing;
pub(crate) mod faults;
mod flights;
mod focus;
mod lane;
pub(crate) mod links;
mod logs;
mod marks;
pub mod measures;
mod members;
pub(crate) mod narration;
pub(crate) mod panel;
pub(crate) mod runs;
mod scene;
mod step;
pub(crate) mod texts;

pub use crate::state::msg::StageClick;
pub use crate::state::stage::Screen;
pub use crate::state::stage_size::StageSize;
pub use captions::captioned;
pub use clients::{ClientCard, Clients};
pub use cluster::votes;
pub use cluster::{RingKind, Stage, StageServer};
pub use clusters::Cluster;
pub use drawing::{Arrow, EntryMark, FlightMark, ServerMark, StageMark, marks};
pub use faults::ListedFaults;
pub use flights::Flight;
pub use lane::Lane;
pub use links::{LinkLine, Links};
pub use logs::{EntryView, has, saved};
pub use members::Members;
pub use narration::wanted_write;
pub use narration::{ExplainedWord, Narration};
pub use panel::StagePanel;
pub use runs::RunTab;
pub use scene::{Button, ButtonKind, ButtonPosition, Scene};
pub use texts::{server_names, with_no_break_spaces};
