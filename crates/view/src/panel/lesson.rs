//! The panel with the open lesson. The stage shows the same values.

use crate::frame::LessonView;
use crate::state::store::Store;
use crate::state::user_code::exercise_after;
use crate::tools::find::question::state::FIGURE_8;
use playback::Lesson;
use scenario::{Language, Word};

/// The current note of a lesson, and the offers around it.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonPanel {
    /// The note, with its question or its goal.
    pub view: LessonView,
    /// The words of Raft that the lesson uses here for the first time.
    pub words: Vec<Word>,
    /// The address of the exercise that comes after it.
    pub exercise: Option<String>,
    /// True if the stage can show it.
    pub fits_stage: bool,
    /// True if it is presented in the lab.
    pub is_presented: bool,
    /// True if its last note offers to edit the logs from which it starts.
    pub offers_log_editor: bool,
    /// True if its last note offers the questions about Figure 8.
    pub asks_figure_8: bool,
}

impl LessonPanel {
    /// The open lesson, if there is one.
    #[must_use]
    pub fn of(store: &Store) -> Option<Self> {
        let lesson = store.play.lesson()?;
        let is_embedded = store.embedded.is_some();
        let has_initial_logs = !store.timeline().world().settings().start.is_empty();
        Some(Self {
            view: LessonView::of(store)?,
            words: new_words(lesson, store.language),
            exercise: lesson.name.and_then(exercise_after),
            fits_stage: store.fits_stage(),
            is_presented: store.staging.presents_lab,
            offers_log_editor: has_initial_logs && !is_embedded,
            asks_figure_8: lesson.name == Some(FIGURE_8) && !is_embedded,
        })
    }
}

/// The words of Raft that the current note uses, and no earlier one.
pub(crate) fn new_words(lesson: &Lesson, language: Language) -> Vec<Word> {
    let notes = lesson.scenario.notes.iter().take(lesson.place + 1);
    let texts: Vec<&str> = notes.map(|note| note.text.read(language)).collect();
    texts.split_last().map_or(Vec::new(), |(text, before)| Word::first_said(text, before, language))
}
