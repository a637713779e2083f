//! Released names and items that our own code does not use. They keep earlier programs working.

// Unlike type aliases, re-exports keep `use Old::*` and constructors working.
#[doc(hidden)]
pub use crate::Consequences as Followed;
pub use crate::{
    CausalChain as Account, ClientOperation as Wish, DivergenceSearch as Parting,
    LinkSelector as Ways, Prior as Usual, RandomFaults as Trouble, RequestCost as Spent,
    RequestStatus as Life, RoleKind as Standing, TimedAction as Cue,
};

/// [`Mutability`](crate::Mutability).
#[deprecated(note = "renamed to Mutability")]
pub type Change = crate::Mutability;

/// [`ClientSettings`](crate::ClientSettings).
#[deprecated(note = "renamed to ClientSettings")]
pub type Clients = crate::ClientSettings;

/// [`KeyValues`](crate::KeyValues).
#[deprecated(note = "renamed to KeyValues")]
pub type Store = crate::KeyValues;

impl crate::CausalChain {
    /// [`Self::MAX_RECORDS`].
    #[deprecated(note = "renamed to MAX_RECORDS")]
    pub const MOST_RECORDS: u64 = Self::MAX_RECORDS;
    /// [`Self::MAX_STEPS`].
    #[deprecated(note = "renamed to MAX_STEPS")]
    pub const MOST_STEPS: usize = Self::MAX_STEPS;
}

impl crate::Branch {
    /// [`Self::MAX_KEYFRAMES`].
    #[deprecated(note = "renamed to MAX_KEYFRAMES")]
    pub const MOST_KEYFRAMES: usize = Self::MAX_KEYFRAMES;
}

impl crate::History {
    /// [`Self::MAX_CHANGES`].
    #[deprecated(note = "renamed to MAX_CHANGES")]
    pub const MOST_CHANGES: usize = Self::MAX_CHANGES;
    /// [`Self::MAX_FLIGHTS`].
    #[deprecated(note = "renamed to MAX_FLIGHTS")]
    pub const MOST_FLIGHTS: usize = Self::MAX_FLIGHTS;
}

impl crate::InitialLogs {
    /// [`Self::MAX_ENTRIES`].
    #[deprecated(note = "renamed to MAX_ENTRIES")]
    pub const MOST_ENTRIES: usize = Self::MAX_ENTRIES;
    /// [`Self::MAX_SERVERS`].
    #[deprecated(note = "renamed to MAX_SERVERS")]
    pub const MOST_SERVERS: usize = Self::MAX_SERVERS;
}

impl crate::Response {
    /// [`Self::MAX_FOUND`].
    #[deprecated(note = "renamed to MAX_FOUND")]
    pub const MOST_FOUND: usize = Self::MAX_FOUND;
}

impl crate::Serial {
    /// [`Self::MAX_OPEN`].
    #[deprecated(note = "renamed to MAX_OPEN")]
    pub const MOST_OPEN: u64 = Self::MAX_OPEN;
}

impl crate::Setting {
    /// [`Self::MAX_SERVERS`].
    #[deprecated(note = "renamed to MAX_SERVERS")]
    pub const MOST_SERVERS: u8 = Self::MAX_SERVERS;
}

impl crate::Timeline {
    /// [`Self::MAX_BRANCHES`].
    #[deprecated(note = "renamed to MAX_BRANCHES")]
    pub const MOST_BRANCHES: usize = Self::MAX_BRANCHES;
    /// [`Self::MAX_COUNTED`].
    #[deprecated(note = "renamed to MAX_COUNTED")]
    pub const MOST_COUNTED: usize = Self::MAX_COUNTED;
    /// [`Self::MAX_RECENT`].
    #[deprecated(note = "renamed to MAX_RECENT")]
    pub const MOST_RECENT: usize = Self::MAX_RECENT;
    /// [`Self::MAX_RESTORED`].
    #[deprecated(note = "renamed to MAX_RESTORED")]
    pub const MOST_RESTORED: u64 = Self::MAX_RESTORED;
}
