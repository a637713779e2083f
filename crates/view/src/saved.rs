//! Entries that are committed, whoever knows it.

use raft::{Index, Term};
use sim::World;

/// True if this entry is committed: a server knows it, or those that knew it are down.
pub(crate) fn is_safe(world: &World, index: Index, term: Term) -> bool {
    let holds = |it: &&sim::Server| it.node().log().holds(index, term);
    let knows = |it: &&sim::Server| index <= it.node().commit_index();
    let servers = world.servers();
    match servers.iter().find(knows) {
        Some(server) => holds(&server),
        None => {
            let copies = servers.iter().filter(holds).count();
            index <= world.committed_through() && servers.len() / 2 < copies
        }
    }
}
