//! Pins, previews and notes.

use crate::state::choice::Tab;
use crate::state::notice::Notice;
use crate::state::selection::Selection;
use crate::state::store::Store;
use scenario::Pin;
use sim::MessageId;

impl Store {
    pub(crate) fn toggle_pin(&mut self, pin: Pin) {
        let mut pins = self.playback.pins();
        match pins.iter().position(|it| *it == pin) {
            Some(position) => drop(pins.remove(position)),
            None => pins.push(pin),
        }
        self.playback.set_pins(pins);
    }

    /// Selects a message, or deselects it.
    pub(crate) fn preview(&mut self, id: MessageId) {
        let was_selected = self.selected.message() == Some(id);
        self.player.pause();
        self.selected.clear();
        self.selected.selection = (!was_selected).then_some(Selection::Message(id));
    }

    pub(crate) fn begin_note(&mut self) {
        self.player.pause();
        self.dialogs.close();
        let written = self.playback.note_here();
        let written = written.as_ref().and_then(|it| it.text.get(self.language));
        self.note.get_or_insert_with(|| written.unwrap_or_default().to_owned());
    }

    /// Saves the note that is being written, unless it is empty, so that a link has it. False if it is too long.
    pub(crate) fn save_typed_note(&mut self) -> bool {
        if self.note.as_ref().is_none_or(|text| text.trim().is_empty()) {
            return true;
        }
        self.save_note();
        self.note.is_none()
    }

    pub(crate) fn save_note(&mut self) {
        let Some(text) = &self.note else { return };
        if !self.playback.write_note(self.language, text) {
            return self.notices.show(Notice::NoteTooLong);
        }
        self.note = None;
        self.undo_history.revision += 1;
        // The scenario's text has changed, although its actions have not.
        self.scenario.verdicts = None;
        self.plan_stage();
        let has_notes = self.playback.lesson().is_some_and(|it| !it.scenario.notes.is_empty());
        if !has_notes || !self.playback.is_manual() {
            self.show_panel(if has_notes { Tab::Lesson } else { Tab::Why });
        }
    }
}
