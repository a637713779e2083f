//! The state of an exercise, its messages, and its requests to the browser.

use crate::cells::Cells;
use crate::dots::Dots;
use crate::exercise::{Exercise, Step};
use crate::job::{Job, WorkerMsg};
use crate::replay::Replay;
use crate::report::{Outcome, Report};
use crate::share::diff;
use playback::Playback;
use scenario::link::{LinkError, ShareLink};
use view_player::user_code::UserCode;

/// An open exercise.
#[derive(Debug)]
pub struct ExerciseState {
    pub(crate) exercise: &'static Exercise,
    pub(crate) code: String,
    /// The same code, as the editor divides it.
    pub(crate) cells: Cells,
    /// The number of times that a button or a file replaced the code.
    pub(crate) revision: u32,
    /// The code that was tried last.
    pub(crate) tried_code: String,
    /// The code that a button wrote last.
    pub(crate) inserted_code: String,
    pub(crate) saved: SavedExercise,
    /// The versions of the code that were replaced, oldest first.
    pub(crate) earlier: Vec<String>,
    /// True if the browser could not store the code.
    pub(crate) is_unsaved: bool,
    /// True if the code was seen to keep `votedFor` on disk.
    pub(crate) keeps_vote: bool,
    /// True if the code came with a link, and is not the one that this browser keeps.
    pub(crate) is_from_link: bool,
    /// The link whose run is being tried, and true if it asks for the lab.
    pub(crate) link: Option<(Box<ShareLink>, bool)>,
    pub(crate) phase: Phase,
    pub(crate) replay: Option<Replay>,
    pub(crate) search: SearchState,
    pub(crate) help: Help,
    /// The line that does not parse, and the error message.
    pub(crate) syntax_error: Option<(u32, String)>,
    pub(crate) notice: Option<Notice>,
    /// The number of threads of a search.
    pub(crate) threads: u32,
}

/// The part of an exercise that the browser stores.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SavedExercise {
    /// The code; none until it was changed.
    pub code: Option<String>,
    /// True if a search once found nothing.
    pub is_done: bool,
}

#[derive(Debug, PartialEq)]
pub(crate) enum Phase {
    /// The first run waits for the code.
    Editing,
    /// A worker plays a run.
    Running,
    /// The replay plays to this result, or has stopped at it.
    Showing(Box<Report>),
    /// Workers search for a failure.
    Searching,
    /// The search has ended without a failure.
    Passed,
}

/// The last search.
#[derive(Debug, Default)]
pub(crate) struct SearchState {
    /// True if there was one. From then on, Run starts a search.
    pub(crate) has_begun: bool,
    pub(crate) dots: Dots,
    /// The lines that were seen to enforce a rule, with the keys of their labels.
    pub(crate) proven: Vec<(u32, scenario::Line)>,
    /// The number of the cluster that is watched.
    pub(crate) watched: usize,
    /// The number of faults in the cluster that failed, before it was shortened.
    pub(crate) faults: Option<u32>,
}

/// The help with one step.
#[derive(Debug, Default)]
pub(crate) struct Help {
    pub(crate) step: Option<Step>,
    /// The number of clicks on "Show me how".
    pub(crate) hints: u8,
    /// The choices that were tried.
    pub(crate) tried: Vec<usize>,
}

#[derive(Debug, PartialEq)]
pub(crate) enum Notice {
    /// A text, by its key.
    Text(scenario::Line),
    Link(LinkError),
}

