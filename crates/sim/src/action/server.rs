//! Actions on a server.

use super::verb::{
    LikelyServer, Operand, OperandKind, OperandValue, Prior, StateAfter, Verb, verbs, words_of,
};
use crate::cluster::capture::capture;
use crate::cluster::consequences::{Consequences, Unsynced};
use crate::cluster::queue::Alarm;
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::network::waiting::ids;
use crate::server::cached::CachedMachine;
use crate::server::state::{Running, Server, Status};
use alloc::vec::Vec;
use raft::{Index, Input, NodeId, Role, StableHash, Timer};

const UP: OperandKind = OperandKind::Server(LikelyServer::Up);
const DOWN: OperandKind = OperandKind::Server(LikelyServer::Down);

verbs! {
    /// Actions on a server.
    ServerAction {
        /// Stops the server; only the contents of its disk survive.
        Crash(server: NodeId as UP) = 0 "crash", Prior::with_weight(48).then(StateAfter::Down);
        /// Stops the server during a write: a part of it is on disk, and its last entry is torn.
        CrashTorn(server: NodeId as UP) = 25 "crash".."torn", Prior::LATER.then(StateAfter::Down);
        /// Starts a server with the contents of its disk.
        Restart(server: NodeId as DOWN) = 1 "restart",
            Prior::LATER.while_down(96).then(StateAfter::Up);
/// Replaces the disk of a crashed server with an empty one.
        Wipe(server: NodeId as DOWN) = 13 "wipe", Prior::LATER;
        /// Freezes the server: messages to it wait, and its timers stop.
        Pause(server: NodeId as UP) = 11 "pause", Prior::LATER;
        /// Resumes a frozen server, which first reads the waiting messages.
        Resume(server: NodeId as UP) = 12 "resume", Prior::LATER;
        /// Lets its election timer expire now.
        ElectionTimeout(server: NodeId as UP) = 2 "timeout", Prior::with_weight(48);
        /// Lets its heartbeat timer expire now.
        HeartbeatTimeout(server: NodeId as UP) = 3 "timeout".."heartbeat", Prior::with_weight(16);
        /// Saves a snapshot of its state, and compacts the log.
        Compact(server: NodeId as UP) = 35 "snapshot", Prior::LATER;
        /// Asks the leader to hand leadership over to it.
        Transfer(server: NodeId as UP) = 36 "transfer", Prior::LATER;
    }
}

impl ServerAction {
    /// The action that lets a server's timer expire now.
    #[must_use]
    pub const fn timeout(server: NodeId, timer: Timer) -> Self {
        match timer {
            Timer::Election => Self::ElectionTimeout(server),
            Timer::Heartbeat => Self::HeartbeatTimeout(server),
        }
    }

    pub(super) fn allows(&self, cluster: &Cluster) -> Result<(), Refusal> {
        match self {
            Self::Crash(id) => running(cluster, *id).map(|_| ()),
            Self::CrashTorn(id) => {
                running(cluster, *id)?;
                let is_writing = server(cluster, *id)?.disk.is_syncing();
                if is_writing { Ok(()) } else { Err(Refusal::NothingToSync(*id)) }
            }
            Self::Restart(id) => match server(cluster, *id)?.status {
                Status::Up(_) => Err(Refusal::Up(*id)),
                Status::RefusesToStart(index) => Err(Refusal::Corrupt(*id, index)),
                Status::Down => Ok(()),
            },
            Self::Wipe(id) => match server(cluster, *id)?.status {
                Status::Up(_) => Err(Refusal::Up(*id)),
                Status::RefusesToStart(_) | Status::Down => Ok(()),
            },
            Self::Pause(id) => {
                running(cluster, *id)?;
                if server(cluster, *id)?.is_paused() { Err(Refusal::Frozen(*id)) } else { Ok(()) }
            }
            Self::Resume(id) => match &running(cluster, *id)?.frozen {
                Some(frozen) if frozen.is_paused => Ok(()),
                Some(_) => Err(Refusal::Blocked(*id)),
                None => Err(Refusal::NotFrozen(*id)),
            },
            Self::ElectionTimeout(id) => require_timer(cluster, *id, Timer::Election),
            Self::HeartbeatTimeout(id) => require_timer(cluster, *id, Timer::Heartbeat),
            Self::Compact(id) => {
                awake(cluster, *id)?;
                if cluster.settings.raft.paxos {
                    return Err(Refusal::NotInPaxos);
                }
                let can_compact = server(cluster, *id)?.node.can_compact();
                if can_compact { Ok(()) } else { Err(Refusal::NothingToCompact(*id)) }
            }
            Self::Transfer(id) => {
                running(cluster, *id)?;
                let leader = cluster.leader().ok_or(Refusal::NoLeader)?;
                awake(cluster, leader)?;
                if leader == *id {
                    return Err(Refusal::AlreadyLeader(*id));
                }

                match server(cluster, leader)?.node.role() {
                    Role::Leader(state) if state.transfer.is_some() => {
                        Err(Refusal::AlreadyTransferring(leader))
                    }
                    Role::Leader(_)
                    | Role::Follower(_)
                    | Role::PreCandidate(_)
                    | Role::Candidate(_) => Ok(()),
                }
            }
        }
    }

