//! The lesson view, and the ways into it and out of it.

use crate::state::effect::Effect;
use crate::state::lab::Lab;
use crate::state::msg::Msg;
use crate::state::stage::surroundings;
use view_player::PlayerMsg;
use view_player::choice::{FocusTarget, Tab, Tool};
use view_player::stage::Screen;

impl Lab {
    /// The place in which the run is shown.
    #[must_use]
    pub const fn screen(&self) -> Screen {
        self.stage.screen
    }

    /// True if the stage can show the open lesson as it is now.
    pub(crate) fn fits_stage(&self) -> bool {
        self.player.fits_stage() && self.editor.is_none() && self.log.is_none()
    }

    /// Tells the player which panels the screen has.
    pub(crate) fn update_surroundings(&mut self) {
        let surroundings = surroundings(self.screen(), self.shown_tool().is_some());
        match &mut self.log {
            Some(log) => log.player.set_surroundings(surroundings),
            None => self.player.set_surroundings(surroundings),
        }
    }

    /// The screen for the next lesson: the stage, unless the reader left a lesson of the course for the lab.
    pub(crate) fn next_screen(&self) -> Screen {
        let is_in_course =
            self.player.playback.lesson().is_some_and(|lesson| lesson.name.is_some());
        let is_chosen = is_in_course || self.stage.screen != Screen::Lab;
        if self.fits_stage() && is_chosen { self.stage.screen } else { Screen::Stage }
    }

    /// Goes to this screen, if the lesson fits there.
    pub(crate) fn enter(&mut self, screen: Screen) {
        self.stage.screen = if self.fits_stage() { screen } else { Screen::Lab };
        if self.stage.screen != Screen::Lab {
            self.drawer.tool = None;
            self.player.group_draft = None;
            self.player.layout.tab = Some(Tab::Lesson);
            self.player.selected.clear();
        }
    }

    /// Goes to the lab when something is open that only that has.
    pub(crate) fn leave_stage_if_needed(&mut self) {
        let needs_lab = self.drawer.tool.is_some()
            || self.player.group_draft.is_some()
            || self.note.is_some()
            || self.editor.is_some()
            || self.player.selected.selection.is_some()
            || self.player.tab() != Tab::Lesson;
        if self.stage.screen != Screen::Lab && (needs_lab || !self.fits_stage()) {
            self.stage.screen = Screen::Lab;
        }
    }

    pub(crate) fn show_screen(&mut self, screen: Screen) -> Vec<Effect> {
        if core::mem::take(&mut self.stage.presents_draft) && screen != Screen::Present {
            self.stage.presents_lab = false;
            self.enter(Screen::Lab);
            self.drawer.tool = Some(Tool::Scenario);
            return vec![Effect::UpdateAddress, Effect::Focus(FocusTarget::Drawer)];
        }
        self.enter(screen);
        self.stage.presents_lab = screen == Screen::Present && self.stage.screen == Screen::Lab;
        if self.stage.presents_lab {
            self.drawer.tool = None;
            self.player.show_panel(Tab::Lesson);
        }
        vec![Effect::UpdateAddress, Effect::Focus(FocusTarget::Lesson)]
    }

    /// The message for a presenter's remote; none at the first attempt to pass an open question.
    pub(crate) fn advance(&mut self) -> Option<Msg> {
        let asks = self
            .player
            .playback
            .open_question()
            .and(self.player.playback.lesson())
            .map(|lesson| lesson.note_index);
        if asks.is_some() && core::mem::replace(&mut self.stage.waited_at, asks) != asks {
            return None;
        }
        Some(PlayerMsg::NextNote.into())
    }
}
