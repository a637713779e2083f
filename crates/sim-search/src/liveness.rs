//! The progress check for user servers: once faults stop, a majority must elect a leader, keep it, and
//! commit the entries of its term.
//!
//! The bounds are generous, because a correct server may send one entry per heartbeat, and may lose
//! many elections to a rival with a stale log.

use alloc::vec::Vec;
use raft::{Index, Node, Term, Timer};
use sim::{
    Action, DiskAction, Duration, LinkAction, Outcome, RoleKind, Script, Server, ServerAction,
    Time, World,
};

/// The number of election timeouts within which a leader must be stable.
const ELECTION_TIMEOUTS: u64 = 60;
/// The number of heartbeats within which a stable leader must commit, and more for each entry.
const HEARTBEATS: u64 = 100;
const HEARTBEATS_PER_ENTRY: u64 = 4;
/// The same bound in records per server, for a leader that retries without waiting for a heartbeat.
const RECORDS_PER_SERVER: u64 = 2_000;
/// The number of records after which the check gives up.
const MAX_RECORDS: u64 = 40_000;

/// The way in which a cluster makes no progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stall {
    /// No server wins an election.
    NoLeader,
    /// Leaders are elected, and each is deposed within an election timeout.
    Unstable,
    /// A stable leader does not commit its entries, or a follower does not learn of it.
    NotCommitted,
}

/// The result of the check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Liveness {
    /// The cluster made progress.
    Live,
    /// The cluster had its time, and made none.
    Stalled(Stall),
    /// Raft promises no progress under these faults or this timing.
    Unknown,
}

/// Watches a run from its last action on.
#[derive(Clone, Debug)]
pub struct LivenessWatch {
    /// The time from which earlier faults have no effect; none if faults remain.
    stable_from: Option<Time>,
    first_record: u64,
    /// The number of each disk's last sync at the start. That sync may be slower than the settings say.
    syncs: Vec<u64>,
    stable: Option<StableLeader>,
    /// The last time at which a server led the newest term.
    led_at: Time,
    /// The position at which an idle leader failed to append the last command.
    dropped: Option<(Term, Index)>,
}

/// The term of the current leader, with the time and the record since which it leads unopposed.
#[derive(Clone, Copy, Debug)]
struct StableLeader {
    term: Term,
    since: Time,
    since_record: u64,
}

impl LivenessWatch {
    /// Starts at the record of the script's last action.
    #[must_use]
    pub fn new(script: &Script, world: &World) -> Self {
        let record = world.record();
        let is_write = matches!(record.action(), Some(Action::Client(sim::ClientAction::Put(..))));
        let is_refused =
            record.consequences.completed.iter().any(|(_, outcome)| *outcome == Outcome::Refused);

        // A write that an idle leader refuses leaves no entry to wait for, so the cluster would look live. Its
        // position must still be committed.
        let idle_leader = if is_write && is_refused {
            leader(world).filter(|node| has_committed(node, world))
        } else {
            None
        };

        Self {
            stable_from: if is_stable(script, world) { Some(stable_from(world)) } else { None },
            first_record: record.number,
            syncs: world.servers().iter().map(|server| server.disk().syncs()).collect(),
            stable: None,
            led_at: Time::ZERO,
            dropped: idle_leader.map(|node| (node.current_term(), node.log().last_index().next())),
        }
    }

    /// The result, once it is certain. Must see every record.
    pub fn observe(&mut self, world: &World) -> Option<Liveness> {
        let is_over_budget = world.record().number - self.first_record >= MAX_RECORDS;
        let Some(mut calm_from) = self.stable_from else { return Some(Liveness::Unknown) };
        if is_over_budget {
            return Some(Liveness::Unknown);
        }

        // A sync that began under a fault still takes its time.
        let mut disks = world.servers().iter().map(Server::disk).zip(&self.syncs);
        if disks.any(|(disk, first)| disk.is_syncing() && disk.syncs() == *first) {
            calm_from = calm_from.max(world.now());
            self.stable_from = Some(calm_from);
        }

        // A back-off from a running follower ends by itself.
        let mut back_offs = world.servers().iter().flat_map(|server| world.back_offs(server));
        if back_offs.any(|(id, _)| running(world).any(|server| server.node().id() == id)) {
            calm_from = calm_from.max(world.now());
            self.stable_from = Some(calm_from);
        }

        match leader(world) {
            Some(leader) => self.with_leader(world, leader, calm_from),
            None => self.without_leader(world, calm_from),
        }
    }

    /// The result while no server leads the newest term; none while an election may still succeed in time.
    fn without_leader(&mut self, world: &World, calm_from: Time) -> Option<Liveness> {
        self.stable = None;
        let timeout = world.settings().longest_timeout();

        // Without a pending event, nothing can change any more.
        if world.next().is_some() {
            if world.now() <= calm_from + Duration(ELECTION_TIMEOUTS * timeout.0) {
                return None;
            }
            if !world.elects_reliably() {
                return Some(Liveness::Unknown);
            }
        }

        let had_leaders = self.led_at > calm_from + Duration(ELECTION_TIMEOUTS / 2 * timeout.0);
        Some(Liveness::Stalled(if had_leaders { Stall::Unstable } else { Stall::NoLeader }))
    }

