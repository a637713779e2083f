//! The state on stable storage, and the writes that change it (thesis §3.8).
//!
//! Invariant: writes become durable in the order in which they were requested.

pub(crate) mod durable;

use crate::log::{Entries, Log};
use crate::quorum::configuration::Configuration;
use crate::types::{Index, LogPosition, NodeId, Term};
use alloc::sync::Arc;

/// State that survives a crash (Figure 2, "Persistent state on all servers").
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Persistent {
    /// "Latest term server has seen".
    pub current_term: Term,
    /// The candidate this server voted for in `current_term`, if any.
    pub voted_for: Option<NodeId>,
    /// The snapshot that replaces the compacted entries (§7).
    pub snapshot: Option<Arc<Snapshot>>,
    /// The log entries.
    pub log: Log,
    /// True if this disk replaces one that held this server's promises. Set by whoever replaces the
    /// disk, because an empty disk does not know.
    pub replaced: bool,
}

/// The state of a server after an entry, which replaces that entry and all earlier ones (§7).
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Snapshot {
    /// "The index and term of the last entry in the log that the snapshot replaces".
    pub last: LogPosition,
    /// "The latest configuration in the log as of last included index".
    pub configuration: Configuration,
    /// The index of the configuration's entry.
    pub configured_at: Index,
    /// The state machine's state, opaque to Raft. It includes client sessions (thesis §6.3).
    pub state: Arc<[u8]>,
}

impl Persistent {
    /// An empty disk that replaces another one.
    #[must_use]
    pub fn replacement() -> Self {
        Self { replaced: true, ..Self::default() }
    }

    /// Applies `write`, as a disk does once it has synced it.
    pub fn write(&mut self, write: &Write) {
        match write {
            Write::Vote { term, voted_for } => {
                self.current_term = *term;
                self.voted_for = *voted_for;
            }
            Write::Entries { previous, entries } => self.log.replace_after(*previous, entries),
            Write::Places { previous, entries } => self.log.replace_in_place(*previous, entries),
            Write::Snapshot { snapshot, keeps, compact: compact_through } => {
                if *keeps {
                    self.log.compact(*compact_through);
                } else {
                    self.log.restart_after(snapshot.last);
                }
                self.snapshot = Some(Arc::clone(snapshot));
            }
        }
    }
}

/// A requested change of [`Persistent`]. Writes become durable in the order of the requests.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Write {
    /// The current term and the vote in it.
    Vote {
        /// The new `current_term`.
        term: Term,
        /// The vote in it.
        voted_for: Option<NodeId>,
    },
    /// Keeps the log up to `previous`, and continues it with `entries`.
    Entries {
        /// The last index that stays.
        previous: Index,
        /// The entries after it.
        entries: Entries,
    },
    /// Replaces the entries after `previous`, each in its place; what follows them stays. Only Paxos
    /// asks for it: it writes committed entries again, and a torn write must leave the others.
    Places {
        /// The index before the first of them.
        previous: Index,
        /// The entries.
        entries: Entries,
    },
    /// A snapshot, and the compaction of the log.
    Snapshot {
        /// The snapshot.
        snapshot: Arc<Snapshot>,
        /// True if the log has the snapshot's last entry. Otherwise the whole log is discarded.
        keeps: bool,
        /// The last entry that is compacted, if the log stays.
        compact: Index,
    },
}

/// The identifier of a write. It describes the content instead of counting, so that a late
/// completion still tells what is durable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteId {
    /// A term and vote.
    Vote {
        /// The term.
        term: Term,
        /// The vote in it.
        voted_for: Option<NodeId>,
    },
    /// The log up to `index`, as it was in `term`. Within a term a log is only truncated before it
    /// has an entry of that term, so the pair names one content.
    Log {
        /// The server's `current_term` when it requested the write.
        term: Term,
        /// The last index written.
        index: Index,
    },
    /// The snapshot that ends at `last`. Committed entries are the same everywhere.
    Snapshot {
        /// The last entry of the snapshot.
        last: LogPosition,
    },
}
