//! The order of the servers from left to right, and the borders between them.

use crate::state::stage_size::{StageSize, cuts};
use raft::{NodeId, NodeSet};
use sim::World;

/// The order of the columns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Order {
    /// By the servers' numbers, as `StageServer::column` promises. Only a partition of neighbours has borders.
    ByNumber,
    /// The groups of a partition side by side.
    ByGroup,
}

impl Order {
    /// The servers from left to right, and the borders, each by the number of columns left of it.
    pub(super) fn arrange(self, world: &World) -> (Vec<NodeId>, Vec<usize>) {
        let groups = groups(world);
        if self == Self::ByNumber
            || groups.len() < 2
            || world.all_servers().len() > StageSize::MAX_COLUMNS
        {
            return (world.all_servers().iter().collect(), cuts(world).unwrap_or_default());
        }

        let mut servers = Vec::new();
        let mut borders = Vec::new();
        for group in groups {
            if !servers.is_empty() {
                borders.push(servers.len());
            }
            servers.extend(group.iter());
        }
        (servers, borders)
    }
}

/// The sets of servers between which no message passes, in the order of their first servers.
fn groups(world: &World) -> Vec<NodeSet> {
    let mut groups = Vec::new();
    let mut rest = world.all_servers();
    while let Some(first) = rest.iter().next() {
        let mut group = NodeSet::from_iter([first]);
        while let Some(next) = rest.without(group).iter().find(|id| is_linked(world, *id, group)) {
            group.insert(next);
        }
        rest = rest.without(group);
        groups.push(group);
    }
    groups
}

fn is_linked(world: &World, server: NodeId, group: NodeSet) -> bool {
    group.iter().any(|other| world.connects(server, other) || world.connects(other, server))
}
