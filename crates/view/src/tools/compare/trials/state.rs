//! The state of a comparison over many runs.

use super::worker::TrialBatch;
use playback::Visit;
use playback::failover::{Measure, Obstacle, Study};
use playback::messages::failover::{Example, Report};
use scenario::{Language, UnrealProfile};
use sim::{Script, Time};
use std::rc::Rc;
use view_player::{MsgClass, OPENS, RUN};

/// A message about the comparison over many runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TrialsMsg {
    /// Shows many runs, or one.
    Show(bool),
    /// Plays the trials that are missing.
    Resume,
    /// Stops playing trials, and keeps those so far.
    Cancel,
    /// A worker has played these trials.
    Played(TrialBatch),
    /// A worker could not start, or has died.
    Failed,
    /// Plots this measure.
    Plot(Measure),
    /// Plots the crash of the site at this position, or else the run's own fault.
    FailSite(Option<usize>),
    /// Opens the tool with the crash of the selected site.
    FailSelectedSite,
    /// Opens or closes the list of differences.
    ToggleChoices,
    /// Removes the difference at this position.
    Remove(usize),
    /// Opens a trial, with the period that this measure is about.
    Open(Example, Measure),
    /// Returns from a trial to the user's run.
    Return,
    /// Replaces the scaled or superseded profiles of the user's text by the current ones.
    UseRealProfile,
    /// Copies the link to the plot.
    CopyLink,
    /// Saves the trials as CSV.
    SaveCsv,
}

impl TrialsMsg {
    pub(crate) const fn class(&self) -> MsgClass {
        match self {
            Self::Resume | Self::Cancel | Self::Played(_) | Self::Failed => RUN.background(),
            Self::ToggleChoices | Self::CopyLink | Self::SaveCsv => RUN,
            Self::Show(_)
            | Self::Plot(_)
            | Self::FailSite(_)
            | Self::FailSelectedSite
            | Self::Remove(_) => RUN.draft(),
            Self::Open(..) | Self::Return | Self::UseRealProfile => OPENS,
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct TrialsState {
    /// The options as words of an address, which only the tool reads. Empty while it shows one run.
    pub(crate) words: Vec<String>,
    /// The user's run, while one of its trials is open.
    pub(crate) origin: Option<Box<Visit>>,
    pub(crate) results: Option<Box<Results>>,
    /// The number of the latest task. Batches of another are ignored.
    pub(super) task_number: u32,
    pub(super) has_workers: bool,
    pub(super) shows_choices: bool,
}

/// A study, with what it was derived from.
#[derive(Clone, Debug)]
pub(crate) struct Results {
    pub(super) words: Vec<String>,
    pub(super) script: Script,
    /// The end that the user's scenario names.
    pub(super) written_end: Option<Time>,
    pub(super) study: Result<Study, Refusal>,
    /// The batches that have overtaken an earlier one.
    pub(super) out_of_order: Vec<TrialBatch>,
    pub(super) work: Work,
    /// A cache, because the page is computed for each frame while the run plays.
    pub(super) report: Option<(Language, Rc<Report>)>,
}

/// The reason why a run has no study.
#[derive(Clone, Debug)]
pub(super) enum Refusal {
    Obstacle(Obstacle),
    Profile(UnrealProfile),
}

/// The state of the trials that a study lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Work {
    Waiting,
    Running,
    Cancelled,
    Failed,
}

impl TrialsState {
    /// The same options and results beside a run that is no trial.
    pub(crate) fn for_another_run(self) -> Self {
        Self { origin: None, shows_choices: false, ..self }
    }

    /// The study, if the tool shows many runs.
    pub(crate) fn study(&self) -> Option<&Study> {
        if self.words.is_empty() {
            return None;
        }
        self.results.as_ref()?.study.as_ref().ok()
    }
}
