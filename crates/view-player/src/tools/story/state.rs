//! The state of the panel Why: the story, or the last records.

use crate::state::msg_class::{MsgClass, VIEW};
use sim::{BranchId, Time};

/// The number of rows that the story shows at first, and adds on request.
pub(crate) const PAGE_ROWS: usize = 20;

/// The state of Why.
#[derive(Clone, Copy, Debug, Default)]
pub struct StoryState {
    /// True if the user has chosen the records, and false for the story.
    pub wants_records: Option<bool>,
    /// True from a step to a record until the run moves in another way.
    pub is_stepping: bool,
    /// The position and the record of the event whose row is open.
    pub(crate) open: Option<(usize, u64)>,
    /// The number of rows beyond the first page.
    pub(crate) earlier_rows: usize,
    /// The branch and the moment from which the user went back to a row. The rows up to there stay.
    pub left_at: Option<(BranchId, Moment)>,
}

/// A time, and the last record that belongs to it.
#[derive(Clone, Copy, Debug)]
pub struct Moment {
    /// The time.
    pub time: Time,
    /// The last record that has been played at that time.
    pub record: u64,
}

impl Moment {
    /// The form for a visit. JavaScript has no number for the largest record, which stands for all of them.
    pub fn saved(self) -> (u64, Option<u64>) {
        (self.time.0, Some(self.record).filter(|record| *record != u64::MAX))
    }

    /// The moment in a visit.
    pub fn restored((time, record): (u64, Option<u64>)) -> Self {
        Self { time: Time(time), record: record.unwrap_or(u64::MAX) }
    }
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
}

impl StoryMsg {
    pub(crate) const fn class(self) -> MsgClass {
        match self {
            Self::ShowRecords(_) | Self::ShowHandler(_) => VIEW.draft(),
            Self::Open(_) | Self::Reveal(_) | Self::Seek(_) | Self::ShowEarlier => VIEW,
        }
    }
}
