//! The state that a puzzle depends on, and that neither the ring nor the logs show.

use raft::Index;
use scenario::{Language, text};
use sim::{DiskState, Server, World};

/// The sentences about what stalled disks have not written, and about each server's members after a change.
pub(super) fn hidden_state(world: &World, language: Language) -> Vec<String> {
    let servers = world.servers();
    let has_changed_members =
        servers.iter().any(|server| server.node().configuration().0.voters != world.all_servers());

    let mut sentences = Vec::new();
    for server in servers.iter().filter(|server| server.running().is_some()) {
        if server.disk().state() == DiskState::Stalled {
            sentences.extend(unsynced(server, language));
        }
        if has_changed_members {
            let node = server.node();
            let members = node.configuration().0.voters;
            sentences.push(text!(
                language,
                "puzzle-members",
                server = node.id(),
                members = members
            ));
        }
    }
    sentences
}

fn unsynced(server: &Server, language: Language) -> Vec<String> {
    let node = server.node();
    let disk = server.disk().durable();
    let mut sentences = Vec::new();

    if let Some(candidate) = node.voted_for()
        && (disk.current_term, disk.voted_for) != (node.current_term(), Some(candidate))
    {
        sentences.push(text!(
            language,
            "puzzle-unsynced-vote",
            server = node.id(),
            candidate = candidate
        ));
    }

    let mut entries = node.log().iter_from(Index(1));
    if let Some((index, _)) = entries.find(|(index, entry)| !disk.log.contains(*index, entry.term))
    {
        sentences.push(text!(language, "puzzle-unsynced-log", server = node.id(), index = index));
    }
    sentences
}
