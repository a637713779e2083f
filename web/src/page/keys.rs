//! The keyboard shortcuts of the lab and the stage.

use super::app::App;
use crate::ports;
use view::keys;
use view::panel::Keystroke;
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
        // Escape also leaves the client's field, so that the page's keys work again.
        if key == "Escape" && ports::focus_is_within(".client") {
            ports::release_focus(ports::SelectState::Blurred);
        }
        let keystroke = Keystroke {
            key: &key,
            store: self.store.on_screen(),
            menu: self.page.run.card.menu.as_ref(),
            is_embedded: self.is_embedded,
        };
        let Some(msg) = keystroke.msg() else { return false };
        event.prevent_default();
        self.handle_user_msg(ctx, msg)
    }

    /// The name of the key that was pressed; of two digits that belong together, both.
    fn key(&mut self, event: &KeyboardEvent) -> String {
        let name = keys::name(&event.key(), &event.code(), event.shift_key());
        let at = event.time_stamp();
        let servers = self.page.chrome.header.servers;
        if let Some(number) = keys::two_digits(self.digit, &name, at, servers) {
            self.digit = None;
            return number.to_string();
        }
        self.digit = name.parse().ok().map(|digit| (digit, at));
        name
    }
}
