//! The questions about the moment that is shown. The logs answer where they can, and otherwise both searches together.

pub(crate) mod answers;
pub(crate) mod model;
pub(crate) mod state;
pub(crate) mod story;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod worker;
