//! The work that remains at the end of a step, after all its inputs were handled.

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
