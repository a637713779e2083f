//! etcd's checks before a membership change (`mayAddMember` and `mayRemoveMember` in `server.go`), and its rules for
//! learners. The check of a new member applies to learners too, but not to their promotion.
//!
//! The initial servers count as long connected.

use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::time::Duration;
use raft::{NodeId, NodeSet};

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

        match voters.iter().find(|id| !self.is_long_connected(leader, *id)) {
            Some(id) => Err(Refusal::Unhealthy(id)),
            None => Ok(()),
        }
    }

    /// Refuses to remove a voter that is connected, unless the long connected voters that remain are a majority.
    pub(crate) fn require_quorum_without(
        &self,
        leader: NodeId,
        removed: NodeSet,
    ) -> Result<(), Refusal> {
        if !self.settings.strict_reconfig || !self.settings.strict_removal {
            return Ok(());
        }

        // A voter that is down is no part of the active quorum.
        let voters = self.servers[self.slot(leader)].node.configuration().0.voters;
        let removed = voters.intersection(removed);
        let active = removed.iter().filter(|id| self.is_connected(leader, *id));
        let Some(first) = active.clone().next() else { return Ok(()) };

        // etcd takes a removed voter for a long connected one, even if its connection is new.
        let connected = voters.iter().filter(|id| self.is_long_connected(leader, *id)).count();
        let remaining = connected.saturating_sub(active.count());
        let majority = (voters.len() - removed.len()) / 2 + 1;
        if remaining >= majority { Ok(()) } else { Err(Refusal::NoQuorumWithout(first)) }
    }

    /// Refuses more learners than the settings allow.
    pub(crate) const fn require_few_learners(&self, learners: usize) -> Result<(), Refusal> {
        let max = self.settings.max_learners;
        if max > 0 && learners > max as usize { Err(Refusal::TooManyLearners(max)) } else { Ok(()) }
    }

    /// Refuses to promote a learner that lacks a tenth of the log (`isLearnerReady`).
    pub(crate) fn require_ready_learner(&self, leader: NodeId, id: NodeId) -> Result<(), Refusal> {
        // A simulated log is so short that the entries in flight can be a tenth of it.
        const IN_FLIGHT: u64 = 2;

        let [own, leaders] = [id, leader]
            .map(|id| self.server(id).map_or(0, |server| server.node.log().last_index().0));
        let is_behind = own == 0 || leaders.saturating_sub(own) > IN_FLIGHT.max(leaders / 10);
        if self.settings.strict_promotion && is_behind {
            return Err(Refusal::LearnerBehind(id));
        }
        Ok(())
    }

    fn is_connected(&self, leader: NodeId, id: NodeId) -> bool {
        let is_up = self.server(id).is_some_and(|server| server.running().is_some());
        is_up && self.is_bidirectional(leader, id)
    }

    /// True if a server has been connected to this leader for the health interval.
    fn is_long_connected(&self, leader: NodeId, id: NodeId) -> bool {
        let disconnected_at = self.server(id).and_then(|server| server.disconnected_at);
        let is_new = disconnected_at.is_some_and(|at| self.now.since(at) < HEALTH_INTERVAL);
        self.is_connected(leader, id) && !is_new
    }
}
