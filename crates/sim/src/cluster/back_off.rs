//! The simulator's part in a leader's back-off: it reports the connections that are refused.
//!
//! A crashed server's host refuses them at once. Behind a cut link, or with a paused server, an attempt times out.

use crate::cluster::state::Cluster;
use crate::server::state::{Server, peers};
use crate::time::Duration;
use raft::simulation::{back_off, report_refused_connections};
use raft::{NodeId, NodeSet};

impl Cluster {
    /// Tells a leader which of its followers are down, and have a host that it can reach.
    pub(super) fn report_refused_connections(&mut self, leader: NodeId) {
        let down = self.servers.iter().filter(|server| server.running().is_none());
        let down = down.map(|server| server.node.id());
        let refusing: NodeSet = down.filter(|id| self.is_bidirectional(leader, *id)).collect();

        let slot = self.slot(leader);
        report_refused_connections(&mut self.servers[slot].node, refusing);
    }

    /// The followers to which this server sends no entries for now, each with the rest of that sleep.
    pub(crate) fn sleeps<'a>(
        &self,
        leader: &'a Server,
    ) -> impl Iterator<Item = (NodeId, Duration)> + use<'a> {
        let now = leader.clock.read(self.now);
        let sleeping = peers(&leader.node).iter().filter(|peer| back_off(peer).is_sleeping());
        sleeping.map(move |peer| {
            let left = back_off(peer).sleep_left(now);
            (peer.id, leader.clock.time_until(Duration(left.0)))
        })
    }
}
