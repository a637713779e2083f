//! The distribution of a measure over trials.

use super::options::Measure;
use super::trial::{Outcome, Trial};

/// The values of one measure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Distribution {
    /// The values in ascending order, each with the position of its trial.
    pub points: Vec<(u64, usize)>,
    /// The number of trials that count. For the failover, stuck ones count as infinite and have no point.
    pub total: usize,
}

impl Distribution {
    /// The distribution over these trials.
    #[must_use]
    pub fn of(trials: &[Trial], measure: Measure) -> Self {
        let mut points = Vec::new();
        let mut infinite = 0;
        for (position, trial) in trials.iter().enumerate() {
            if let Some(value) = trial.value(measure) {
                points.push((value, position));
            } else if measure == Measure::Failover && trial.outcome == Outcome::Stuck {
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
}

/// The position of a percentile among so many sorted values.
#[must_use]
pub const fn percentile_rank(count: usize, percent: usize) -> usize {
    count.saturating_sub(1) * percent / 100
}
