//! The state of the algorithm in Why.

use crate::state::msg_class::{CHANGES, MsgClass, RUN};
use raft::{NodeId, Rule};
use sim::{BranchId, MessageId, Record, Run, Time};
use sim_pseudocode::{LineId, Listing};
use std::cell::RefCell;
use std::rc::Rc;

/// The name of the algorithm among an embed's panels and the words of a link.
pub const ALGORITHM: &str = "algorithm";

/// The state of the algorithm in Why.
#[derive(Clone, Debug, Default)]
pub struct AlgorithmState {
    /// The name of the chosen handler or line, until the run moves; empty if there is none.
    pub(crate) chosen: String,
    /// The line under the pointer or the keyboard's focus, with the position of its listing.
    pub(crate) highlight: Option<(usize, LineId)>,
    pub(crate) search: Option<Box<LineSearch>>,
    /// The record that stays in view while the run plays.
    pub(crate) held: Option<(BranchId, u64)>,
    /// The time for which it has been in view.
    pub(crate) held_ms: f64,
    /// The event that was replayed last.
    pub(crate) cache: RefCell<Option<(CacheKey, Rc<Replayed>)>>,
}

/// A search for the next record in which a line runs. It continues with each frame.
#[derive(Clone, Debug)]
pub(crate) struct LineSearch {
    pub(crate) line: LineId,
    pub(crate) purpose: Purpose,
    /// The copy that is played ahead; none until the run has reached its moment.
    pub(crate) run: Option<Run>,
    pub(crate) until: Time,
    /// The number of records that have been searched.
    pub(crate) count: u32,
    /// The time and the record at which the line has run last, in a search for that.
    pub(crate) last_hit: Option<(Time, u64)>,
}

/// The reason for a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// Run to this line: it starts after the shown moment.
    RunTo,
    /// Back to this line: it finds the last time before the shown moment.
    BackTo,
    /// An embed or a picture opens at the line, from its start on.
    OpenFromStart,
    /// The same without a given start. If the rest of the run lacks the line, its beginning is searched.
    OpenAnywhere,
}

/// The event whose handlers are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Subject {
    /// A record.
    Record(u64),
    /// The manual step at this time, up to this record.
    Step(Time, u64),
    /// The last handler up to this record, of one server or of any.
    Latest(Option<NodeId>, u64),
    /// The delivery of a pending message after this record.
    Preview(MessageId, u64),
}

/// A subject, with the branch and the revision of its run.
pub(crate) type CacheKey = (Subject, BranchId, u64);

/// The records of an event, each with its listings.
pub(crate) type Replayed = Vec<(Record, Vec<Listing>)>;

/// A message about the algorithm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AlgorithmMsg {
    /// Chooses the handler or the line with this name, or nothing if it is empty.
    Choose(String),
    /// Reports an unknown name in a link.
    Validate,
    /// The pointer or the focus is on a line of the listing at this position.
    Point(Option<(usize, LineId)>),
    /// Searches for the line with this name, and goes there.
    Find(String, Purpose),
    /// Continues the search for one frame.
    Continue,
    /// Disables a rule just before the shown event, or enables it again.
    Switch(Rule),
}

impl AlgorithmMsg {
    pub(crate) const fn class(&self) -> MsgClass {
        match self {
            Self::Choose(_) | Self::Find(_, Purpose::RunTo | Purpose::BackTo) => RUN.draft(),
            Self::Find(..) | Self::Validate | Self::Point(_) | Self::Continue => RUN.background(),
            Self::Switch(_) => CHANGES,
        }
    }
}
