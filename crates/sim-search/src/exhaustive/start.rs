//! The moment from which a search starts.

use crate::exhaustive::bound_schedule::is_modelled;
use crate::exhaustive::goal::Goal;
use crate::exhaustive::model::replica::Replica;
use crate::table::answers::LogQuestions;
use crate::table::support::Unsupported;
use crate::table::witness::Origin;
use alloc::vec::Vec;
use raft::{LocalTime, Message, NodeSet, Rule, Term};
use sim::table::{impossible_start, needs_unknown_logs};
use sim::{Action, DiskState, Monitor, Property, ServerFault, Settings, Timeline};

/// The maximum cluster size.
pub(super) const MAX_SERVERS: usize = 9;

/// The reason why a search cannot answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The members have changed.
    Membership,
    /// The servers take snapshots.
    Snapshots,
    /// The leader serves reads from a lease.
    Leases,
    /// Leaders are elected as in Paxos.
    Paxos,
    /// The servers run another program.
    Program,
    /// Clients have sessions.
    Sessions,
    /// A disk has a corrupt entry.
    CorruptDisk,
    /// An edit, after which the reductions of the search may not hold.
    Edited,
    /// The cluster has more than nine servers.
    Servers,
    /// A disabled rule is not modelled.
    Rule(Rule),
    /// The property concerns clients or time.
    Property(Property),
    /// A property is violated already.
    Violated(Property),
    /// The initial logs cannot occur, so any violation may follow from them.
    ImpossibleStart,
    /// The table requires an unknown log to have entries, but the simulator starts it empty.
    UnknownLogs,
    /// The run has no room for more actions.
    TooLong,
}

/// A moment of a run in manual mode, after the servers have restarted and the network has healed.
///
/// A disk with unfinished writes is stalled, so that a step of the search completes them or a crash loses them.
#[derive(Clone, Debug)]
pub struct Start {
    /// The moment about which the question is asked.
    pub(super) origin: Origin,
    /// The servers whose disks are stalled.
    pub(super) stalled: NodeSet,
    /// The servers that stay down.
    pub(super) down: NodeSet,
    /// The number of actions before the recovery.
    pub(super) known_actions: usize,
    /// The actions of the recovery.
    pub(super) recovery: Vec<Action>,
    pub(super) settings: Settings,
    pub(super) replicas: Vec<Replica>,
    /// The time on each server's clock, which does not advance.
    pub(super) clocks: Vec<LocalTime>,
    pub(super) messages: Vec<Message>,
    pub(super) monitor: Monitor,
    /// The highest term of a server or a message.
    pub(super) term: Term,
}

impl Start {
    /// The current moment of a run.
    ///
    /// # Errors
    /// The feature that the model does not have.
    pub fn of(timeline: &Timeline) -> Result<Self, Obstacle> {
        if let Some(obstacle) = missing_feature(timeline) {
            return Err(obstacle);
        }

        let origin = Origin::of(timeline);
        let stalled = busy_disks(&origin).ok_or(Obstacle::TooLong)?;
        let mut driver = origin.clone().drive(stalled).ok_or(Obstacle::TooLong)?;
        let known_actions = driver.witness.script.actions.len();
        driver.recover_except(stalled);

        let world = &driver.world;
        let recovery = &driver.witness.script.actions[known_actions..];
        let servers = world.servers();
        let down = world.stay_down();

        // A restart is missing only if the script had no room for it.
        let mut stopped = servers.iter().filter(|server| server.running().is_none());
        if stopped.any(|server| !down.contains(server.node().id())) {
            return Err(Obstacle::TooLong);
        }

        let messages: Vec<Message> =
            world.messages().map(|flight| flight.message.clone()).collect();
        let server_terms = servers.iter().map(|server| server.node().current_term());
        let message_terms = messages.iter().map(|message| message.term);
        let term = server_terms.chain(message_terms).max().unwrap_or_default();

        Ok(Self {
            recovery: recovery.iter().map(|timed| timed.action.clone()).collect(),
            settings: *world.settings(),
            replicas: servers.iter().map(|server| Replica::of(world, server)).collect(),
            down,
            clocks: servers.iter().map(|server| server.clock().read(world.now())).collect(),
            monitor: world.monitor(),
            term,
            messages,
            origin,
            stalled,
            known_actions,
        })
    }

    /// Lets each server lose its unfinished writes in a crash that counts against no bound.
    pub(super) fn allow_lost_writes(&mut self) {
        for replica in &mut self.replicas {
            replica.has_free_crash = !replica.writes.is_empty();
        }
    }
}