    /// The result while this server leads; none while it may still commit in time, or has not led for long enough.
    fn with_leader(&mut self, world: &World, leader: &Node, calm_from: Time) -> Option<Liveness> {
        let now = world.now();
        let record = world.record().number;
        let settings = world.settings();
        let term = leader.current_term();

        self.led_at = now;
        let mut stable = match self.stable {
            Some(stable) if stable.term == term => stable,
            Some(_) | None => StableLeader { term, since: now, since_record: record },
        };
        if now < calm_from {
            stable.since_record = record;
        }
        self.stable = Some(stable);

        let has_dropped_write = self.dropped.is_some_and(|(dropped_term, index)| {
            dropped_term == term && leader.commit_index() < index
        });
        if has_committed(leader, world) && !has_dropped_write {
            let is_settled = now > stable.since + settings.longest_timeout() + settings.heartbeat;
            return if is_settled { Some(Liveness::Live) } else { None };
        }

        // A longer log takes longer to repair.
        let entries = leader.log().last_index().0;
        let pace = settings.heartbeat.max(world.broadcast_time());
        let max_wait = Duration((HEARTBEATS + HEARTBEATS_PER_ENTRY * entries) * pace.0);
        let max_records =
            u64::from(settings.servers) * (RECORDS_PER_SERVER + 10 * entries * entries);
        let waited = now.since(calm_from.max(stable.since));

        // A flood of messages would reach `MAX_RECORDS` first, and give no verdict. So it counts as a stall after a
        // quarter of the wait.
        let is_flooded = record - stable.since_record > max_records && 4 * waited.0 > max_wait.0;
        if waited > max_wait || is_flooded {
            Some(Liveness::Stalled(Stall::NotCommitted))
        } else {
            None
        }
    }
}

fn running(world: &World) -> impl Iterator<Item = &Server> {
    world.servers().iter().filter(|server| server.role() != RoleKind::Down)
}

/// The leader, unless a running server is in a newer term.
fn leader(world: &World) -> Option<&Node> {
    let leader = world.server(world.leader()?)?.node();
    let is_outdated =
        running(world).any(|server| server.node().current_term() > leader.current_term());
    if is_outdated { None } else { Some(leader) }
}

/// True if the entries of the leader's term are committed, and every running server knows. Entries of
/// older terms may wait for the next command (§5.4.2).
fn has_committed(leader: &Node, world: &World) -> bool {
    let last = leader.log().last_position();
    let commit_index = leader.commit_index();
    let has_pending_entry = last.index > commit_index && last.term >= leader.current_term();
    !has_pending_entry && running(world).all(|server| server.node().commit_index() >= commit_index)
}

/// True if a leader is waiting for the next command.
pub(crate) fn is_idle(world: &World) -> bool {
    leader(world).is_some_and(|node| has_committed(node, world))
}

/// True if the action can keep a cluster from working after its faults are healed.
const fn is_lasting(action: &Action) -> bool {
    match action {
        Action::Member(_) | Action::Recovery(_) | Action::Edit(_) | Action::RandomFaults(_) => true,
        Action::Server(action) => matches!(action, ServerAction::Wipe(_)),
        Action::Disk(action) => !matches!(action, DiskAction::SetState(..)),
        Action::Link(_)
        | Action::Message(_)
        | Action::Clock(_)
        | Action::Client(_)
        | Action::Caller(_)
        | Action::Setting(_) => false,
    }
}

/// True if a majority is up, healthy and connected, under the timing requirement of §5.6. In manual mode nothing
/// happens by itself, so no progress is due.
fn is_stable(script: &Script, world: &World) -> bool {
    world.settings().is_timely()
        && !world.settings().manual
        && world.allows(&LinkAction::Heal().into()).is_err()
        && running(world).count() >= world.all_servers().majority()
        && running(world).all(sim::Server::is_healthy)
        && !script.actions.iter().any(|timed| is_lasting(&timed.action))
}

/// The time by which the messages and timers that began under earlier conditions are over.
fn stable_from(world: &World) -> Time {
    let arrivals = world.messages_unordered().map(|flight| flight.arrives_at);
    let heartbeats =
        running(world).filter_map(|server| server.running()?.deadline(Timer::Heartbeat));
    let heartbeat_ends = heartbeats.map(|(_, end)| end);

    // An election timer counts only until no more than a normal timeout is left of it.
    let elections = running(world).filter_map(|server| server.running()?.deadline(Timer::Election));
    let timeout = world.settings().longest_timeout();
    let election_ends = elections.map(|(_, end)| Time(end.0.saturating_sub(timeout.0)));

    let earliest = world.now().max(world.links_clear_at());
    arrivals.chain(heartbeat_ends).chain(election_ends).fold(earliest, Time::max)
}
