//! The lab's panels, laid out once for the page and for pictures.
//!
//! A panel is a tree of [`Shape`]s with their paint. `web/src/panel/shape.rs` translates it to Yew,
//! and `render-picture/src/shape.rs` to SVG text. The page adds only what takes input.
//! The log table is HTML on the page, so its cells are closed lists of [`CellMark`]s, which both
//! renderers match in full. Its lanes are shapes.
//!
//! | Panel | Layout in `view/src` | Values | Page, in `web/src` | Picture, in `render-picture/src` |
//! | --- | --- | --- | --- | --- |
//! | ring, role diagram, timeline | `drawing` | a tree of `Shape`s, with colours by their meaning | `panel/shape.rs` | `shape.rs` |
//! | log table | `panel/table.rs`, `geometry/folds.rs`, `drawing/logs.rs` | the indexes of each column, and the `CellMark`s of each cell | `panel/logs/table.rs` | `logs` |
//! | its lanes | `panel/lanes.rs`, `drawing/lanes` | a line of `Shape`s below each row | `panel/shape.rs` | `shape.rs` |
//! | algorithm | `panel/listing.rs`, `drawing/listing.rs` | its lines and values, and for pictures their `Shape`s | `tools/algorithm` | `shape.rs` |
//! | stage | `stage/drawing.rs` | closed lists of marks | `scene.rs` | `stage` |
//!
//! Invariant: the page and its picture paint the same shapes (`web/tests/pictures.test.mjs`).

mod cell;
mod curves;
pub mod icons;
mod lanes;
pub(crate) mod links;
mod listing;
mod logs;
mod mark;
mod message;
mod paint;
mod ring;
mod roles;
mod server;
mod shape;
mod sites;
mod timeline;
mod traffic;

pub use crate::geometry::diagram::RolePair;
pub use crate::geometry::folds::LogColumn;
pub use crate::geometry::rows::RowSize;
pub use crate::panel::lanes::ScreenSpeed;
pub use crate::panel::table::{COMMAND_PADDING, COMMAND_SIZE, GAP, SideColumn};
pub use cell::{CellDrawing, CellMark, Pointer};
pub use curves::{PlotDrawing, PlotPoint};
pub use lanes::{LANE_HEIGHT, LaneDrawing, LanesDrawing};
pub use listing::ListingDrawing;
pub use logs::{LogsDrawing, RowDrawing, SideValue};
pub use mark::Mark;
pub use message::{CROSSED_FROM, MessageDrawing};
pub use paint::{Colour, Font, Paint};
pub use ring::RingDrawing;
pub use roles::{ArrowDrawing, RoleBox, RolesDrawing};
pub use server::ServerDrawing;
pub use shape::{Form, Shape, Transform, timer_offset};
pub use timeline::TimelineDrawing;
