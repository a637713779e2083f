//! The state of one server (Figure 2, "State"). `step` is the entry point, and the handlers are in `election`,
//! `replication`, `membership`, `read` and `snapshot`.
//!
//! Invariant: `persistent` is the state in memory; `durable` records how much of it is on disk.

pub(crate) mod back_off;
pub(crate) mod configurations;
mod disabled_rules;
pub(crate) mod inspect;
mod invariants;
pub(crate) mod mirror;
pub(crate) mod pending;
mod persist;
pub(crate) mod progress;
pub(crate) mod proposals;
pub(crate) mod reads;
pub(crate) mod role;
mod step;

use crate::config::Config;
use crate::io::message::{Body, Message};
use crate::io::{Effect, Out, Timer};
use crate::log::{Log, Payload};
use crate::node::configurations::Configurations;
use crate::node::pending::Pending;
use crate::node::role::{Follower, Role};
use crate::quorum::configuration::Configuration;
use crate::storage::durable::Durable;
use crate::storage::{Persistent, Snapshot};
use crate::types::{Index, LocalTime, NodeId, Term};

/// A server of the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Node {
    pub(crate) id: NodeId,
    pub(crate) config: Config,
    pub(crate) persistent: Persistent,
    pub(crate) durable: Durable,
    pub(crate) commit_index: Index,
    pub(crate) last_applied: Index,
    /// The index of the last snapshot that was taken or requested.
    pub(crate) snapshot_requested: Index,
    /// True if the last state that the caller offered for a snapshot was too large.
    pub(crate) is_snapshot_too_large: bool,
    pub(crate) configurations: Configurations,
    pub(crate) role: Role,
    pub(crate) pending: Pending,
    /// The server's clock at the beginning of the current step. Used by leader stickiness (thesis
    /// §4.2.3), the lease (§6.4.1), the rounds of catching up (§4.2.1), and a follower's wait for a
    /// read index.
    pub(crate) now: LocalTime,
    /// The leader that last sent a request, and the time of it. A newer term does not reset it, because that
    /// leader's lease relies on this server.
    pub(crate) last_contact: Option<(NodeId, LocalTime)>,
    /// The clock at the first step since the last start; only set if leases are used.
    pub(crate) started_at: Option<LocalTime>,
    /// True if a leader sends entries again that a follower acknowledged and then lost.
    pub(crate) repairs_losses: bool,
}

impl Node {
    /// A server that starts with the contents of its disk, as a follower (§5.2). [`Node::start`]
    /// sets its first timer.
    #[must_use]
    pub fn new(id: NodeId, config: Config, disk: Persistent) -> Self {
        let configurations = Configurations::of(&disk, Configuration::of(config.voters));

        // The entries in a snapshot are known to be committed and applied.
        let snapshot_index =
            disk.snapshot.as_ref().map_or(Index::ZERO, |snapshot| snapshot.last.index);
        let snapshot_index = snapshot_index.min(disk.log.last_index());

        Self {
            id,
            config,
            durable: Durable::of(&disk),
            persistent: disk,
            configurations,
            commit_index: snapshot_index,
            last_applied: snapshot_index,
            snapshot_requested: snapshot_index,
            is_snapshot_too_large: false,
            role: Role::Follower(Follower::default()),
            pending: Pending::default(),
            now: LocalTime(0),
            last_contact: None,
            started_at: None,
            repairs_losses: false,
        }
    }

    /// Starts the election timer.
    pub fn start(&self, out: &mut impl Out) {
        if self.persistent.snapshot.is_some() {
            out.effect(Effect::Restore);
        }
        out.effect(Effect::Reset(Timer::Election));
    }

    /// Restarts from `disk`: everything else is lost. A write that was not durable never completes.
    pub fn crash(&mut self, disk: Persistent) {
        *self =
            Self { repairs_losses: self.repairs_losses, ..Self::new(self.id, self.config, disk) };
    }

    /// Sets whether a leader backtracks below a follower's `matchIndex` after a rejection there, as Figure 2 does.
    /// By default such a rejection counts as stale, which it is unless a disk lost entries.
    pub const fn repair_losses(&mut self, is_on: bool) {
        self.repairs_losses = is_on;
    }

    /// Sends a message in the current term.
    pub(crate) fn send(&self, to: NodeId, body: Body, out: &mut impl Out) {
        let message = Message { from: self.id, to, term: self.persistent.current_term, body };
        out.effect(Effect::Send(message));
    }

    /// The other servers that vote.
    pub(crate) fn other_voters(&self) -> impl Iterator<Item = NodeId> + use<> {
        let id = self.id;
        let Configuration { voters, outgoing, .. } = self.configurations.latest;
        voters.union(outgoing).iter().filter(move |other| *other != id)
    }

    /// The server's identity.
    #[must_use]
    pub const fn id(&self) -> NodeId {
        self.id
    }

    /// The server's settings.
    #[must_use]
    pub const fn config(&self) -> &Config {
        &self.config
    }

    /// The configuration in use, and the index of its entry; 0 for the first one.
    #[must_use]
    pub const fn configuration(&self) -> (&Configuration, Index) {
        (&self.configurations.latest, self.configurations.index)
    }

    /// The configuration in use before `index`. None if a snapshot covers it, or if this server was
    /// started to be added later.
    #[must_use]
    pub fn configuration_before(&self, index: Index) -> Option<Configuration> {
        let before = self.log().configurations_after(Index::ZERO).take_while(|at| *at < index);
        if let Some(Payload::Configuration(configuration)) =
            before.last().and_then(|at| self.payload(at))
        {
            return Some(**configuration);
        }

        let is_compacted = self.log().compacted().index > Index::ZERO;
        if is_compacted || self.config.voters.is_empty() {
            return None;
        }
        Some(Configuration::of(self.config.voters))
    }

    /// "Latest term server has seen".
    #[must_use]
    pub const fn current_term(&self) -> Term {
        self.persistent.current_term
    }

    /// The candidate this server voted for in the current term.
    #[must_use]
    pub const fn voted_for(&self) -> Option<NodeId> {
        self.persistent.voted_for
    }

    /// The log in memory.
    #[must_use]
    pub const fn log(&self) -> &Log {
        &self.persistent.log
    }

    /// The snapshot that replaces the compacted entries.
    #[must_use]
    pub fn snapshot(&self) -> Option<&Snapshot> {
        self.persistent.snapshot.as_deref()
    }

    /// The index up to which the log is known to be on disk.
    #[must_use]
    pub const fn durable_index(&self) -> Index {
        self.durable.last_index()
    }

    /// "Index of highest log entry known to be committed".
    #[must_use]
    pub const fn commit_index(&self) -> Index {
        self.commit_index
    }

    /// "Index of highest log entry applied to state machine".
    #[must_use]
    pub const fn last_applied(&self) -> Index {
        self.last_applied
    }

    /// The role, with the state that belongs to it.
    #[must_use]
    pub const fn role(&self) -> &Role {
        &self.role
    }

    /// The leader of the current term, as far as this server knows.
    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        match &self.role {
            Role::Follower(follower) => follower.leader(),
            Role::PreCandidate(_) | Role::Candidate(_) => None,
            Role::Leader(_) => Some(self.id),
        }
    }

    /// The payload of the entry at `index`.
    #[must_use]
    pub fn payload(&self, index: Index) -> Option<&Payload> {
        self.log().entry(index).map(|entry| &entry.payload)
    }
}
