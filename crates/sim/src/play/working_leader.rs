//! The leader that can serve clients. "Without a leader" means without such a one, wherever it is shown.

use super::quorum::{VoterCount, is_running, reached_by, servers_where};
use super::world::World;
use crate::action::input::WorldInput;
use crate::server::role_kind::RoleKind;
use crate::server::state::Server;
use raft::{Index, NodeId, Term};

/// Follows the working leader of a run: one that is awake, and connected in both directions to a running majority.
#[derive(Clone, Copy, Debug)]
pub struct WorkingLeader {
    current: Option<(NodeId, Term)>,
    /// The index of the configuration that a leader had last.
    configuration: Index,
}

impl WorkingLeader {
    /// Starts at the world's current record.
    #[must_use]
    pub fn new(world: &World) -> Self {
        Self { current: find(world), configuration: Index::ZERO }
    }

    /// The working leader, with its term.
    #[must_use]
    pub const fn current(&self) -> Option<(NodeId, Term)> {
        self.current
    }

    /// Takes in the world's next record.
    pub fn update(&mut self, world: &World) {
        let record = world.record();
        let old_configuration = self.configuration;
        if let Some(server) = record.consequences.server.and_then(|id| world.server(id))
            && server.role() == RoleKind::Leader
        {
            self.configuration = server.node().configuration().1;
        }

        // Most records are heartbeats, which change nothing of this.
        let is_action =
            matches!(record.input, WorldInput::Action(_)) || record.injected_fault.is_some();
        let changes_server = record.consequences.role_change.is_some()
            || record.consequences.program_error.is_some()
            || world.cluster.blocking_changed_in == Some(record.number);
        if is_action || changes_server || self.configuration != old_configuration {
            self.current = find(world);
        }
    }
}

fn find(world: &World) -> Option<(NodeId, Term)> {
    let working = world.servers().iter().filter(|server| is_working_leader(world, server));
    let leader = working.map(Server::node).max_by_key(|node| node.current_term())?;
    Some((leader.id(), leader.current_term()))
}

fn is_working_leader(world: &World, server: &Server) -> bool {
    if server.role() != RoleKind::Leader || !is_running(server) {
        return false;
    }

    // A server in a later term rejects this leader's entries (§5.1).
    let node = server.node();
    let ahead = servers_where(world, |other| other.node().current_term() > node.current_term());
    let followers = reached_by(world, node.id()).without(ahead);
    VoterCount::of(world, node.configuration().0, followers).is_majority()
}
