//! Log files that the browser has read.

use playback::internal::{Chunk, Reading};
use trace::internal::Note;

#[derive(Clone, Debug, Default)]
pub(crate) struct ImportState {
    /// True if the log is followed while it grows; none if its files cannot be read again.
    pub(crate) follows: Option<bool>,
    /// The parser of a log that is followed.
    pub(crate) reading: Option<Box<Reading>>,
}

/// The result of reading log files, each time with the files that were skipped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Load {
    /// Complete files, to be shown as a new log; and true to follow them, or none if they cannot be followed.
    Open(Vec<Chunk>, Vec<Note>, Option<bool>),
    /// The next bytes of every file of the open log. The first such message starts at the beginning of each.
    Append(Vec<Chunk>, Vec<Note>),
    /// The files are too large to be read.
    TooLong,
}
