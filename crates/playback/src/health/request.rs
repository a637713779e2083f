//! The reason why a request is still pending.

use raft::{LogPosition, NodeId, NodeSet};
use sim::internal::quorum::{Count, servers_where};
use sim::{ClientOperation, DiskState, RequestLife, Server, World};

/// The position of a pending request, and what it waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// Its server is frozen.
    Frozen(NodeId),
    /// Its entry is in the logs of too few voters that can store it.
    Copies(Count),
    /// Its entry is in the logs of a majority, but not committed.
    Acknowledgements(Count),
    /// Its entry is committed, and its server has not applied it.
    Apply(NodeId),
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
    pub fn of(world: &World, request: &RequestLife) -> Self {
        let id = request.server;
        let Some(server) = world.server(id) else { return Self::Reply(id) };
        if server.is_frozen() {
            return Self::Frozen(id);
        }
        if world.settings().own.is_some() {
            return Self::Reply(id);
        }
        if world.committed(request).is_some() {
            return Self::Apply(id);
        }
        let (configuration, configured_at) = server.node().configuration();
        let is_change = matches!(request.wish, ClientOperation::Change(_));
        // A change can take several entries, so its request names none. It waits for the newest.
        let open_change = if is_change && server.node().commit_index() < configured_at {
            server.node().log().position(configured_at)
        } else {
            None
        };
        if let Some(entry) = open_change.or(request.entry) {
            let count = Count::of(world, configuration, copies(world, entry));
            return if count.is_majority() {
                Self::Acknowledgements(count)
            } else {
                Self::Copies(count)
            };
        }
        let opens_session =
            |it: &RequestLife| it.client == request.client && it.wish == ClientOperation::Session;
        match request.wish {
            ClientOperation::Read(..) => Self::ReadIndex(id),
            ClientOperation::Command(_) if world.pending().any(opens_session) => Self::Session,
            ClientOperation::Command(_) => Self::Append(id),
            ClientOperation::Watch(_) | ClientOperation::Session | ClientOperation::Change(_) => {
                Self::Reply(id)
            }
        }
    }
}

/// The servers whose logs hold this entry, without those whose disks cannot store it.
pub(super) fn copies(world: &World, entry: LogPosition) -> NodeSet {
    let holds = |log: &raft::Log| log.holds(entry.index, entry.term);
    let can_store = |it: &Server| !is_stalled(it) || holds(&it.disk().durable().log);
    servers_where(world, |it| holds(it.node().log()) && can_store(it))
}

/// True if the server's disk takes no writes.
pub(super) fn is_stalled(server: &Server) -> bool {
    matches!(server.disk().state(), DiskState::Stalled | DiskState::Full)
}
