//! Pins, previews and notes.

use crate::state::lab::Lab;
use scenario::Highlight;
use sim::Time;
use view_player::Notice;
use view_player::choice::Tab;

impl Lab {
    pub(crate) fn begin_note(&mut self) {
        self.player.pace.pause();
        self.dialogs.close();
        let written = self.player.playback.note_here();
        let written = written.as_ref().and_then(|it| it.text.get(self.player.language));
        self.note.get_or_insert_with(|| written.unwrap_or_default().to_owned());
    }

    /// Changes the note that is being written, or discards it. An error about its earlier text no longer holds.
    pub(crate) fn type_note(&mut self, text: Option<String>) {
        self.note = text;
        if self.player.notices.shown == Some(Notice::NoteTooLong) {
            self.player.notices.dismiss();
        }
    }

    /// Saves the note that is being written, unless it is empty, so that a link has it. False if it is too long.
    pub(crate) fn save_typed_note(&mut self) -> bool {
        if self.note.as_ref().is_none_or(|text| text.trim().is_empty()) {
            return true;
        }
        self.save_note();
        self.note.is_none()
    }

    pub(super) fn write_title(&mut self, title: &str) {
        self.player.playback.write_title(self.player.language, title);
        self.follow_changed_text();
    }

    /// Replaces the run's notes, and shows the one of this moment.
    pub(super) fn write_notes(&mut self, notes: Vec<(Time, String, Vec<Highlight>)>) {
        let playback = &mut self.player.playback;
        playback.write_notes(self.player.language, notes);
        playback.show_note_at(playback.now());
        self.follow_changed_text();
        self.player.plan_stage();
        self.player.show_panel(Tab::Lesson);
    }

    /// Notes that the scenario's text has changed, although its actions have not.
    fn follow_changed_text(&mut self) {
        self.player.revision += 1;
        self.scenario.verdicts = None;
    }

    pub(crate) fn save_note(&mut self) {
        let Some(text) = &self.note else { return };
        if !self.player.playback.write_note(self.player.language, text) {
            return self.player.notices.show(Notice::NoteTooLong);
        }
        self.note = None;
        self.follow_changed_text();
        self.player.plan_stage();
        let has_notes =
            self.player.playback.lesson().is_some_and(|it| !it.scenario.notes.is_empty());
        if !has_notes || !self.player.playback.is_manual() {
            self.player.show_panel(if has_notes { Tab::Lesson } else { Tab::Why });
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::state::lab::Lab;
    use crate::state::msg::Msg;
    use sim::Time;
    use view_player::PlayerMsg;
    use view_player::choice::{JumpTarget, Theme};
    use view_player::words::Language;

    #[test]
    fn a_notice_goes_when_its_cause_does() {
        let mut lab = Lab::open("", "servers=3&at=1s", Language::ENGLISH, Theme::System);
        let long = "x".repeat(scenario::limits::MAX_TEXT_BYTES + 1);
        for msg in [Msg::BeginNote, Msg::TypeNote(Some(long)), Msg::SaveNote] {
            lab.dispatch(msg);
        }
        assert!(lab.player.notices.shown.is_some());
        lab.dispatch(Msg::TypeNote(Some("Shorter.".to_owned())));
        assert_eq!(lab.player.notices.shown, None);

        lab.dispatch(PlayerMsg::Jump(JumpTarget::Fault, false));
        lab.dispatch(PlayerMsg::Zoom(0.5));
        assert!(lab.player.notices.shown.is_some());
        lab.dispatch(PlayerMsg::Seek(Time::ms(500)));
        assert_eq!(lab.player.notices.shown, None);
    }
}
