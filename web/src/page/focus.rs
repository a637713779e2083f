//! The keyboard focus after a render: it moves to a form that opened, and leaves a control that is gone.

use super::app::{App, FOCUS_TRIES};
use super::events::AppMsg;
use crate::panel::{LOG_EDITOR_NAME, cluster, lesson, note};
use crate::ports::KeyboardFocus;
use gloo_timers::callback::Timeout;
use view::msg::Msg;
use view::stage::Screen;
use view::tools::TableMsg;
use yew::prelude::*;

impl App {
    /// Moves the keyboard's focus if its control has gone, or was disabled: to the lesson's text, or to a
    /// neighbour in its panel.
    pub(super) fn restore_lost_focus(&mut self, ctx: &Context<Self>) {
        let Some(last) = self.last_focus.take().filter(KeyboardFocus::is_lost) else { return };
        if self.page.chrome.screen == Screen::Lab {
            last.move_to_neighbour();
        } else {
            self.focus(ctx, lesson::NOTE.to_owned(), 0);
        }
    }

    /// Moves the focus into the form that this message opens, if it opens one.
    pub(super) fn focus_opened_form(&mut self, ctx: &Context<Self>, msg: &Msg) {
        if matches!(msg, Msg::Table(TableMsg::Type(Some(text))) if text.is_empty()) {
            // The field replaces the table, so it can have the focus only once it is drawn.
            let link = ctx.link().clone();
            self.focus_timer = Some(Timeout::new(0, move || {
                link.send_message(AppMsg::Focus(LOG_EDITOR_NAME.to_owned(), FOCUS_TRIES))
            }));
        } else if matches!(msg, Msg::Table(TableMsg::Open | TableMsg::OpenInitial)) {
            self.focus(ctx, LOG_EDITOR_NAME.to_owned(), FOCUS_TRIES);
        } else if matches!(msg, Msg::Compose(_)) && KeyboardFocus::now().is_some() {
            // On its nearest button, Cancel, Enter would not confirm the selection.
            self.focus(ctx, cluster::GROUP_PICKER.to_owned(), FOCUS_TRIES);
        } else if matches!(msg, Msg::BeginNote) {
            self.focus(ctx, note::FIELD.to_owned(), FOCUS_TRIES);
        }
    }
}
