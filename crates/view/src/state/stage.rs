//! The choice between the stage and the panels.

use scenario::GlossaryTerm;
use view_player::stage::{ExplainedWord, Screen};
use view_player::{Player, Surroundings};

/// The state of the lesson view.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct StageState {
    pub(crate) screen: Screen,
    /// True if a lesson that needs the lab is presented there, with large text.
    pub(crate) presents_lab: bool,
    /// True if the presentation began in the scenario editor, to which its end returns.
    pub(crate) presents_draft: bool,
    /// The word that is explained.
    pub(crate) word: Option<ExplainedWord>,
    /// The number of the note whose open question a presenter has tried to pass once.
    pub(crate) waited_at: Option<usize>,
}

/// Explains a word in the place of the player's note, or closes that explanation.
pub(crate) fn toggle_word(
    explained: &mut Option<ExplainedWord>,
    word: GlossaryTerm,
    player: &Player,
) {
    let asked = player.playback.lesson().map(|lesson| (word, lesson.note_index));
    *explained = if *explained == asked { None } else { asked };
}

/// The panels that a screen has. `has_drawer` is true if a tool covers Why.
pub(crate) fn surroundings(screen: Screen, has_drawer: bool) -> Surroundings {
    let has_panels = screen == Screen::Lab;
    Surroundings {
        has_why: has_panels,
        has_logs: has_panels,
        has_room_for_story: !has_drawer,
        ..Surroundings::default()
    }
}
