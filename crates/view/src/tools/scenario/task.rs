//! A task for its author to try. It plays in a store of its own, so neither the run nor its text can change.

use crate::host::task::TaskView;
use crate::stage::Scene;
use crate::stage::details::StageDetails;
use crate::stage::narration::captioned;
use crate::state::embed::Embed;
use crate::state::intent::Intent;
use crate::state::store::{Store, Toolbox};
use scenario::internal::{CHECKED_MOVES, Proof, Solutions};
use scenario::{Failure, Language, say};

/// An operable figure, with the result of its check.
#[derive(Clone, Debug)]
pub struct TaskPreview {
    store: Store,
    /// True if `raft-lab check` would accept the task.
    pub passes: bool,
    /// The verdict, followed by the failures and the remarks of that check.
    pub check: Vec<String>,
    /// The fragment that opens a puzzle, which needs a screen of its own; none for a task with buttons.
    pub puzzle_link: Option<String>,
}

impl TaskPreview {
    /// The preview of a scenario; none unless it is operated by buttons or moves.
    #[must_use]
    pub fn of(text: &str, language: Language) -> Option<Self> {
        let scenario = scenario::parse(text).ok().filter(|it| it.program.is_empty())?;
        let remarks = if scenario.is_puzzle() {
            Proof::of(&scenario, CHECKED_MOVES).iter().map(Proof::remark).collect()
        } else {
            Solutions::of(&scenario)?.remarks()
        };
        let failures = scenario::check(&scenario);

        let passes = failures.is_empty();
        let verdict =
            if passes { say!(language, "task-passes") } else { say!(language, "task-fails") };
        let mut check = vec![verdict.to_owned()];
        check.extend(failures.into_iter().map(|failure| quoted(failure, text)));
        check.extend(remarks);

        let options = (Embed::default(), Vec::new());
        let store = Store::embedded_with("", text, options, language, Toolbox::default());
        let puzzle_link = if scenario.is_puzzle() { store.link().ok() } else { None };
        Some(Self { store, passes, check, puzzle_link })
    }

    /// Passes on a click, or the time that has passed.
    pub fn dispatch(&mut self, intent: Intent) {
        self.store.dispatch(intent);

        // A violation pauses a run, and the preview has no Play button.
        if self.task().playing {
            self.store.player.play();
        }
    }

    /// True while it needs time.
    #[must_use]
    pub fn is_moving(&self) -> bool {
        self.task().playing || self.store.is_on_its_way()
    }

    /// The task and its buttons.
    #[must_use]
    pub fn task(&self) -> TaskView {
        TaskView::of(&self.store).unwrap_or_default()
    }

    /// The picture and its caption; none if the stage has no room for the cluster.
    #[must_use]
    pub fn stage(&self) -> Option<(Scene, StageDetails, String)> {
        let (scene, caption) = captioned(&self.store, self.store.staging.plan?);
        let details = StageDetails::of_figure(&self.store, &scene);
        Some((scene, details, caption))
    }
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
