//! The Autopilot of Consul, Nomad and Vault (hashicorp/raft-autopilot): a new server joins as a learner, and the leader
//! promotes it once it has been healthy for ten seconds.
//!
//! The leader looks for such servers every ten seconds, and learns of their health every two. A server therefore
//! gets its vote 10 to 22 seconds after it has joined.

use crate::cluster::consequences::Consequences;
use crate::cluster::queue::Alarm;
use crate::cluster::state::Cluster;
use crate::draw::Purpose;
use crate::server::state::Server;
use crate::time::{Duration, DurationRange};
use alloc::vec;
use raft::{Change, MemberChange, NodeId, Term};

/// The time between two checks of a server, which is also `server_stabilization_time`.
const CHECK_INTERVAL: Duration = Duration::ms(10_000);
/// The time until the first check that can find a new server healthy.
const FIRST_CHECK: DurationRange = DurationRange::ms(0, 12_000);
/// The default of `max_trailing_logs` in Consul and Nomad.
const MAX_TRAILING_ENTRIES: u64 = 250;

impl Cluster {
    /// True if only Autopilot makes voters. It waits for time, which hardly passes in manual mode.
    pub(crate) const fn has_autopilot(&self) -> bool {
        self.settings.autopilot && !self.settings.manual
    }

    /// Starts the checks of a server that is joining.
    pub(crate) fn await_promotion(&mut self, id: NodeId) {
        let who = id.number().into();
        let wait = self.random.duration_in(Purpose::Autopilot, who, 0, FIRST_CHECK);
        let slot = self.slot(id);
        self.servers[slot].stable_in = None;
        self.queue.set(id, Alarm::Autopilot, self.now + wait);
    }

    /// Restarts the wait of each server that is unhealthy. Only an action ends a fault, so this precedes each.
    pub(crate) fn note_unstable_servers(&mut self) {
        for slot in 0..self.servers.len() {
            let server = &self.servers[slot];
            if server.stable_in.is_some() && self.healthy_in(server).is_none() {
                self.servers[slot].stable_in = None;
            }
        }
    }

    /// Checks a joining server, and promotes it if the same leader has found it healthy since the last check.
    pub(crate) fn check_joining_server(&mut self, id: NodeId, consequences: &mut Consequences) {
        let slot = self.slot(id);
        let healthy_in = self.healthy_in(&self.servers[slot]);
        let stable_in = core::mem::replace(&mut self.servers[slot].stable_in, healthy_in);
        self.queue.set(id, Alarm::Autopilot, self.now + CHECK_INTERVAL);

        let Some(leader) = self.leader() else { return };
        let node = &self.servers[self.slot(leader)].node;
        let (configuration, index) = node.configuration();
        if !configuration.learners.contains(id) {
            // An uncommitted promotion can still be lost.
            if index <= node.commit_index() {
                self.queue.stop(id, Alarm::Autopilot);
            }
            return;
        }

        if self.has_autopilot() && healthy_in.is_some() && healthy_in == stable_in {
            let change = Change::Simple(vec![MemberChange::Voter(id)]);
            self.request_change(leader, change, consequences);
        }
    }

    /// The leader's term, if that leader finds this server healthy: responsive, in its term, and not far behind.
    fn healthy_in(&self, server: &Server) -> Option<Term> {
        let leader = self.server(self.leader()?)?;
        let is_responsive = server.running().is_some()
            && !server.is_frozen()
            && !leader.is_frozen()
            && self.is_bidirectional(leader.node.id(), server.node.id());

        let last = server.node.log().last_position();
        let leader_last = leader.node.log().last_position();
        let is_current = last.term == leader_last.term
            && last.index.0 + MAX_TRAILING_ENTRIES >= leader_last.index.0;
        if is_responsive && is_current { Some(leader.node.current_term()) } else { None }
    }
}
