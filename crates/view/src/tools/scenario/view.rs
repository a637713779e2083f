//! The scenario tool: the text of the run, and the results of its expectations.

use crate::tools::scenario::state::ScenarioState;
use scenario::typography::join;
use scenario::{ParseError, Verdict, text};
use sim::Time;
use view_player::Player;
use view_player::words::Language;

/// The scenario as text.
#[derive(Clone, Debug, PartialEq)]
pub struct ScenarioView {
    /// The scenario, as it was typed or as the run gives it.
    pub text: String,
    /// True if it is a draft.
    pub is_draft: bool,
    /// The mistakes, in the order of their lines.
    pub errors: Vec<ErrorView>,
    /// The number of expectations that hold, failed and wait, and their total.
    pub summary: String,
    /// The state of each expectation, failed ones first.
    pub verdicts: Vec<VerdictView>,
    /// True if the current run is the one that the text describes.
    pub is_current: bool,
    /// True if the run has changes that the text lacks.
    pub is_outdated: bool,
    /// True if it has notes, and so can be presented.
    pub is_lesson: bool,
    /// True if an earlier draft can be restored.
    pub has_old_draft: bool,
    /// The doubts about actions and the failed expectations, each with its line.
    pub warnings: Vec<(u32, String)>,
}

/// Something that is wrong with a scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct ErrorView {
    /// The line, from 1.
    pub line: u32,
    /// The column, from 1.
    pub column: u32,
    /// The mistake in a sentence.
    pub message: String,
    /// A guess at the intended text.
    pub hint: Option<String>,
    /// The correction that a click applies: `Write 1.5s`.
    pub correction: Option<String>,
}

/// The state of one expectation.
#[derive(Clone, Debug, PartialEq)]
pub struct VerdictView {
    /// The expectation.
    pub expected: String,
    /// The state at this moment.
    pub state: State,
    /// The time at which it is or will be decided.
    pub at: Time,
    /// The expectation in words, with the actual state if it failed.
    pub text: String,
}

/// The state of an expectation at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// The expectation is not decided yet.
    Pending,
    /// The expectation was met.
    Passed,
    /// The expectation was not met.
    Failed,
}

impl ScenarioView {
    pub(crate) fn of(state: &ScenarioState, player: &Player) -> Self {
        let language = player.language;
        let draft = state.draft.as_ref();
        let judged = state.verdicts.as_ref();
        let run = || judged.map(|judged| judged.text.clone()).unwrap_or_default();
        let errors = draft.map_or(&[][..], |draft| &draft.errors);
        let errors = errors.iter().map(|error| error_view(error, language)).collect();
        let verdicts = judged.map_or(&[][..], |judged| &judged.verdicts);
        let verdicts = verdicts.iter().map(|verdict| view(player, verdict));
        let (mut verdicts, others): (Vec<_>, Vec<_>) =
            verdicts.partition(|verdict| verdict.state == State::Failed);
        verdicts.extend(others);
        let count = |state| verdicts.iter().filter(|it| it.state == state).count();
        let holds = count(State::Passed);
        let failed = count(State::Failed);
        let waits = count(State::Pending);
        let mut tally =
            text!(language, "verdict-tally", holds = holds, failed = failed, waits = waits);
        if draft.is_some_and(|it| !it.is_applied) {
            tally = join([&tally, text!(language, "verdict-stale")]);
        }

        let is_current = draft.is_none_or(|it| it.is_applied);
        let warnings = if is_current { judged.map(|it| it.warnings.clone()) } else { None };
        let has_notes = player.playback.lesson().is_some_and(|it| !it.scenario.notes.is_empty());
        Self {
            text: draft.map_or_else(run, |draft| draft.text.clone()),
            is_draft: draft.is_some(),
            errors,
            summary: tally,
            verdicts,
            is_current,
            is_outdated: draft.is_some_and(|it| it.is_outdated),
            is_lesson: has_notes,
            has_old_draft: !state.old_drafts.is_empty(),
            warnings: warnings.unwrap_or_default(),
        }
    }
}

fn error_view(error: &ParseError, language: Language) -> ErrorView {
    let correction = error.correction().map(|it| match it.replacement.trim() {
        "" => text!(language, "correct-delete").to_owned(),
        with => text!(language, "correct", with = with.replace('\n', " ⏎ ")),
    });
    // The text of the button needs no second line.
    let hint = if correction.is_none() { error.hint(language) } else { None };
    ErrorView {
        line: error.line,
        column: error.column,
        message: error.text(language),
        hint,
        correction,
    }
}

fn view(player: &Player, verdict: &Verdict) -> VerdictView {
    let language = player.language;
    let at = verdict.at;
    let (state, text) = match &verdict.found {
        _ if player.timeline().now() < at => {
            (State::Pending, text!(language, "verdict-waits", at = at))
        }
        None => (State::Passed, text!(language, "verdict-holds").to_owned()),
        Some(found) => (State::Failed, text!(language, "verdict-failed", at = at, found = found)),
    };
    VerdictView { expected: verdict.expected.clone(), state, at, text }
}
