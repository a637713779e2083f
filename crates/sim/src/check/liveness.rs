//! The liveness of elections: while a majority is up, connected and left alone, there is a leader within
//! twenty election timeouts. Raft promises it under the timing requirement of §5.6 only.

use crate::check::violation::Property;
use crate::network::fault::{LinkFault, link_faults};
use crate::network::links::Links;
use crate::network::message::Partition;
use crate::server::fault::ServerFault;
use crate::server::role_kind::RoleKind;
use crate::server::state::Server;
use crate::settings::values::Settings;
use crate::time::{Duration, Time};
use alloc::vec::Vec;
use raft::{NodeId, NodeSet, Rule, VoteResult};

/// The state of the check that a leader is elected in time.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LeaderWatch {
    /// The time since which no action happened and the leader, or its absence, is the same.
    pub(crate) since: Time,
    /// True if no delay from before that time is left. Only an action can cause another.
    pub(crate) are_delays_over: bool,
    /// True if the missing leader was reported.
    is_reported: bool,
}

impl Default for LeaderWatch {
    fn default() -> Self {
        Self { since: Time::ZERO, are_delays_over: false, is_reported: false }
    }
}

/// The number of election timeouts within which a majority must elect a leader.
const MAX_LEADERLESS_TIMEOUTS: u64 = 20;

/// The part of the cluster that the check reads.
pub(crate) struct ClusterView<'a> {
    pub(crate) now: Time,
    pub(crate) settings: &'a Settings,
    pub(crate) servers: &'a [Server],
    pub(crate) partition: &'a Partition,
    pub(crate) links: &'a Links,
}

impl ClusterView<'_> {
    /// True if messages from one server reach the other, as on a link without faults.
    pub(crate) fn is_timely_link(&self, from: NodeId, to: NodeId) -> bool {
        let faults = link_faults(self.partition, self.links, self.settings, from, to);
        !faults.into_iter().any(LinkFault::violates_timing)
    }

    /// True if a message from one server may reach the other, however late.
    fn may_reach(&self, from: NodeId, to: NodeId) -> bool {
        let faults = link_faults(self.partition, self.links, self.settings, from, to);
        !faults.into_iter().any(LinkFault::blocks_messages)
    }
}

impl LeaderWatch {
    /// Restarts the check after an action, or after a change of leader.
    pub(crate) fn restart(&mut self, now: Time) {
        *self = Self { since: now, ..Self::default() };
    }

    /// Checks for a leader. Called at each expired election timer, which happens repeatedly without
    /// a leader.
    pub(crate) fn check(&mut self, cluster: &ClusterView<'_>) -> Option<Property> {
        let Duration(longest_timeout) = cluster.settings.longest_timeout();
        let timeouts = MAX_LEADERLESS_TIMEOUTS * cluster.settings.liveness_factor();
        let is_overdue = cluster.now.since(self.since).0 > longest_timeout.saturating_mul(timeouts);
        if !is_overdue || self.is_reported || !cluster.settings.is_timely() {
            return None;
        }

        let healthy: Vec<&Server> =
            cluster.servers.iter().filter(|server| server.is_healthy()).collect();
        let has_leader = healthy.iter().any(|server| server.role() == RoleKind::Leader);
        if has_leader || !is_quorum(&healthy) || may_split_by_chance(cluster, &healthy) {
            return None;
        }

        // An election is due only if the healthy servers reach each other, and no other server can disrupt them.
        for server in cluster.servers {
            let from = server.node.id();
            let mut others = healthy.iter().map(|other| other.node.id()).filter(|to| *to != from);
            let can_prevent_election = if server.is_healthy() {
                others.any(|to| !cluster.is_timely_link(from, to))
            } else {
                let can_send = !ServerFault::of(server).into_iter().any(ServerFault::stops_server);
                can_send && others.any(|to| cluster.may_reach(from, to))
            };
            if can_prevent_election {
                return None;
            }
        }

        self.is_reported = true;
        Some(Property::LeaderLiveness)
    }
}

