//! The run beside the shown one, on a screen that has room for both.

use super::app::App;
use crate::player::motion::{Animator, Scene};
use crate::ports;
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
                    { self.cluster(&self.panels(&other.pair, &other.pinned), &other.cluster, &other.card, &other.logs) }
                    { self.logs(&self.panels(&other.pair, &other.pinned), &other.logs) }
                    { self.panels(&other.pair, &other.pinned).violation_or_why(&other.why, "") }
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
        let Some(player) = self.lab.player().compared() else { return };

        let scene = Scene::of(&player, Some(&other.cluster), &self.surface.sizes);
        second.show(&Scene { selected: None, ..scene });
    }
}
