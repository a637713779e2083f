//! The run beside the shown one, on a screen that has room for both.

use super::app::App;
use super::motion::{Animator, Scene};
use crate::ports;
use view::geometry::{OverviewLayout, Scale};
use view::panel::Motion;
use web_sys::Element;
use yew::prelude::*;

/// The place of the other run's panels.
const OTHER: &str = "other-run";

impl App {
    /// The panels of the other run. Their place is always there, because what stands beside it must
    /// not change its neighbours.
    pub(super) fn other_panels(&self) -> Html {
        html! {
            <div class="column other" data-name={OTHER}>
                if let Some(other) = &self.page.compared {
                    { self.cluster(other) }
                    { self.logs(other) }
                    { self.violation_or_why(other) }
                }
            </div>
        }
    }

    /// Finds the elements of the other run after they were drawn.
    pub(super) fn attach_compared_animator(&mut self, playground: &Element) {
        let place = self.page.compared.as_ref().and_then(|_| ports::element(playground, OTHER));
        self.compared_animator = place
            .map(|place| self.compared_animator.take().unwrap_or_else(|| Animator::new(place)));
        self.compared_animator.iter_mut().for_each(Animator::redrawn);
    }

    /// Moves what moves in the other run.
    pub(super) fn animate_compared_run(&mut self) {
        let (Some(second), Some(other)) = (&mut self.compared_animator, &self.page.compared) else {
            return;
        };
        let Some(motion) = self.store.with_other_run(Motion::of) else { return };
        let timeline = &other.timeline;
        second.show(&Scene {
            motion: &motion,
            ring: &other.cluster.layout(self.sizes.stage),
            scale: Scale::of(timeline.from, timeline.to, self.sizes.tracks.width),
            scrubber: None,
            lanes: OverviewLayout::of(1, timeline.overview.to, self.sizes.overview),
            selected: None,
            is_playing: timeline.is_playing,
            language: other.language,
        });
    }
}
