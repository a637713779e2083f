//! Changes of leadership at the wrong time: needless elections, which depose a working leader, and late step-downs.

use raft::{NodeId, Role, Rule, Term};
use sim::quorum::{VoterCount, can_send, is_running, reached_by, servers_where};
use sim::{DiskState, RoleKind, Server, Time, WorkingLeader, World};

pub(super) struct NeedlessElections {
    working: WorkingLeader,
    /// The working leader, or the last one while only long syncs keep it from working.
    incumbent: Option<(NodeId, Term)>,
    /// True if that leader is handing over its office, or has been removed.
    is_leaving: bool,
    pub(super) count: u32,
    pub(super) first: Option<Time>,
}

impl NeedlessElections {
    pub(super) fn new(world: &World) -> Self {
        let working = WorkingLeader::new(world);
        Self { working, incumbent: working.current(), is_leaving: false, count: 0, first: None }
    }

    /// Takes in the world's next record.
    pub(super) fn update(&mut self, world: &World) {
        self.working.update(world);
        let current = self.working.current();

        if let Some((leader, _)) = self.incumbent
            && current != self.incumbent
            && !self.is_leaving
            && could_lead(world, leader)
        {
            if current.is_none() && may_resume(world, leader) {
                return;
            }
            self.count += 1;
            self.first.get_or_insert(world.now());
        }

        self.incumbent = current;
        self.is_leaving = current.is_some_and(|(leader, _)| is_leaving(world, leader));
    }
}

/// True if a leader still has its role, and a long sync is in progress.
fn may_resume(world: &World, leader: NodeId) -> bool {
    world.server(leader).is_some_and(|server| server.role() == RoleKind::Leader)
        && world.servers().iter().any(is_in_long_sync)
}

/// True if a server is blocked by a sync that ends by itself, and that a longer election timeout would outlast.
fn is_in_long_sync(server: &Server) -> bool {
    server.is_blocked() && !server.is_paused() && server.disk().state() != DiskState::Stalled
}

/// True if a server is running, or is merely slow.
fn is_healthy(server: &Server) -> bool {
    is_running(server) || is_in_long_sync(server)
}

/// True if a server is a healthy voter that is connected in both directions to a healthy majority.
fn could_lead(world: &World, id: NodeId) -> bool {
    let Some(server) = world.server(id) else { return false };
    let (configuration, _) = server.node().configuration();

    let syncing = servers_where(world, |other| {
        let peer = other.node().id();
        is_in_long_sync(other) && can_send(world, id, peer) && can_send(world, peer, id)
    });
    let mut followers = reached_by(world, id).union(syncing);

    // A server with a wiped disk takes no part, unless that rule is off.
    if !world.settings().raft.off.contains(Rule::DiskReplaced) {
        followers = followers.without(servers_where(world, |it| it.disk().durable().replaced));
    }
    is_healthy(server)
        && configuration.voters.contains(id)
        && VoterCount::of(world, configuration, followers).is_majority()
}

fn is_leaving(world: &World, id: NodeId) -> bool {
    let Some(node) = world.server(id).map(Server::node) else { return false };
    let is_handing_over = matches!(node.role(), Role::Leader(leader) if leader.transfer.is_some());
    is_handing_over || !node.configuration().0.voters.contains(id)
}

/// True if check-quorum has just deposed a leader whose heartbeats still reached a majority, which therefore could
/// not replace it earlier.
pub(super) fn is_late_step_down(world: &World) -> bool {
    let consequences = &world.record().consequences;
    let Some(change) = consequences.role_change else { return false };
    if !consequences.rules.iter().any(|fired| fired.rule() == Rule::LosesQuorum) {
        return false;
    }

    let mut loyal = servers_where(world, |server| {
        let node = server.node();
        is_running(server)
            && node.leader() == Some(change.server)
            && world.connects(change.server, node.id())
    });
    loyal.insert(change.server);
    VoterCount::of(world, &world.configuration().0, loyal).is_majority()
}
