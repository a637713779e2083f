//! One server as the world sees it: the algorithm, its disk, its timers and its state machine.

use crate::machine::key_values::KeyValues;
use crate::machine::state::StateMachine;
use crate::program::ProgramState;
use crate::server::cached::CachedMachine;
use crate::server::clock::Clock;
use crate::server::disk::Disk;
use crate::server::role_kind::RoleKind;
use crate::server::stats::ServerStats;
use crate::time::Time;
use alloc::vec::Vec;
use raft::{Index, Input, Node, NodeId, Progress, Request, Role, Term, Timer};

/// One server.
#[derive(Clone, Debug)]
pub struct Server {
    pub(crate) node: Node,
    pub(crate) disk: Disk,
    pub(crate) clock: Clock,
    pub(crate) status: Status,
    /// The server's counters.
    pub(crate) stats: ServerStats,
    /// The number of election timeouts drawn for it.
    pub(crate) elections_drawn: u64,
    /// True if its latest sync was drawn longer than a heartbeat interval.
    pub(crate) is_sync_long: bool,
    /// The state machine of the stopped server.
    pub(crate) cached_machine: Option<CachedMachine>,
    /// The memory with which a crashed user server restarts.
    pub(crate) restarts_with: ProgramState,
    /// [`Self::saved_commit_index`] at the last crash.
    pub(crate) commit_at_crash: Index,
    /// The last time at which it was started by an action, or was known to be cut off from the leader.
    pub(crate) disconnected_at: Option<Time>,
    /// The leader's term, if it has been healthy since Autopilot's last check.
    pub(crate) stable_in: Option<Term>,
    /// The end of its slow start.
    pub(crate) slow_until: Option<Time>,
}

/// Up or down.
#[derive(Clone, Debug)]
#[allow(
    clippy::large_enum_variant,
    reason = "servers are mostly up, and a box would slow each step"
)]
pub enum Status {
    /// The server runs, with the state that a crash removes besides the node's.
    Up(Running),
    /// The server is stopped.
    Down,
    /// The server found a corrupt entry on its disk when it started, and stopped instead of
    /// guessing.
    RefusesToStart(Index),
}

impl Status {
    /// The state of a server that the caller knows to be up.
    #[cfg_attr(debug_assertions, track_caller)]
    pub(crate) fn expect_up(&mut self) -> &mut Running {
        let Self::Up(running) = self else { panic!("the server is down") };
        running
    }
}

/// The state that only a running server has.
#[derive(Clone, Debug, Default)]
pub struct Running {
    pub(crate) election: Option<Countdown>,
    pub(crate) heartbeat: Option<Countdown>,
    pub(crate) machine: StateMachine,
    /// True if applied entries must be replayed at a restart, because sessions report the rules
    /// that decided.
    pub(crate) is_uncacheable: bool,
    /// The clients' requests that wait for more to share a batch.
    pub(crate) batch: Vec<Request>,
    /// The time since which it is frozen, and the waiting inputs; none while it runs.
    pub(crate) frozen: Option<Frozen>,
    /// The memory of another program.
    pub(crate) memory: ProgramState,
    /// True if an exception stopped that program.
    pub(crate) is_stopped: bool,
}

/// A stopped process that still exists. Messages wait on the network
/// ([`Delivery::Held`](crate::Delivery::Held)), and timers expire when it resumes.
#[derive(Clone, Debug)]
pub struct Frozen {
    /// Since when.
    pub at: Time,
    /// True if an action has paused it.
    pub(crate) is_paused: bool,
    /// The record since which a long sync blocks it.
    pub(crate) blocked_in: Option<u64>,
    /// The inputs from its disk and its clients, in order.
    pub(crate) waiting: Vec<Input>,
}

/// A timer that runs.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Countdown {
    pub(crate) set_at: Time,
    pub(crate) ends_at: Time,
}

impl Running {
    pub(crate) fn timer(&mut self, timer: Timer) -> &mut Option<Countdown> {
        match timer {
            Timer::Election => &mut self.election,
            Timer::Heartbeat => &mut self.heartbeat,
        }
    }

    /// Since when it is frozen, if it is.
    #[must_use]
    pub const fn frozen(&self) -> Option<&Frozen> {
        self.frozen.as_ref()
    }

    /// The server's copy of the state machine.
    #[must_use]
    pub const fn machine(&self) -> &StateMachine {
        &self.machine
    }

    /// The keys and values of that.
    #[must_use]
    pub const fn store(&self) -> &KeyValues {
        self.machine.store()
    }

