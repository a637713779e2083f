//! The servers that can exchange messages.

use super::count::{Count, runs, servers_where};
use raft::{NodeId, NodeSet};
use sim::{RoleKind, Server, World};

/// True if this server leads, and the network keeps it from a majority.
#[must_use]
pub fn is_cut_off(world: &World, server: &Server) -> bool {
    if server.standing() != RoleKind::Leader {
        return false;
    }
    let id = server.node().id();
    let configuration = server.node().configuration().0;
    let reached = reached_by(world, id);
    let running_voters =
        servers_where(world, runs).and(configuration.voters.or(configuration.outgoing));
    let misses_a_voter = !running_voters.without(reached).is_empty();
    misses_a_voter && !Count::of(world, configuration, reached).is_majority()
}

/// This server, and the running servers with which it can exchange messages.
pub(super) fn reached_by(world: &World, server: NodeId) -> NodeSet {
    let is_reached = |id: &NodeId| passes(world, server, *id) && passes(world, *id, server);
    let mut reached: NodeSet = servers_where(world, runs).iter().filter(is_reached).collect();
    reached.insert(server);
    reached
}

/// True if a message can get from one server to another, or the two are the same.
pub(super) fn passes(world: &World, from: NodeId, to: NodeId) -> bool {
    const ALL_LOST_PPM: u32 = 1_000_000;
    from == to || world.connects(from, to) && world.link(from, to).loss_ppm < ALL_LOST_PPM
}
