//! Released names and items that our own code does not use. They keep earlier programs working.

// Unlike type aliases, re-exports keep `use Old::*` and constructors working.
pub use crate::StableHash as Words;

/// [`Guarantee`](crate::Guarantee).
#[deprecated(note = "renamed to Guarantee")]
pub type Property = crate::Guarantee;

impl crate::Sums {
    /// True if the sums reach a majority, in both configurations if there are two.
    #[must_use]
    pub fn are_enough(self) -> bool {
        self.new.is_enough() && self.old.is_none_or(crate::Sum::is_enough)
    }
}
