//! The choice between the stage and the lab.

use super::stage_size::StageSize;
use scenario::GlossaryTerm;

/// The place in which a lesson is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Screen {
    /// All panels.
    #[default]
    Lab,
    /// One picture, with the text beside it.
    Stage,
    /// The same for a projector.
    Present,
}

/// The state of the stage.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct StageState {
    pub(crate) screen: Screen,
    /// True if a lesson that needs the lab is presented there, with large text.
    pub(crate) presents_lab: bool,
    /// True if the presentation began in the scenario editor, to which its end returns.
    pub(crate) presents_draft: bool,
    /// The size for the run; none if the stage cannot show it.
    pub(crate) size: Option<StageSize>,
    /// True if the lesson needs a lane for candidates.
    pub(crate) has_candidate_lane: bool,
    /// The position of the note whose picture an article's player sets in motion.
    pub(crate) figure: Option<usize>,
    /// The word that is explained, and the number of the note at which it was clicked.
    pub(crate) word: Option<(GlossaryTerm, usize)>,
    /// The number of the note whose open question a presenter has tried to pass once.
    pub(crate) waited_at: Option<usize>,
}
