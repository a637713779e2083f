//! The question and the goal of a lesson.

use crate::state::player::Player;
use crate::text::words::Language;
use playback::Lesson;
use raft::NodeId;
use scenario::typography::comma;
use scenario::{Choice, progress, text};

/// A question with its answers.
#[derive(Clone, Debug, PartialEq)]
pub struct QuestionView {
    /// The text; empty below the note that explains the answer.
    pub text: String,
    /// The answers, in the order of their keys.
    pub answers: Vec<AnswerView>,
    /// True if it waits for an answer.
    pub is_open: bool,
}

/// An answer.
#[derive(Clone, Debug, PartialEq)]
pub struct AnswerView {
    /// The answer in words.
    pub label: String,
    /// The server, if it is one.
    pub server: Option<NodeId>,
    /// True if it is right and the run has shown that.
    pub is_right: bool,
    /// True if the reader gave this answer.
    pub is_yours: bool,
}

/// The task of a lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct GoalView {
    /// The task.
    pub text: String,
    /// The facts that must hold together.
    pub conditions: Vec<ConditionView>,
    /// The number of faults that the reader has caused so far.
    pub faults: usize,
    /// The reason why it worked, once all facts held together.
    pub explanation: Option<String>,
}

/// A fact that must hold.
#[derive(Clone, Debug, PartialEq)]
pub struct ConditionView {
    /// The fact.
    pub text: String,
    /// True if it holds.
    pub is_reached: bool,
    /// The state in a few words; may be empty.
    pub state: String,
}

impl QuestionView {
    /// The question of the open lesson's current note, or the one that the note answers.
    pub(crate) fn current(player: &Player) -> Option<Self> {
        let lesson = player.playback.lesson().filter(|lesson| !lesson.is_closed)?;
        Self::of(player, lesson)
    }

    /// The question of the current note, or else the answered one of the note before.
    pub(crate) fn of(player: &Player, lesson: &Lesson) -> Option<Self> {
        let here =
            lesson.question_at(lesson.note_index).map(|question| (lesson.note_index, question));
        let before = || {
            // A goal has the place of the answers.
            if lesson.goal().is_some() {
                return None;
            }
            let position = lesson.note_index.checked_sub(1)?;
            lesson.answers.get(&position)?;
            lesson.question_at(position).map(|question| (position, question))
        };
        let (position, question) = here.or_else(before)?;
        let answered = lesson.answers.get(&position);
        let is_here = position == lesson.note_index;
        // While the run is in flight to the explanation, it has not shown who was right.
        let is_shown = answered.is_some() && !(is_here && lesson.passage.is_some());
        let language = player.language;
        let choices = match answered {
            Some(answered) => answered.choices.clone(),
            None => player.playback.answers_now(question),
        };
        let answer = |(at, choice): (usize, &Choice)| AnswerView {
            label: label(choice, language),
            server: if let Choice::Server(id) = choice { Some(*id) } else { None },
            is_right: is_shown && question.answers.get(at).is_some_and(|answer| answer.is_right),
            is_yours: answered.is_some_and(|answered| answered.chosen == at),
        };
        Some(Self {
            text: if is_here { question.text.read(language).to_owned() } else { String::new() },
            answers: choices.iter().enumerate().map(answer).collect(),
            is_open: is_here && player.playback.open_question().is_some(),
        })
    }

    /// The answer that a key with this number gives: the server, or the place in the list.
    #[must_use]
    pub(crate) fn key_msg(&self, number: u8) -> Option<usize> {
        if !self.is_open {
            return None;
        }
        if self.answers.iter().any(|answer| answer.server.is_some()) {
            let is_it = |id: NodeId| id.number() == number;
            return self.answers.iter().position(|answer| answer.server.is_some_and(is_it));
        }
        let position = usize::from(number).checked_sub(1)?;
        (position < self.answers.len()).then_some(position)
    }

    /// The place of this server among the answers, while they wait.
    #[must_use]
    pub(crate) fn of_server(&self, id: NodeId) -> Option<usize> {
        let place = self.answers.iter().position(|answer| answer.server == Some(id));
        if self.is_open { place } else { None }
    }
}

/// The verdict on the answer to the note before. None unless this note has a question or a goal, because any other
/// shows the answers themselves.
pub(super) fn verdict(lesson: &Lesson, language: Language) -> Option<String> {
    if lesson.question_at(lesson.note_index).is_none() && lesson.goal().is_none() {
        return None;
    }

    let position = lesson.note_index.checked_sub(1)?;
    let given = lesson.answers.get(&position)?;
    let yours = label(given.choices.get(given.chosen)?, language);
    if is_answered_right(lesson, position) {
        return Some(text!(language, "verdict-right", answer = yours));
    }

    let answers = lesson.question_at(position)?.answers.iter().zip(&given.choices);
    let right: Vec<String> =
        answers.filter(|(it, _)| it.is_right).map(|(_, choice)| label(choice, language)).collect();
    Some(text!(language, "verdict-wrong", answer = yours, right = right.join(comma(language))))
}

/// The right answers among all questions; none if the reader has answered nothing.
pub(super) fn score(lesson: &Lesson, language: Language) -> Option<String> {
    if lesson.answers.is_empty() {
        return None;
    }

    let right = lesson.answers.keys().filter(|it| is_answered_right(lesson, **it)).count();
    let count = lesson.scenario.lesson.questions.len();
    Some(text!(language, "lesson-score", right = right, count = count))
}

fn is_answered_right(lesson: &Lesson, position: usize) -> bool {
    let Some(given) = lesson.answers.get(&position) else { return false };
    let answer = lesson.question_at(position).and_then(|it| it.answers.get(given.chosen));
    answer.is_some_and(|answer| answer.is_right)
}

fn label(choice: &Choice, language: Language) -> String {
    match choice {
        Choice::Server(id) => scenario::server_name(*id, language),
        Choice::Number(number) => number.to_string(),
        Choice::Yes => text!(language, "yes").to_owned(),
        Choice::No => text!(language, "no").to_owned(),
        Choice::Phrase(text) => text.read(language).to_owned(),
    }
}

impl GoalView {
    pub(crate) fn of(player: &Player, lesson: &Lesson) -> Option<Self> {
        let goal = lesson.goal()?;
        let language = player.language;
        let condition = |condition: &scenario::Condition| {
            let state = progress(condition, player.timeline().world(), language);
            let is_reached = state.is_reached || lesson.goal_faults.is_some();
            ConditionView { text: condition.text(language), is_reached, state: state.state }
        };
        Some(Self {
            text: goal.text.read(language).to_owned(),
            conditions: goal.conditions().map(condition).collect(),
            faults: lesson.goal_faults.unwrap_or_else(|| player.playback.faults_since(goal)),
            explanation: lesson.goal_faults.map(|_| goal.explanation.read(language).to_owned()),
        })
    }
}
