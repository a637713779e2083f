//! The variables that the lines read and assign.

use crate::value::Value;
use raft::simulation::Inspect;
use raft::{Index, Log, Node, NodeId, NodeSet, Role, Term};
use sim::RoleKind;

/// A server's variables.
#[derive(Clone, Debug)]
pub(crate) struct Variables {
    /// The role, in which a learner counts as a follower.
    pub(crate) role: RoleKind,
    pub(crate) current_term: Term,
    pub(crate) voted_for: Option<NodeId>,
    pub(crate) commit_index: Index,
    pub(crate) log: Log,
    pub(crate) votes: NodeSet,
    pub(crate) matched: Index,
    /// The `matchIndex` of each of a leader's peers.
    pub(crate) match_index: Vec<(NodeId, Index)>,
}

impl Variables {
    pub(crate) fn of(node: &Node) -> Self {
        let (role, votes, peers) = match node.role() {
            Role::Follower(_) => (RoleKind::Follower, NodeSet::EMPTY, &[][..]),
            Role::PreCandidate(state) => (RoleKind::PreCandidate, state.tally.votes, &[][..]),
            Role::Candidate(state) => (RoleKind::Candidate, state.tally.votes, &[][..]),
            Role::Leader(state) => (RoleKind::Leader, NodeSet::EMPTY, &state.peers[..]),
        };

        Self {
            role,
            current_term: node.current_term(),
            voted_for: node.voted_for(),
            commit_index: node.commit_index(),
            log: node.log().clone(),
            votes,
            matched: Inspect(node).matched(),
            match_index: peers.iter().map(|peer| (peer.id, peer.match_index)).collect(),
        }
    }

    /// The variables that a listing reports as changed, apart from the log.
    pub(crate) fn named(&self) -> [(&'static str, Value); 4] {
        [
            ("role", self.role.into()),
            ("currentTerm", self.current_term.into()),
            ("votedFor", self.voted_for.into()),
            ("commitIndex", self.commit_index.into()),
        ]
    }
}
