//! A cluster's settings.

use crate::machine::command::Command;
use crate::program::UserServers;
use crate::settings::initial::InitialLogs;
use crate::settings::link::Link;
use crate::settings::sites::Sites;
use crate::time::{Duration, DurationRange};
use alloc::vec::Vec;
use raft::{Config, LocalSpan, Node, NodeId, NodeSet, Persistent, Variants};

/// The settings of a world. Each field except `start`, `sites` and `user_servers` has a row, a `Setting`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// The number of servers: S1, S2, …
    pub servers: u8,
    /// From which an election timeout is drawn at each reset (§5.2, §9.3).
    pub election_timeout: DurationRange,
    /// The interval between a leader's heartbeats.
    pub heartbeat: Duration,
    /// The properties of links that have none of their own.
    pub link: Link,
    /// The duration of a disk sync.
    pub disk_sync: DurationRange,
    /// The share of syncs that take longer, in millionths.
    pub disk_tail_ppm: u32,
    /// The additional duration of those.
    pub disk_tail: Duration,
    /// True if a sync that is stalled, or longer than a heartbeat interval, freezes its server, as in etcd.
    pub disk_blocking: bool,
    /// The time for which a disk waits for more writes before a sync (group commit).
    pub group_wait: Duration,
    /// The time for which a server gathers clients' requests into one batch.
    pub batch_wait: Duration,
    /// The behaviour of clients.
    pub clients: ClientSettings,
    /// The settings of each server. Its voters, its minimum election timeout, and the variants `transfer_delay` and
    /// `orders_votes` follow from other fields ([`Settings::config`]), and are ignored here.
    pub raft: Config,
    /// True if a leader sends entries again that a follower acknowledged and then lost.
    pub repairs_losses: bool,
    /// The revision of the simulator. Stored runs have earlier ones, whose bugs their digests depend on. In 0, a
    /// dropped message delays later ones, and a second vote in a term may not be sent. Before 2, an initial leader
    /// sends no entries to a follower whose `nextIndex` starts at 1.
    pub revision: u32,
    /// True if messages and timers wait for an action. Disk writes then complete at once.
    pub manual: bool,
    /// True if a server that is restarted or added has tripled election timeouts at first.
    pub slow_start: bool,
    /// The time for which a leader refuses writes before it transfers its leadership.
    pub transfer_delay: Duration,
    /// True if a new member is refused unless the leader has been connected to every voter for five seconds.
    pub strict_reconfig: bool,
    /// True if `strict_reconfig` also refuses a removal that leaves no majority with five seconds of connection.
    pub strict_removal: bool,
    /// True if a learner that has not caught up is not promoted.
    pub strict_promotion: bool,
    /// The maximum number of learners; 0 for any number.
    pub max_learners: u32,
    /// True if an added server is a learner until it has been healthy for ten seconds.
    pub autopilot: bool,
    /// The logs and terms with which the servers start.
    pub start: InitialLogs,
    /// The sites. If there are any, they have exactly the initial servers.
    pub sites: Sites,
    /// The servers that run another program, if any do. No link holds it.
    pub user_servers: Option<UserServers>,
}

/// The behaviour of clients. By default they wait forever, never retry, and have no sessions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClientSettings {
    /// The maximum number of sessions in the state machine (thesis §6.3); 0 turns sessions off.
    pub sessions: u32,
    /// The client timeout, after which a client retries or gives up; zero for none.
    pub timeout: Duration,
    /// The maximum number of retries.
    pub retries: u32,
}

impl Default for Settings {
    /// Five servers in one data centre, slow enough to watch.
    fn default() -> Self {
        Self {
            servers: 5,
            election_timeout: DurationRange::ms(150, 300),
            heartbeat: Duration::ms(50),
            link: Link::default(),
            disk_sync: DurationRange::ms(1, 3),
            disk_tail_ppm: 0,
            disk_tail: Duration::ms(200),
            disk_blocking: false,
            group_wait: Duration::ZERO,
            batch_wait: Duration::ZERO,
            clients: ClientSettings::default(),
            raft: Config::new(NodeSet::EMPTY),
            repairs_losses: false,
            revision: Self::REVISION,
            manual: false,
            slow_start: false,
            transfer_delay: Duration::ZERO,
            strict_reconfig: false,
            strict_removal: false,
            strict_promotion: false,
            max_learners: 0,
            autopilot: false,
            start: InitialLogs::default(),
            sites: Sites::default(),
            user_servers: None,
        }
    }
}

impl Settings {
    /// The revision of new runs.
    pub const REVISION: u32 = 3;

    /// All servers.
    #[must_use]
    pub fn all_servers(&self) -> NodeSet {
        NodeSet::first(self.servers)
    }

    /// The longest round trip on links without faults, with the distance between sites.
    #[must_use]
    pub fn longest_round_trip(&self) -> Duration {
        Duration(2 * self.link.latency.max.0 + self.sites.longest_round_trip().0)
    }

    /// The longest time for which an election timer can run.
    #[must_use]
    pub const fn longest_timeout(&self) -> Duration {
        let DurationRange { min, max } = self.election_timeout;
        if self.raft.variants.polling { Duration(min.0 + max.0) } else { max }
    }

