//! The lab's keys, and the keyboard focus: it moves to a form that opened, and leaves a control that is gone.

use super::app::App;
use crate::panel::logs::EDIT_LOGS;
use crate::panel::{LOG_EDITOR_NAME, lesson, note};
use crate::player::surface::Watched;
use view::Page;
use view::msg::Msg;
use view::tools::TableMsg;
use view_player::keys;
use view_player::stage::Screen;
use yew::prelude::*;

impl App {
    /// Handles a key. True if the page must be redrawn.
    pub(super) fn press_key(&mut self, ctx: &Context<Self>, event: &KeyboardEvent) -> bool {
        // Two digits are one term in the editor, not one server.
        let key = if self.page.editor.is_some() {
            keys::name(&event.key(), &event.code(), event.shift_key())
        } else {
            self.surface.key(event, self.page.chrome.header.servers)
        };

        let Some(msg) = self.lab.key_msg(&key, watched(&self.page).menu(), !self.is_framed) else {
            return false;
        };
        event.prevent_default();
        self.handle(ctx, msg)
    }

    /// Moves the keyboard's focus if its control has gone, or was disabled: to the lesson's text, or to a
    /// neighbour in its panel.
    pub(super) fn restore_lost_focus(&mut self) {
        let Some(lost) = self.surface.take_lost_focus() else { return };
        if self.page.chrome.screen == Screen::Lab {
            lost.move_to_neighbour();
        } else {
            self.surface.try_focus(lesson::NOTE.to_owned(), 0);
        }
    }

    /// Moves the focus into the form that this message opens, if it opens one.
    pub(super) fn focus_opened_form(&mut self, msg: &Msg) {
        if matches!(msg, Msg::Table(TableMsg::Type(Some(text))) if text.is_empty()) {
            // The field replaces the table, so it can have the focus only once it is drawn.
            self.surface.focus_later(LOG_EDITOR_NAME);
        } else if matches!(msg, Msg::Table(TableMsg::Open | TableMsg::OpenInitial)) {
            self.surface.focus(LOG_EDITOR_NAME);
        } else if matches!(msg, Msg::BeginNote) {
            self.surface.focus(note::FIELD);
        }
    }
}

pub(super) fn watched(page: &Page) -> Watched<'_> {
    let run = page.run.as_ref();
    Watched { card: run.map(|run| &*run.card), why: run.map(|run| &*run.why) }
}

/// The open forms, each by the name of the button that opens it.
pub(super) fn open_forms(page: &Page) -> Vec<&'static str> {
    let mut buttons = Vec::new();
    if page.chrome.note.is_some() {
        buttons.push(note::BUTTON);
    }
    if page.editor.is_some() {
        buttons.push(EDIT_LOGS);
    }
    buttons.extend(watched(page).open_forms());
    buttons
}
