//! The second fact of the state sentence, for a cluster about which there is nothing more urgent to say.

use super::health::{absent, list};
use crate::health::removed_servers;
use raft::{Log, NodeSet};
use scenario::{Language, text};
use sim::quorum::{can_send, is_running, servers_where};
use sim::{RoleKind, Server, World};

/// The logs that the leader is repairing, or else the servers that are down; may be empty. Only our own Raft is known to repair a
/// conflict, and not a user's server or Paxos.
#[must_use]
pub fn activity(world: &World, has_user_code: bool, language: Language) -> String {
    let repairs = !has_user_code && !world.settings().raft.paxos;
    if repairs && let Some(leader) = world.leader().and_then(|id| world.server(id)) {
        let servers = under_repair(world, leader);
        let leader = leader.node().id();
        match servers.len() {
            0 => {}
            1 => {
                return text!(language, "health-repairing-one", leader = leader, servers = servers);
            }
            _ => {
                let servers = list(servers, language);
                return text!(language, "health-repairing", leader = leader, servers = servers);
            }
        }
    }

    let down = servers_where(world, |server| server.role() == RoleKind::Down);
    let frozen = world.all_servers().without(down).without(servers_where(world, is_running));
    absent(down.without(removed_servers(world)), frozen, &[], language)
}

/// The members whose logs conflict with the leader's, and that can exchange messages with it.
fn under_repair(world: &World, leader: &Server) -> NodeSet {
    let node = leader.node();
    let (configuration, _) = node.configuration();

    let mut servers = NodeSet::EMPTY;
    for server in world.servers().iter().filter(|server| is_running(leader) && is_running(server)) {
        let follower = server.node();
        let id = follower.id();
        let is_connected = can_send(world, node.id(), id) && can_send(world, id, node.id());
        let accepts =
            configuration.members().contains(id) && follower.current_term() <= node.current_term();
        if is_connected && accepts && conflicts(follower.log(), node.log()) {
            servers.insert(id);
        }
    }
    servers
}

/// True if two logs differ at the last index that both have. If they agree there, they agree before it too (§5.3).
fn conflicts(one: &Log, other: &Log) -> bool {
    let index = one.last_index().min(other.last_index());
    one.term_at(index).zip(other.term_at(index)).is_some_and(|(ours, theirs)| ours != theirs)
}
