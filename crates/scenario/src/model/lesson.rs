//! The parts of a lesson beside its notes: questions, goals, and what a list of lessons says of it.

use crate::language::text::Text;
use crate::model::button::{Button, WrongChoice};
use crate::model::comparison::Comparison;
use crate::model::condition::Condition;
use crate::model::expect::SourceLine;
use crate::model::highlight::Highlight;
use crate::model::moment::Moment;
use crate::model::pin::Pin;
use crate::model::puzzle::PuzzleLines;
use alloc::string::String;
use alloc::vec::Vec;
use raft::NodeId;

/// The parts of a lesson beside its notes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonParts {
    /// The subject in a sentence.
    pub about: Text,
    /// The minutes that it takes; 0 if it does not say.
    pub minutes: u32,
    /// The section to read next, such as `§5.4.1`; empty if it names none.
    pub further_reading: String,
    /// The run that is shown beside this one.
    pub comparison: Option<Comparison>,
    /// The questions, ordered by moment, at most one for each.
    pub questions: Vec<Question>,
    /// The tasks, ordered by moment, at most one for each.
    pub goals: Vec<Goal>,
    /// The things that the stage points at, each with the moment of its note.
    pub marks: Vec<(Moment, Highlight)>,
}

/// A question to the reader. The run after its moment answers it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The moment at which play stops for it.
    pub moment: Moment,
    /// The text.
    pub text: Text,
    /// The answers, in the order in which they are shown.
    pub answers: Vec<Answer>,
}

/// A possible answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The answer itself.
    pub choice: Choice,
    /// True if the run shows it to be right.
    pub is_right: bool,
}

/// The kinds of answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Choice {
    /// A server, or the one with a role at the moment of the question.
    Server(NodeId),
    /// A number.
    Number(u64),
    /// Yes.
    Yes,
    /// No.
    No,
    /// A phrase.
    Phrase(Text),
}

/// Something that the reader must bring about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    /// The moment at which it begins.
    pub moment: Moment,
    /// The task.
    pub text: Text,
    /// The conditions, which must hold together.
    pub lines: Vec<GoalLine>,
    /// The reason why it worked, to read afterwards.
    pub explanation: Text,
    /// The buttons with which a reader operates a figure, in order.
    pub buttons: Vec<Button>,
    /// The outcomes of those buttons that have a sentence, apart from the goal.
    pub wrong_choices: Vec<WrongChoice>,
    /// The lines that make it a puzzle.
    pub puzzle: Option<PuzzleLines>,
}

/// One `when` line of a goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalLine {
    /// The line that says it.
    pub line: SourceLine,
    /// The fact.
    pub condition: Condition,
}

impl Goal {
    /// A goal at this moment, without a text or a condition yet.
    #[must_use]
    pub fn at(moment: Moment) -> Self {
        Self {
            moment,
            text: Text::default(),
            lines: Vec::new(),
            explanation: Text::default(),
            buttons: Vec::new(),
            wrong_choices: Vec::new(),
            puzzle: None,
        }
    }

    /// The facts that must hold together.
    pub fn conditions(&self) -> impl Iterator<Item = &Condition> + Clone {
        self.lines.iter().map(|condition| &condition.condition)
    }
}

impl LessonParts {
    /// The question at exactly this moment.
    #[must_use]
    pub fn question_at(&self, moment: Moment) -> Option<&Question> {
        self.questions.iter().find(|question| question.moment == moment)
    }

    /// The task at exactly this moment.
    #[must_use]
    pub fn goal_at(&self, moment: Moment) -> Option<&Goal> {
        self.goals.iter().find(|goal| goal.moment == moment)
    }

    /// The marks at exactly this moment.
    pub fn marks_at(&self, moment: Moment) -> impl Iterator<Item = &Highlight> {
        self.marks.iter().filter(move |(at, _)| *at == moment).map(|(_, marked)| marked)
    }

    /// The buttons of the goal, in order.
    pub fn buttons(&self) -> impl Iterator<Item = &Button> {
        self.goals.iter().flat_map(|goal| &goal.buttons)
    }

    /// The lines that make the goal a puzzle.
    pub(crate) fn puzzle(&self) -> Option<&PuzzleLines> {
        self.goals.iter().find_map(|goal| goal.puzzle.as_ref())
    }

    /// True if any note has this mark.
    #[must_use]
    pub fn has_mark(&self, mark: &Highlight) -> bool {
        self.marks.iter().any(|(_, it)| it == mark)
    }

    /// True if the note at this moment is about the second run. None if the lesson leaves the choice to its reader.
    #[must_use]
    pub fn is_second_run_at(&self, moment: Moment) -> Option<bool> {
        if self.comparison.is_none() || !self.has_mark(&Highlight::SecondRun) {
            return None;
        }
        let last_choice = self.marks.iter().rfind(|(at, it)| {
            *at <= moment && matches!(it, Highlight::FirstRun | Highlight::SecondRun)
        });
        Some(matches!(last_choice, Some((_, Highlight::SecondRun))))
    }

    /// The pins of the last `pin` line up to this moment, with the moment of that line.
    #[must_use]
    pub fn pins_at(&self, moment: Moment) -> Option<(Moment, Vec<Pin>)> {
        let is_pin =
            |(at, it): &&(Moment, Highlight)| *at <= moment && matches!(it, Highlight::Pin(_));
        let (last, _) = self.marks.iter().rfind(is_pin)?;
        let pin = |it: &Highlight| if let Highlight::Pin(pin) = it { *pin } else { None };
        Some((*last, self.marks_at(*last).filter_map(pin).collect()))
    }

    /// True if there is nothing of it.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}
