//! The state of the cluster: its servers, network, clients and checks.

use super::edit::Edits;
use crate::check::agreement::AgreementWatch;
use crate::check::durability::Durability;
use crate::check::liveness::LeaderWatch;
use crate::check::properties::Checks;
use crate::client::request::Requests;
use crate::client::sessions::ClientSessions;
use crate::cluster::capture::ServerStep;
use crate::cluster::consequences::Consequences;
use crate::cluster::console::Console;
use crate::cluster::faults::RandomFaults;
use crate::cluster::output::StepOutput;
use crate::cluster::queue::Queue;
use crate::cluster::recovery::PastRecovery;
use crate::cluster::refusal::Refusal;
use crate::draw::Randomness;
use crate::network::annotations::Annotations;
use crate::network::links::Links;
use crate::network::message::{InFlight, MessageId, Partition};
use crate::network::traffic::Traffic;
use crate::server::role_kind::RoleKind;
use crate::server::state::{Running, Server, Status};
use crate::settings::link::ALL_LOST_PPM;
use crate::settings::values::Settings;
use crate::time::Time;
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::{Config, NodeId, NodeSet, Persistent};

/// The state that actions change. `World` adds the records and the digest.
#[derive(Clone, Debug)]
pub(crate) struct Cluster {
    pub(crate) settings: Settings,
    pub(crate) random: Randomness,
    pub(crate) now: Time,
    /// The number of the record that is being written.
    pub(crate) record_number: u64,
    /// The last record in which a sync blocked or unblocked a server.
    pub(crate) blocking_changed_in: Option<u64>,
    pub(crate) queue: Queue,
    pub(crate) servers: Vec<Server>,
    pub(crate) partition: Partition,
    pub(crate) links: Links,
    pub(crate) traffic: Traffic,
    pub(crate) annotations: Annotations,
    pub(crate) console: Option<Arc<Console>>,
    pub(crate) requests: Requests,
    pub(crate) sessions: ClientSessions,
    /// The faults that happen by themselves.
    pub(crate) random_faults: Option<RandomFaults>,
    /// The number of random faults so far.
    pub(crate) random_fault_count: u64,
    pub(crate) manual: Manual,
    /// The forced recoveries so far, in order.
    pub(crate) recoveries: Vec<PastRecovery>,
    pub(crate) edits: Edits,
    pub(crate) checks: Checks,
    pub(crate) durability: Durability,
    pub(crate) leader_watch: LeaderWatch,
    pub(crate) agreement_watch: AgreementWatch,
    /// A buffer for each step's effects, kept for its allocation.
    pub(crate) output: StepOutput,
    /// The steps of the current record, while they are captured.
    pub(crate) captured: Option<Vec<ServerStep>>,
    /// True if each step is repeated with the disabled rules on, to see whether they mattered.
    pub(crate) verifies_skips: bool,
}

/// The state of manual mode.
#[derive(Clone, Debug, Default)]
pub(crate) struct Manual {
    /// The time at which the mode was last switched on.
    pub(crate) since: Time,
    /// The messages that `deliver-all` has released, in order.
    pub(crate) released: Vec<MessageId>,
    /// The position in `released` of the first message that is still in flight.
    pub(crate) next_release: usize,
}

impl Cluster {
    /// Starts the servers, each with its initial log, which is empty by default.
    pub(crate) fn new(settings: Settings, seed: u64, consequences: &mut Consequences) -> Self {
        let config = settings.config();
        let servers = settings
            .all_servers()
            .iter()
            .map(|id| Server::new(settings.node(id, config, Persistent::default())))
            .collect();
        let mut cluster = Cluster {
            settings,
            random: Randomness::new(seed),
            now: Time::ZERO,
            record_number: 0,
            blocking_changed_in: None,
            queue: Queue::new(settings.servers),
            servers,
            partition: Partition::default(),
            links: Links::default(),
            traffic: Traffic::between(usize::from(settings.servers)),
            annotations: Annotations::default(),
            console: None,
            requests: Requests::default(),
            sessions: ClientSessions::default(),
            random_faults: None,
            random_fault_count: 0,
            manual: Manual::default(),
            recoveries: Vec::new(),
            edits: Edits::default(),
            checks: Checks::of(settings.raft.paxos),
            durability: Durability::default(),
            leader_watch: LeaderWatch::default(),
            agreement_watch: AgreementWatch::default(),
            output: StepOutput::default(),
            captured: None,
            verifies_skips: true,
        };

        if !settings.start.is_empty() {
            cluster.load_initial_logs();
        }
        for id in settings.all_servers().iter() {
            cluster.start(id, consequences);
        }
        // A user server cannot start as a leader.
        if settings.start.has_details() && settings.user_servers.is_none() {
            cluster.load_initial_roles();
        }
        cluster
    }

