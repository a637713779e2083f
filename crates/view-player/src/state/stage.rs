//! The subject and the size of the stage.

use super::lost_write::LostWrite;
use super::stage_size::StageSize;
use playback::messages::StepFocus;
use sim::Time;

/// The place in which a lesson is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Screen {
    /// All panels.
    #[default]
    Lab,
    /// One picture, with the text beside it.
    Stage,
    /// The same for a projector.
    Present,
}

/// The stage of a run.
#[derive(Clone, Debug, Default)]
pub struct StagePlan {
    /// The thing that the stage must have room for.
    pub subject: StageSubject,
    /// The size for that; none if the stage cannot show it.
    pub size: Option<StageSize>,
    /// True if it needs a lane for candidates.
    pub(crate) has_candidate_lane: bool,
    /// The position of the note whose picture a clip sets in motion.
    pub(crate) note: Option<usize>,
}

/// The thing that a stage shows.
#[derive(Clone, Debug, Default)]
pub enum StageSubject {
    /// The steps of the open lesson.
    #[default]
    Lesson,
    /// The steps of a run's story, with the things that each marks.
    Walkthrough(Vec<StepFocus>),
    /// The whole run.
    Run,
    /// A task, in this turn.
    Task(Turn),
    /// Nothing: the owner has no stage.
    Nothing,
}

/// The current turn of a task.
#[derive(Clone, Debug)]
pub struct Turn {
    /// The time at which the task begins.
    pub task_start: Time,
    /// The time of the click that began the turn; none before the first.
    pub start: Option<Time>,
    /// The first write that the turn removes from a log.
    pub lost_write: Option<LostWrite>,
}

impl StagePlan {
    /// The current turn, if the stage shows a task.
    #[must_use]
    pub const fn turn(&self) -> Option<&Turn> {
        if let StageSubject::Task(turn) = &self.subject { Some(turn) } else { None }
    }

    pub(crate) const fn is_walkthrough(&self) -> bool {
        matches!(self.subject, StageSubject::Walkthrough(_))
    }
}
