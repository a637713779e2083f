//! The faults that have no room below their server. They are listed below the stage instead.

use super::cluster::Stage;
use super::lane::Lane;
use crate::text::words::Language;
use raft::NodeId;
use scenario::text;
use scenario::typography::{colon, comma};
use sim::{ServerFault, World};

/// The note of one server, below the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedFaults {
    /// The server.
    pub server: NodeId,
    /// The words that stay below the server: `2 faults`. Empty if its log has that place.
    pub label: String,
    /// `S2: frozen, disk stalled`.
    pub text: String,
}

pub(super) fn listed(world: &World, stage: &Stage, language: Language) -> Vec<ListedFaults> {
    let mut all = Vec::new();
    for server in &stage.servers {
        let faults = world.server(server.id).map(ServerFault::of).unwrap_or_default();
        let count = faults.iter().filter(|fault| **fault != ServerFault::Down).count();

        // A crashed server stands right above its log.
        let is_above_entries = server.lane == Lane::Down && !server.log.is_empty();
        let label = match count {
            1.. if is_above_entries => String::new(),
            2.. => text!(language, "fault-count", count = count),
            _ => continue,
        };

        let words = server.notes.join(comma(language));
        let text = format!("{}{}{words}", server.id, colon(language));
        all.push(ListedFaults { server: server.id, label, text });
    }
    all
}
