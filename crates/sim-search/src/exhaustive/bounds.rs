//! The limits that make a search finite.

use core::ops::{Index, IndexMut};

/// A kind of event of which a search allows only so many.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bound {
    /// Terms after the highest one at the start.
    Terms,
    /// Crashes, each followed by a restart.
    Crashes,
    /// Client commands.
    Commands,
    /// Heartbeat timeouts, which also resend lost entries.
    Heartbeats,
    /// Duplicated messages.
    Duplicates,
    /// Disks that stall, so that their writes wait.
    Stalls,
    /// Election timeouts that start no new term: pre-votes and quorum checks.
    Timeouts,
}

impl Bound {
    /// All of them.
    pub const ALL: [Self; 7] = [
        Self::Terms,
        Self::Crashes,
        Self::Commands,
        Self::Heartbeats,
        Self::Duplicates,
        Self::Stalls,
        Self::Timeouts,
    ];

    /// The name in `--bounds` and in JSON.
    #[must_use]
    pub const fn id(self) -> &'static str {
        ["terms", "crashes", "commands", "heartbeats", "duplicates", "stalls", "timeouts"]
            [self as usize]
    }
}

/// The number of events of each kind, in the order of [`Bound::ALL`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Bounds(pub [u8; Bound::ALL.len()]);

impl Bounds {
    /// Changes one bound.
    #[must_use]
    pub const fn with(mut self, bound: Bound, count: u8) -> Self {
        self.0[bound as usize] = count;
        self
    }

    /// True if these bounds allow all that the others do.
    #[must_use]
    pub fn includes(self, other: Self) -> bool {
        self.0.iter().zip(other.0).all(|(own, other)| other <= *own)
    }
}

impl Index<Bound> for Bounds {
    type Output = u8;

    fn index(&self, bound: Bound) -> &u8 {
        &self.0[bound as usize]
    }
}

impl IndexMut<Bound> for Bounds {
    fn index_mut(&mut self, bound: Bound) -> &mut u8 {
        &mut self.0[bound as usize]
    }
}
