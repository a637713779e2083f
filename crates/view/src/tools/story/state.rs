//! The state of the panel Why: the story, or the last records.

use crate::state::msg_class::{CHANGES, MsgClass, RUN, VIEW};
use sim::{BranchId, Time};

/// The number of rows that the story shows at first, and adds on request.
pub(crate) const PAGE_ROWS: usize = 20;

/// The state of Why.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct StoryState {
    /// True if the user has chosen the records, and false for the story.
    pub(crate) wants_records: Option<bool>,
    /// True from a step to a record until the run moves in another way.
    pub(crate) is_stepping: bool,
    /// The position and the record of the event whose row is open.
    pub(crate) open: Option<(usize, u64)>,
    /// The number of rows beyond the first page.
    pub(crate) earlier_rows: usize,
    /// The branch and the moment from which the user went back to a row. The rows up to there stay.
    pub(crate) left_at: Option<(BranchId, Moment)>,
    /// The end of a received link's story, until the user acts.
    pub(crate) received: Option<Moment>,
    /// The pace, in the store of a walkthrough.
    pub(crate) pace: Option<Pace>,
}

/// A time, and the last record that belongs to it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Moment {
    pub(crate) time: Time,
    pub(crate) record: u64,
}

impl Moment {
    /// The form for a visit. JavaScript has no number for the largest record, which stands for all of them.
    pub(crate) fn saved(self) -> (u64, Option<u64>) {
        (self.time.0, Some(self.record).filter(|record| *record != u64::MAX))
    }

    pub(crate) fn restored((time, record): (u64, Option<u64>)) -> Self {
        Self { time: Time(time), record: record.unwrap_or(u64::MAX) }
    }
}

/// The progress of a walkthrough.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pace {
    /// The moment of the last step.
    pub(crate) end: Moment,
    /// True if the next step follows by itself.
    pub(crate) is_automatic: bool,
    /// The time for which this step has been shown.
    pub(crate) read_ms: f64,
}

/// A message about the story. An event is named by its position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoryMsg {
    /// Shows the records, or the story.
    ShowRecords(bool),
    /// Opens the row of an event, or closes the open one.
    Open(Option<usize>),
    /// Explains an overwrite whose trace was clicked.
    Reveal(usize),
    /// Goes to a record, and keeps the story.
    Seek(u64),
    /// Goes to a record, and shows its handler.
    ShowHandler(u64),
    /// Adds a page of earlier rows.
    ShowEarlier,
    /// Opens the walkthrough, and plays it if this is true.
    Watch(bool),
    /// Opens it at this step, as a visit has it.
    ResumeWatching(usize),
    /// Adds its steps to the run as notes.
    TurnIntoNotes,
}

impl StoryMsg {
    pub(crate) const fn class(self) -> MsgClass {
        match self {
            Self::ShowRecords(_) | Self::ShowHandler(_) => VIEW.draft(),
            Self::Open(_) | Self::Reveal(_) | Self::Seek(_) | Self::ShowEarlier => VIEW,
            Self::Watch(_) => RUN.lab_only(),
            Self::ResumeWatching(_) => RUN.lab_only().background(),
            Self::TurnIntoNotes => CHANGES.lab_only(),
        }
    }
}
