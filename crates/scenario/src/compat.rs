//! Released names and items that our own code does not use. They keep earlier programs working.

/// [`ShareLink`](crate::link::ShareLink).
#[deprecated(note = "renamed to ShareLink")]
pub type Link = crate::link::ShareLink;

impl crate::Mistakes {
    /// [`Self::MAX`].
    #[deprecated(note = "renamed to MAX")]
    pub const MOST: usize = Self::MAX;
}

/// The earlier names in [`limits`](crate::limits).
pub(crate) mod limits {
    pub use crate::syntax::limits::{
        MAX_ACTS as MOST_ACTS, MAX_ANSWERS as MOST_ANSWERS, MAX_BYTES as MOST_BYTES,
        MAX_EXPECTS as MOST_EXPECTS, MAX_LETTERS as MOST_LETTERS, MAX_LINES as MOST_LINES,
        MAX_MINUTES as MOST_MINUTES, MAX_NOTES as MOST_NOTES, MAX_RECORDS as MOST_RECORDS,
    };
}

impl crate::Scenario {
    /// The note to read at `moment`: the last one that is not later.
    #[must_use]
    pub fn note_at(&self, moment: crate::Moment) -> Option<&crate::Note> {
        let after = self.notes.partition_point(|note| note.moment <= moment);
        after.checked_sub(1).map(|last| &self.notes[last])
    }
}
