//! The words of a scenario's text: values, settings and verbs, with their errors and limits.

pub(crate) mod advice;
pub(crate) mod encoding;
pub(crate) mod error;
pub(crate) mod group;
pub mod limits;
pub(crate) mod percent;
pub(crate) mod profile;
pub(crate) mod rewrite;
pub(crate) mod setting;
pub(crate) mod time;
pub(crate) mod value;
pub(crate) mod verb;
pub(crate) mod words;
