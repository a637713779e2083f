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
//! | log table | `panel/logs`, `drawing/logs` | the indexes of each column, and the `CellMark`s of each cell | `panel/logs/table.rs` | `logs` |
//! | its lanes | `panel/logs/lanes.rs`, `drawing/logs/lanes` | a line of `Shape`s below each row | `panel/shape.rs` | `shape.rs` |
//! | algorithm | `panel/listing.rs`, `drawing/listing.rs` | its lines and values, and for pictures their `Shape`s | `tools/algorithm` | `shape.rs` |
//! | stage | `stage/drawing.rs` | closed lists of marks | `scene` | `stage` |
//!
//! Invariant: the page and its picture paint the same shapes (`web/tests/pictures.test.mjs`).

pub(crate) mod cluster;
mod curves;
pub mod icons;
mod listing;
mod logs;
mod mark;
mod paint;
mod roles;
mod shape;
mod timeline;

pub use crate::geometry::logs::LogColumn;
pub use crate::geometry::logs::rows::RowSize;
pub use crate::geometry::roles::RolePair;
pub use crate::panel::logs::lanes::ScreenSpeed;
pub use crate::panel::logs::table::{COMMAND_PADDING, COMMAND_SIZE, GAP, SideColumn};
pub use cluster::ClusterDrawing;
pub use cluster::message::{CROSSED_FROM, MessageDrawing};
pub use cluster::server::ServerDrawing;
pub use curves::{PlotDrawing, PlotPoint};
pub use listing::ListingDrawing;
pub use logs::cell::{CellDrawing, CellMark, Pointer};
pub use logs::lanes::{LANE_HEIGHT, LaneDrawing, LanesDrawing};
pub use logs::{LogsDrawing, RowDrawing, SideValue};
pub use mark::Mark;
pub use paint::{Colour, Font, Paint};
pub use roles::{ArrowDrawing, RoleBox, RolesDrawing};
pub use shape::{Shape, ShapeKind, Transform, timer_offset};
pub use timeline::TimelineDrawing;
