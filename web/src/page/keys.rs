//! The keyboard shortcuts of the lab and the stage.

use super::app::App;
use crate::ports;
use view::choice::Opening;
use view::intent::Intent;
use view::internal::manual_key;
use view::keys::{self, Situation};
use view::msg::Msg;
use view::stage::Screen;
use yew::prelude::*;

impl App {
    /// Handles a key. True if the page must be redrawn.
    pub(super) fn press_key(&mut self, ctx: &Context<Self>, event: &KeyboardEvent) -> bool {
        // Two digits are one term in the editor, not one server.
        let key = if self.page.editor.is_some() {
            keys::name(&event.key(), &event.code(), event.shift_key())
        } else {
            self.key(event)
        };
        let intent = self.stage_key(&key).or_else(|| manual_key(&key, &self.store)).or_else(|| {
            // Out of the client's line, so that the page's keys work again.
            if key == "Escape" && ports::focus_is_within(".client") {
                ports::release_focus(ports::Choosing::Left);
            }
            keys::message(&key, &Situation::of(&self.store)).map(Intent::Msg)
        });
        intent.is_some_and(|intent| {
            event.prevent_default();
            self.handle(ctx, intent)
        })
    }

    /// The name of the key that was pressed; of two digits that belong together, both.
    fn key(&mut self, event: &KeyboardEvent) -> String {
        let name = keys::name(&event.key(), &event.code(), event.shift_key());
        let at = event.time_stamp();
        let servers = self.page.frame.header.servers;
        let both = keys::two_digits(self.digit, &name, at, servers);
        self.digit = name.parse().ok().filter(|_| both.is_none()).map(|digit| (digit, at));
        both.map_or(name, |number| number.to_string())
    }

    /// The meaning of a key that differs on the stage.
    fn stage_key(&self, key: &str) -> Option<Intent> {
        let is_composing = self.page.frame.cluster.composing.is_some();
        if self.page.frame.dialog.is_some()
            || self.page.frame.lesson.is_none()
            || self.is_embedded
            || self.page.editor.is_some()
            || is_composing
            || self.page.frame.menu.is_some()
        {
            return None;
        }
        let screen = if self.page.presents_lab { Screen::Present } else { self.page.screen };
        Some(match (key, screen) {
            ("w" | "Escape", Screen::Present) => Intent::Screen(Screen::Stage),
            ("w", _) => Intent::Screen(Screen::Present),
            (_, Screen::Lab) => return None,
            ("PageDown", _) => Intent::Advance,
            ("PageUp", _) => Msg::PreviousNote.into(),
            ("Escape", _) if self.page.frame.notice.is_none() => Msg::Open(Opening::Lessons).into(),
            _ => return None,
        })
    }
}
