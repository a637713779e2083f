//! The servers that a trial has started or added, until they have caught up.

use raft::{Index, NodeId};
use sim::World;

/// The started servers, each with the last index that was committed before its start.
#[derive(Default)]
pub(super) struct CatchUps(Vec<(NodeId, Index)>);

impl CatchUps {
    /// Notes that the world's last record has started or added this server.
    pub(super) fn on_started(&mut self, id: NodeId, world: &World) {
        self.0.retain(|(other, _)| *other != id);
        self.0.push((id, world.committed_through()));
    }

    /// Takes in the world's last record. A server has caught up once it has stored and applied an entry that was
    /// committed after its start, which the probes provide.
    pub(super) fn update(&mut self, world: &World) {
        self.0.retain(|(id, committed)| {
            world.server(*id).is_some_and(|server| {
                let stored = server.disk().durable().log.last_index();
                stored.min(server.node().last_applied()) <= *committed
            })
        });
    }

    /// The first of them that is a member. One that the scenario has crashed or removed need not catch up.
    pub(super) fn behind(&self, world: &World) -> Option<NodeId> {
        self.0.iter().map(|(id, _)| *id).find(|id| {
            let has_crashed =
                world.server(*id).is_none_or(|it| matches!(it.status(), sim::Status::Down));
            !has_crashed && world.members().contains(*id)
        })
    }
}
