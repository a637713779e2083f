//! The client of a trial. It stands beside the leader, and learns of a new one at once.
//!
//! Each write resets the followers' election timers: one every 10 ms makes etcd's failover 52 ms longer. So the client
//! writes when something changes, and otherwise only together with a heartbeat.

use raft::{NodeId, RequestId};
use sim::{
    Action, ClientAction, ClientRequest, Digest, DiskState, Duration, Outcome, RequestStatus,
    Response, Server, Target, Time, World,
};

/// The pause after a successful routine write.
const PAUSE: Duration = Duration::ms(1_000);
/// The number of those writes above which the pause grows, so that a long run stays within its limit of actions.
const MAX_ROUTINE_WRITES: u64 = 2_000;

/// The reason for a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Trigger {
    /// A step of the scenario.
    Step,
    /// A random fault, or a change of the leader.
    Change,
    /// The passing of time.
    Routine,
}

/// One write, also if it found no leader.
#[derive(Clone, Copy, Debug)]
pub(super) struct Write {
    pub(super) at: Time,
    pub(super) trigger: Trigger,
    pub(super) acknowledgement: Option<Acknowledgement>,
    is_pending: bool,
}

/// The reply to a successful write, with the moment that a link to it needs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Acknowledgement {
    pub(super) at: Time,
    pub(super) server: NodeId,
    pub(super) record: u64,
    pub(super) digest: Digest,
}

/// The first election of a cluster that starts without a leader.
#[derive(Clone, Copy, Debug)]
struct FirstElection {
    /// The time before which an undisturbed one ends.
    end: Time,
    /// True if a write waits from time 0.
    is_measured: bool,
}

pub(super) struct Client {
    pub(super) writes: Vec<Write>,
    /// True if a server whose disk was stalled or full has acknowledged one of them.
    pub(super) has_bypassed_disk: bool,
    /// True if that disk was full.
    pub(super) has_bypassed_full_disk: bool,
    /// The request of each write that reached a server, with the position of that write.
    requests: Vec<(RequestId, usize)>,
    /// The next write, unless the client waits for a reply or a leader.
    next: Option<(Time, Trigger)>,
    leader: Option<NodeId>,
    /// The time of one of that leader's heartbeats.
    heartbeat_at: Time,
    /// The state of the first election, until it has a winner.
    first_election: Option<FirstElection>,
    pause: Duration,
    /// The number of the world's ended requests that were read.
    completed_count: usize,
}

impl Client {
    /// The client of a trial that is observed until `end`.
    pub(super) fn new(world: &World, end: Time) -> Self {
        let mut client = Self {
            writes: Vec::new(),
            has_bypassed_disk: false,
            has_bypassed_full_disk: false,
            requests: Vec::new(),
            next: None,
            leader: None,
            heartbeat_at: Time::ZERO,
            first_election: None,
            pause: PAUSE.max(Duration(end.0 / MAX_ROUTINE_WRITES)),
            completed_count: 0,
        };
        client.follow_leader(world);
        client
    }

    pub(super) fn next_write_at(&self) -> Time {
        self.next.map_or(Time::NEVER, |(at, _)| at)
    }

    /// True if the last write was an acknowledged routine one, and nothing has changed since.
    pub(super) fn is_idle(&self) -> bool {
        matches!(self.next, Some((_, Trigger::Routine)))
            && self.writes.last().is_some_and(Write::is_routine_success)
    }

    /// Schedules the write that follows a step. It replaces any other of that moment.
    pub(super) fn on_step(&mut self, at: Time) {
        self.next = Some((at, Trigger::Step));

        // A cluster that is overdue with its first leader at its first step has not worked since its start.
        if let Some(election) = &mut self.first_election
            && !election.is_measured
            && self.writes.is_empty()
            && at >= election.end
        {
            election.is_measured = true;
            self.writes.push(Write::new(Time::ZERO, Trigger::Step));
        }
    }

