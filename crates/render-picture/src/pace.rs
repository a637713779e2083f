//! The range of a moving picture, and the real time at which it shows each moment.

use sim::{Duration, Time};
use std::fmt;
use view_player::geometry::Round;
use view_player::{EmbedMoment, Player};

/// The time for which the last moment stays, in seconds.
pub(crate) const HOLD: f64 = 3.0;
/// The interval at which the player's speed is sampled, and the longest that a fitted range plays, in seconds.
const FIT_STEP: f64 = 0.04;
const MAX_FITTED: f64 = 12.0;

/// The part of a run that a moving picture shows.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct AnimationRange {
    /// The first moment.
    pub from: Time,
    /// The last moment.
    pub until: EmbedMoment,
    /// The speed.
    pub speed: Speed,
}

/// The speed of a moving picture.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Speed {
    /// That of a player with `speed=fit`: the range takes a few seconds, and its quiet stretches pass faster.
    Fit,
    /// Slower than the run by this factor.
    Slowdown(f64),
}

/// The times from which and until which something is shown; without the other, to the end.
pub(crate) type Shown = (Time, Option<Time>);

/// The length of a moving picture, and the places of moments in it.
#[derive(Clone, Debug)]
pub(crate) struct Pace {
    /// The times of the run at even intervals of real time. There are at least two.
    times: Vec<Time>,
    /// The length in seconds, without the hold at the end.
    seconds: f64,
}

impl Pace {
    pub(crate) fn of(player: &Player, range: AnimationRange) -> Self {
        let from = range.from;
        let until = range.until.time;
        match range.speed {
            Speed::Slowdown(factor) => {
                Self::even(from, until, factor * player.slowdown_between(from, until))
            }
            Speed::Fit => {
                let times = player.fitted_times(from, until, 1_000.0 * FIT_STEP);
                let seconds = MAX_FITTED.min(FIT_STEP * (times.len() - 1) as f64);
                Self { times, seconds }
            }
        }
    }

    /// From one time to another, so many times slower than the run.
    pub(crate) fn even(from: Time, until: Time, slowdown: f64) -> Self {
        let seconds = until.since(from).0 as f64 * slowdown / Duration::ms(1_000).0 as f64;
        Self { times: vec![from, until], seconds }
    }

    /// The length in seconds, without the hold at the end.
    pub(crate) const fn seconds(&self) -> f64 {
        self.seconds
    }

    /// The real time between two of its times, in seconds.
    fn interval(&self) -> f64 {
        self.seconds / (self.times.len() - 1) as f64
    }

    /// The lowest speed, as simulated time per real time.
    pub(crate) fn lowest_rate(&self) -> f64 {
        let steps = self.times.array_windows().map(|[earlier, later]| later.since(*earlier).0);
        let shortest = steps.filter(|step| *step > 0).min().unwrap_or(1);
        shortest as f64 / Duration::ms(1_000).0 as f64 / self.interval()
    }

    /// The time of the run that is shown after so many seconds.
    pub(crate) fn time_at(&self, seconds: f64) -> Time {
        let position = seconds / self.interval();
        let index = (position as usize).min(self.times.len() - 2);
        let earlier = self.times[index];
        let step = self.times[index + 1].since(earlier).0 as f64;
        earlier + Duration((step * (position - index as f64).min(1.0)) as u64)
    }

    /// The place of this moment: 0 is the beginning, and 1 the end of the hold.
    pub(crate) fn place(&self, at: Time) -> Place {
        let later = self.times.partition_point(|time| *time < at).clamp(1, self.times.len() - 1);
        let earlier = self.times[later - 1];
        let step = self.times[later].since(earlier).0.max(1) as f64;
        let position = (later - 1) as f64 + (at.since(earlier).0 as f64 / step).min(1.0);

        let share = position * self.interval() / (self.seconds + HOLD);
        Place((share * 100_000.0).round() as u32)
    }

    /// The attributes that every animation has.
    pub(crate) fn timing(&self) -> String {
        format!("dur=\"{}s\" repeatCount=\"indefinite\"", (self.seconds + HOLD).precise())
    }

    /// The animation that shows its parent at these times.
    pub(crate) fn shows(&self, spans: &[Shown]) -> String {
        let is_late = spans.first().is_none_or(|(begin, _)| self.times[0] < *begin);
        let (mut values, mut places): (String, String) =
            if is_late { ("hidden;".into(), "0;".into()) } else { Default::default() };
        for (begin, end) in spans {
            values.push_str("visible;");
            places.push_str(&format!("{};", self.place(*begin)));
            if let Some(end) = end {
                values.push_str("hidden;");
                places.push_str(&format!("{};", self.place(*end)));
            }
        }
        let values = values.trim_end_matches(';');
        let places = places.trim_end_matches(';');
        format!(
            "<animate attributeName=\"visibility\" calcMode=\"discrete\" values=\"{values}\" keyTimes=\"{places}\" {}/>",
            self.timing()
        )
    }
}

/// A place in a moving picture, in hundred thousandths.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Place(u32);

/// `0`, `.25`, `1`.
impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            0 => f.write_str("0"),
            fraction if fraction < 100_000 => {
                f.write_str(format!(".{fraction:05}").trim_end_matches('0'))
            }
            _ => f.write_str("1"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quiet_stretch_takes_as_long_as_a_short_busy_one() {
        let pace = Pace { times: [100, 110, 1_110].map(Time::ms).to_vec(), seconds: 2.0 };
        for (seconds, ms, place) in [(0.0, 100, "0"), (0.5, 105, ".1"), (1.5, 610, ".3")] {
            assert_eq!(pace.time_at(seconds), Time::ms(ms));
            assert_eq!(pace.place(Time::ms(ms)).to_string(), place);
        }
        assert_eq!(pace.time_at(9.0), Time::ms(1_110));
    }
}