/// The servers whose disks are slow or blocked, or have unfinished writes once they have handled what they have received.
fn busy_disks(origin: &Origin) -> Option<NodeSet> {
    // With all disks stalled, every write of the recovery stays unfinished.
    let all = origin.world.all_servers();
    let mut driver = origin.clone().drive(all)?;
    driver.recover_except(all);

    let faulty =
        origin.world.servers().iter().filter(|server| server.disk().state() != DiskState::Healthy);
    let writing = driver.world.servers().iter().filter(|server| server.disk().waiting() > 0);
    let busy: NodeSet = faulty.chain(writing).map(|server| server.node().id()).collect();
    Some(busy.without(origin.world.stay_down()))
}

/// The reason why the exhaustive search for this goal cannot start at the current moment.
#[must_use]
pub fn obstacle(timeline: &Timeline, goal: Goal) -> Option<Obstacle> {
    if let Some(feature) = missing_feature(timeline) {
        return Some(feature);
    }
    if let Goal::Violation(Some(property)) = goal
        && !Monitor::PROPERTIES.contains(&property)
    {
        return Some(Obstacle::Property(property));
    }
    meaningless_question(timeline, goal)
}

/// The reason why a search would show nothing.
pub(crate) fn meaningless_question(timeline: &Timeline, goal: Goal) -> Option<Obstacle> {
    let settings = &timeline.branch().script().settings;
    if needs_unknown_logs(settings) {
        return Some(Obstacle::UnknownLogs);
    }

    let Goal::Violation(expected) = goal else { return None };
    if impossible_start(settings).is_some() {
        return Some(Obstacle::ImpossibleStart);
    }

    let mut violated =
        timeline.world().violations().iter().map(|(_, violation)| violation.property);
    let property = violated.find(|property| match expected {
        Some(expected) => *property == expected,
        None => !property.is_liveness(),
    })?;
    Some(Obstacle::Violated(property))
}

/// The first feature of the run that the search's model lacks.
fn missing_feature(timeline: &Timeline) -> Option<Obstacle> {
    let world = timeline.world();
    let unsupported = LogQuestions::of(timeline).err();
    let Settings {
        raft,
        clients,
        // The search has no time, passes the variants on to the servers, and learns the rest from `unsupported`.
        servers: _,
        election_timeout: _,
        heartbeat: _,
        link: _,
        disk_sync: _,
        disk_tail_ppm: _,
        disk_tail: _,
        disk_blocking: _,
        group_wait: _,
        batch_wait: _,
        slow_start: _,
        transfer_delay: _,
        strict_reconfig: _,
        strict_removal: _,
        strict_promotion: _,
        max_learners: _,
        autopilot: _,
        repairs_losses: _,
        revision: _,
        manual: _,
        start: _,
        sites: _,
        user_servers: _,
    } = world.settings();

    let features = [
        (unsupported == Some(Unsupported::Program), Obstacle::Program),
        (unsupported == Some(Unsupported::Paxos), Obstacle::Paxos),
        (unsupported == Some(Unsupported::Edited), Obstacle::Edited),
        (unsupported == Some(Unsupported::Membership), Obstacle::Membership),
        (
            unsupported == Some(Unsupported::Snapshot) || raft.snapshot_every > 0,
            Obstacle::Snapshots,
        ),
        (
            world.servers().iter().any(|server| server.node().snapshot().is_some()),
            Obstacle::Snapshots,
        ),
        (raft.lease_reads, Obstacle::Leases),
        (clients.sessions > 0, Obstacle::Sessions),
    ];
    if let Some((_, obstacle)) = features.into_iter().find(|(is_used, _)| *is_used) {
        return Some(obstacle);
    }

    let mut faults = world.servers().iter().flat_map(ServerFault::of);
    if let Some(obstacle) = faults.find_map(obstacle_of_fault) {
        return Some(obstacle);
    }
    if world.servers().len() > MAX_SERVERS {
        return Some(Obstacle::Servers);
    }
    raft.off.iter().find(|rule| !is_modelled(*rule)).map(Obstacle::Rule)
}

/// The reason why the search cannot start from a server with this fault, if it cannot.
const fn obstacle_of_fault(fault: ServerFault) -> Option<Obstacle> {
    match fault {
        ServerFault::CorruptDisk(_) => Some(Obstacle::CorruptDisk),
        ServerFault::Down
        | ServerFault::Frozen
        | ServerFault::Blocked
        | ServerFault::SlowDisk
        | ServerFault::StalledDisk
        | ServerFault::FullDisk
        | ServerFault::TornWrite
        | ServerFault::WipedDisk
        | ServerFault::ClockRate(_)
        | ServerFault::ClockJump(_) => None,
    }
}
