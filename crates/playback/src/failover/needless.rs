//! Changes of leadership at the wrong time: needless elections, which depose a working leader, and late step-downs.

use raft::{NodeId, Role, Rule};
use sim::internal::WorkingLeader;
use sim::internal::quorum::{Count, reached_by, runs, servers_where};
use sim::{Time, World};

pub(super) struct NeedlessElections {
    working: WorkingLeader,
    /// True if the working leader is handing over its office, or has been removed.
    is_leaving: bool,
    pub(super) count: u32,
    pub(super) first: Option<Time>,
}

impl NeedlessElections {
    pub(super) fn new(world: &World) -> Self {
        Self { working: WorkingLeader::new(world), is_leaving: false, count: 0, first: None }
    }

    /// Takes in the world's next record.
    pub(super) fn update(&mut self, world: &World) {
        let previous = self.working.current();
        self.working.update(world);
        let current = self.working.current();

        if let Some((leader, _)) = previous
            && current != previous
            && !self.is_leaving
            && could_lead(world, leader)
        {
            self.count += 1;
            self.first.get_or_insert(world.now());
        }
        self.is_leaving = current.is_some_and(|(leader, _)| is_leaving(world, leader));
    }
}

/// True if a server is an awake voter that is connected in both directions to a running majority.
fn could_lead(world: &World, id: NodeId) -> bool {
    let Some(server) = world.server(id) else { return false };
    let (configuration, _) = server.node().configuration();

    // A server with a wiped disk takes no part, unless that rule is off.
    let mut followers = reached_by(world, id);
    if !world.settings().raft.off.contains(Rule::LostItsIdentity) {
        followers = followers.without(servers_where(world, |it| it.disk().durable().replaced));
    }
    runs(server)
        && configuration.voters.contains(id)
        && Count::of(world, configuration, followers).is_majority()
}

fn is_leaving(world: &World, id: NodeId) -> bool {
    let Some(node) = world.server(id).map(sim::Server::node) else { return false };
    let is_handing_over = matches!(node.role(), Role::Leader(leader) if leader.transfer.is_some());
    is_handing_over || !node.configuration().0.voters.contains(id)
}

/// True if check-quorum has just deposed a leader whose heartbeats still reached a majority, which therefore could
/// not replace it earlier.
pub(super) fn is_awaited_step_down(world: &World) -> bool {
    let consequences = &world.record().followed;
    let Some(change) = consequences.change else { return false };
    if !consequences.rules.iter().any(|fired| fired.rule() == Rule::LosesQuorum) {
        return false;
    }

    let mut loyal = servers_where(world, |server| {
        let node = server.node();
        runs(server)
            && node.leader() == Some(change.server)
            && world.connects(change.server, node.id())
    });
    loyal.insert(change.server);
    Count::of(world, &world.configuration().0, loyal).is_majority()
}
