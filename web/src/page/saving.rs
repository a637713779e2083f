//! The writes to the browser's storage and history, which follow the paint.
//!
//! Invariant: at most one message waits to be saved. The next one that may add a step, a click on a link and the end of
//! the page all save it first (`web/tests/saved.test.mjs`).

use super::app::App;
use super::events::AppMsg;
use crate::ports::{self, Listener};
use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// The delay before a refused update of the address is repeated, in milliseconds.
const ADDRESS_RETRY_MS: u32 = 1_000;

/// The saving that waits for the paint.
#[derive(Default)]
pub(super) struct Unsaved {
    /// True if the effect of a message is not among the saved runs yet.
    pub(super) has_change: bool,
    /// The write to the browser's history that this message has asked for.
    pub(super) entry: Option<EntryWrite>,
}

/// A write to the browser's history.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum EntryWrite {
    Replace,
    Push,
}

impl App {
    /// Saves the effect of the last message, unless that is done. True if the header's offer of the last run has
    /// changed.
    pub(super) fn save_change(&mut self, ctx: &Context<Self>) -> bool {
        let offered_last_run = self.stored.offers_last_run;
        if core::mem::take(&mut self.unsaved.has_change) {
            self.save_work();
        }
        if let Some(write) = self.unsaved.entry.take() {
            self.write_entry(ctx, write);
        }
        self.stored.offers_last_run != offered_last_run
    }

    /// Saves the present moment, and puts it into the address. True if the header has changed.
    pub(super) fn update_address(&mut self, ctx: &Context<Self>) -> bool {
        if self.is_framed {
            return false;
        }
        self.unsaved.has_change = true;
        self.unsaved.entry.get_or_insert(EntryWrite::Replace);
        self.save_change(ctx)
    }

    /// A listener that saves what is still unsaved at the end of the page. While Yew has given way to the browser, it
    /// handles messages only from a timer, which then never fires.
    pub(super) fn last_save(ctx: &Context<Self>) -> Listener {
        let link = ctx.link().clone();
        Listener::new(ports::window().into(), "pagehide", move |_: Event| {
            let Some(app) = link.get_component() else { return };
            let unhandled = app.inbox.changes();
            if app.is_framed || !app.unsaved.has_change && unhandled.is_empty() {
                return;
            }

            let mut lab = app.lab.clone();
            for msg in unhandled {
                lab.dispatch(msg);
            }
            app.stored.save_last(&lab);
            if !app.is_leaving {
                ports::replace_visit(&lab.visit());
            }
        })
    }

    /// Updates the address after this many milliseconds.
    pub(super) fn schedule_address_update(&mut self, ctx: &Context<Self>, ms: u32) {
        let link = ctx.link().clone();
        let follow = move || link.send_message(AppMsg::UpdateAddress);
        self.address_timer = Some(Timeout::new(ms, follow));
    }

    /// Stores the run, and the lessons if that has failed before. The page shows what remains unsaved.
    fn save_work(&mut self) {
        self.stored.save_run(&mut self.lab);
        if !ports::is_saved(ports::Work::Lessons) {
            self.stored.save_course_progress(&mut self.lab);
        }
        if let Some(msg) = self.stored.unsaved_change() {
            self.dispatch.emit(msg);
        }
    }

    /// Writes the visit into the browser's history, and tries again later if the browser refuses.
    fn write_entry(&mut self, ctx: &Context<Self>, write: EntryWrite) {
        self.address_timer = None;
        if self.is_leaving {
            return;
        }

        let visit = self.lab.visit();
        let is_written = match write {
            EntryWrite::Replace => ports::replace_visit(&visit),
            EntryWrite::Push => {
                // The entry that is left keeps the state before the change, for Back.
                let previous = self.lab.take_previous_visit();
                let is_kept = previous.is_none_or(|previous| ports::replace_visit(&previous));
                ports::push_visit(&visit) && is_kept
            }
        };
        if !is_written {
            self.schedule_address_update(ctx, ADDRESS_RETRY_MS);
        }
    }
}
