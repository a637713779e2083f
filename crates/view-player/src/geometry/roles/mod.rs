//! The role diagram (Figure 4): the places of its boxes and arrows.

mod arrows;
mod boxes;
pub(crate) mod chips;
mod parts;

pub(crate) use boxes::{RoleLayout, view_box};
pub(crate) use parts::LabelArea;
pub use parts::{ExtraRoles, RolePair};
pub(crate) use parts::{LINE, RoleArea};
