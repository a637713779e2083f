//! The part of a run that the current note of a lesson is about.

use playback::{Lesson, Playback};
use sim::{Branch, Mark, Time, Violation, World};

/// The time since the previous note.
#[derive(Clone, Copy, Debug)]
pub(super) struct Step {
    /// The time of the previous note; none at the first.
    after: Option<Time>,
    /// The time of the last note that showed its violations. A note with a question leaves them to the next.
    violations_after: Option<Time>,
    /// True if a question is shown, whose answer a new violation could give away.
    pub(super) is_asking: bool,
    /// True if the note is the first one about the second run.
    pub(super) reveals_second_run: bool,
}

impl Step {
    pub(super) fn of(playback: &Playback, lesson: &Lesson) -> Self {
        let is_past_note = lesson.passage.is_some();
        let earlier_notes = lesson.note_index + usize::from(is_past_note);
        let time_of =
            |position: usize| lesson.scenario.notes.get(position).map(|note| note.moment.at);
        let last_statement =
            (0..earlier_notes).rfind(|position| lesson.question_at(*position).is_none());
        Self {
            after: earlier_notes.checked_sub(1).and_then(time_of),
            violations_after: last_statement.and_then(time_of),
            is_asking: playback.open_question().is_some(),
            reveals_second_run: !is_past_note
                && lesson.first_note_of_second_run() == Some(lesson.note_index),
        }
    }

    /// The step that leads to this time, for a figure, whose reader turns no steps.
    pub(super) fn at(lesson: &Lesson, now: Time) -> Self {
        let mut times = lesson.scenario.notes.iter().map(|note| note.moment.at);
        let after = times.rfind(|at| *at < now);
        Self { after, violations_after: after, is_asking: false, reveals_second_run: false }
    }

    /// All turns of a task, whose first click acts at this very time.
    pub(super) fn since(start: Time) -> Self {
        let after = start.0.checked_sub(1).map(Time);
        Self { after, violations_after: after, is_asking: false, reveals_second_run: false }
    }

    /// The time at which the step begins.
    pub(super) fn start(self) -> Time {
        self.after.unwrap_or(Time::ZERO)
    }

    /// True if something at this past time belongs to the step.
    pub(super) fn contains(self, time: Time) -> bool {
        self.after.is_none_or(|after| after < time)
    }

    /// The latest violation of this step.
    pub(super) fn violation(self, playback: &Playback) -> Option<Violation> {
        let timeline = playback.timeline();
        let &(record, violation) = timeline.world().violations().last()?;
        let is_new = self.is_new(timeline.branch(), record);
        if is_new && !self.is_asking { Some(violation) } else { None }
    }

    /// The first violation of a run, unless it would answer the question.
    pub(super) fn first_violation(self, branch: &Branch, world: &World) -> Option<Violation> {
        let &(record, violation) = world.violations().first()?;
        let is_hidden = self.is_asking && self.is_new(branch, record);
        if is_hidden { None } else { Some(violation) }
    }

    /// True if no earlier note has shown the violation in this record.
    fn is_new(self, branch: &Branch, record: u64) -> bool {
        let markers = branch.history().markers();
        let from_record = &markers[markers.partition_point(|marker| marker.record < record)..];
        let marker = from_record.iter().find(|marker| matches!(marker.mark, Mark::Violation(_)));
        marker.is_some_and(|marker| self.violations_after.is_none_or(|after| after < marker.time))
    }
}
