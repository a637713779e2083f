//! The entries of a server's log.

use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;

/// A log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct LogState {
    /// The last index that a snapshot replaced; 0 without a snapshot.
    pub compacted: u64,
    /// The entries after the snapshot.
    pub entries: Vec<EntryState>,
}

/// An entry of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct EntryState {
    /// The index.
    pub index: u64,
    /// The term.
    pub term: u64,
    /// `command`, `session`, `noop` or `configuration`.
    pub kind: &'static str,
    /// The command for the state machine: `put x 1`.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub command: Option<String>,
    /// True if its server knows that it is committed.
    pub committed: bool,
    /// True if it is on its server's disk.
    pub durable: bool,
}

/// A change to a log: its entries from an index on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct LogChange {
    /// The index of the first entry that was added or deleted.
    pub from: u64,
    /// The entries from that index on; empty if they were only deleted.
    pub entries: Vec<EntryState>,
}
