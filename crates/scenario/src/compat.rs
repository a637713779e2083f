//! Earlier names, so that programs written for them keep working.

/// [`ShareLink`](crate::link::ShareLink).
#[deprecated(note = "renamed to ShareLink")]
pub type Link = crate::link::ShareLink;

impl crate::Mistakes {
    /// [`Self::MAX`].
    #[deprecated(note = "renamed to MAX")]
    pub const MOST: usize = Self::MAX;
}
