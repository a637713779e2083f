//! The results of a run: the record of each action, the history of all of them, its story with
//! the marks for the timeline, and the digest.

pub(crate) mod digest;
pub(crate) mod exchange;
pub(crate) mod history;
pub(crate) mod mark;
pub(crate) mod queries;
pub(crate) mod record;
pub(crate) mod story;
pub(crate) mod transition;
