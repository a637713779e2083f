//! The frames of a playing run. Most have no event, and move only the handles.

use super::app::App;
use super::motion::Scene;
use crate::panel::scrubber;
use crate::ports::KeyboardFocus;
use view::geometry::OverviewLayout;
use view::geometry::Scale;
use view::msg::Msg;
use view::panel::Motion;
use yew::prelude::*;

/// Between two events, the panels are redrawn after this many milliseconds at the latest.
const MAX_PAGE_AGE_MS: f64 = 100.0;
/// The distance by which the timeline's bands may lag behind the playhead.
const MAX_LAG_PX: f64 = 2.0;

impl App {
    /// Lets the time of one frame pass. True if the page must be redrawn.
    pub(super) fn tick(&mut self, ctx: &Context<Self>, elapsed: f64) -> bool {
        let effects = self.store.dispatch(Msg::Tick(elapsed));
        self.page_age += elapsed;
        if effects.is_empty() && self.is_page_recent() {
            self.animate();
            return false;
        }

        self.last_focus = KeyboardFocus::now();
        for effect in effects {
            self.perform(ctx, effect);
        }
        self.refresh(ctx)
    }

    /// True if only a little time has passed since the page was computed, without any event.
    fn is_page_recent(&self) -> bool {
        // The stage of a lesson has no handles: Yew moves its parts.
        if !self.store.is_moving() || self.page.stage.is_some() {
            return false;
        }

        let playback = self.store.playback();
        let timeline = &self.page.run.timeline;
        let scale = Scale::of(timeline.from, timeline.to, self.sizes.tracks.width);
        let lag = scale.x(playback.now()) - scale.x(self.page_time);
        playback.record() == timeline.record && lag < MAX_LAG_PX && self.page_age < MAX_PAGE_AGE_MS
    }

    /// Positions the messages, timers and playhead, and requests another frame if the run needs one.
    pub(super) fn animate(&mut self) {
        self.animate_compared_run();
        let timeline = &self.page.run.timeline;
        let store = self.store.on_screen();
        let selected = store.selected_message();
        let embed = self.page.chrome.embed.as_ref();

        self.animator.show(&Scene {
            motion: &Motion::of(store),
            ring: &self.page.run.cluster.layout(self.sizes.stage),
            scale: Scale::of(timeline.from, timeline.to, self.sizes.tracks.width),
            scrubber: embed.map(|embed| scrubber::scale(embed, self.sizes.scrubber)),
            lanes: OverviewLayout::of(
                timeline.overview.lanes.len(),
                timeline.overview.to,
                self.sizes.overview,
            ),
            selected,
            is_playing: timeline.is_playing,
            language: self.page.chrome.language,
        });

        self.event_loop.animate(self.store.needs_ticks());
    }
}
