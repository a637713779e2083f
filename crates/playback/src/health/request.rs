//! The reason why a request is still pending.

use raft::{LogPosition, Node, NodeId, NodeSet, Role, Rule};
use sim::quorum::{VoterCount, servers_where};
use sim::{ClientOperation, ClientRequest, Server, ServerFault, World};

/// The position of a pending request, and what it waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// Its server is frozen.
    Frozen(NodeId),
    /// Its server is blocked by a disk sync.
    Blocked(NodeId),
    /// Its entry is in the logs of too few voters that can store it.
    Copies(VoterCount),
    /// Its entry is in the logs of a majority, but not committed.
    Acknowledgements(VoterCount),
    /// Its entry is committed, and its server has not applied it.
    Apply(NodeId),
    /// A later leader has committed without its entry, which therefore never commits.
    Superseded,
    /// A read whose leader has not committed an entry of its own term yet.
    OwnCommit(NodeId),
    /// A membership change whose new voter is still catching up.
    CatchUp(NodeId),
    /// Its client has no session yet.
    Session,
    /// A read whose server does not know yet that its state is current.
    ReadIndex(NodeId),
    /// A command that is in no log yet.
    Append(NodeId),
    /// Only the absence of a reply is known, as with a user server.
    Reply(NodeId),
}

impl Wait {
    /// The reason for a pending request.
    #[must_use]
    pub fn of(world: &World, request: &ClientRequest) -> Self {
        let id = request.server;
        let Some(server) = world.server(id) else { return Self::Reply(id) };
        if server.is_paused() {
            return Self::Frozen(id);
        }
        if server.is_blocked() {
            return Self::Blocked(id);
        }
        if world.settings().user_servers.is_some() {
            return Self::Reply(id);
        }
        if world.committed(request).is_some() {
            return Self::Apply(id);
        }
        if is_superseded(world, request) {
            return Self::Superseded;
        }

        let (configuration, configured_at) = server.node().configuration();
        let is_change = matches!(request.operation, ClientOperation::Change(_));
        // A change can take several entries, so its request names none. It waits for the newest.
        let open_change = if is_change && server.node().commit_index() < configured_at {
            server.node().log().position(configured_at)
        } else {
            None
        };
        if let Some(entry) = open_change.or(request.entry) {
            let count = VoterCount::of(world, configuration, copies(world, id, entry));
            return if count.is_majority() {
                Self::Acknowledgements(count)
            } else {
                Self::Copies(count)
            };
        }
        Self::without_entry(world, server.node(), request)
    }

    fn without_entry(world: &World, node: &Node, request: &ClientRequest) -> Self {
        let id = node.id();
        match &request.operation {
            ClientOperation::Read(..) => {
                let has_own_commit =
                    node.log().term_at(node.commit_index()) == Some(node.current_term());
                let needs_commit = matches!(node.role(), Role::Leader(_))
                    && !has_own_commit
                    && !world.settings().raft.off.contains(Rule::ReadsAfterOwnCommit);
                if needs_commit { Self::OwnCommit(id) } else { Self::ReadIndex(id) }
            }
            ClientOperation::Command(_) => {
                let mut own = world.pending().filter(|it| it.client == request.client);
                if own.any(|it| it.operation == ClientOperation::Session) {
                    Self::Session
                } else {
                    Self::Append(id)
                }
            }
            ClientOperation::Change(_) => {
                raft::simulation::catching_up(node).map_or(Self::Reply(id), Self::CatchUp)
            }
            ClientOperation::Watch(_) | ClientOperation::Session => Self::Reply(id),
        }
    }
}

/// True if a later term has a committed entry, and the request's entry is not before it. Every future
/// leader then lacks it (§5.4.3). Paxos may still adopt it, and a run outside Raft promises nothing.
pub(super) fn is_superseded(world: &World, request: &ClientRequest) -> bool {
    let Some(entry) = request.entry else { return false };
    let newest = world.committed_term(world.committed_through());
    let is_left_behind =
        world.committed(request).is_none() && newest.is_some_and(|term| term > entry.term);
    is_left_behind && !world.settings().raft.paxos && world.past_departures().guarantees_hold()
}

/// The servers whose logs hold this entry of a leader, without those whose disks cannot store it.
pub(super) fn copies(world: &World, leader: NodeId, entry: LogPosition) -> NodeSet {
    // Another leader of the same term can write another command there.
    let original = world.server(leader).and_then(|it| it.node().log().entry(entry.index));
    let original = original.filter(|original| original.term == entry.term);
    let holds = |log: &raft::Log| {
        let copy = log.entry(entry.index);
        log.contains(entry.index, entry.term)
            && original.zip(copy).is_none_or(|(one, other)| one == other)
    };
    let can_store = |it: &Server| !is_stalled(it) || holds(&it.disk().durable().log);
    servers_where(world, |it| holds(it.node().log()) && can_store(it))
}

/// True if the server's disk takes no writes.
pub(super) fn is_stalled(server: &Server) -> bool {
    ServerFault::of(server).into_iter().any(ServerFault::blocks_disk)
}
