//! The work that waits for a frame, so that an input is painted first.
//!
//! A render requests a frame. That frame scrolls the lists, which needs the layout. After its paint, a timer stores the
//! run and computes the forecast, in slices between which further input is handled.

use super::app::App;
use super::events::AppMsg;
use crate::ports;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// The time after which a slice gives way to the browser, in milliseconds.
const SLICE_MS: f64 = 5.0;
/// The longest wait for a frame, in milliseconds. A hidden tab or embed has none.
const MAX_WAIT_MS: u32 = 200;

/// The attribute by which tests and scripts can wait for the deferred work.
const BUSY: &str = "data-busy";

impl App {
    /// Handles an animation frame. True if the page must be redrawn.
    pub(super) fn on_frame(&mut self, ctx: &Context<Self>, now: f64) -> bool {
        let elapsed = self.event_loop.begin_frame(now);
        let was_unpainted = core::mem::take(&mut self.deferred.is_unpainted);

        let mut redraws = self.deferred.is_stale && self.refresh(ctx);
        if self.store.needs_ticks() {
            redraws |= self.tick(ctx, elapsed);
        } else {
            self.event_loop.animate(false);
        }

        self.deferred.is_in_frame = redraws;
        if was_unpainted && !redraws {
            self.before_paint(ctx);
        } else if self.store.has_deferred_work() {
            self.schedule_work(ctx, 0);
        }
        redraws
    }

    /// Notes the end of a render.
    pub(super) fn after_render(&mut self, ctx: &Context<Self>) {
        if core::mem::take(&mut self.deferred.is_in_frame) {
            self.before_paint(ctx);
        } else {
            self.await_paint(ctx);
        }
    }

    /// Requests a frame, and the deferred work after it.
    pub(super) fn await_paint(&mut self, ctx: &Context<Self>) {
        self.deferred.is_unpainted = true;
        self.event_loop.request_frame();
        self.schedule_work(ctx, MAX_WAIT_MS);
    }

    /// Scrolls the lists. The frame reuses the layout that this needs.
    fn before_paint(&mut self, ctx: &Context<Self>) {
        let playground = &ctx.props().playground;
        if core::mem::take(&mut self.deferred.reveals_row) {
            ports::reveal_open_row(playground);
            ports::reveal_highlighted_line(playground);
        }
        if !self.store.is_moving() {
            ports::reveal_selected_message(playground);
            ports::untab_hidden_lines(playground);
        }
        self.schedule_work(ctx, 0);
    }

    /// Starts a timer if there is work. One that starts during a frame fires after its paint.
    fn schedule_work(&mut self, ctx: &Context<Self>, delay_ms: u32) {
        let deferred = &mut self.deferred;
        let is_busy = deferred.is_stale || deferred.is_unsaved || self.store.has_deferred_work();
        drop(ctx.props().playground.toggle_attribute_with_force(BUSY, is_busy));
        if is_busy {
            let link = ctx.link().clone();
            deferred.timer = Some(Timeout::new(delay_ms, move || link.send_message(AppMsg::Work)));
        }
    }

    /// Runs one slice of the deferred work. True if the page must be redrawn.
    pub(super) fn work(&mut self, ctx: &Context<Self>) -> bool {
        let has_other_header = self.save_change(ctx);
        let mut needs_refresh = self.deferred.is_stale;

        let end = js_sys::Date::now() + SLICE_MS;
        while self.store.has_deferred_work() && !needs_refresh {
            self.store.resume_work();
            needs_refresh = !self.store.has_deferred_work();
            if js_sys::Date::now() >= end {
                break;
            }
        }

        let redraws = needs_refresh && self.refresh(ctx);
        self.schedule_work(ctx, 0);
        redraws || has_other_header
    }
}
