//! The page around an embedded playground: the queries it sends, and the events it receives.

pub mod events;
pub mod queries;
pub(crate) mod task;
