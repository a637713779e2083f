//! The part of the run that the timeline shows.

use sim::{Duration, Time};

/// The part of the run that the timeline shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Window {
    /// The start.
    pub from: Time,
    /// The length.
    pub length: Duration,
}

impl Window {
    /// The initial length.
    pub(crate) const DEFAULT_LENGTH: Duration = Duration::ms(2_400);
    /// The initial length in manual mode.
    pub(crate) const STEPS: Duration = Duration(16 * sim::MANUAL_STEP.0);
    /// A microsecond is the world's smallest time.
    pub(crate) const MIN_LENGTH: Duration = Duration(1);
    /// An hour. Only a fit to a longer run or log exceeds it.
    pub(crate) const MAX_LENGTH: Duration = Duration(3_600_000_000);

    /// The initial length for a run with this long election timeout, or without one.
    pub(crate) fn default_length(timeout: Option<Duration>) -> Duration {
        timeout
            .map_or(Self::DEFAULT_LENGTH, |timeout| Duration(4 * timeout.0).min(Self::MAX_LENGTH))
    }

    /// The right edge.
    pub fn to(self) -> Time {
        self.from + self.length
    }

    /// True if this moment is visible.
    pub(crate) fn contains(self, time: Time) -> bool {
        (self.from..=self.to()).contains(&time)
    }

    /// Turns the page when `now` would leave it.
    pub(crate) fn show(&mut self, now: Time) {
        let margin = Duration(self.length.0 / 10);
        if now < self.from || self.to() < now + margin {
            let third = Duration(self.length.0 / 3);
            let step = (self.length.0 / 12).max(1);
            self.from = Time(now.since(Time::ZERO + third).0 / step * step);
        }
    }

    /// Shows everything from the beginning to `end`.
    pub fn fit(&mut self, end: Time) {
        let length = end.since(Time::ZERO).0;
        self.from = Time::ZERO;
        self.length = Duration(length + length / 8).max(Self::DEFAULT_LENGTH);
    }

    /// `factor` times as long; `at` stays where it is.
    pub(crate) fn zoom(&mut self, factor: f64, at: Time) {
        let fraction = at.since(self.from).0 as f64 / self.length.0 as f64;
        let length = self.length.0 as f64 * factor.clamp(0.01, 100.0);
        let longest = Self::MAX_LENGTH.max(self.length);
        self.length = Duration(length.round() as u64).clamp(Self::MIN_LENGTH, longest);
        self.from = Time(at.since(Time((self.length.0 as f64 * fraction) as u64)).0);
    }

    /// Puts this time in the middle, as far as the start of the run allows.
    pub(crate) const fn centre_on(&mut self, time: Time) {
        self.from = Time(time.0.saturating_sub(self.length.0 / 2));
    }

    /// By this share of its length, but not before the beginning, and not beyond `end`.
    pub(crate) fn pan(&mut self, fraction: f64, end: Time) {
        let far = (self.length.0 as f64 * fraction.abs()) as u64;
        let last = end.since(Time(self.length.0 / 2)).0;
        let from = if fraction < 0.0 {
            self.from.0.saturating_sub(far)
        } else {
            self.from.0.saturating_add(far).min(last.max(self.from.0))
        };
        self.from = Time(from);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_zooms_from_a_microsecond_to_an_hour_about_the_moment_that_is_pointed_at() {
        let mut window = Window { from: Time::ms(1_000), length: Window::DEFAULT_LENGTH };
        let at = Time::ms(1_600);
        window.zoom(0.5, at);
        assert_eq!(window, Window { from: Time::ms(1_300), length: Duration::ms(1_200) });
        for _ in 0..60 {
            window.zoom(0.5, at);
            assert!(window.from <= at && at <= window.to());
        }
        assert_eq!(window.length, Duration(1));
        for _ in 0..60 {
            window.zoom(3.0, at);
        }
        assert_eq!(window.length, Duration(3_600_000_000));
    }

    #[test]
    fn it_pans_within_the_run() {
        let mut window = Window { from: Time::ZERO, length: Duration::ms(1_000) };
        let end = Time::ms(5_000);
        window.pan(-1.0, end);
        assert_eq!(window.from, Time::ZERO);
        window.pan(0.25, end);
        assert_eq!(window.from, Time::ms(250));
        window.pan(99.0, end);
        assert_eq!(window.from, Time::ms(4_500), "the end is in its middle");
    }
}
