//! The browser's side of the lab's effects: history, storage, files and focus.

use super::app::App;
use super::saving::EntryWrite;
use crate::dispatch::Dispatch;
use crate::ports;
use crate::tools::lab_tool::LabTools;
use view::msg::Msg;
use view::{Effect, HistoryStep, Lab};
use view_player::stage::Screen;
use yew::prelude::*;

/// The delay before the address is updated, in milliseconds. Browsers limit how often it may change.
const FOLLOW_MS: u32 = 250;

impl App {
    /// Carries out an effect.
    pub(super) fn perform(&mut self, ctx: &Context<Self>, effect: Effect) {
        perform_for_tools(&effect, &self.lab_tools, &self.lab, &self.dispatch);

        match effect {
            Effect::SavePreferences(language, theme) => ports::save_preferences(language, theme),
            Effect::SaveProgress(_) | Effect::History(_) if self.is_framed => {}
            Effect::SaveProgress(_) => self.stored.save_course_progress(&mut self.lab),
            Effect::History(HistoryStep::Replace) => self.unsaved.entry = Some(EntryWrite::Replace),
            Effect::History(HistoryStep::Push) => self.unsaved.entry = Some(EntryWrite::Push),
            Effect::History(HistoryStep::Back) => ports::go_back(),
            Effect::UpdateAddress => self.schedule_address_update(ctx, FOLLOW_MS),
            Effect::Focus(target) => self.surface.focus_target(target),
            Effect::AdaptToScreen(screen) => {
                self.surface.measure_again();
                ports::fill_screen(screen == Screen::Present);
                ports::save_last_screen(screen == Screen::Lab);
            }

            // These were performed for the tools.
            Effect::Find(_)
            | Effect::Search(_)
            | Effect::Trials(_)
            | Effect::FollowLog(_)
            | Effect::SaveLog
            | Effect::Save(..)
            | Effect::Copy(_) => {}
        }
    }
}

/// Carries out an effect if a tool needs it, wherever that is shown.
pub(super) fn perform_for_tools(
    effect: &Effect,
    tools: &LabTools,
    lab: &Lab,
    dispatch: &Dispatch<Msg>,
) {
    for tool in &tools.0 {
        tool.perform(effect, lab, dispatch);
    }

    if let Effect::Save(name, text) = effect {
        ports::save(name, text, "text/plain");
    } else if let Effect::Copy(text) = effect {
        let dispatch = dispatch.clone();
        let copied = text.clone();
        ports::copy(text, || {}, move || dispatch.emit(Msg::CopyRefused(copied.clone())));
    }
}