    /// The time without a majority after which a leader steps down, if that is not an election timeout.
    pub(crate) const fn step_down_timeout(&self) -> Option<Duration> {
        if self.raft.variants.fast_step_down && self.raft.check_quorum {
            Some(Duration(self.election_timeout.min.0 / 2))
        } else {
            None
        }
    }

    /// The longest time from a request to its reply, with a disk write on each side (§5.6).
    #[must_use]
    pub fn broadcast_time(&self) -> Duration {
        let write = self.group_wait.0 + self.disk_sync.max.0;
        let reordering =
            if self.link.reorder_ppm > 0 { self.link.reorder_delay().max.0 } else { 0 };
        Duration(self.longest_round_trip().0 + 2 * (write + reordering))
    }

    /// True if election timeouts are spread widely enough that a long series of split votes is no accident.
    pub(crate) fn elects_reliably(&self, server_count: usize) -> bool {
        /// The largest cluster in which split votes are rare enough to rule out bad luck.
        const MAX_SERVERS: usize = 9;

        let DurationRange { min: Duration(shortest), max: Duration(longest) } =
            self.election_timeout;
        server_count <= MAX_SERVERS && longest > shortest + 3 * self.broadcast_time().0
    }

    /// True if only rare bad luck lets the election of a new leader take longer than `duration`.
    #[must_use]
    pub fn elects_within(&self, duration: Duration) -> bool {
        /// The number of election timeouts: one to notice the failure, and two for split votes.
        const TIMEOUTS: u64 = 3;

        self.is_timely()
            && self.elects_reliably(self.servers.into())
            && TIMEOUTS * self.longest_timeout().0 <= duration.0
    }

    /// True if "broadcastTime ≪ electionTimeout" (§5.6) and no message is lost or delayed by chance.
    /// Only then does Raft promise a leader.
    #[must_use]
    pub fn is_timely(&self) -> bool {
        let Self {
            election_timeout,
            heartbeat,
            link,
            disk_tail_ppm,
            // Its variants are in the longest timeout and the step-down timeout, and a back-off restarts its
            // follower's time limits.
            raft: _,
            // A blocked server restarts the time limits.
            disk_blocking: _,
            // These delay an election or a transfer by less than the time limits allow.
            slow_start: _,
            transfer_delay: _,
            // These are in the broadcast time.
            disk_sync: _,
            group_wait: _,
            sites: _,
            // These add nothing to it.
            servers: _,
            disk_tail: _,
            batch_wait: _,
            clients: _,
            strict_reconfig: _,
            strict_removal: _,
            strict_promotion: _,
            max_learners: _,
            autopilot: _,
            repairs_losses: _,
            revision: _,
            manual: _,
            start: _,
            user_servers: _,
        } = self;

        let is_reliable =
            link.loss_ppm == 0 && link.tail_ppm == 0 && link.bandwidth == 0 && *disk_tail_ppm == 0;
        let Duration(broadcast) = self.broadcast_time();

        let DurationRange { min: Duration(shortest), max: Duration(longest) } = *election_timeout;
        let can_avoid_split_votes = shortest < longest && shortest + broadcast <= longest;
        let can_finish_election = 2 * broadcast < shortest;
        let Duration(tolerated_silence) = self.step_down_timeout().unwrap_or(Duration(shortest));
        let can_keep_leader = heartbeat.0 + broadcast < tolerated_silence;
        is_reliable && can_avoid_split_votes && can_finish_election && can_keep_leader
    }

    /// The factor for all bounds of time. Another program may step back by one entry at a time.
    pub(crate) const fn liveness_factor(&self) -> u64 {
        if self.user_servers.is_some() { 10 } else { 1 }
    }

    /// The settings of each server.
    #[must_use]
    pub(crate) fn config(&self) -> Config {
        let election_timeout = LocalSpan(self.election_timeout.min.0);
        let variants = Variants {
            // Hardly any time passes in manual mode.
            transfer_delay: LocalSpan(if self.manual { 0 } else { self.transfer_delay.0 }),
            orders_votes: self.revision == 0,
            ..self.raft.variants
        };
        Config { voters: self.all_servers(), election_timeout, variants, ..self.raft }
    }

    /// A server that starts from this disk.
    pub(crate) fn node(&self, id: NodeId, config: Config, disk: Persistent) -> Node {
        let mut node = Node::new(id, config, disk);
        node.repair_losses(self.repairs_losses);
        node
    }
}

impl Settings {
    /// The commands in the initial logs, each once, with its position.
    #[must_use]
    pub fn initial_commands(&self) -> Vec<(raft::LogPosition, Command)> {
        let mut all = Vec::new();
        for id in self.all_servers().iter() {
            for (index, term) in (1..).zip(self.start.log(id)) {
                let Some(command) = self.start.command(id, index) else { continue };
                let term = raft::Term((*term).into());
                let index = raft::Index(index as u64);
                let entry = (raft::LogPosition { term, index }, command);
                if !all.contains(&entry) {
                    all.push(entry);
                }
            }
        }
        all
    }
}
