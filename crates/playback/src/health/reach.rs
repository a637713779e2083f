//! The leaders that are cut off.

use sim::quorum::{VoterCount, is_running, reached_by, servers_where};
use sim::{RoleKind, Server, World};

/// True if this server leads, and the network keeps it from a majority.
#[must_use]
pub fn is_cut_off(world: &World, server: &Server) -> bool {
    if server.role() != RoleKind::Leader {
        return false;
    }
    let id = server.node().id();
    let configuration = server.node().configuration().0;
    let reached = reached_by(world, id);
    let running_voters = servers_where(world, is_running)
        .intersection(configuration.voters.union(configuration.outgoing));
    let misses_a_voter = !running_voters.without(reached).is_empty();
    misses_a_voter && !VoterCount::of(world, configuration, reached).is_majority()
}
