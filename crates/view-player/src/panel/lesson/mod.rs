//! The panel with the open lesson. The stage shows the same values.

pub(crate) mod question;

use crate::state::player::Player;
use crate::state::user_code::exercise_after;
use playback::Lesson;
use question::{GoalView, QuestionView};
use scenario::{GlossaryTerm, Language};

/// The lesson on Figure 8.
pub const FIGURE_8: &str = "old-entry";

/// The current note of a lesson, and the offers around it.
#[derive(Clone, Debug, PartialEq)]
pub struct LessonPanel {
    /// The number of the note, from 1.
    pub note_number: usize,
    /// Of how many.
    pub of: usize,
    /// The title of the lesson.
    pub title: String,
    /// The text of the note; empty where only a question or a goal stands.
    pub note: String,
    /// The question of this note, or the one that it answers.
    pub question: Option<QuestionView>,
    /// The verdict on the answer before, if this note has a question or a task in its place.
    pub verdict: Option<String>,
    /// The number of right answers, at the last note of a lesson in which the reader has given any.
    pub score: Option<String>,
    /// True for the user's own notes, without a question or a task.
    pub has_only_notes: bool,
    /// The task of this note.
    pub goal: Option<GoalView>,
    /// The section to read next, at the last note; may be empty.
    pub section: String,
    /// True if the run is playing to the next note, so that this one is out of date.
    pub is_advancing: bool,
    /// The lesson after this one, at the last note.
    pub next_lesson: Option<&'static str>,
    /// True if this is the last note.
    pub is_last: bool,
    /// True if the reader acted, and so left the lesson's run. They can return to it. During a task
    /// the reader is meant to act.
    pub has_diverged: bool,
    /// The words of Raft that the lesson uses here for the first time.
    pub words: Vec<GlossaryTerm>,
    /// The address of the exercise that comes after it.
    pub exercise: Option<String>,
    /// True if the stage can show it.
    pub fits_stage: bool,
    /// True if it is presented in the lab.
    pub is_presented: bool,
    /// True if its last note offers to edit the logs from which it starts.
    pub offers_log_editor: bool,
    /// True if its last note offers the questions about Figure 8.
    pub offers_figure_8: bool,
}

impl LessonPanel {
    /// The open lesson, if there is one.
    #[must_use]
    pub fn of(player: &Player) -> Option<Self> {
        let lesson = player.playback.lesson().filter(|lesson| !lesson.is_closed)?;
        let notes = &lesson.scenario.notes;
        let note = notes.get(lesson.note_index)?;
        let is_last = lesson.note_index + 1 == notes.len();
        let goal = GoalView::of(player, lesson);
        let section =
            if is_last { lesson.scenario.lesson.further_reading.clone() } else { String::new() };
        let mut title = lesson.scenario.title.read(player.language);
        if title.is_empty() && player.stage.is_walkthrough() {
            title = scenario::text!(player.language, "watch-title");
        }

        let parts = &lesson.scenario.lesson;
        Some(Self {
            note_number: lesson.note_index + 1,
            of: notes.len(),
            title: title.to_owned(),
            note: note.text.read(player.language).to_owned(),
            question: QuestionView::of(player, lesson),
            verdict: question::verdict(lesson, player.language),
            score: if is_last { question::score(lesson, player.language) } else { None },
            has_only_notes: lesson.name.is_none()
                && parts.questions.is_empty()
                && parts.goals.is_empty(),
            has_diverged: goal.is_none() && player.playback.lesson_is_left(),
            goal,
            section,
            is_advancing: lesson.passage.is_some(),
            is_last,
            next_lesson: lesson.next_name(),
            words: new_words(lesson, player.language),
            exercise: lesson.name.and_then(exercise_after),
            fits_stage: false,
            is_presented: false,
            offers_log_editor: false,
            offers_figure_8: false,
        })
    }

    /// The same with the buttons that lead to other screens and tools.
    #[must_use]
    pub fn with_ways_out(self, player: &Player) -> Self {
        Self {
            fits_stage: player.fits_stage(),
            offers_log_editor: !player.timeline().world().settings().start.is_empty(),
            offers_figure_8: player.playback.lesson().is_some_and(|it| it.name == Some(FIGURE_8)),
            ..self
        }
    }
}

/// The words of Raft that the current note uses, and no earlier one.
pub(crate) fn new_words(lesson: &Lesson, language: Language) -> Vec<GlossaryTerm> {
    let notes = lesson.scenario.notes.iter().take(lesson.note_index + 1);
    let texts: Vec<&str> = notes.map(|note| note.text.read(language)).collect();
    texts
        .split_last()
        .map_or(Vec::new(), |(text, before)| GlossaryTerm::first_used(text, before, language))
}
