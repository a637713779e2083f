//! Delays that outlast their cause, such as a timer that was set before the timeout was shortened.
//!
//! The cluster then has no fault, but does not meet the timing requirement of §5.6 yet.

use crate::check::liveness::ClusterView;
use crate::cluster::queue::Alarm;
use crate::cluster::state::Cluster;
use crate::server::state::Server;
use crate::time::Duration;
use raft::Timer;

impl Cluster {
    /// Restarts the time limit of the liveness checks while such a delay lasts. Called before a timer fires,
    /// because that timer may be the late one.
    pub(crate) fn defer_liveness_checks(&mut self) {
        if self.leader_watch.are_delays_over {
            return;
        }

        let has_late_server = self.servers.iter().any(|server| {
            let is_late = self.has_late_timer(server) || self.has_late_sync(server);
            is_late && server.is_healthy()
        });
        if has_late_server || self.has_late_link() {
            self.leader_watch.restart(self.now);
        } else {
            self.leader_watch.are_delays_over = true;
        }
    }

    /// True if a timer runs for longer than the current settings allow.
    fn has_late_timer(&self, server: &Server) -> bool {
        let Some(running) = server.running() else { return false };
        let limits = [
            (Timer::Election, self.settings.longest_timeout()),
            (Timer::Heartbeat, self.settings.heartbeat),
        ];
        limits.into_iter().any(|(timer, limit)| {
            running.deadline(timer).is_some_and(|(set_at, ends_at)| ends_at.since(set_at) > limit)
        })
    }

    /// True if the server's disk sync ends later than one that began now could.
    fn has_late_sync(&self, server: &Server) -> bool {
        let limit = self.now + self.settings.group_wait + self.settings.disk_sync.max;
        self.queue.deadline(server.node.id(), Alarm::Sync).is_some_and(|end| end > limit)
    }

    /// True if an earlier message holds up the later ones on a link without faults.
    fn has_late_link(&self) -> bool {
        if !self.settings.link.in_order {
            return false;
        }

        let Self { settings, servers, partition, links, .. } = self;
        let cluster = ClusterView { now: self.now, settings, servers, partition, links };
        let one_way = Duration(settings.longest_round_trip().0.div_ceil(2));
        self.traffic.links_busy_after(self.now + one_way).any(|(sender, receiver)| {
            cluster.is_timely_link(servers[sender].node.id(), servers[receiver].node.id())
        })
    }
}
