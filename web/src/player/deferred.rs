//! The work that waits for a frame, so that an input is painted first.
//!
//! A render requests a frame. That frame scrolls the lists, which needs the layout. After its paint, a timer stores the
//! run and computes the forecast, in slices between which further input is handled.

use super::panes::Pane;
use super::surface::{Surface, SurfaceMsg};
use crate::ports;
use gloo_timers::callback::Timeout;
use view_player::{AnyPlayer, PlayerMsg};
use yew::prelude::*;

/// The time after which a slice gives way to the browser, in milliseconds.
const SLICE_MS: f64 = 5.0;
/// The longest wait for a frame, in milliseconds. A hidden tab or embed has none.
const MAX_WAIT_MS: u32 = 200;

/// The attribute by which tests and scripts can wait for the deferred work.
const BUSY: &str = "data-busy";

/// A root that draws a player. Each method that returns a `bool` tells whether the page must be redrawn, unless its
/// name says otherwise.
pub(crate) trait PlayerRoot: Component {
    fn surface(&mut self) -> &mut Surface;

    /// The player that is shown.
    fn on_screen(&self) -> &AnyPlayer;

    /// Recomputes the view model.
    fn refresh(&mut self, ctx: &Context<Self>) -> bool;

    /// Lets the time of one frame pass.
    fn tick(&mut self, ctx: &Context<Self>, elapsed: f64) -> bool;

    /// Follows the new size of a pane, which the surface has already.
    fn resize(&mut self, ctx: &Context<Self>, pane: Pane) -> bool;

    /// Runs one slice of the deferred work.
    fn resume_work(&mut self);

    fn needs_ticks(&self) -> bool {
        self.on_screen().needs_ticks()
    }

    fn has_deferred_work(&self) -> bool;

    fn is_unsaved(&self) -> bool {
        false
    }

    /// Saves the effect of the last message.
    fn save(&mut self, _: &Context<Self>) -> bool {
        false
    }

    fn on_surface_msg(&mut self, ctx: &Context<Self>, msg: SurfaceMsg) -> bool {
        match msg {
            SurfaceMsg::Frame(now) => self.on_frame(ctx, now),
            SurfaceMsg::Work => self.work(ctx),
            SurfaceMsg::Measured(..) if !self.surface().is_measuring() => false,
            SurfaceMsg::Measured(pane, size) => {
                let old_sizes = self.surface().sizes;
                self.surface().sizes.set(pane, size);
                self.resize(ctx, pane) || self.surface().sizes != old_sizes
            }
            SurfaceMsg::Focus(name, tries) => {
                self.surface().try_focus(name, tries);
                false
            }
        }
    }

    fn on_frame(&mut self, ctx: &Context<Self>, now: f64) -> bool {
        let elapsed = self.surface().event_loop.begin_frame(now);
        let was_unpainted = core::mem::take(&mut self.surface().is_unpainted);

        let mut redraws = self.surface().is_stale && self.refresh(ctx);
        if self.needs_ticks() {
            redraws |= self.tick(ctx, elapsed);
        } else {
            self.surface().event_loop.animate(false);
        }

        self.surface().is_in_frame = redraws;
        if was_unpainted && !redraws {
            self.before_paint();
        } else if self.has_deferred_work() {
            self.schedule_work(0);
        }
        redraws
    }

    /// True if the page may wait for the next frame after a message that repeats like this one. Of several moves
    /// between two frames, only the first and the last are drawn.
    fn postpones(&mut self, can_repeat: bool) -> bool {
        if !can_repeat || !self.surface().is_unpainted {
            return false;
        }

        self.surface().is_stale = true;
        self.await_paint();
        true
    }

    /// Notes the end of a render.
    fn after_render(&mut self) {
        if core::mem::take(&mut self.surface().is_in_frame) {
            self.before_paint();
        } else {
            self.await_paint();
        }
    }

    /// Requests a frame, and the deferred work after it.
    fn await_paint(&mut self) {
        self.surface().is_unpainted = true;
        self.surface().event_loop.request_frame();
        self.schedule_work(MAX_WAIT_MS);
    }

    /// Scrolls the lists. The frame reuses the layout that this needs.
    fn before_paint(&mut self) {
        let is_moving = self.on_screen().is_moving();
        let surface = self.surface();
        if core::mem::take(&mut surface.reveals_row) {
            ports::reveal_open_row(&surface.playground);
            ports::reveal_highlighted_line(&surface.playground);
        }
        if !is_moving {
            ports::reveal_selected_message(&surface.playground);
            ports::untab_hidden_lines(&surface.playground);
        }
        self.schedule_work(0);
    }

    /// Starts a timer if there is work. One that starts during a frame fires after its paint.
    fn schedule_work(&mut self, delay_ms: u32) {
        let is_busy = self.surface().is_stale || self.is_unsaved() || self.has_deferred_work();
        let surface = self.surface();
        drop(surface.playground.toggle_attribute_with_force(BUSY, is_busy));
        if is_busy {
            let send = surface.send.clone();
            surface.work_timer = Some(Timeout::new(delay_ms, move || send.emit(SurfaceMsg::Work)));
        }
    }

    /// Saves, and runs slices of the deferred work until it is time to give way.
    fn work(&mut self, ctx: &Context<Self>) -> bool {
        let has_other_header = self.save(ctx);
        let mut needs_refresh = self.surface().is_stale;

        let end = js_sys::Date::now() + SLICE_MS;
        while self.has_deferred_work() && !needs_refresh {
            self.resume_work();
            needs_refresh = !self.has_deferred_work();
            if js_sys::Date::now() >= end {
                break;
            }
        }

        let redraws = needs_refresh && self.refresh(ctx);
        self.schedule_work(0);
        redraws || has_other_header
    }
}

/// True if a held key or a drag sends this message faster than frames come.
pub(crate) const fn can_repeat(msg: &PlayerMsg) -> bool {
    matches!(
        msg,
        PlayerMsg::StepForward
            | PlayerMsg::StepBack
            | PlayerMsg::SeekBy(_)
            | PlayerMsg::SeekPastEdge(_)
            | PlayerMsg::Seek(_)
    )
}
