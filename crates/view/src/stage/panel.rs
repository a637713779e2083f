//! The view model of the stage.

use super::narration::{Narration, Sources};
use crate::state::stage::Screen;
use crate::state::store::Store;
use scenario::typography::reading_length;
use scenario::{edit_label, modifications};

/// The stage, which takes the place of the panels.
#[derive(Clone, Debug, PartialEq)]
pub struct StagePanel {
    /// The picture and its text.
    pub narration: Narration,
    /// The ways in which the run has left Raft.
    pub modifications: Option<String>,
    /// The lines that a phone keeps for the notes; none if they need all that it can spare.
    pub note_lines: Option<usize>,
    /// True while a walkthrough plays, and false while it waits; none if another run is shown.
    pub walkthrough: Option<bool>,
}

impl StagePanel {
    /// The stage, if it is shown.
    pub(crate) fn of(store: &Store, sources: Sources<'_>) -> Option<Self> {
        let mut narration = Narration::of(store, sources)?;
        narration.scene.add_details(store);
        Some(Self {
            narration,
            modifications: stage_modifications(store),
            note_lines: note_lines(store),
            walkthrough: store.story.pace.map(|_| store.needs_ticks()),
        })
    }
}

/// The ways in which the run has left Raft, with the latest edit, for which the stage has no story.
fn stage_modifications(store: &Store) -> Option<String> {
    let world = store.timeline().world();
    let list = modifications(world, store.language)?;
    Some(match world.edits().last() {
        Some(edit) => format!("{list} · {}", edit_label(edit)),
        None => list,
    })
}

/// The lines of the longest note on a phone, so that the picture keeps its size from step to step.
fn note_lines(store: &Store) -> Option<usize> {
    const LETTERS_PER_LINE: usize = 32;
    /// The picture of a walkthrough or a whole lesson gives way to its few long steps instead.
    const DEFAULT_LINES: usize = 6;

    let lesson = store.playback.lesson()?;
    let scenario = &lesson.scenario;
    let is_walkthrough = store.story.pace.is_some();
    if store.screen() == Screen::Lab && !is_walkthrough {
        return None;
    }

    // A question, its answer and a goal need the room for their buttons.
    let is_answer = lesson.note_index > 0 && lesson.question_at(lesson.note_index - 1).is_some();
    if is_answer || lesson.question_at(lesson.note_index).is_some() || lesson.goal().is_some() {
        return None;
    }
    if is_walkthrough || !scenario.lesson.is_empty() {
        return Some(DEFAULT_LINES);
    }

    let lengths = scenario.notes.iter().map(|note| reading_length(note.text.read(store.language)));
    Some(lengths.max()?.div_ceil(LETTERS_PER_LINE) + 1)
}
