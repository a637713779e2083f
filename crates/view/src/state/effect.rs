//! The output of [`Lab::dispatch`](crate::state::lab::Lab::dispatch): the work that only a browser can do.

use crate::state::course_progress::CourseProgress;
use crate::state::undo_history::HistoryStep;
use crate::tools::compare::trials::worker::TrialTask;
use crate::tools::find::finder::FindTask;
use crate::tools::find::question::worker::SearchTask;
use view_player::choice::{FocusTarget, Theme};
use view_player::stage::Screen;
use view_player::words::Language;

/// Something that the browser must do after a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// Saves these preferences for the next visit.
    SavePreferences(Language, Theme),
    /// Saves the user's progress in the course.
    SaveProgress(CourseProgress),
    /// Saves a text as a file of this name.
    Save(String, String),
    /// Saves the page with the shown log as one file.
    SaveLog,
    /// Copies this text to the clipboard.
    Copy(String),
    /// Takes a step in the browser's history.
    History(HistoryStep),
    /// Updates the address to the current moment.
    UpdateAddress,
    /// Moves the focus there.
    Focus(FocusTarget),
    /// Adapts the window to this screen, to which the lesson has moved.
    AdaptToScreen(Screen),
    /// Starts or stops reading the log's files as they grow.
    FollowLog(bool),
    /// Runs this search for a counterexample in the place of an earlier one, or none.
    Find(Option<FindTask>),
    /// Runs this search about a moment in the place of an earlier one, or none.
    Search(Option<Box<SearchTask>>),
    /// Plays these trials in the place of earlier ones, or none.
    Trials(Option<Box<TrialTask>>),
}
