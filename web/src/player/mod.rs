//! The browser's side of a player, which the lab and a figure share: its panels, its frames, its input and its tools.

pub(crate) mod deferred;
pub(crate) mod downloads;
pub(crate) mod embedded;
pub(crate) mod input;
pub(crate) mod motion;
pub(crate) mod notice;
pub(crate) mod panels;
pub(crate) mod panes;
pub(crate) mod route;
pub(crate) mod stage_parts;
pub(crate) mod surface;
pub(crate) mod texts;
