//! The pace of the sentence about the cluster.

use crate::state::headline::DisplayedHealth;
use crate::state::player::Player;
use playback::Health;
use playback::messages::StateReport;

impl Player {
    /// Updates the sentence. It lags only while the run plays and the user does nothing.
    pub(super) fn update_health(&mut self, elapsed_ms: f64, is_background: bool) {
        let held = self.displayed_health.take();
        if !self.is_moving() {
            return;
        }

        let health = Health::of(self.timeline().world());
        self.displayed_health = Some(match held {
            Some(mut held) if is_background => {
                held.pass(&health, elapsed_ms);
                if held.needs_review(&health) {
                    let (report, is_interim) = self.review_report(&health);
                    if !is_interim {
                        held.review(health, report);
                    } else if held.cannot_wait(&health) {
                        held = DisplayedHealth::new(health, report, true);
                    }
                }
                held
            }
            Some(_) | None => {
                let (report, is_interim) = self.review_report(&health);
                DisplayedHealth::new(health, report, is_interim)
            }
        });
    }

    /// The report for a playing run, and true if it lacks its forecast, which is then requested.
    fn review_report(&mut self, health: &Health) -> (StateReport, bool) {
        let report = self.report(health);
        let is_interim = self.is_forecasting();
        self.forecasts.is_requested = is_interim;
        if !is_interim {
            self.forecasts.described = Some(health.clone());
        }
        (report, is_interim)
    }
}
