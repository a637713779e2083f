//! The output of [`Store::dispatch`](crate::store::Store::dispatch): the work that only a browser can do.

use crate::state::choice::{Place, Theme};
use crate::state::learned::Learned;
use crate::state::past::HistoryStep;
use crate::state::staging::Screen;
use crate::text::words::Language;
use crate::tools::compare::trials::worker::TrialTask;
use crate::tools::find::finder::Task;
use crate::tools::find::question::worker::SearchTask;

/// Something that the browser must do after a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Saves these preferences for the next visit.
    Remember(Language, Theme),
    /// Saves the user's progress in the course.
    Keep(Learned),
    /// Saves a text as a file of this name.
    Save(String, String),
    /// Saves the page with the shown log as one file.
    SaveLog,
    /// Copies this text to the clipboard.
    Copy(String),
    /// Takes a step in the browser's history.
    History(HistoryStep),
    /// Updates the address to the current moment.
    Follow,
    /// Moves the focus there.
    Focus(Place),
    /// Adapts the window to this screen, to which the lesson has moved.
    Screen(Screen),
    /// Starts or stops reading the log's files as they grow.
    FollowLog(bool),
    /// Runs this search for a counterexample in the place of an earlier one, or none.
    Find(Option<Task>),
    /// Runs this search about a moment in the place of an earlier one, or none.
    Search(Option<Box<SearchTask>>),
    /// Plays these trials in the place of earlier ones, or none.
    Trials(Option<Box<TrialTask>>),
}