    /// Notes a start without a leader. With a fault, it schedules a write at time 0. That write is forgotten if the
    /// first election is won before `end`, because then the fault has not delayed it.
    pub(super) fn on_leaderless_start(&mut self, end: Time, has_fault: bool) {
        if has_fault {
            self.on_step(Time::ZERO);
        }
        self.first_election = Some(FirstElection { end, is_measured: has_fault });
    }

    /// Begins the scheduled write, and returns its action.
    pub(super) fn begin_write(&mut self) -> Action {
        let (at, trigger) = self.next.take().expect("a scheduled write");
        self.writes.push(Write::new(at, trigger));

        let value = self.requests.len() + 1;
        ClientAction::Put("probe".to_owned(), value.to_string(), Target::Leader).into()
    }

    /// Notes that the world's last record has sent that write.
    pub(super) fn on_sent(&mut self, world: &World) {
        if let Some(id) = world.record().consequences.request {
            let position = self.writes.len() - 1;
            self.requests.push((id, position));
            self.writes[position].is_pending = true;
        }
    }

    /// Takes in the world's last record.
    pub(super) fn update(&mut self, world: &World) {
        let record = world.record();
        if record.injected_fault.is_some() {
            self.next = Some((world.now(), Trigger::Change));
        }
        if record.consequences.role_change.is_some() {
            self.follow_leader(world);
        }

        if world.completed() > self.completed_count {
            for request in world.completed_from(self.completed_count) {
                self.on_reply(request, world);
            }
            self.completed_count = world.completed();
            self.schedule_routine_write(world);
        }
    }

    fn follow_leader(&mut self, world: &World) {
        if world.leader() == self.leader {
            return;
        }
        self.leader = world.leader();
        self.heartbeat_at = world.now();
        self.next = Some((world.now(), Trigger::Change));

        // So far, no write has reached a server.
        if self.first_election.take().is_some_and(|it| it.is_measured && world.now() < it.end) {
            self.writes.retain(|write| write.at > Time::ZERO);
            self.on_step(world.now());
        }
    }

    fn on_reply(&mut self, request: &ClientRequest, world: &World) {
        // The scenario's client settings can make the simulator retry a write under another number.
        let id = request.retry_of.unwrap_or(request.id);
        let Ok(position) = self.requests.binary_search_by_key(&id, |(id, _)| *id) else { return };
        let write = &mut self.writes[self.requests[position].1];

        write.is_pending = false;
        if is_acknowledged(request) {
            if let Some(disk) = world.server(request.server).map(Server::disk)
                && disk.waiting() > 0
            {
                self.has_bypassed_disk |=
                    matches!(disk.state(), DiskState::Stalled | DiskState::Full);
                self.has_bypassed_full_disk |= disk.state() == DiskState::Full;
            }
            write.acknowledgement.get_or_insert(Acknowledgement {
                at: world.now(),
                server: request.server,
                record: world.record().number,
                digest: world.digest(),
            });
        }
    }

    /// Schedules a write with a later heartbeat, unless the client has another to send or to wait for.
    pub(super) fn schedule_routine_write(&mut self, world: &World) {
        let Some(last) = self.writes.last() else { return };
        if self.next.is_some() || last.is_pending || self.leader.is_none() {
            return;
        }

        let pause = if last.is_routine_success() { self.pause } else { Duration(1) };
        let earliest = world.now().max(last.at + pause);
        let interval = world.settings().heartbeat.0.max(1);
        let beats = earliest.since(self.heartbeat_at).0.div_ceil(interval);
        self.next = Some((self.heartbeat_at + Duration(beats * interval), Trigger::Routine));
    }
}

impl Write {
    const fn new(at: Time, trigger: Trigger) -> Self {
        Self { at, trigger, acknowledgement: None, is_pending: false }
    }

    pub(super) fn is_routine_success(&self) -> bool {
        self.trigger == Trigger::Routine && self.acknowledgement.is_some()
    }
}

fn is_acknowledged(request: &ClientRequest) -> bool {
    matches!(
        &request.status,
        RequestStatus::Completed { outcome: Outcome::Acknowledged { response, .. }, .. }
            if *response != Response::NoSession
    )
}
