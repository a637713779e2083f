//! The work that remains at the end of a step, after all its inputs were handled.

use crate::log::Entries;
use crate::types::Index;
use crate::types::node_set::NodeSet;

/// The work that remains at the end of a step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Pending {
    /// Leader: the peers to which entries may be sent, because there are new ones or there is room
    /// for more.
    pub(crate) send_to: NodeSet,
    /// Leader: the peers that acknowledged entries.
    pub(crate) acknowledged: NodeSet,
    /// True if a leader counted new copies, so that the commit index may advance.
    pub(crate) check_commit: bool,
    /// True if reads of a leader wait for a round that begins now.
    pub(crate) start_round: bool,
    /// Follower: the index up to which its log agrees with the leader's after a request.
    pub(crate) matched: Option<Index>,
    /// True if a follower's disk completed a write.
    pub(crate) write_completed: bool,
}

/// The entries that a leader has appended in this step. Most followers lack exactly those.
#[derive(Clone, Copy)]
pub(crate) struct Appended<'a> {
    /// The last index before them.
    pub(crate) previous: Index,
    pub(crate) entries: &'a Entries,
}
