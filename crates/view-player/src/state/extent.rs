//! The beginning and the end of a run, as a figure or a picture of it needs them.

use super::moment::EmbedMoment;
use super::player::Player;
use playback::Playback;
use playback::Source;
use sim::{Duration, Time};

/// The time for which a figure shows the cluster before something happens to it.
const LEAD_IN: Duration = Duration::ms(50);

impl<S: Source + ?Sized> Player<S> {
    /// The last moment that has been played, or that the scenario describes.
    pub(crate) fn known_or_written_end(&self) -> Time {
        let run = self.playback.run();
        let written = run.and_then(|run| Some(end_of(run, run.lesson()?.scenario.end)));
        let written = written.unwrap_or_default();
        self.playback.known_end().max(written)
    }
}

impl Player {
    /// True if the script has requests, and the run has opened before all of them. A task waits for its reader instead.
    #[must_use]
    pub fn awaits_requests(&self) -> bool {
        let (opening, _) = self.playback.destination();
        !self.scenario().is_interactive()
            && self.first_request().is_some_and(|time| time >= opening)
    }

    /// True if a client sends a request in the run's script.
    #[must_use]
    pub fn has_requests(&self) -> bool {
        self.first_request().is_some()
    }

    fn first_request(&self) -> Option<Time> {
        let mut actions = self.timeline().branch().script().actions.iter();
        actions.find(|timed| timed.action.is_request()).map(|timed| timed.at)
    }

    /// The time at which the run shows its outcome.
    #[must_use]
    pub fn outcome_time(&self) -> Time {
        end_of(&self.playback, self.scenario().end)
    }

    /// True if the first moment shows nothing of the run: it has no note, and is no table of logs without actions.
    #[must_use]
    pub fn starts_empty(&self) -> bool {
        let scenario = self.scenario();
        let has_logs = !self.timeline().world().settings().start.is_empty();
        let is_table = has_logs && scenario.script.actions.is_empty();
        self.timeline().now() == Time::ZERO && scenario.notes.is_empty() && !is_table
    }

    /// The moment that is shown, or that a long seek goes to.
    #[must_use]
    pub fn exact_moment(&self) -> EmbedMoment {
        let (time, record) = self.playback.destination();
        let is_between_events = self.playback.is_seeking() || self.timeline().has_due_step();
        EmbedMoment { time, record: if is_between_events { Some(record) } else { None } }
    }

    /// The time shortly before the first action up to this moment; 0 without one.
    #[must_use]
    pub fn first_action_start(&self) -> Time {
        self.start_after(Time::ZERO)
    }

    /// The same for the actions from `earliest` on, which is the result if there is none.
    pub fn start_after(&self, earliest: Time) -> Time {
        // The actions at time 0 only set the run up.
        let span = earliest.max(Time(1))..=self.exact_moment().time;
        let actions = &self.timeline().branch().script().actions;
        match actions.iter().find(|timed| span.contains(&timed.at)) {
            Some(first) => Time(first.at.0.saturating_sub(LEAD_IN.0)),
            None => earliest,
        }
    }

    /// The time after which the timeline shows nothing, because it would answer an open question.
    pub(crate) fn visible_until(&self) -> Time {
        if self.surroundings.has_lesson { self.playback.seen_until() } else { Time::NEVER }
    }
}

/// The moment that stands for this end. In manual mode, nothing happens after the last step.
fn end_of(run: &Playback, end: Time) -> Time {
    if run.is_manual_at(end) { run.last_moment() } else { end }
}
