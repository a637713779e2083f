//! The browser's side of the store's effects: history, storage, files and focus.

use super::app::{ADDRESS_RETRY_MS, App, FOCUS_TRIES};
use super::events::AppMsg;
use crate::panel::{MENU_FOCUS_NAME, client, drawer, lesson};
use crate::ports;
use gloo_timers::callback::Timeout;
use view::choice::FocusTarget;
use view::msg::Msg;
use view::stage::Screen;
use view::{Effect, HistoryStep, Visit};
use yew::prelude::*;

/// The delay before the address is updated, in milliseconds. Browsers limit how often it may change.
const FOLLOW_MS: u32 = 250;
/// The delay before the focus is tried again, in milliseconds.
const FOCUS_MS: u32 = 30;

impl App {
    /// Carries out an effect. `before` is the visit that a step in the history leaves.
    pub(super) fn perform(&mut self, ctx: &Context<Self>, effect: Effect, before: Option<&Visit>) {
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
            Effect::History(HistoryStep::Replace(_)) => self.update_address(ctx),
            Effect::History(HistoryStep::Back) => ports::go_back(),
            Effect::History(HistoryStep::Push) => {
                self.address_timer = None;
                if let Some(before) = before {
                    let kept = ports::replace_visit(before);
                    if !(ports::push_visit(&self.store.visit()) && kept) {
                        self.schedule_address_update(ctx, ADDRESS_RETRY_MS);
                    }
                }
            }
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

    /// Updates the address, and tries again later if the browser refuses.
    pub(super) fn update_address(&mut self, ctx: &Context<Self>) {
        self.address_timer = None;
        if self.is_embedded {
            return;
        }

        let is_undo = self.deferred.unsaved.take().unwrap_or_default();
        self.save_work(is_undo);
        if !self.is_leaving && !ports::replace_visit(&self.store.visit()) {
            self.schedule_address_update(ctx, ADDRESS_RETRY_MS);
        }
    }

    /// Updates the address after this many milliseconds.
    pub(super) fn schedule_address_update(&mut self, ctx: &Context<Self>, ms: u32) {
        let link = ctx.link().clone();
        let follow = move || link.send_message(AppMsg::UpdateAddress);
        self.address_timer = Some(Timeout::new(ms, follow));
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
