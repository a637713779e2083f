//! The sentence about the cluster, which holds still while the run plays and it is true.

use crate::text::reading_time;
use playback::messages::StateReport;
use playback::{Health, Outcome};

/// The least real time between two looks ahead while the run plays, in milliseconds. At a high speed,
/// every frame would have a new origin.
const REVIEW_MS: f64 = 500.0;
/// The same for those that changes of the cluster cause. A change after a calm time does not wait.
const URGENT_REVIEW_MS: f64 = 200.0;

/// The state that is shown while the run plays.
#[derive(Clone, Debug)]
pub(crate) struct DisplayedHealth {
    pub(crate) health: Health,
    pub(crate) report: StateReport,
    /// True if the cluster has changed since.
    pub(crate) is_outdated: bool,
    /// True if its forecast is still to come.
    pub(crate) is_interim: bool,
    /// The real time for which it has been shown with these facts, in milliseconds.
    age: f64,
    /// The real time since the last review.
    unreviewed: f64,
}

impl DisplayedHealth {
    pub(crate) const fn new(health: Health, report: StateReport, is_interim: bool) -> Self {
        Self { health, report, is_outdated: false, is_interim, age: 0.0, unreviewed: 0.0 }
    }

    /// Lets real time pass. Leaders come and go in an unstable cluster, as its forecast says.
    pub(crate) fn pass(&mut self, current: &Health, ms: f64) {
        self.age += ms;
        self.unreviewed += ms;
        self.is_outdated |=
            *current != self.health && self.report.outcome != Some(Outcome::Unstable);
    }

    /// True if the current report is needed. A violation does not wait.
    pub(crate) fn needs_review(&self, current: &Health) -> bool {
        self.is_interim
            || self.unreviewed >= REVIEW_MS
            || self.is_outdated && self.age >= URGENT_REVIEW_MS
            || !current.has_same_harm(&self.health)
    }

    /// True if facts must replace it, because the forecast for its review is not ready.
    pub(crate) fn cannot_wait(&self, current: &Health) -> bool {
        self.is_interim
            || self.unreviewed >= 2.0 * REVIEW_MS
            || !current.has_same_harm(&self.health)
    }

    /// Shows the current report. The numbers of a forecast stay as long as its words do.
    pub(crate) fn review(&mut self, health: Health, mut report: StateReport) {
        if self.is_interim {
            *self = Self::new(health, report, false);
            return;
        }

        let has_same_words =
            report.outlook == self.report.outlook && report.causes == self.report.causes;
        if has_same_words && !self.is_outdated {
            report.numbers = core::mem::take(&mut self.report.numbers);
            *self = Self { age: self.age, ..Self::new(health, report, false) };
            return;
        }

        // Each look at an unstable cluster finds other details, which leave the shown forecast true.
        let stays_unstable = self.report.outcome == Some(Outcome::Unstable)
            && report.outcome == self.report.outcome
            && report.remedies == self.report.remedies
            && health.has_same_harm(&self.health);
        if stays_unstable && self.age < reading_time(self.report.outlook) {
            self.report.sentence = report.sentence;
            self.report.second_fact = report.second_fact;
            self.report.fates = report.fates;
            self.unreviewed = 0.0;
            return;
        }
        *self = Self::new(health, report, false);
    }
}
