//! The exhaustive search in the page and in the CLI: the work of its thread, and its answers in words.

pub(crate) mod sentences;
pub(crate) mod story;
pub(crate) mod worker;
