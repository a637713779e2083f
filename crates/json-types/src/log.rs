//! The entries of a server's log.

use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;

/// A server's log: the snapshot's index, and the entries after it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct LogState {
    /// The snapshot's last included index; 0 without a snapshot.
    pub compacted: u64,
    /// The entries after the snapshot.
    pub entries: Vec<EntryState>,
}

/// A log entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct EntryState {
    /// The index.
    pub index: u64,
    /// The term.
    pub term: u64,
    /// The entry type: `command`, `session`, `noop` or `configuration`.
    pub kind: &'static str,
    /// The command for the state machine, such as `put x 1`.
    #[cfg_attr(feature = "typescript", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub command: Option<String>,
    /// True if this server knows that the entry is committed.
    pub committed: bool,
    /// True if the entry is persisted on this server.
    pub durable: bool,
}

/// A log change: `entries` replaces the entries from the index `from` on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct LogChange {
    /// The index of the first entry that was added or deleted.
    pub from: u64,
    /// The new entries; empty if the log was only truncated.
    pub entries: Vec<EntryState>,
}
