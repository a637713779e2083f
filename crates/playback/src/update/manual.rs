//! Moving step by step in manual mode.
//!
//! A step is an action and the disk writes that follow it at the same time. Nothing happens between two steps, so
//! the run rests only at steps and notes.

use crate::playback::Playback;
use crate::state::lesson::is_manual_at;
use sim::Time;

impl Playback {
    /// True if the run is in manual mode at this moment.
    #[must_use]
    pub const fn is_manual(&self) -> bool {
        self.timeline.world().settings().manual
    }

    /// True if the run is in manual mode at this time.
    #[must_use]
    pub fn is_manual_at(&self, time: Time) -> bool {
        is_manual_at(self.timeline.branch().script(), time)
    }

    /// The number of steps since manual mode was switched on; none in automatic mode.
    #[must_use]
    pub fn step_number(&self) -> Option<usize> {
        let since = self.timeline.world().manual_since()?;
        let steps = self.history().manual_steps();
        let done = steps.partition_point(|(_, record)| *record <= self.record());
        Some(done.saturating_sub(
            steps.partition_point(|(at, _)| *at < since || *at == since && Time::ZERO < since),
        ))
    }

    /// The time of the last step or note up to `time`, if the run is in manual mode then.
    pub(crate) fn step_before(&self, time: Time) -> Option<Time> {
        let script = self.timeline.branch().script();
        let actions = &script.actions[..script.actions.partition_point(|it| it.at <= time)];
        is_manual_at(script, time).then(|| {
            let notes = match &self.lesson {
                Some(lesson) if !self.lesson_is_left() => &lesson.scenario.notes[..],
                _ => &[],
            };
            let note = notes.iter().map(|it| it.moment.at).rfind(|at| *at <= time);
            note.max(actions.last().map(|it| it.at)).unwrap_or_default()
        })
    }

    /// Completes the disk writes of the current step.
    pub(crate) fn finish_step(&mut self) {
        if self.is_manual() {
            self.timeline.seek(self.timeline.now());
        }
    }

    /// Goes one step forward, or one record in automatic mode.
    pub(crate) fn step_forward(&mut self) {
        self.finish_step();
        self.timeline.step_forward();
        self.finish_step();
    }

    /// Goes one step back, or one record in automatic mode.
    pub(crate) fn step_back(&mut self) {
        let earlier = self.timeline.now().0.checked_sub(1);
        match earlier.and_then(|time| self.step_before(Time(time))) {
            Some(step) => self.timeline.seek(step),
            None => self.timeline.step_back(),
        }
    }
}