/// A user's input, or a worker's result.
#[derive(Clone, Debug, PartialEq)]
pub enum Msg {
    /// Milliseconds of real time.
    Tick(f64),
    /// The new text of the cell at this position.
    Type(usize, String),
    /// Open a cell, or close it.
    ToggleCell(usize),
    /// Nothing was typed for a second.
    Idle,
    /// The contents of a file, which replace the code.
    Open(String),
    /// Try the code.
    Run,
    /// Search for a cluster in which it fails.
    Search,
    /// Continue a search that was stopped.
    Resume,
    /// End the search, or go back to its dots.
    Stop,
    /// Play the cluster whose dot is nearest to this column and row.
    Watch(u8, u8),
    /// One record forward, or back.
    Step(bool),
    /// Put the caret into this line.
    Edit(u32),
    /// Put an empty line before this one, and the caret into it.
    Insert(u32),
    /// Show a hint; the second time the lines; the third time write them.
    Hint,
    /// Write these lines of the step, and try them.
    Choose(usize),
    /// Correct the misspelt word, and run the code.
    Correct,
    /// Bring the template back.
    StartOver,
    /// Bring back the code that a button replaced.
    Undo,
    /// Save the code of a link as the user's own.
    SaveLinkedCode,
    /// Share code, run and moment.
    Share,
    /// Show the run in the lab.
    OpenLab,
    /// Go to the next exercise.
    Next,
    /// A worker sent a result.
    Worker(WorkerMsg),
    /// A worker was terminated because it did not respond.
    WorkerTimedOut,
    /// A worker could not start, or crashed.
    NoThread,
}

/// A request to the browser.
#[derive(Clone, Debug)]
pub enum Effect {
    /// Terminate all workers, and start one for each job.
    StartWorkers(Vec<Job>),
    /// Keep this for the next visit.
    Save(SavedExercise),
    /// Put the caret into this line.
    MoveCaret(u32),
    /// Put this fragment into the address.
    UpdateAddress(String),
    /// Go to this fragment.
    Navigate(String),
    /// Offer the link with this fragment.
    Share(String),
    /// Open the lab with this run.
    OpenLab(Box<(Playback, UserCode)>),
}

impl ExerciseState {
    /// The exercise.
    #[must_use]
    pub const fn exercise(&self) -> &'static Exercise {
        self.exercise
    }

    /// The text of the editor.
    #[must_use]
    pub fn code(&self) -> &str {
        &self.code
    }

    /// True if it changes with time.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        self.replay.as_ref().is_some_and(|replay| replay.is_playing)
    }

    /// The line that is responsible for the shown failure.
    #[must_use]
    pub fn blamed_line(&self) -> Option<u32> {
        self.failure().map(|report| report.blame.line)
    }

    /// The result, once the run has come to it.
    pub(crate) fn report(&self) -> Option<&Report> {
        let Phase::Showing(report) = &self.phase else { return None };
        if self.is_moving() { None } else { Some(report) }
    }

    /// The shown result, if it is a failure.
    pub(crate) fn failure(&self) -> Option<&Report> {
        self.report().filter(|report| report.outcome != Outcome::Passed)
    }

    /// Shows the first run at the moment at which it waits. Up to there the template plays it.
    pub(crate) fn rewind(&mut self) {
        let Exercise { template, opens_at, .. } = *self.exercise;
        let first = self.exercise.runs().next();
        self.replay =
            first.and_then(|run| Replay::new(template, &run, opens_at, (opens_at, u64::MAX)));

        if let Some(replay) = &mut self.replay {
            replay.play.seek_at_once(opens_at);
            replay.is_playing = false;
        }
    }

    /// The link to code, run and moment. Code that has not run yet gets the run's beginning.
    pub(crate) fn fragment(&mut self) -> Option<String> {
        let replay = self.replay.as_ref()?;
        let user_code = self.user_code(&self.code, replay);
        let timeline = replay.play.timeline();
        let has_run = replay.code == self.code && self.report().is_some();
        let moment = if has_run { Some(timeline.world()) } else { None };

        let link = user_code.link(timeline.branch().script(), moment);
        if let Err(error) = &link {
            self.notice = Some(Notice::Link(*error));
        }
        link.ok()
    }

    /// The code as the lab and its links need it.
    pub(crate) fn user_code(&self, code: &str, replay: &Replay) -> UserCode {
        let changes = diff(self.exercise.template, code);
        UserCode {
            address: self.exercise.address(),
            changes,
            code: code.to_owned(),
            end: replay.end,
        }
    }
}
