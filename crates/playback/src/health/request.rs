//! The reason why a request is still pending.

use super::count::{Count, servers_where};
use raft::{LogPosition, NodeId, NodeSet};
use sim::{ClientOperation, RequestLife, World};

/// The position of a pending request, and what it waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// Its server is frozen.
    Frozen(NodeId),
    /// Its entry is in the logs of too few voters.
    Copies(Count),
    /// Its entry is in the logs of a majority, but not committed.
    Acknowledgements(Count),
    /// Its entry is committed, and its server has not applied it.
    Apply(NodeId),
    /// Its client has no session yet.
    Session,
    /// It is a read, and its server does not know yet that its state is current.
    ReadIndex(NodeId),
    /// It is in no log, and its server has not replied.
    Append(NodeId),
    /// It went to a user server, whose entries cannot be traced.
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
        if let Some(entry) = request.entry {
            let count = Count::of(world, server.node().configuration().0, copies(world, entry));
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
            ClientOperation::Command(_)
            | ClientOperation::Watch(_)
            | ClientOperation::Session
            | ClientOperation::Change(_) => Self::Append(id),
        }
    }
}

/// The servers whose logs hold this entry.
pub(super) fn copies(world: &World, entry: LogPosition) -> NodeSet {
    servers_where(world, |it| it.node().log().holds(entry.index, entry.term))
}