    /// The start and the end of the timer, if it runs.
    #[must_use]
    pub fn deadline(&self, timer: Timer) -> Option<(Time, Time)> {
        let running = match timer {
            Timer::Election => self.election,
            Timer::Heartbeat => self.heartbeat,
        };
        running.map(|running| (running.set_at, running.ends_at))
    }
}

impl Server {
    pub(crate) fn new(node: Node) -> Self {
        Self {
            node,
            disk: Disk::default(),
            clock: Clock::default(),
            status: Status::Up(Running::default()),
            stats: ServerStats::default(),
            elections_drawn: 0,
            is_sync_long: false,
            cached_machine: None,
            restarts_with: None,
            commit_at_crash: Index::ZERO,
            disconnected_at: None,
            stable_in: None,
            slow_until: None,
        }
    }

    /// The state of the algorithm; of a stopped server, the state with which it will start.
    #[must_use]
    pub const fn node(&self) -> &Node {
        &self.node
    }

    /// The server's counters.
    #[must_use]
    pub const fn stats(&self) -> &ServerStats {
        &self.stats
    }

    /// The server's disk.
    #[must_use]
    pub const fn disk(&self) -> &Disk {
        &self.disk
    }

    /// The server's clock.
    #[must_use]
    pub const fn clock(&self) -> &Clock {
        &self.clock
    }

    /// Up or down.
    #[must_use]
    pub const fn status(&self) -> &Status {
        &self.status
    }

    /// The state that only a running server has.
    #[must_use]
    pub const fn running(&self) -> Option<&Running> {
        match &self.status {
            Status::Up(running) => Some(running),
            Status::Down | Status::RefusesToStart(_) => None,
        }
    }

    /// True if the server is frozen.
    #[must_use]
    pub fn is_frozen(&self) -> bool {
        self.running().is_some_and(|running| running.frozen.is_some())
    }

    /// True if it is frozen until an action resumes it.
    #[must_use]
    pub fn is_paused(&self) -> bool {
        self.running().and_then(Running::frozen).is_some_and(|frozen| frozen.is_paused)
    }

    /// True if it is frozen until its sync ends.
    #[must_use]
    pub fn is_blocked(&self) -> bool {
        self.blocked_in().is_some()
    }

    pub(crate) fn blocked_in(&self) -> Option<u64> {
        self.running()?.frozen()?.blocked_in
    }

    /// The role, or that the server is down.
    #[must_use]
    pub fn role(&self) -> RoleKind {
        match self.status {
            Status::Up(_) => RoleKind::from(&self.node),
            Status::Down | Status::RefusesToStart(_) => RoleKind::Down,
        }
    }

    /// The commit index that etcd would have saved with its log. Only a forced recovery reads it.
    pub(crate) fn saved_commit_index(&self) -> Index {
        self.commit_at_crash.max(self.node.commit_index().min(self.node.durable_index()))
    }

    pub(crate) fn summary(&self) -> Summary {
        Summary { role: self.role(), ..Summary::of(&self.node) }
    }

    /// True if an exception stopped this server, and it has not been restarted.
    #[must_use]
    pub fn is_stopped(&self) -> bool {
        self.running().is_some_and(|it| it.is_stopped)
    }

    /// The commit index that a server knows; for a crashed one, the last that it knew.
    #[must_use]
    pub fn last_commit_index(&self) -> raft::Index {
        if self.running().is_some() {
            self.node().commit_index()
        } else {
            self.saved_commit_index()
        }
    }

    /// The writes that a server's disk has not completed, oldest first.
    pub fn pending_writes(&self) -> impl Iterator<Item = &(raft::WriteId, raft::Write)> {
        self.disk.pending()
    }
}

/// The values that are compared before and after each step of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Summary {
    pub(crate) role: RoleKind,
    pub(crate) term: Term,
    pub(crate) voted_for: Option<NodeId>,
    pub(crate) commit: Index,
    pub(crate) applied: Index,
    pub(crate) last: Index,
}

impl Summary {
    /// The summary of a server that is up.
    #[must_use]
    pub fn of(node: &Node) -> Self {
        Self {
            role: RoleKind::from(node),
            term: node.current_term(),
            voted_for: node.voted_for(),
            commit: node.commit_index(),
            applied: node.last_applied(),
            last: node.log().last_index(),
        }
    }
}

/// A leader's record of its followers; empty for any other role.
pub(crate) fn peers(node: &Node) -> &[Progress] {
    match node.role() {
        Role::Leader(leader) => &leader.peers,
        Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => &[],
    }
}
