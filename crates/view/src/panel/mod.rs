//! The view model of each panel: everything that it draws, as plain values.
//!
//! A panel's type contains its released struct from `frame`, which cannot grow, and the values beside that. The page
//! redraws a panel only if its value has changed.

pub(crate) mod card;
pub(crate) mod chrome;
pub(crate) mod client;
pub(crate) mod cluster;
pub(crate) mod dialog;
pub(crate) mod drawer;
pub(crate) mod lesson;
pub(crate) mod logs;
pub(crate) mod names;
pub(crate) mod roles;
pub(crate) mod timeline;
pub(crate) mod why;
