//! The choices for a moving picture.

use crate::state::choice::{Panel, Tab, Theme};
use playback::Playback;
use sim::{Duration, Time};

/// The choices for a moving picture of a part of the run.
#[derive(Clone, Debug, PartialEq)]
pub struct AnimationOptions {
    /// The first moment.
    pub from: Time,
    /// The last moment.
    pub until: Time,
    /// The factor by which it plays slower than the run.
    pub slowdown: u16,
    /// The panels in it. Why stands for the captions.
    pub panels: Vec<Panel>,
    /// The colours; the system's are those that a reader prefers.
    pub theme: Theme,
}

impl AnimationOptions {
    /// The panels that a moving picture can have.
    pub const PANELS: [Panel; 4] =
        [Panel::Cluster, Panel::Tab(Tab::Logs), Panel::Tab(Tab::Roles), Panel::Tab(Tab::Why)];
    /// The factors to choose from.
    pub const SLOWDOWNS: [u16; 5] = [5, 10, 20, 50, 100];
    /// The step of its ends, in microseconds.
    pub const STEP: u64 = 10_000;
    /// The length of the run in a new one.
    const LENGTH: Duration = Duration::ms(500);

    /// The moments before this one, or the first of the run.
    #[must_use]
    pub(crate) fn before(now: Time) -> Self {
        // Later than now, so that the last event is in it.
        let until = Time(now.0.next_multiple_of(Self::STEP));
        let from = Time(until.0.saturating_sub(Self::LENGTH.0));
        let panels = Self::PANELS.into_iter().filter(|it| *it != Panel::Tab(Tab::Roles)).collect();
        Self { from, until: from + Self::LENGTH, slowdown: 20, panels, theme: Theme::System }
    }

    /// The step of a lesson that is shown: from its first action, or else from the note before. Without a
    /// lesson, the moments before this one.
    pub(crate) fn of(playback: &Playback) -> Self {
        let animation = Self::before(playback.now());
        let lesson = if playback.is_at_note() { playback.lesson() } else { None };
        let begin = lesson.and_then(|lesson| {
            let noted = lesson.scenario.notes.get(lesson.note_index.checked_sub(1)?)?.moment.at;
            let mut actions = lesson.scenario.script.actions.iter().map(|timed| timed.at);
            Some(actions.find(|at| (noted..=playback.now()).contains(at)).unwrap_or(noted))
        });
        let Some(begin) = begin else { return animation };
        let from = Time((begin.0 / Self::STEP).saturating_sub(2) * Self::STEP);
        Self { from, until: Time(playback.now().0.next_multiple_of(Self::STEP)), ..animation }
    }

    /// The same with these ends. One that passes the other takes it along.
    #[must_use]
    pub fn with_ends(mut self, from: Time, until: Time) -> Self {
        const MIN_LENGTH: Duration = Duration::ms(20);
        let is_from = from != self.from;
        (self.from, self.until) = match until <= from + MIN_LENGTH {
            true if is_from => (from, from + MIN_LENGTH),
            true => (Time(until.0.saturating_sub(MIN_LENGTH.0)), until.max(Time(MIN_LENGTH.0))),
            false => (from, until),
        };
        self
    }

    /// The same with this panel, or without it. One is always left.
    #[must_use]
    pub fn switch(mut self, panel: Panel) -> Self {
        if !self.panels.contains(&panel) {
            self.panels.push(panel);
        } else if 1 < self.panels.len() {
            self.panels.retain(|it| *it != panel);
        }
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_picture_of_a_step_begins_before_the_crash_that_it_is_about() {
        let step = playback::OpenRequest::lesson("real-systems", 1).expect("a lesson");
        let animation = AnimationOptions::of(&Playback::open(step).playback);
        assert_eq!((animation.from, animation.until), (Time::ms(3_980), Time::ms(5_300)));
    }

    #[test]
    fn its_ends_never_cross() {
        let animation = AnimationOptions::before(Time::ms(900));
        assert_eq!((animation.from, animation.until), (Time::ms(400), Time::ms(900)));
        let moved = animation.clone().with_ends(Time::ms(1_000), Time::ms(900));
        assert_eq!((moved.from, moved.until), (Time::ms(1_000), Time::ms(1_020)));
        let moved = animation.with_ends(Time::ms(400), Time::ms(100));
        assert_eq!((moved.from, moved.until), (Time::ms(80), Time::ms(100)));
        let first = AnimationOptions::before(Time::ZERO).with_ends(Time::ZERO, Time::ZERO);
        assert!(first.from < first.until);
    }
}
