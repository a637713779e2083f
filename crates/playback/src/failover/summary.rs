//! The distribution of a measure over trials.

use super::options::Measure;
use super::trial::{Outcome, Trial};

/// The values of one measure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Distribution {
    /// The values in ascending order, each with the position of its trial.
    pub points: Vec<(u64, usize)>,
    /// The number of trials that count. For outages, stuck ones count as infinite and have no point.
    pub total: usize,
}

impl Distribution {
    /// The distribution over these trials.
    #[must_use]
    pub fn of(trials: &[Trial], measure: Measure) -> Self {
        Self::new(trials, &|trial| trial.value(measure), measure == Measure::Failover)
    }

    /// The distribution of the sum of each trial's outages.
    #[must_use]
    pub fn of_downtime(trials: &[Trial]) -> Self {
        Self::new(trials, &Trial::downtime, true)
    }

    fn new(trials: &[Trial], value: &dyn Fn(&Trial) -> Option<u64>, counts_stuck: bool) -> Self {
        let mut points = Vec::new();
        let mut infinite = 0;
        for (position, trial) in trials.iter().enumerate() {
            if let Some(value) = value(trial) {
                points.push((value, position));
            } else if counts_stuck && trial.outcome == Outcome::Stuck {
                infinite += 1;
            }
        }

        points.sort_unstable();
        Self { total: points.len() + infinite, points }
    }

    /// The value at a percentile; none if it is infinite, or if no trial counts.
    #[must_use]
    pub fn percentile(&self, percent: usize) -> Option<u64> {
        let (value, _) = self.points.get(percentile_rank(self.total, percent))?;
        Some(*value)
    }

    /// The position of the trial that has this value.
    #[must_use]
    pub(crate) fn trial_at(&self, percent: usize) -> Option<usize> {
        let (_, position) = self.points.get(percentile_rank(self.total, percent))?;
        Some(*position)
    }
}

/// The position of a percentile among so many sorted values: the first that covers at least this share of them.
#[must_use]
pub const fn percentile_rank(count: usize, percent: usize) -> usize {
    (count * percent).div_ceil(100).saturating_sub(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_percentile_covers_at_least_its_share_and_no_earlier_value_does() {
        for count in 1..=1_000 {
            for percent in [50, 95, 99, 100] {
                let covered = percentile_rank(count, percent) + 1;
                assert!(100 * covered >= percent * count, "{percent}% of {count}");
                assert!(100 * (covered - 1) < percent * count, "{percent}% of {count}");
            }
        }
    }
}