    pub(super) fn perform(
        &self,
        cluster: &mut Cluster,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        match self {
            Self::Crash(id) => crash(cluster, *id, consequences),
            Self::CrashTorn(id) => {
                let position = cluster.index_of(*id).ok_or(Refusal::NoSuchServer(*id))?;
                let user_code = cluster
                    .settings
                    .user_servers
                    .filter(|user_servers| user_servers.servers.contains(*id));
                let can_tear = user_code
                    .is_none_or(|user_servers| !user_servers.program.needs_atomic_writes());
                if can_tear {
                    cluster.servers[position].disk.tear();
                }
                crash(cluster, *id, consequences);
            }
            Self::Restart(id) => restart(cluster, *id, consequences),
            Self::Wipe(id) => wipe(cluster, *id, consequences),
            Self::Pause(id) => cluster.pause(*id),
            Self::Resume(id) => cluster.resume(*id, consequences),
            Self::ElectionTimeout(id) => cluster.fire_timer(*id, Timer::Election, consequences),
            Self::HeartbeatTimeout(id) => cluster.fire_timer(*id, Timer::Heartbeat, consequences),
            Self::Compact(id) => cluster.step_server(*id, Input::Compact, consequences),
            Self::Transfer(id) => {
                let leader = cluster.leader().ok_or(Refusal::NoLeader)?;
                cluster.step_server(leader, Input::Transfer(*id), consequences);
            }
        }
        Ok(())
    }
}

pub(super) fn server(cluster: &Cluster, id: NodeId) -> Result<&Server, Refusal> {
    cluster.server(id).ok_or(Refusal::NoSuchServer(id))
}

/// The running part of a server, or the refusal that it is down.
pub(super) fn running(cluster: &Cluster, id: NodeId) -> Result<&Running, Refusal> {
    server(cluster, id)?.running().ok_or(Refusal::Down(id))
}

/// A server that runs and is not frozen.
pub(super) fn awake(cluster: &Cluster, id: NodeId) -> Result<&Running, Refusal> {
    let running = running(cluster, id)?;
    if running.frozen.is_some() { Err(Refusal::Frozen(id)) } else { Ok(running) }
}

/// Refuses unless this timer of the server is counting down.
fn require_timer(cluster: &Cluster, id: NodeId, timer: Timer) -> Result<(), Refusal> {
    match awake(cluster, id)?.deadline(timer) {
        Some(_) => Ok(()),
        None => Err(Refusal::NoSuchTimer(id, timer)),
    }
}

fn crash(cluster: &mut Cluster, id: NodeId, consequences: &mut Consequences) {
    cluster.stop_timer(id, Timer::Election);
    cluster.stop_timer(id, Timer::Heartbeat);
    let position = cluster.slot(id);
    let server = &mut cluster.servers[position];
    let before = server.summary();

    if let Status::Up(running) = &server.status
        && !running.is_uncacheable
    {
        CachedMachine::keep(&mut server.cached_machine, &server.node, &running.machine);
    }
    if let (Some(user_servers), Status::Up(running)) =
        (cluster.settings.user_servers, &server.status)
    {
        server.restarts_with =
            user_servers.program.after_crash(&running.memory, server.disk.waiting());
    }
    server.commit_at_crash = server.saved_commit_index();

    server.disk.crash();
    consequences.unsynced = Unsynced::of(&server.node, server.disk.durable());
    server.node.crash(server.disk.durable().clone());
    server.stats.forget_entries_after(server.node.log().last_index());
    server.status = Status::Down;

    // Messages that waited for a frozen server are lost with its process.
    consequences.dropped = ids(&cluster.queue.messages.take_held(&|flight| flight.id.to == id));
    cluster.queue.stop(id, Alarm::Sync);
    cluster.queue.stop(id, Alarm::Batch);
    cluster.abort_requests_at(id, consequences);
    cluster.record_role_change(position, &before, consequences);
}

/// Starts a server from its disk. With a corrupt entry there, it refuses to start.
pub(super) fn restart(cluster: &mut Cluster, id: NodeId, consequences: &mut Consequences) {
    let config = cluster.config(id);
    let position = cluster.slot(id);
    let server = &mut cluster.servers[position];
    let before = server.summary();

    if let Some(corrupt) = server.disk.corrupt() {
        server.status = Status::RefusesToStart(corrupt);
        consequences.corrupt = Some((id, corrupt));
        return;
    }

    server.node = cluster.settings.node(id, config, server.disk.durable().clone());
    server.status =
        Status::Up(Running { memory: server.restarts_with.take(), ..Running::default() });
    if let Some(steps) = &mut cluster.captured {
        capture(steps, &server.node, server.clock.read(cluster.now), None);
    }
    server.disconnected_at = Some(cluster.now);

    cluster.begin_slow_start(id);
    cluster.start(id, consequences);
    cluster.record_role_change(position, &before, consequences);
}

fn wipe(cluster: &mut Cluster, id: NodeId, consequences: &mut Consequences) {
    let position = cluster.slot(id);
    let server = &mut cluster.servers[position];
    let before = server.summary();

    server.disk.replace();
    server.cached_machine = None;
    server.restarts_with = None;
    server.commit_at_crash = Index::ZERO;
    server.status = Status::Down;

    server.node.crash(server.disk.durable().clone());
    server.stats.forget_entries_after(server.node.log().last_index());
    cluster.record_role_change(position, &before, consequences);
}

impl StableHash for ServerAction {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        match self {
            Self::ElectionTimeout(server) => (3_u8, (*server, Timer::Election)).words(sink),
            Self::HeartbeatTimeout(server) => (3_u8, (*server, Timer::Heartbeat)).words(sink),
            Self::Crash(server) => (4_u8, *server).words(sink),
            Self::Restart(server) => (5_u8, *server).words(sink),
            Self::Pause(server) => (11_u8, *server).words(sink),
            Self::Resume(server) => (12_u8, *server).words(sink),
            Self::Wipe(server) => (13_u8, *server).words(sink),
            Self::CrashTorn(_) | Self::Compact(_) | Self::Transfer(_) => {
                words_of(self.to_parts(), sink)
            }
        }
    }
}
