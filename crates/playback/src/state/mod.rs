//! The parts of a playback, as plain values.

pub(crate) mod address;
pub(crate) mod explanation;
pub(crate) mod lesson;
pub(crate) mod log;
pub(crate) mod log_stream;
pub(crate) mod pair;
pub(crate) mod seek_target;
