//! The console output and the exceptions of user servers. Output is not part of the digest.

use crate::program::{Annotation, ProgramError};
use crate::time::Time;
use alloc::vec::Vec;
use raft::NodeId;

/// Something that a server reported, with its moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stamped<T> {
    /// The number of the record.
    pub record: u64,
    /// The time of the record.
    pub time: Time,
    /// The server.
    pub server: NodeId,
    /// The line or the exception.
    pub value: T,
}

/// The reports of user servers up to a moment.
#[derive(Clone, Debug, Default)]
pub(crate) struct Console {
    /// The most recent lines, oldest first.
    pub(crate) lines: Vec<Stamped<Annotation>>,
    pub(crate) faults: Vec<Stamped<ProgramError>>,
}

impl Console {
    /// The number of recent lines that are always kept. Every keyframe holds a copy.
    const MIN_RETAINED_LINES: usize = 1_000;

    pub(crate) fn print(&mut self, line: Stamped<Annotation>) {
        if self.lines.len() == 2 * Self::MIN_RETAINED_LINES {
            self.lines.drain(..Self::MIN_RETAINED_LINES);
        }
        self.lines.push(line);
    }
}
