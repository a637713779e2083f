//! The text in the scenario editor.

use scenario::{Change, Language, Scenario};
use scenario::{ParseError, Verdict};
use sim::BranchId;
use sim::Setting;
use view_player::{CHANGES, MsgClass, OPENS, RUN};

#[derive(Clone, Debug, Default)]
pub(crate) struct ScenarioState {
    /// The scenario that is being edited, if it differs from the run.
    pub(crate) draft: Option<Draft>,
    /// The text that the user wrote for this run, with its comments.
    pub(crate) user_text: Option<String>,
    /// The results of the expectations.
    pub(crate) verdicts: Option<Verdicts>,
    /// The drafts that were replaced before they were run, the latest last.
    pub(crate) old_drafts: Vec<String>,
}

impl ScenarioState {
    /// The state beside another run, which keeps only the old drafts.
    pub(crate) fn for_another_run(self) -> Self {
        Self { old_drafts: self.old_drafts, ..Self::default() }
    }

    /// The text of a scenario of this run: as the user wrote it if it is still the same, or else with their comments.
    pub(crate) fn text_of(&self, scenario: &Scenario) -> String {
        let printed = scenario::print(scenario);
        let Some(written) = &self.user_text else { return printed };

        let is_same = |text: &str| {
            scenario::parse(text)
                .is_ok_and(|own| scenario::print(&Scenario { end: scenario.end, ..own }) == printed)
        };
        if is_same(written) {
            return written.clone();
        }

        // The text of a stored run does not say that it lacks the later corrections.
        if let Ok(own) = scenario::parse(written)
            && let Some(header) = written.lines().find(|line| line.starts_with("raft-scenario"))
        {
            let mut lines = header.to_owned();
            for setting in Setting::corrections() {
                let stored = setting.get(&scenario.script.settings);
                if stored != setting.get(&own.script.settings) {
                    lines += &format!("\n{}", Change::Setting(setting, stored));
                }
            }

            let uncorrected = written.replacen(header, &lines, 1);
            if is_same(&uncorrected) {
                return uncorrected;
            }
        }
        scenario::with_comments(&printed, written)
    }

    /// Keeps an earlier draft, unless the editor or the run still has it, or nobody has written it. True if it did.
    pub(crate) fn keep_draft(&mut self, text: String, language: Language) -> bool {
        let current = self.draft.as_ref().map(|it| &it.text);
        if current == Some(&text)
            || self.user_text.as_ref() == Some(&text)
            || text.trim().is_empty()
            || text == scenario::template(language)
        {
            return false;
        }

        self.old_drafts.retain(|it| *it != text && Some(it) != current);
        self.old_drafts.push(text);
        true
    }
}

/// A scenario that is being written.
#[derive(Clone, Debug)]
pub(crate) struct Draft {
    pub(crate) text: String,
    /// The mistakes, in the order of their lines.
    pub(crate) errors: Vec<ParseError>,
    /// True if the current run is the one that it describes.
    pub(crate) is_applied: bool,
    /// True if the run has changed in another way since, so that following the text would drop that change.
    pub(crate) is_outdated: bool,
}

impl Draft {
    pub(crate) fn new(text: String) -> Self {
        let errors = scenario::parse_all(&text).err();
        Self {
            errors: errors.iter().flat_map(|it| it.iter()).cloned().collect(),
            text,
            is_applied: false,
            is_outdated: false,
        }
    }
}

/// The results of a run's expectations.
#[derive(Clone, Debug)]
pub(crate) struct Verdicts {
    /// Of which run: which branch, with how many actions.
    pub(crate) of: (BranchId, usize),
    /// The run as text.
    pub(crate) text: String,
    pub(crate) verdicts: Vec<Verdict>,
    /// The doubts about actions and the failed expectations, each with its line in the editor.
    pub(crate) warnings: Vec<(u32, String)>,
}

/// A message to the scenario editor.
#[derive(Clone, Debug, PartialEq)]
pub enum ScenarioMsg {
    /// The scenario is written like this.
    Edit(String),
    /// The whole text was selected, and a key has replaced it by this one.
    TypeOver(String),
    /// The whole text was replaced by this one, from the clipboard or by the editor's Undo.
    PasteOver(String),
    /// Puts a file's contents into the editor.
    File(String),
    /// Opens the edited scenario.
    Run,
    /// The mistake at this place in the list is corrected.
    Correct(usize),
    /// The editor gets the beginning of a new lesson.
    NewLesson,
    /// Returns to the text of the run.
    DiscardDraft,
    /// Saves the scenario as a file.
    Save,
    /// Show the scenario text that was replaced last.
    RestoreDraft,
    /// Runs the scenario editor's text if it is valid, and goes to the moment of this line.
    SeekToLine(u32),
    /// Presents the scenario editor's text as a lesson.
    Present,
    /// Copies the text.
    CopyText,
    /// Copies the trace of the run.
    CopyTrace,
}

impl ScenarioMsg {
    pub(crate) const fn class(&self) -> MsgClass {
        match self {
            Self::Save | Self::CopyText | Self::CopyTrace => RUN,
            Self::Edit(_)
            | Self::TypeOver(_)
            | Self::PasteOver(_)
            | Self::File(_)
            | Self::Correct(_)
            | Self::NewLesson
            | Self::DiscardDraft
            | Self::RestoreDraft => RUN.draft(),
            Self::Run => CHANGES,
            Self::SeekToLine(_) | Self::Present => OPENS,
        }
    }
}
