//! The open lesson.

use super::question::{GoalView, QuestionView};
use crate::state::store::Store;

/// The open lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonView {
    /// The number of the note, from 1.
    pub place: usize,
    /// Of how many.
    pub of: usize,
    /// The title of the lesson.
    pub title: String,
    /// The text of the note; empty where only a question or a goal stands.
    pub note: String,
    /// The question of this note, or the one that it answers.
    pub question: Option<QuestionView>,
    /// The task of this note.
    pub goal: Option<GoalView>,
    /// The section to read next, at the last note; may be empty.
    pub section: String,
    /// True if the run is playing to the next note, so that this one is out of date.
    pub is_passing: bool,
    /// The lesson after this one, at the last note.
    pub next_lesson: Option<&'static str>,
    /// True if this is the last note.
    pub is_last: bool,
    /// True if the reader acted, and so left the lesson's run. They can return to it. During a task
    /// the reader is meant to act.
    pub is_left: bool,
}

impl LessonView {
    pub(crate) fn of(store: &Store) -> Option<Self> {
        let lesson = store.play.lesson().filter(|lesson| !lesson.is_closed)?;
        let notes = &lesson.scenario.notes;
        let note = notes.get(lesson.place)?;
        let is_last = lesson.place + 1 == notes.len();
        let goal = GoalView::of(store, lesson);
        let section =
            if is_last { lesson.scenario.teaching.section.clone() } else { String::new() };
        let mut title = lesson.scenario.title.read(store.language);
        if title.is_empty() && store.story.pace.is_some() {
            title = scenario::say!(store.language, "watch-title");
        }
        Some(Self {
            place: lesson.place + 1,
            of: notes.len(),
            title: title.to_owned(),
            note: note.text.read(store.language).to_owned(),
            question: QuestionView::of(store, lesson),
            is_left: goal.is_none() && store.play.lesson_is_left(),
            goal,
            section,
            is_passing: lesson.passage.is_some(),
            is_last,
            next_lesson: lesson.following(),
        })
    }
}
