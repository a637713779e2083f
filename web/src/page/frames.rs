//! The lab's frames and view model. Most frames of a playing run have no event, and move only the handles.

use super::app::App;
use super::focus::watched;
use crate::player::deferred::PlayerRoot;
use crate::player::motion::Scene;
use crate::player::panes::Pane;
use crate::player::surface::Surface;
use crate::ports::{self, KeyboardFocus};
use view::Page;
use view_player::geometry::OverviewLayout;
use view_player::{AnyPlayer, PlayerMsg};
use yew::prelude::*;

impl PlayerRoot for App {
    fn surface(&mut self) -> &mut Surface {
        &mut self.surface
    }

    fn on_screen(&self) -> &AnyPlayer {
        self.lab.on_screen()
    }

    fn refresh(&mut self, ctx: &Context<Self>) -> bool {
        self.surface.mark_page(self.lab.on_screen());
        self.request_missing_tools(ctx);

        let is_wide = !self.is_framed
            && self.lab.player().playback.pair().is_some()
            && ports::fits_two_clusters();
        let page = Page::next(&self.lab, &self.viewers, is_wide, Some(&self.page));
        let old = core::mem::replace(&mut self.page, page);
        if old == self.page {
            self.animate();
            if self.is_unsaved() || self.has_deferred_work() {
                self.await_paint();
            }
            return false;
        }

        let page = &self.page;
        self.surface.follow(watched(&old), watched(page));
        if measured_panels(&old) != measured_panels(page) {
            self.surface.measure_again();
        }
        for tool in &self.lab_tools.0 {
            tool.prepare(page, &self.lab);
        }

        let chrome = &page.chrome;
        let changes_document = old.chrome.language != chrome.language
            || old.chrome.theme != chrome.theme
            || old.chrome.header.title != chrome.header.title;
        if changes_document {
            ports::apply_chrome(chrome.language, chrome.theme, &chrome.header);
        }
        true
    }

    fn tick(&mut self, ctx: &Context<Self>, elapsed: f64) -> bool {
        let effects = self.lab.dispatch(PlayerMsg::Tick(elapsed));

        // The stage has no handles: Yew moves its parts.
        if self.surface.keeps_page(self.lab.on_screen(), elapsed)
            && effects.is_empty()
            && self.page.stage.is_none()
        {
            self.animate();
            return false;
        }

        self.surface.last_focus = KeyboardFocus::now();
        for effect in effects {
            self.perform(ctx, effect);
        }
        self.refresh(ctx)
    }

    fn resize(&mut self, ctx: &Context<Self>, _: Pane) -> bool {
        self.handle(ctx, PlayerMsg::SetLogWidth(self.surface.sizes.logs.width as u32).into())
    }

    fn resume_work(&mut self) {
        self.lab.resume_work();
    }

    fn needs_ticks(&self) -> bool {
        self.lab.needs_ticks()
    }

    fn has_deferred_work(&self) -> bool {
        self.lab.has_deferred_work()
    }

    fn is_unsaved(&self) -> bool {
        self.unsaved.has_change
    }

    fn save(&mut self, ctx: &Context<Self>) -> bool {
        self.save_change(ctx)
    }
}

impl App {
    /// Positions the messages, timers and playhead, and requests another frame if the run needs one.
    pub(super) fn animate(&mut self) {
        self.animate_compared_run();

        let sizes = &self.surface.sizes;
        let scene = self.page.run.as_ref().map(|run| {
            let overview = run.timeline.overview.as_ref();
            Scene {
                lanes: overview.map(|it| OverviewLayout::of(it.lanes.len(), it.to, sizes.overview)),
                ..Scene::of(self.lab.on_screen(), Some(&run.cluster), sizes)
            }
        });
        self.surface.animate(scene.as_ref(), self.lab.needs_ticks());
    }
}

/// A value that changes whenever other panels must be measured.
fn measured_panels(page: &Page) -> [bool; 3] {
    let is_expanded = page.run.as_ref().is_some_and(|run| run.timeline.is_expanded);
    [page.stage.is_some(), page.editor.is_some(), is_expanded]
}
