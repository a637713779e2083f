//! The text in the scenario editor.

use scenario::{ParseError, Verdict};
use sim::BranchId;
use view_player::{CHANGES, MsgClass, OPENS, RUN};

#[derive(Clone, Debug, Default)]
pub(crate) struct ScenarioState {
    /// The scenario that is being edited, if it differs from the run.
    pub(crate) draft: Option<Draft>,
    /// The text that the user wrote for this run, with its comments.
    pub(crate) user_text: Option<String>,
    /// The results of the expectations.
    pub(crate) verdicts: Option<Verdicts>,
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
