//! The checks' record of histories that differ from the one that was committed first.

use litemap::LiteMap;
use raft::{Chunked, Configuration, Entry, Index, LogPosition, NodeId, Term};

/// A further commit at an index: of another entry, or in an initial state also in an earlier term.
#[derive(Clone, Debug)]
pub(crate) struct Conflict {
    pub(crate) index: Index,
    pub(crate) entry: Entry,
    /// The configuration of the server that applied it.
    pub(crate) configuration: Configuration,
    pub(super) learned_in: Term,
    pub(crate) server: NodeId,
}

/// The entries of one state, as its differences from those that were committed first.
#[derive(Clone, Debug, Default)]
pub(super) struct Lineage {
    /// The last index whose effect an edited snapshot has erased.
    pub(super) erased_through: Index,
    /// The other entries that were applied, ascending.
    pub(super) deviations: Chunked<(Index, Entry)>,
}

/// The lineages that are not simply the committed entries.
#[derive(Clone, Debug, Default)]
pub(super) struct Lineages {
    pub(super) machines: LiteMap<NodeId, Lineage>,
    /// Older snapshots stay, because they may still be on a disk or in flight.
    pub(super) snapshots: LiteMap<(NodeId, LogPosition), Lineage>,
}
