//! The servers that have left the cluster or are joining it, and the one name for each server's state.

use raft::{Change, MemberChange, NodeId, NodeSet};
use sim::{ClientOperation, RequestStatus, RoleKind, Server, World};

/// The state of a server, as every panel and `raft-lab run` name it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerState {
    /// A member in this role. A server that is down, or does not know of its removal, has its role too.
    Role(RoleKind),
    /// The leader is making it a voter, or has done so, but its own log does not say that yet.
    Joining,
    /// Its own log ends with its removal, which the leader does not have.
    Voter,
    /// Its removal is committed.
    Removed,
    /// The server was never added, or its removal is not committed yet.
    NotMember,
}

impl ServerState {
    /// The state of a server of this world.
    #[must_use]
    pub fn of(world: &World, server: &Server) -> Self {
        let id = server.node().id();
        let role = server.role();
        let has_no_role = matches!(role, RoleKind::Down | RoleKind::Learner);
        if has_no_role && removed_servers(world).contains(id) {
            return Self::Removed;
        }
        if role != RoleKind::Learner {
            return Self::Role(role);
        }

        // After a forced recovery, a server that knows a configuration belongs to that cluster.
        let (own, index) = server.node().configuration();
        let is_apart = !world.recoveries().is_empty() && !own.voters.is_empty();
        let configuration = if is_apart { *own } else { world.configuration().0 };
        let previous = server.node().configuration_before(index);
        let has_lost_removal = index > server.node().commit_index()
            && previous.is_some_and(|previous| previous.is_voter(id));

        if configuration.is_voter(id) && has_lost_removal {
            Self::Voter
        } else if configuration.is_voter(id) || is_catching_up(world, id) {
            Self::Joining
        } else if configuration.members().contains(id) {
            Self::Role(role)
        } else {
            Self::NotMember
        }
    }

    /// The name in `raft-lab run`, and in the keys of its texts.
    #[must_use]
    pub(crate) const fn id(self) -> &'static str {
        match self {
            Self::Role(role) => role.id(),
            Self::Joining => "joining",
            Self::Voter => "voter",
            Self::Removed => "removed",
            Self::NotMember => "no-member",
        }
    }
}

/// True if a request to make this server a voter is still open.
fn is_catching_up(world: &World, id: NodeId) -> bool {
    let mut pending = world.pending().filter(|request| request.status == RequestStatus::Pending);
    pending.any(|request| {
        let ClientOperation::Change(Change::Simple(changes)) = &request.operation else {
            return false;
        };
        changes.contains(&MemberChange::Voter(id))
    })
}

/// The former members whose removal is committed. After a forced recovery or an edit, nothing tells that.
#[must_use]
pub fn removed_servers(world: &World) -> NodeSet {
    let committed = world.committed_configurations();
    let Some((_, latest)) = committed.last() else { return NodeSet::EMPTY };
    if world.past_departures().may_be_split() {
        return NodeSet::EMPTY;
    }

    let mut former = world.settings().all_servers();
    for (_, configuration) in committed {
        former = former.union(configuration.members());
    }

    // A leader may be adding one of them again.
    let readded = if world.leader().is_some() { world.members() } else { NodeSet::EMPTY };
    former.without(latest.members()).without(readded)
}
