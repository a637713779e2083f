//! The browser's side of the store's effects: history, storage, files and focus.

use super::app::{App, FOCUS_TRIES};
use super::events::AppMsg;
use super::waiting::EntryWrite;
use crate::panel::{MENU_FOCUS_NAME, client, drawer, lesson};
use crate::ports;
use gloo_timers::callback::Timeout;
use view::choice::FocusTarget;
use view::msg::Msg;
use view::stage::Screen;
use view::{Effect, HistoryStep};
use yew::prelude::*;

/// The delay before the address is updated, in milliseconds. Browsers limit how often it may change.
const FOLLOW_MS: u32 = 250;
/// The delay before the focus is tried again, in milliseconds.
const FOCUS_MS: u32 = 30;

impl App {
    /// Carries out an effect.
    pub(super) fn perform(&mut self, ctx: &Context<Self>, effect: Effect) {
        for tool in &self.tools.0 {
            tool.perform(&effect, &self.store, &self.dispatch);
        }
        match effect {
            // Options of the page around this one are no choice of the reader's.
            Effect::SavePreferences(..) if self.page.chrome.embed.is_some() => {}
            Effect::SavePreferences(language, theme) => ports::save_preferences(language, theme),
            Effect::SaveProgress(_) if self.is_embedded => {}
            Effect::SaveProgress(_) => self.stored.save_course_progress(&mut self.store),
            // The tools have performed these.
            Effect::Find(_)
            | Effect::Search(_)
            | Effect::Trials(_)
            | Effect::FollowLog(_)
            | Effect::SaveLog => {}
            Effect::Save(name, text) => ports::save(&name, &text, "text/plain"),
            Effect::History(_) if self.is_embedded => {}
            Effect::History(HistoryStep::Replace) => {
                self.deferred.entry = Some(EntryWrite::Replace);
            }
            Effect::History(HistoryStep::Push) => self.deferred.entry = Some(EntryWrite::Push),
            Effect::History(HistoryStep::Back) => ports::go_back(),
            Effect::UpdateAddress => self.schedule_address_update(ctx, FOLLOW_MS),
            Effect::Copy(text) => {
                let link = ctx.link().clone();
                let copied = text.clone();
                let refused =
                    move || link.send_message(AppMsg::Store(Msg::CopyRefused(copied.clone())));
                ports::copy(&text, || {}, refused);
            }
            Effect::Focus(place) => self.focus(ctx, name_of(place).to_owned(), FOCUS_TRIES),
            Effect::AdaptToScreen(screen) => {
                self.pane_observer = None;
                ports::fill_screen(screen == Screen::Present);
                ports::save_last_screen(screen == Screen::Lab);
            }
        }
    }

    /// The focus goes there as soon as it can: now, or once it is drawn and no dialog covers it.
    pub(super) fn focus(&mut self, ctx: &Context<Self>, name: String, tries: u8) {
        let element = ports::element(&ctx.props().playground, &name);
        if !element.is_some_and(|it| ports::focus(&it)) && 0 < tries {
            let link = ctx.link().clone();
            let again = move || link.send_message(AppMsg::Focus(name, tries - 1));
            self.focus_timer = Some(Timeout::new(FOCUS_MS, again));
        }
    }
}

const fn name_of(place: FocusTarget) -> &'static str {
    match place {
        FocusTarget::Console => client::INPUT,
        FocusTarget::Menu => MENU_FOCUS_NAME,
        FocusTarget::Lesson => lesson::NOTE,
        FocusTarget::Drawer => drawer::HEADING,
        FocusTarget::Tool(tool) => drawer::button_of(tool),
    }
}
