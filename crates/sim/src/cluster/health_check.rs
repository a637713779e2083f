//! etcd's check before it adds a member: the leader must have been connected to every voter for a while
//! (`mayAddMember` in `server.go`). It applies to learners too, but not to their promotion.
//!
//! The initial servers count as long connected.

use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::time::Duration;
use raft::NodeId;

/// etcd's `HealthInterval`.
const HEALTH_INTERVAL: Duration = Duration::ms(5_000);

impl Cluster {
    /// Notes the servers that are disconnected until now. Only an action reconnects one, so this precedes each.
    pub(crate) fn note_disconnections(&mut self) {
        let peers = match self.leader() {
            Some(leader) => [leader].into_iter().collect(),
            None => self.all_servers(),
        };
        for id in self.all_servers().iter() {
            if peers.iter().any(|peer| !self.is_bidirectional(peer, id)) {
                let slot = self.slot(id);
                self.servers[slot].disconnected_at = Some(self.now);
            }
        }
    }

    /// Refuses a new member while the connection between this leader and a voter is down or new.
    pub(crate) fn require_healthy_voters(&self, leader: NodeId) -> Result<(), Refusal> {
        let voters = self.servers[self.slot(leader)].node.configuration().0.voters;
        if !self.settings.strict_reconfig || voters.len() == 1 {
            return Ok(());
        }

        for server in self.servers.iter().filter(|server| voters.contains(server.node.id())) {
            let id = server.node.id();
            let is_connected = server.running().is_some() && self.is_bidirectional(leader, id);
            let is_new =
                server.disconnected_at.is_some_and(|at| self.now.since(at) < HEALTH_INTERVAL);
            if !is_connected || is_new {
                return Err(Refusal::Unhealthy(id));
            }
        }
        Ok(())
    }
}
