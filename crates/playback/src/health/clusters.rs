//! The separate clusters that forced recoveries leave.

use raft::{NodeId, NodeSet};
use sim::{Server, World};

/// The servers of each cluster, in the order of their first servers. Without a recovery there is one.
#[must_use]
pub fn clusters(world: &World) -> Vec<NodeSet> {
    let mut founders = Vec::new();
    let mut clusters: Vec<NodeSet> = Vec::new();
    for server in world.servers() {
        let founder = founder(world, server);
        let position = founders.iter().position(|it| *it == founder).unwrap_or(founders.len());
        if position == founders.len() {
            founders.push(founder);
            clusters.push(NodeSet::EMPTY);
        }
        clusters[position].insert(server.node().id());
    }
    clusters
}

/// The recovered server with which this server's cluster began; none for the old cluster.
#[must_use]
pub fn founder(world: &World, server: &Server) -> Option<NodeId> {
    let members = |server: &Server| server.node().configuration().0.members();
    let id = server.node().id();
    let mut survivors = world.recoveries().iter().rev().map(|past| past.recovery.server);
    if survivors.clone().any(|survivor| survivor == id) {
        return Some(id);
    }
    // A survivor's configuration begins with itself alone, so its other members were added afterwards.
    survivors.find(|survivor| world.server(*survivor).is_some_and(|it| members(it).contains(id)))
}
