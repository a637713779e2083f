//! The lab's panels, laid out once for the page and for pictures.
//!
//! A panel is a tree of [`Shape`]s with their paint. `web/src/panel/shape.rs` translates it to Yew,
//! and `picture/src/shape.rs` to SVG text. The page adds only what takes input.
//!
//! Invariant: the page and its picture paint the same shapes (`web/tests/pictures.test.mjs`).

mod mark;
mod paint;
mod roles;
mod shape;

pub use mark::Mark;
pub use paint::{Colour, Font, Paint};
pub use roles::{RoleBox, RolesDrawing, Transition};
pub use shape::{Form, Shape, Transform};
