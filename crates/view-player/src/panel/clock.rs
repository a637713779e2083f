//! Moments and spans as the page writes them.

pub(crate) use playback::clock::{brief, clock, duration_text, moment_of};
use sim::{Duration, Time};

/// The round times within the window, with as many digits as distinguish them.
pub(crate) fn ticks(from: Time, to: Time, at_most: usize) -> Vec<(Time, String)> {
    let times = crate::geometry::ticks(from, to, at_most);
    let step = match times.as_slice() {
        [first, second, ..] => second.since(*first),
        [_] | [] => Duration(to.since(from).0),
    };
    times.into_iter().map(|time| (time, moment_of(time, step))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ticks_are_round_and_few() {
        for length in [1, 30, 20_000, 137_000, 2_400_000, 60_000_000, 3_600_000_000] {
            let ticks = ticks(Time(1_234_567), Time(1_234_567 + length), 14);
            assert!((1..=14).contains(&ticks.len()), "{length}: {}", ticks.len());
            let labels: std::collections::BTreeSet<_> =
                ticks.iter().map(|(_, label)| label).collect();
            assert_eq!(labels.len(), ticks.len(), "{ticks:?}");
        }
        assert_eq!(ticks(Time::ZERO, Time::ms(2_400), 14)[1].1, "0:00.2");
    }
}
