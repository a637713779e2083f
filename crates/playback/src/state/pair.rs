//! Two runs side by side: one that the user made, and the same with one difference.

use scenario::Comparison;
use serde::{Deserialize, Serialize};
use sim::{Baseline, BranchId, DivergenceSearch, Timeline};

/// The comparison of the run that is shown with the compared one.
#[derive(Clone, Debug)]
pub struct Pair {
    /// The difference.
    pub comparison: Comparison,
    /// The counts at the moment from which they differ.
    pub baseline: Baseline,
    /// True if the run with the difference is shown.
    pub is_changed: bool,
    /// The search for the first difference.
    pub divergence: DivergenceSearch,
    /// True if the other run, or that search, is behind.
    pub is_behind: bool,
}

impl Pair {
    /// The branches without and with the difference; none if nothing is beside the current one.
    #[must_use]
    pub fn branches(&self, timeline: &Timeline) -> Option<[BranchId; 2]> {
        let (compared, _) = timeline.compared()?;
        let here = timeline.current();
        Some(if self.is_changed { [compared, here] } else { [here, compared] })
    }
}

/// Two runs that are compared, without what can be computed again.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PairState {
    pub(crate) comparison: Comparison,
    pub(crate) compared: BranchId,
    /// True if the current branch has the difference.
    pub(crate) is_changed: bool,
}

impl PairState {
    pub(crate) fn saved(self) -> SavedPair {
        let Self { comparison, compared, is_changed } = self;
        SavedPair { comparison: comparison.to_string(), compared: compared.0, is_changed }
    }

    pub(crate) fn restored(saved: &SavedPair) -> Option<Self> {
        let comparison = Comparison::read(&saved.comparison).ok()?;
        Some(Self { comparison, compared: BranchId(saved.compared), is_changed: saved.is_changed })
    }
}

/// The same as a visit keeps it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SavedPair {
    /// The difference, as a scenario says it.
    pub(crate) comparison: String,
    /// The compared branch.
    #[serde(rename = "beside")]
    pub(crate) compared: usize,
    /// True if the current one has the difference.
    pub(crate) is_changed: bool,
}
