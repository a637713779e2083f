//! The check of a task or a puzzle, for its author.

use scenario::{CHECKED_MOVES, Failure, Language, Solutions, SolvedLevel, text};
use view_figure::Figure;
use view_figure::embed::EmbedOptions;
use view_player::PlayerTools;

/// The result of a task's check.
#[derive(Clone, Debug)]
pub struct TaskPreview {
    /// True if `raft-lab check` would accept the task.
    pub passes: bool,
    /// The verdict, followed by the failures and the warnings of that check.
    pub check: Vec<String>,
    /// The fragment that opens a puzzle, which needs a screen of its own; none for a task with buttons.
    pub puzzle_link: Option<String>,
}

impl TaskPreview {
    /// The preview of a scenario; none unless it is operated by buttons or moves.
    #[must_use]
    pub fn of(text: &str, language: Language) -> Option<Self> {
        let scenario = scenario::parse(text).ok().filter(|it| it.program.is_empty())?;
        let warnings = if scenario.is_puzzle() {
            SolvedLevel::of(&scenario, CHECKED_MOVES).iter().map(SolvedLevel::summary).collect()
        } else {
            Solutions::of(&scenario)?.summary()
        };
        let failures = scenario::check(&scenario);

        let passes = failures.is_empty();
        let verdict =
            if passes { text!(language, "task-passes") } else { text!(language, "task-fails") };
        let mut check = vec![verdict.to_owned()];
        check.extend(failures.into_iter().map(|failure| quoted(failure, text)));
        check.extend(warnings);

        let puzzle_link = if scenario.is_puzzle() { link(text, language) } else { None };
        Some(Self { passes, check, puzzle_link })
    }
}

fn link(text: &str, language: Language) -> Option<String> {
    let options = (EmbedOptions::default(), Vec::new());
    Figure::open_with("", text, options, language, PlayerTools::default()).player().link().ok()
}

/// A failure with the text of its line. Share reformats the scenario, so a number would differ from the editor's.
fn quoted(failure: Failure, text: &str) -> String {
    let line = (1..).zip(text.lines()).find(|(number, _)| *number == failure.line);
    let sentence = Failure { line: 0, ..failure };
    match line {
        Some((_, line)) => format!("“{}”: {sentence}", line.trim()),
        None => sentence.to_string(),
    }
}
