//! Earlier names, so that programs written for them keep working.

impl crate::Trace {
    /// [`Self::MAX_BYTES`].
    #[deprecated(note = "renamed to MAX_BYTES")]
    pub const MOST_BYTES: usize = Self::MAX_BYTES;
}
