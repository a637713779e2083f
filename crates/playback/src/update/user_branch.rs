//! The run that the user made: of two runs side by side, the one without the difference.

use crate::playback::Playback;
use crate::state::lesson::Lesson;
use scenario::{LessonParts, Scenario};
use sim::{Branch, BranchId, World};
use std::borrow::Cow;

impl Playback {
    /// The branch that the user made.
    pub(crate) fn user_branch(&self) -> BranchId {
        let pair = self.pair.as_ref().and_then(|pair| pair.branches(&self.timeline));
        pair.map_or(self.timeline.current(), |[own, _]| own)
    }

    /// The branch that the user made, and its world.
    pub(crate) fn user_run(&self) -> (&Branch, &World) {
        let compared = self.timeline.compared().filter(|(id, _)| *id == self.user_branch());
        let own =
            compared.and_then(|(id, world)| Some((self.timeline.branches().get(id.0)?, world)));
        own.unwrap_or((self.timeline.branch(), self.timeline.world()))
    }

    /// The lesson as links and texts hold it.
    pub(crate) fn shared_lesson(&self) -> Option<Cow<'_, Lesson>> {
        self.on_user_branch(self.compared_lesson()?)
    }

    /// A lesson with only the notes about the user's branch. A built-in one stays whole, because its name brings its
    /// own run along.
    pub(crate) fn on_user_branch<'a>(&self, lesson: Cow<'a, Lesson>) -> Option<Cow<'a, Lesson>> {
        if lesson.name.is_some() || !self.lesson_is_left() || self.lesson.is_none() {
            return Some(lesson);
        }
        let home = self.timeline.branches().get(self.lesson_branch.0)?;
        lesson.about(home.script(), self.user_run().0.script()).map(Cow::Owned)
    }

    /// The open lesson. With a second run beside it that it did not begin with, it is a scenario of the reader's
    /// own, which names that run.
    fn compared_lesson(&self) -> Option<Cow<'_, Lesson>> {
        let comparison = self.pair.as_ref().map(|pair| pair.comparison);
        let is_its = |lesson: &&Lesson| {
            comparison.is_none() || lesson.scenario.lesson.comparison == comparison
        };
        if let Some(lesson) = self.lesson.as_ref().filter(is_its) {
            return Some(Cow::Borrowed(lesson));
        }
        let mut lesson = match &self.lesson {
            Some(lesson) => Lesson { name: None, ..lesson.clone() },
            None => {
                let teaching = LessonParts { comparison, ..LessonParts::default() };
                let mut scenario = Scenario { lesson: teaching, ..Scenario::default() };
                scenario.end = scenario.default_end();
                Lesson::of(scenario, 0)?
            }
        };
        lesson.scenario.lesson.comparison = comparison;
        Some(Cow::Owned(lesson))
    }
}
