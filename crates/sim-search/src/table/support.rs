//! The runs about whose logs no question can be answered.

use raft::Index;
use sim::World;

/// The reason why the logs alone do not answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unsupported {
    /// The initial logs cannot occur.
    ImpossibleStart,
    /// The initial state can occur only if the unknown logs, which run as empty ones, are not empty.
    UnknownLogs,
    /// A rule is or was off.
    RuleOff,
    /// A disk was wiped or corrupted.
    DamagedDisk,
    /// The members have changed, perhaps by a forced recovery.
    Membership,
    /// A snapshot has replaced entries.
    Snapshot,
    /// Leaders are elected as in Paxos.
    Paxos,
    /// The servers run another program.
    Program,
    /// A message or a server was edited.
    Edited,
}

/// The first feature of the run that a table of terms cannot describe.
pub(super) fn unsupported_feature(world: &World) -> Option<Unsupported> {
    let settings = world.settings();
    let servers = world.servers();

    let has_added_servers = servers.len() != usize::from(settings.servers);
    let has_recovered = !world.recoveries().is_empty();
    let has_configuration_entry = servers.iter().any(|server| {
        let (_, index) = server.node().configuration();
        index > Index::ZERO
    });

    if settings.user_servers.is_some() {
        Some(Unsupported::Program)
    } else if settings.raft.paxos {
        Some(Unsupported::Paxos)
    } else if !world.edits().is_empty() {
        Some(Unsupported::Edited)
    } else if has_added_servers || has_recovered || has_configuration_entry {
        Some(Unsupported::Membership)
    } else if servers.iter().any(|server| server.node().log().compacted().index > Index::ZERO) {
        Some(Unsupported::Snapshot)
    } else {
        None
    }
}