/// True if the healthy servers could elect a leader, and may have been unlucky with their timeouts so far.
fn may_split_by_chance(cluster: &ClusterView<'_>, healthy: &[&Server]) -> bool {
    // A user server gets a longer time limit, which rules out bad luck.
    if cluster.settings.user_servers.is_some()
        || cluster.settings.elects_reliably(cluster.servers.len())
    {
        return false;
    }

    // This rule keeps a server whose disk was wiped from voting.
    let mut voters = healthy.to_vec();
    if !cluster.settings.raft.off.contains(Rule::DiskReplaced) {
        voters.retain(|server| !server.disk.durable().replaced);
    }

    let has_candidate = voters
        .iter()
        .any(|server| matches!(server.role(), RoleKind::PreCandidate | RoleKind::Candidate));
    has_candidate && is_quorum(&voters)
}

/// True if these servers are a majority in each of their configurations, and are all members of it. A
/// non-member might disrupt the others (thesis §4.2.3).
fn is_quorum(healthy: &[&Server]) -> bool {
    let ids: NodeSet = healthy.iter().map(|server| server.node.id()).collect();
    if ids.is_empty() {
        return false;
    }

    healthy.iter().all(|server| {
        let (configuration, _) = server.node.configuration();
        let is_majority = configuration.vote_result(ids, NodeSet::EMPTY) == VoteResult::Won;
        let are_all_members = ids.without(configuration.members()).is_empty();
        is_majority && are_all_members
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::settings::link::Link;
    use crate::time::DurationRange;
    use raft::Config;

    /// A network with a round trip of at most 20 ms, and disks that write within 2 ms.
    fn settings() -> Settings {
        let link = Link { latency: DurationRange::ms(3, 10), ..Link::default() };
        Settings {
            link,
            disk_sync: DurationRange::ms(0, 1),
            election_timeout: DurationRange::ms(150, 300),
            heartbeat: Duration::ms(50),
            ..Settings::default()
        }
    }

    const fn range(min: u64, max: u64) -> DurationRange {
        DurationRange { min: Duration(min), max: Duration(max) }
    }

    fn timely(change: &fn(&mut Settings)) -> bool {
        let mut settings = settings();
        change(&mut settings);
        settings.is_timely()
    }

    /// Twice a latency and twice a sync make the 22 ms that each bound is met with, and missed by 1 µs.
    #[test]
    fn broadcast_time_must_be_much_less_than_the_election_timeout() {
        let met: [fn(&mut Settings); 4] = [
            |it| it.election_timeout = range(150_000, 172_000),
            |it| it.heartbeat = Duration(127_999),
            |it| it.link.latency = range(0, 36_499),
            |it| it.disk_sync = range(0, 27_499),
        ];
        let missed: [fn(&mut Settings); 4] = [
            |it| it.election_timeout = range(150_001, 172_000),
            |it| it.heartbeat = Duration(128_000),
            |it| it.link.latency = range(0, 36_500),
            |it| it.disk_sync = range(0, 27_500),
        ];
        assert!(settings().is_timely());
        assert_eq!(met.each_ref().map(timely), [true; 4]);
        assert_eq!(missed.each_ref().map(timely), [false; 4]);
    }

    #[test]
    fn nothing_is_promised_while_a_server_that_is_no_member_may_disturb_the_others() {
        let of = |number: u8, voters: u8| {
            let id = NodeId::new(number).expect("a server's number");
            Server::new(raft::Node::new(
                id,
                Config::new(NodeSet::first(voters)),
                raft::Persistent::default(),
            ))
        };
        let (first, second, stranger) = (of(1, 3), of(2, 3), of(4, 0));
        assert!(is_quorum(&[&first, &second]));
        assert!(!is_quorum(&[&first]), "no majority of three");
        assert!(!is_quorum(&[&first, &second, &stranger]));
        assert!(!is_quorum(&[]));
    }

    #[test]
    fn nothing_is_promised_where_a_message_may_be_lost_or_late_without_bound() {
        let chances: [fn(&mut Link); 3] =
            [|it| it.loss_ppm = 1, |it| it.tail_ppm = 1, |it| it.bandwidth = 1];
        for chance in chances {
            let mut settings = settings();
            chance(&mut settings.link);
            assert!(!settings.is_timely(), "{:?}", settings.link);
        }
    }
}
