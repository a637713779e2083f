//! All short sequences of clicks on the buttons of a goal, and those that win.

use crate::judge::attempt::{Attempt, MAX_TURN_RECORDS};
use crate::language::Language;
use crate::model::scenario::Scenario;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The length of the longest sequence that is tried.
const MAX_CLICKS: usize = 4;

/// A mistake in a task or a puzzle that only playing it reveals.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TaskError {
    pub(crate) line: u32,
    pub(crate) expected: String,
    /// The actual behaviour, and a fix.
    pub(crate) found: String,
}

impl TaskError {
    pub(crate) fn new(line: u32, expected: impl Into<String>, found: impl Into<String>) -> Self {
        Self { line, expected: expected.into(), found: found.into() }
    }
}

/// The sequences of clicks that a figure allows.
#[derive(Clone, Debug)]
pub struct Solutions {
    /// The start, then the others by their length.
    attempts: Vec<Attempt>,
    /// True if the goal holds at the start, or after a turn without any action.
    needs_no_click: bool,
}

impl Solutions {
    /// Tries all sequences; none if the scenario is not operated.
    #[must_use]
    pub fn of(scenario: &Scenario) -> Option<Self> {
        let mut idle = Attempt::start(scenario)?;
        let attempts = idle.continuations(MAX_CLICKS);
        idle.play_turn();
        Some(Self { attempts, needs_no_click: idle.won_after.is_some() })
    }

    /// Each winning sequence, with its labels: `"Crash S1", "Write"`.
    pub fn wins(&self) -> impl Iterator<Item = (String, &Attempt)> {
        let wins = self.attempts.iter().filter(|attempt| attempt.won_after.is_some());
        wins.map(|attempt| (labels(attempt), attempt))
    }

    /// The same for each sequence that has not won, starting with that of no clicks.
    pub(crate) fn others(&self) -> impl Iterator<Item = (String, &Attempt)> {
        let others = self.attempts.iter().filter(|attempt| attempt.won_after.is_none());
        others.map(|attempt| (labels(attempt), attempt))
    }

    /// The reason why the task cannot be played as it is meant.
    pub(crate) fn error(&self) -> Option<TaskError> {
        let start = &self.attempts[0];
        if self.attempts.iter().any(|attempt| attempt.is_cut_short) {
            let expected = format!("turns of at most {MAX_TURN_RECORDS} events");
            return Some(TaskError::new(
                start.goal.buttons[0].line.0,
                expected,
                "a longer one; write an earlier end",
            ));
        }
        if self.needs_no_click {
            let found = "that it holds without one; add a when line that only a button makes true";
            return Some(TaskError::new(
                start.goal.lines[0].line.0,
                "a goal that needs a click",
                found,
            ));
        }
        if self.wins().next().is_some() {
            return None;
        }

        let impossible = self.impossible_condition();
        let obstacle = match impossible {
            Some(position) => format!("\"{}\" never holds", start.goal.lines[position].condition),
            None => "its conditions never hold together".into(),
        };
        Some(TaskError::new(
            start.goal.lines[impossible.unwrap_or(0)].line.0,
            format!("the goal to be reached within {MAX_CLICKS} clicks"),
            format!("that {obstacle}; check the when lines, or write a later end for longer turns"),
        ))
    }

    /// The lines of the wrong choices whose sentence no clicks show.
    pub(crate) fn unreachable_choices(&self) -> Vec<u32> {
        let mut lines: Vec<u32> =
            self.attempts[0].goal.wrong_choices.iter().map(|it| it.line.0).collect();
        for shown in self.attempts.iter().filter_map(Attempt::wrong_choice) {
            lines.retain(|line| *line != shown.line.0);
        }
        lines
    }

    /// The shortest sequence that leads to a dead end without a sentence.
    #[must_use]
    pub fn unexplained_dead_end(&self) -> Option<String> {
        let mut unexplained =
            self.others().filter(|(_, it)| !it.clicks.is_empty() && it.wrong_choice().is_none());
        let (clicks, _) = unexplained.find(|(_, attempt)| attempt.is_dead_end())?;
        Some(clicks)
    }

    /// The position of the first condition that no clicks make true.
    fn impossible_condition(&self) -> Option<usize> {
        let mut positions = 0..self.attempts[0].goal.lines.len();
        positions.find(|position| {
            !self.attempts.iter().any(|attempt| attempt.conditions_held[*position])
        })
    }

    /// The number of wins with the shortest one, a dead end without a sentence, and each button that never works.
    #[must_use]
    pub fn summary(&self) -> Vec<String> {
        let mut warnings = Vec::new();
        if let Some((shortest, _)) = self.wins().next() {
            warnings.push(format!(
                "winning sequences of up to {MAX_CLICKS} clicks: {} of {}; the shortest is {shortest}",
                self.wins().count(),
                self.attempts.len() - 1
            ));
            if let Some(clicks) = self.unexplained_dead_end() {
                warnings.push(format!(
                    "{clicks} is a dead end without a sentence; add if and explain lines"
                ));
            }
        }

        for (position, button) in self.attempts[0].goal.buttons.iter().enumerate() {
            if !self.attempts.iter().any(|attempt| attempt.clicks.contains(&position)) {
                warnings
                    .push(format!("line {}: this button never works before a win", button.line.0));
            }
        }
        warnings
    }
}

fn labels(attempt: &Attempt) -> String {
    let mut labels = Vec::new();
    for position in &attempt.clicks {
        labels
            .push(format!("\"{}\"", attempt.goal.buttons[*position].label.read(Language::ENGLISH)));
    }
    labels.join(", ")
}
