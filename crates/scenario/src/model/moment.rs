//! The moments of a scenario.

use core::fmt;
use sim::{Time, TimedAction};

/// A point in a run that the user can act at: a time, and after how many of the things that happen
/// by themselves at that very microsecond (see [`TimedAction::events_before`]).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Moment {
    /// The time.
    pub at: Time,
    /// After how many of the things that happen then.
    pub after: u32,
}

impl Moment {
    /// The moment before all events at `at`.
    #[must_use]
    pub const fn new(at: Time) -> Self {
        Self { at, after: 0 }
    }
}

impl From<&TimedAction> for Moment {
    fn from(timed: &TimedAction) -> Self {
        Self { at: timed.at, after: timed.events_before }
    }
}

/// `400ms`, or `400ms after 2`.
impl fmt::Display for Moment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.at.fmt(f)?;
        if 0 < self.after { write!(f, " after {}", self.after) } else { Ok(()) }
    }
}
