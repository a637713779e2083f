//! Playing: how simulated time follows real time.

use crate::geometry::{Round, Rounded};
use playback::Passage;
use sim::{Duration, Time};

/// The time before a violation at which its run is shown.
pub const BEFORE_VIOLATION: sim::Time = sim::Time::ms(300);

/// The speed of an embed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Speed {
    /// The usual speed, and a higher one while only heartbeats pass.
    Auto,
    /// The same, but so that the span up to the end takes a few seconds.
    Fit,
    /// A position on the scale of speeds.
    Fixed(u8),
}

/// Playing, or not, and how fast.
#[derive(Clone, Copy, Debug)]
pub struct Pace {
    is_playing: bool,
    /// From 0 to [`Pace::FASTEST`], ten steps a decade.
    speed: u8,
    /// The speed that suits the run's timeouts.
    default_speed: u8,
    /// True if quiet stretches pass faster.
    is_auto: bool,
    /// The remainder below a microsecond.
    remainder: f64,
    /// True if it was playing before an interruption, and continues after it.
    is_interrupted: bool,
    /// True while the pointer is on a message, so that no time passes.
    pub(crate) is_hovered: bool,
}

impl Default for Pace {
    fn default() -> Self {
        Self {
            is_playing: true,
            speed: Self::DEFAULT,
            default_speed: Self::DEFAULT,
            is_auto: false,
            remainder: 0.0,
            is_interrupted: false,
            is_hovered: false,
        }
    }
}

impl Pace {
    /// The last position: 10×.
    pub(crate) const FASTEST: u8 = 40;
    /// The initial position: 1/20×.
    const DEFAULT: u8 = 17;
    /// The position of real time.
    const REAL: i32 = 30;
    /// The maximum number of records per frame of the screen. Beyond it the page plays slower than
    /// asked, instead of freezing.
    pub(crate) const MAX_PER_TICK: usize = 4_000;
    /// The most real time that one step makes up for.
    const MAX_DURATION_MS: f64 = 5_000.0;
    /// The real time in which a long election timeout passes, in milliseconds.
    const LONG_TIMEOUT_MS: f64 = 2_000.0;
    /// The longest that a passage of a lesson takes to play, in milliseconds.
    const PASSAGE_MS: f64 = 4_000.0;

    pub(crate) fn toggle(&mut self) {
        self.is_playing = !self.is_playing;
    }

    /// Plays.
    pub fn play(&mut self) {
        self.is_playing = true;
    }

    /// Pauses.
    pub fn pause(&mut self) {
        self.is_playing = false;
    }

    /// Pauses until [`Pace::resume`].
    pub(crate) fn interrupt(&mut self) {
        self.is_interrupted = self.is_playing;
        self.pause();
    }

    /// Plays on, if it was playing before the interruption.
    pub(crate) fn resume(&mut self) {
        if core::mem::take(&mut self.is_interrupted) {
            self.play();
        }
    }

    /// True if it plays.
    #[must_use]
    pub const fn is_playing(&self) -> bool {
        self.is_playing
    }

    /// Chooses a fixed position on the scale of speeds.
    pub fn set_speed(&mut self, place: u8) {
        self.speed = place.min(Self::FASTEST);
        self.is_auto = false;
    }

    /// Chooses the speed that an option names.
    pub fn choose_speed(&mut self, speed: Speed) {
        match speed {
            Speed::Auto | Speed::Fit => {
                self.speed = self.default_speed;
                self.is_auto = true;
            }
            Speed::Fixed(place) => self.set_speed(place),
        }
    }

    /// Returns to the usual speed of the run.
    pub fn reset_speed(&mut self) {
        self.set_speed(self.default_speed);
    }

    /// Chooses the automatic speed at which this much simulated time is neither missed nor tedious.
    pub(crate) fn fit(&mut self, micros: f64) {
        // The scale's steps change these by up to an eighth.
        const MIN_MS: f64 = 2_600.0;
        const MAX_MS: f64 = 9_500.0;

        let simulated_ms = micros / 1_000.0;
        let real_ms = (simulated_ms / Self::default().rate()).clamp(MIN_MS, MAX_MS);
        self.speed = Self::nearest(simulated_ms / real_ms);
        self.is_auto = true;
    }

    /// Adapts the speed to a run's long timeout, or to the lack of one, unless the user has chosen another.
    pub(crate) fn adapt_to_election_timeout(&mut self, timeout: Option<Duration>) {
        let rate = |timeout: Duration| timeout.0 as f64 / (1_000.0 * Self::LONG_TIMEOUT_MS);
        let default = timeout.map_or(Self::DEFAULT, |timeout| Self::nearest(rate(timeout)));
        if self.speed == self.default_speed {
            self.speed = default;
        }
        self.default_speed = default;
    }