    /// All servers: the initial ones, and those that were added.
    pub(crate) fn all_servers(&self) -> NodeSet {
        NodeSet::first(self.servers.len() as u8)
    }

    /// The settings of a server. One that joined later knows no voters: its log will name them.
    pub(crate) fn config(&self, id: NodeId) -> Config {
        let config = self.settings.config();
        let is_initial_voter = config.voters.contains(id);
        Config { voters: if is_initial_voter { config.voters } else { NodeSet::EMPTY }, ..config }
    }

    /// Adds a server with an empty disk, which is down. In a partitioned network it joins the
    /// leader's group.
    pub(crate) fn grow(&mut self, id: NodeId) {
        debug_assert_eq!(usize::from(id.number()), self.servers.len() + 1, "servers join in order");
        let leader = self.leader();
        let mut server =
            Server::new(self.settings.node(id, self.config(id), Persistent::default()));
        server.status = Status::Down;
        self.servers.push(server);

        self.traffic.grow();
        self.queue.grow();
        self.partition.join(id, leader);
    }

    pub(crate) fn index_of(&self, id: NodeId) -> Option<usize> {
        let position = usize::from(id.number()) - 1;
        if position < self.servers.len() { Some(position) } else { None }
    }

    /// The position of a server that the caller knows to exist. Servers are never removed from the list.
    #[cfg_attr(debug_assertions, track_caller)]
    pub(crate) fn slot(&self, id: NodeId) -> usize {
        self.index_of(id).expect("the server exists")
    }

    pub(crate) fn server(&self, id: NodeId) -> Option<&Server> {
        self.servers.get(self.index_of(id)?)
    }

    /// The running part of a server.
    pub(crate) fn running_mut(&mut self, id: NodeId) -> Option<&mut Running> {
        let position = self.index_of(id)?;
        match &mut self.servers.get_mut(position)?.status {
            Status::Up(running) => Some(running),
            Status::Down | Status::RefusesToStart(_) => None,
        }
    }

    /// The server in the leader role with the highest term.
    pub(crate) fn leader(&self) -> Option<NodeId> {
        let leaders = self.servers.iter().filter(|server| server.role() == RoleKind::Leader);
        let leader = leaders.max_by_key(|server| server.node.current_term())?;
        Some(leader.node.id())
    }

    /// The message with this identifier, if it is in flight.
    pub(crate) fn flight(&self, id: MessageId) -> Result<&InFlight, Refusal> {
        self.queue.messages.find(id).ok_or(Refusal::NoSuchMessage(id))
    }

    /// True if messages from one server can reach the other.
    pub(crate) fn connects(&self, from: NodeId, to: NodeId) -> bool {
        can_reach(&self.partition, &self.links, from, to)
    }

    /// True if some messages pass between two servers in each direction.
    pub(crate) fn is_bidirectional(&self, one: NodeId, other: NodeId) -> bool {
        let passes = |from, to| {
            self.connects(from, to)
                && self.links.of(from, to, &self.settings).loss_ppm < ALL_LOST_PPM
        };
        one == other || passes(one, other) && passes(other, one)
    }
}

/// True if neither a partition nor a cut link stops messages in this direction.
pub(crate) fn can_reach(partition: &Partition, links: &Links, from: NodeId, to: NodeId) -> bool {
    partition.connects(from, to) && !links.is_cut(from, to)
}
