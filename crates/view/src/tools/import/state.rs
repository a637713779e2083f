//! Log files that the browser has read.

use log_reader::{DateOrder, SkippedFile, Unit};
use playback::OpenLog;
use playback::{Chunk, LogStream};
use view_player::Player;
use view_player::{MsgClass, VIEW};

/// A log that is shown in the place of the run.
#[derive(Clone, Debug)]
pub(crate) struct ImportedLog {
    pub(crate) player: Player<OpenLog>,
    /// True if the log is followed while it grows; none if its files cannot be read again.
    pub(crate) follows: Option<bool>,
    /// The parser of a log that is followed.
    pub(crate) reading: Option<Box<LogStream>>,
}

/// The result of reading log files, each time with the files that were skipped.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LoadedFiles {
    /// Complete files, to be shown as a new log; and true to follow them, or none if they cannot be followed.
    Open(Vec<Chunk>, Vec<SkippedFile>, Option<bool>),
    /// The next bytes of every file of the open log. The first such message starts at the beginning of each.
    Append(Vec<Chunk>, Vec<SkippedFile>),
    /// The files are too large to be read.
    TooLong,
}

/// A message to the log import.
#[derive(Clone, Debug, PartialEq)]
pub enum ImportMsg {
    /// Show the log of another cluster: the name of its file, and its contents.
    Open(String, String),
    /// The browser has read log files.
    Loaded(LoadedFiles),
    /// Read on while the log grows, or no more.
    Follow(bool),
    /// Show this cluster of the log, by its place.
    ShowCluster(usize),
    /// The patterns for its plain prints, as typed.
    Patterns(String),
    /// The unit of its times.
    Unit(Unit),
    /// The numeric dates of the log have this order.
    DateOrder(DateOrder),
    /// Read it again with these patterns.
    Reparse,
    /// Save the page with the log as one file.
    Save,
}

impl ImportMsg {
    pub(crate) const fn class(&self) -> MsgClass {
        match self {
            Self::Patterns(_)
            | Self::Unit(_)
            | Self::DateOrder(_)
            | Self::Reparse
            | Self::Save
            | Self::Follow(_)
            | Self::ShowCluster(_) => VIEW,
            Self::Open(..) => VIEW.lab_only(),
            Self::Loaded(_) => VIEW.lab_only().background(),
        }
    }
}
