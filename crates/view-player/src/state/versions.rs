//! Counts of the changes to each part of a player, by which an unchanged panel is recognized.

/// A set of the parts of a player.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Parts(u8);

impl Parts {
    /// No part that a panel shows.
    pub const NONE: Self = Self(0);
    /// The time between two records.
    pub(crate) const TIME: Self = Self(1);
    /// The timeline's window, and the speed.
    pub(crate) const WINDOW: Self = Self(1 << 1);
    /// The selection and its menu.
    pub(crate) const SELECTION: Self = Self(1 << 2);
    /// The client's input, and its open request.
    pub(crate) const CONSOLE: Self = Self(1 << 3);
    /// Everything else, such as the run and its record. Every panel depends on it.
    const REST: Self = Self(1 << 4);
    /// Every part.
    pub(crate) const ALL: Self = Self((1 << COUNT) - 1);

    pub(crate) const fn and(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    const fn has(self, position: usize) -> bool {
        self.0 & (1 << position) != 0
    }
}

const COUNT: usize = 5;

/// The number of changes to each part.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Versions([u64; COUNT]);

impl Versions {
    pub(crate) fn raise(&mut self, parts: Parts) {
        for (position, version) in self.0.iter_mut().enumerate() {
            if parts.has(position) {
                *version += 1;
            }
        }
    }

    /// A number that grows whenever one of these parts, or the rest, changes.
    pub(crate) fn of(&self, parts: Parts) -> u64 {
        let parts = parts.and(Parts::REST);
        (0..COUNT).filter(|position| parts.has(*position)).map(|position| self.0[position]).sum()
    }
}
