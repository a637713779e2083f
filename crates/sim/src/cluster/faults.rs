//! Random faults: their kinds and their rate.

use crate::time::Duration;

/// Kinds of faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FaultKinds(pub u32);

impl FaultKinds {
    /// The names, in the order of their bits.
    pub const IDS: &'static [&'static str] =
        &["crashes", "pauses", "links", "messages", "disks", "clocks"];
    /// The faults that a newcomer expects: servers that crash or pause, and links that are cut.
    pub const DEFAULT: Self = Self(0b000_111);

    /// True if the fault at this position of [`Self::IDS`] is in the set.
    #[must_use]
    pub const fn contains(self, position: usize) -> bool {
        (self.0 >> position) & 1 == 1
    }

    /// The set with this fault added, or removed if it was in it.
    #[must_use]
    pub const fn toggled(self, position: usize) -> Self {
        Self(self.0 ^ (1 << position))
    }

    /// True if the set names only existing faults, and at least one.
    pub(crate) const fn is_valid(self) -> bool {
        self.0 != 0 && self.0 >> Self::IDS.len() == 0
    }
}

/// Random faults: their kinds and their rate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RandomFaults {
    /// The average time between two faults.
    pub interval: Duration,
    /// The kinds.
    pub kinds: FaultKinds,
}
