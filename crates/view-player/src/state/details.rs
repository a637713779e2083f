//! The details that the stage shows for a lesson. A `mark` line decides; without one, the words of the
//! lesson do.
//!
//! Invariant: no other module searches a lesson for glossary words to decide what the stage draws.

use playback::Lesson;
use scenario::{
    Choice, Claim, GlossaryTerm, Highlight, Language, Pin, Scenario, StageDetail, Text, Variable,
    text,
};
use sim::Action;

/// The details of one note.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct NoteDetails {
    pub(crate) has_store: bool,
    pub(crate) has_reply: bool,
    /// True if the numbers among the answers are indexes, which can be clicked beside the logs.
    pub(crate) has_index_answers: bool,
    /// True if the size of a majority could give an answer away.
    pub(crate) hides_majority: bool,
}

impl NoteDetails {
    /// The details of a lesson's note at this position. `is_asking` is true while its question is shown.
    pub(crate) fn of(
        lesson: &Lesson,
        position: usize,
        is_asking: bool,
        language: Language,
    ) -> Self {
        let Some(note) = lesson.scenario.notes.get(position) else { return Self::default() };
        let marked = |detail| choice(lesson.scenario.lesson.marks_at(note.moment), detail);

        // A timeout also "applies" to a server, so the note must name something that is applied.
        let text = note.text.read(language);
        let names_entry = text.contains('=')
            || text.contains("lastApplied")
            || uses(text, &["entry", "committed", "store", "index"], language);
        let is_statement = !is_asking && lesson.scenario.lesson.goal_at(note.moment).is_none();
        let is_about_applying = is_statement && names_entry && uses(text, &["applied"], language);
        let is_about_client = text.to_ascii_lowercase().contains(text!(language, "stage-client"));

        let question = if is_asking { numeric_question(lesson, position) } else { None };
        let asks_for_index =
            question.is_some_and(|it| uses(it.read(language), &["index"], language));
        let has_index_answers = marked(StageDetail::IndexAnswers).unwrap_or(asks_for_index);

        let later = position + 1..lesson.scenario.notes.len();
        let asks_for_votes_later = later
            .filter_map(|position| numeric_question(lesson, position))
            .any(|it| mentions(it, &["vote"]));
        let may_be_answer = asks_for_votes_later || question.is_some() && !has_index_answers;

        Self {
            has_store: marked(StageDetail::Store).unwrap_or(is_about_applying),
            has_reply: marked(StageDetail::Reply).unwrap_or(is_about_client),
            has_index_answers,
            hides_majority: !marked(StageDetail::Majority).unwrap_or(!may_be_answer),
        }
    }
}

/// True if the logs have indexes, terms and no-ops.
pub(crate) fn has_indexes(lesson: &Scenario) -> bool {
    let mut marks = lesson.lesson.marks.iter().map(|(_, mark)| mark);
    if let Some(is_shown) = choice(marks.clone(), StageDetail::Indexes) {
        return is_shown;
    }

    // The sentence about a violation names an index.
    let is_violated = lesson.expectations.iter().any(|it| matches!(it.claim, Claim::Violates(..)));

    // A configuration entry is hidden with the no-ops, and a pinned index counts both.
    let scripted = lesson.script.actions.iter().map(|timed| &timed.action);
    let mut actions = scripted.chain(lesson.lesson.buttons().flat_map(|button| &button.actions));
    let changes_members = actions.any(|action| matches!(action, Action::Member(_)));
    let pins_index = marks.clone().any(is_pinned_index);

    is_violated
        || changes_members
        || pins_index
        || !lesson.script.settings.start.is_empty()
        || marks.any(|it| {
            matches!(
                it,
                Highlight::Indexes
                    | Highlight::Entry(..)
                    | Highlight::NextIndex(_)
                    | Highlight::Show(StageDetail::IndexAnswers)
            )
        })
        || lesson.notes.iter().any(|it| mentions(&it.text, &["index", "noop", "joint", "snapshot"]))
}

const fn is_pinned_index(mark: &Highlight) -> bool {
    matches!(
        mark,
        Highlight::Pin(Some(Pin::Variable(
            Variable::CommitIndex
                | Variable::LastApplied
                | Variable::LastLogIndex
                | Variable::NextIndex
                | Variable::MatchIndex
        )))
    )
}

/// True if candidates get a lane, even if no note stops on one.
pub(crate) fn has_candidate_lane(lesson: &Scenario) -> bool {
    let marks = lesson.lesson.marks.iter().map(|(_, mark)| mark);
    choice(marks, StageDetail::Candidates)
        .unwrap_or_else(|| lesson.notes.iter().any(|it| mentions(&it.text, &["vote", "candidate"])))
}

/// The author's choice among these marks: true to show the detail. The last one counts.
fn choice<'a>(marks: impl Iterator<Item = &'a Highlight>, detail: StageDetail) -> Option<bool> {
    let last = marks
        .filter(|it| **it == Highlight::Show(detail) || **it == Highlight::Hide(detail))
        .last()?;
    Some(*last == Highlight::Show(detail))
}

/// The question at this note, if a number is among its answers.
fn numeric_question(lesson: &Lesson, position: usize) -> Option<&Text> {
    let question = lesson.question_at(position)?;
    let has_number = question.answers.iter().any(|it| matches!(it.choice, Choice::Number(_)));
    if has_number { Some(&question.text) } else { None }
}

/// True if a text uses one of these words of the glossary, in any language.
fn mentions(text: &Text, words: &[&str]) -> bool {
    Language::ALL.iter().any(|language| uses(text.read(*language), words, *language))
}

fn uses(text: &str, words: &[&str], language: Language) -> bool {
    words
        .iter()
        .filter_map(|id| GlossaryTerm::named(id))
        .any(|word| word.find(text, language).is_some())
}
