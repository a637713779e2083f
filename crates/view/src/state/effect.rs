//! The output of [`Store::dispatch`](crate::store::Store::dispatch): the work that only a browser can do.

use crate::state::choice::{Place, Theme};
use crate::state::learned::Learned;
use crate::state::past::HistoryStep;
use crate::state::staging::Screen;
use crate::text::words::Language;
use crate::tools::compare::trials::worker::TrialTask;
use crate::tools::find::finder::Task;
use crate::tools::find::question::worker::SearchTask;

/// A request to the browser.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Save these preferences for the next visit.
    Remember(Language, Theme),
    /// Save the user's progress in the course.
    Keep(Learned),
    /// Search on all processors, in the place of an earlier search; none stops.
    Search(Option<Task>),
    /// Save a text as a file of this name.
    Save(String, String),
    /// Save the page with the shown log as one file.
    SaveLog,
    /// Add a step to the browser's history, because the user acted.
    Step,
    /// Update the address to the current moment.
    Follow,
    /// Move the focus there.
    Focus(Place),
    /// Copy this text to the clipboard.
    Copy(String),
}

/// Something that the browser must do after a message. New kinds go here, because [`Request`] is exhaustive
/// and released.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// One of the released requests.
    Request(Request),
    /// Start or stop reading the log's files as they grow.
    FollowLog(bool),
    /// Take a step in the browser's history, other than [`Request::Step`].
    History(HistoryStep),
    /// The lesson has moved to this screen.
    Screen(Screen),
    /// Run this search about a moment in the place of an earlier one, or none.
    Search(Option<Box<SearchTask>>),
    /// Play these trials in the place of earlier ones, or none.
    Trials(Option<Box<TrialTask>>),
}
