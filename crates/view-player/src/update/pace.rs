//! The pace of playback, which follows the events.

use crate::state::clip::{AtEnd, Clip, Span};
use crate::state::moment::EmbedMoment;
use crate::state::pace::{Pace, Speed};
use crate::state::player::Player;
use crate::state::versions::Parts;
use sim::{Duration, Time, Timeline};

/// The factor by which manual steps play slower: two per second at the initial speed.
pub(super) const MANUAL_SLOWER: f64 = 25.0;
/// The factor by which `speed=auto` plays a quiet stretch faster.
pub(super) const QUIET_FASTER: usize = 10;
/// The time without a notable event after which a stretch is quiet: most of a second at the usual speed.
const QUIET_AFTER: Duration = Duration::ms(40);
/// The number of moments at which a span is inspected, and the maximum number of records on the way to each.
const SAMPLES: u64 = 250;
const MAX_RECORDS_PER_SAMPLE: usize = 1_000;

impl Player {
    /// True if only heartbeats have passed for a while, and more of the run is to come.
    pub(super) fn is_quiet(&self) -> bool {
        let fitted = self.clip.as_ref().and_then(|clip| clip.fitted);
        let (from, end) = fitted.unwrap_or_else(|| (Time::ZERO, self.known_or_written_end()));
        has_paused(self.timeline(), from) && !self.playback.is_manual() && self.playback.now() < end
    }

    /// True if the run has stopped at a violation, and its clip plays on.
    pub(super) fn plays_whole_span(&self) -> bool {
        let is_at_violation = !self.timeline().world().record().consequences.violations.is_empty();
        is_at_violation && self.span().passes_violations
    }

    /// Carries out `speed=fit`, once for each span.
    pub(super) fn fit_speed(&mut self) {
        let Some(Clip { span, fitted, .. }) = self.clip else { return };
        let Some(from) = span.fit_from else { return };
        if !self.pace.is_auto() || !self.pace.is_playing() {
            return;
        }

        let known_end = span.end.map(|end| end.time).or(fitted.map(|(_, end)| end));
        let until = known_end.unwrap_or_else(|| self.outcome_time());
        if fitted == Some((from, until)) || until <= from {
            return;
        }

        self.pace.fit(weighted_length(self.timeline().clone(), from, until));
        self.versions.raise(Parts::WINDOW);
        if let Some(clip) = &mut self.clip {
            clip.fitted = Some((from, until));
        }
    }

    /// The times that a figure of this range shows, at intervals of `step_ms` of real time. The first is `from`, and
    /// the last is `until`.
    #[must_use]
    pub fn fitted_times(&self, from: Time, until: Time, step_ms: f64) -> Vec<Time> {
        // A run that is too busy for the player would never end.
        const MAX_STEPS: usize = 2_000;

        let span = Span {
            start: from,
            end: Some(EmbedMoment::at(until)),
            at_end: AtEnd::Pause,
            fit_from: Some(from),
            passes_violations: true,
        };

        let mut figure = self.for_picture();
        figure.clip = Some(Clip::of(span));
        figure.pace = Pace::default();
        figure.pace.choose_speed(Speed::Fit);
        figure.seek_at_once(EmbedMoment::at(from));

        let mut times = vec![from];
        while times.len() < MAX_STEPS {
            figure.pace.play();
            figure.tick(step_ms);
            if !figure.pace.is_playing() {
                break;
            }
            times.push(figure.playback.now().max(from));
        }
        times.push(until);
        times
    }
}

/// True if nothing notable has happened for a while. The reader first sees the cluster at `from`, which counts as an event.
fn has_paused(timeline: &Timeline, from: Time) -> bool {
    let last_event = timeline.recent().rfind(|record| !record.is_loss());
    let time = last_event.map_or(from, |record| record.time.max(from));
    timeline.now().since(time) > QUIET_AFTER
}

/// The length of a span in microseconds, in which each part counts by the time that it takes to play.
fn weighted_length(mut timeline: Timeline, from: Time, until: Time) -> f64 {
    let length = until.since(from).0;
    let mut weights = 0.0;
    for sample in 0..SAMPLES {
        let time = from + Duration(length * sample / SAMPLES);
        timeline.seek_within(time, u64::MAX, MAX_RECORDS_PER_SAMPLE);

        if timeline.world().settings().manual {
            weights += MANUAL_SLOWER;
        } else if has_paused(&timeline, from) {
            weights += 1.0 / QUIET_FASTER as f64;
        } else {
            weights += 1.0;
        }
    }
    length as f64 * weights / SAMPLES as f64
}
