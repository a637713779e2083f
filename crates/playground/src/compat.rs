//! Earlier names, so that programs written for them keep working.

impl crate::Playground {
    /// [`Self::MAX_RECORDS`].
    #[deprecated(note = "renamed to MAX_RECORDS")]
    pub const MOST_RECORDS: u64 = Self::MAX_RECORDS;
    /// [`Self::MAX_RETURNED`].
    #[deprecated(note = "renamed to MAX_RETURNED")]
    pub const MOST_RETURNED: usize = Self::MAX_RETURNED;
}
