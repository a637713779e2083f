//! The view model of the stage.

use super::narration::{ExplainedWord, Narration};
use crate::panel::lesson::LessonPanel;
use crate::panel::pins::PinsPanel;
use crate::state::player::Player;
use scenario::typography::reading_length;
use scenario::{edit_label, modifications};
use std::rc::Rc;

/// The stage, which takes the place of the panels.
#[derive(Clone, Debug, PartialEq)]
pub struct StagePanel {
    /// The picture and its text.
    pub narration: Narration,
    /// The pinned values beside a lesson's text.
    pub pinned: Option<Rc<PinsPanel>>,
    /// The ways in which the run has left Raft.
    pub modifications: Option<String>,
    /// The lines that a phone keeps for the notes; none if they need all that it can spare.
    pub note_lines: Option<usize>,
    /// True while a walkthrough plays, and false while it waits; none if another run is shown.
    pub walkthrough: Option<bool>,
}

impl StagePanel {
    /// The stage of a figure. `is_free` is true if a click on a server injects a fault.
    #[must_use]
    pub fn of_figure(player: &Player, is_free: bool) -> Option<Self> {
        let narration = Narration::of_figure(player, is_free)?;
        Some(Self {
            narration,
            pinned: None,
            modifications: None,
            note_lines: None,
            walkthrough: None,
        })
    }

    /// The stage of the lesson's current step.
    #[must_use]
    pub fn of_lesson(
        player: &Player,
        lesson: &LessonPanel,
        word: Option<ExplainedWord>,
    ) -> Option<Self> {
        Some(Self {
            narration: Narration::of_lesson(player, lesson, word)?,
            pinned: PinsPanel::of(player).map(Rc::new),
            modifications: stage_modifications(player),
            note_lines: note_lines(player),
            walkthrough: None,
        })
    }
}

/// The ways in which the run has left Raft, with the latest edit, for which the stage has no story.
fn stage_modifications(player: &Player) -> Option<String> {
    let world = player.timeline().world();
    let list = modifications(world, player.language)?;
    Some(match world.edits().last() {
        Some(edit) => format!("{list} · {}", edit_label(edit)),
        None => list,
    })
}

/// The lines of the longest note on a phone, so that the picture keeps its size from step to step.
fn note_lines(player: &Player) -> Option<usize> {
    const LETTERS_PER_LINE: usize = 32;
    /// The picture of a walkthrough or a whole lesson gives way to its few long steps instead.
    const DEFAULT_LINES: usize = 6;

    let lesson = player.playback.lesson()?;
    let scenario = &lesson.scenario;
    let is_walkthrough = player.stage.is_walkthrough();

    // A question, its answer and a goal need the room for their buttons.
    let is_answer = lesson.note_index > 0 && lesson.question_at(lesson.note_index - 1).is_some();
    if is_answer || lesson.question_at(lesson.note_index).is_some() || lesson.goal().is_some() {
        return None;
    }
    if is_walkthrough || !scenario.lesson.is_empty() {
        return Some(DEFAULT_LINES);
    }

    let lengths = scenario.notes.iter().map(|note| reading_length(note.text.read(player.language)));
    Some(lengths.max()?.div_ceil(LETTERS_PER_LINE) + 1)
}
