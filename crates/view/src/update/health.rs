//! The pace of the sentence about the cluster.

use crate::state::headline::HeldHealth;
use crate::state::store::Store;
use playback::internal::Health;

impl Store {
    /// Updates the sentence. It lags only while the run plays and the user does nothing.
    pub(super) fn update_health(&mut self, elapsed_ms: f64, is_background: bool) {
        let held = self.held_health.take();
        if !self.is_moving() || self.play.log().is_some() {
            return;
        }

        let health = Health::of(self.timeline().world());
        self.held_health = Some(match held {
            Some(mut held) if is_background => {
                held.pass(&health, elapsed_ms);
                if held.needs_review(&health) {
                    let report = self.report(&health);
                    if !self.is_forecasting() {
                        held.review(health, report);
                    } else if held.cannot_wait(&health) {
                        held = HeldHealth::new(health, report, true);
                    }
                }
                held
            }
            Some(_) | None => {
                let report = self.report(&health);
                HeldHealth::new(health, report, self.is_forecasting())
            }
        });
    }
}