    /// The factor by which the run's usual speed is slower than real time.
    pub(crate) fn default_slowdown(&self) -> f64 {
        // The position only approximates 1/20.
        20.0 * Self::default().rate() / Self { speed: self.default_speed, ..Self::default() }.rate()
    }

    pub(crate) fn take_speed_of(&mut self, other: &Self) {
        self.speed =
            if other.speed == other.default_speed { self.default_speed } else { other.speed };
        self.is_auto = other.is_auto;
    }

    pub(crate) const fn is_auto(&self) -> bool {
        self.is_auto
    }

    /// The position on the scale of speeds.
    pub const fn speed(&self) -> u8 {
        self.speed
    }

    /// The position with the nearest speed.
    pub fn nearest(rate: f64) -> u8 {
        // Halfway between two places of a tenth of a decade each.
        const HALF_A_STEP: f64 = 1.1220;
        let is_slower =
            |place: &u8| Self { speed: *place, ..Self::default() }.rate() * HALF_A_STEP < rate;
        (0..Self::FASTEST).take_while(is_slower).count() as u8
    }

    /// Simulated time per real time.
    pub fn rate(&self) -> f64 {
        const STEPS: [f64; 10] =
            [1.0, 1.2589, 1.5849, 1.9953, 2.5119, 3.1623, 3.9811, 5.0119, 6.3096, 7.9433];
        let steps = i32::from(self.speed) - Self::REAL;
        let decade = steps.div_euclid(10);
        let step = steps.rem_euclid(10) as usize;
        STEPS.get(step).copied().unwrap_or(1.0) * 10_f64.powi(decade)
    }

    /// The speed as text, rounded: `1/20×`, `3×`, or `≥1/20×` if it varies.
    pub(crate) fn speed_label(&self) -> String {
        let rate = self.rate();
        let at_least = if self.is_auto { "≥" } else { "" };
        if rate < 0.995 {
            format!("{at_least}1/{}×", round(1.0 / rate))
        } else {
            format!("{}×", round(rate))
        }
    }

    /// The positions that the speed menu offers, with their labels: 1, 2 and 5 in each decade.
    pub(crate) fn offered_speeds() -> impl Iterator<Item = (u8, String)> {
        let default = (0..=Self::FASTEST).filter(|speed| matches!(speed % 10, 0 | 3 | 7));
        default
            .map(|speed| (speed, Self { speed, is_auto: false, ..Self::default() }.speed_label()))
    }

    /// Up to when to play, `ms` milliseconds of real time after the last tick. A passage is played
    /// to its end, in a few seconds at most.
    pub(crate) fn tick(&mut self, ms: f64, now: Time, passage: Option<Passage>) -> Option<Time> {
        if !self.is_playing {
            return None;
        }
        let ms = ms.clamp(0.0, Self::MAX_DURATION_MS);
        let mut micros = ms * 1_000.0 * self.rate();
        if let Some(passage) = passage {
            micros = micros.max(ms / Self::PASSAGE_MS * passage.length.0 as f64);
        }
        self.remainder += micros;
        let whole = self.remainder as u64;
        self.remainder -= whole as f64;
        let time = Time(now.0.saturating_add(whole));
        Some(passage.map_or(time, |passage| time.min(passage.until.max(now))))
    }
}

/// To two significant digits.
fn round(value: f64) -> Rounded {
    let mut grain = 0.1;
    while 100.0 * grain <= value {
        grain *= 10.0;
    }
    ((value / grain).round() * grain).px()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_speed_goes_from_a_thousandth_to_ten_and_is_reported_in_round_numbers() {
        let label = |place| {
            let mut pace = Pace::default();
            pace.set_speed(place);
            pace.speed_label()
        };
        assert_eq!(label(0), "1/1000×");
        assert_eq!(label(17), "1/20×");
        assert_eq!(label(20), "1/10×");
        assert_eq!(label(27), "1/2×");
        assert_eq!(label(30), "1×");
        assert_eq!(label(33), "2×");
        assert_eq!(label(40), "10×");
        assert_eq!(label(99), "10×");
    }

    #[test]
    fn slow_motion_loses_no_time_to_rounding() {
        let mut pace = Pace::default();
        pace.set_speed(0);
        let mut now = Time::ZERO;
        for _ in 0..1_000 {
            now = pace.tick(0.3, now, None).unwrap();
        }
        assert!(Time(299) <= now && now <= Time(300), "{now:?}");
    }
}
