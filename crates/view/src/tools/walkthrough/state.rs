//! The state and the messages of a walkthrough.

use view_player::stage::{ExplainedWord, Screen};
use view_player::tools::Moment;
use view_player::{CHANGES, MsgClass, Player, RUN};

/// A copy of the run whose notes tell its story.
#[derive(Clone, Debug)]
pub(crate) struct Walkthrough {
    pub(crate) player: Player,
    /// The moment at which the story ends.
    pub(super) end: Moment,
    /// True if it turns to the next step by itself.
    pub(super) is_automatic: bool,
    /// The real time for which the current step has been shown, in milliseconds.
    pub(super) read_ms: f64,
    /// The word that is explained.
    pub(crate) word: Option<ExplainedWord>,
}

impl Walkthrough {
    /// True if a step plays, or the next one follows by itself.
    pub(crate) fn is_playing(&self) -> bool {
        self.is_automatic || self.player.needs_ticks()
    }

    /// The position of the step that is shown.
    pub(crate) fn step(&self) -> Option<usize> {
        Some(self.player.playback.lesson()?.note_index)
    }

    /// The stage, unless the cluster is too large for it.
    pub(crate) fn screen(&self) -> Screen {
        if self.player.fits_stage() { Screen::Stage } else { Screen::Lab }
    }
}

/// A message about the walkthrough.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WalkthroughMsg {
    /// Opens the walkthrough, and plays it if this is true.
    Watch(bool),
    /// Opens it at this step, as a visit has it.
    ResumeWatching(usize),
    /// Adds its steps to the run as notes.
    TurnIntoNotes,
}

impl WalkthroughMsg {
    pub(crate) const fn class(self) -> MsgClass {
        match self {
            Self::Watch(_) => RUN,
            Self::ResumeWatching(_) => RUN.background(),
            Self::TurnIntoNotes => CHANGES,
        }
    }
}
