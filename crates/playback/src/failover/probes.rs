//! The client of a trial. It stands beside the leader, and learns of a new one at once.
//!
//! It writes as seldom as it can, because each write resets the followers' election timers: one every 10 ms makes
//! etcd's failover 52 ms longer.

use super::trial::Period;
use raft::{NodeId, RequestId};
use sim::{
    Act, ClientAct, Outcome, RequestLife, RequestStatus, Response, RoleKind, Target, Time, World,
};

/// The purpose of the next probe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    /// Measures the latency before the fault.
    Before,
    /// Finds the first moment at which a write succeeds again.
    Failover,
    /// Measures the latency after that.
    After,
    /// No probe is needed.
    Idle,
}

pub(super) struct Probes {
    stage: Stage,
    /// The time of the next probe, unless it waits for an answer or an election.
    due: Option<Time>,
    /// True once this stage's first probe was due.
    has_begun: bool,
    /// The probes of this stage, each with the time at which it was sent.
    sent: Vec<(RequestId, Time)>,
    /// The probe that had to register a session first, which takes a write of its own.
    registration: Option<RequestId>,
    count: u32,
    /// The number of the world's ended requests that were read.
    seen: usize,
    pub(super) write_before: Option<Period>,
    /// The server that acknowledged the first write after the fault.
    pub(super) resumed_by: Option<NodeId>,
    pub(super) write_after: Option<Period>,
}

impl Probes {
    pub(super) const fn new(first_at: Time) -> Self {
        Self {
            stage: Stage::Before,
            due: Some(first_at),
            has_begun: false,
            sent: Vec::new(),
            registration: None,
            count: 0,
            seen: 0,
            write_before: None,
            resumed_by: None,
            write_after: None,
        }
    }

    pub(super) const fn due(&self) -> Option<Time> {
        self.due
    }

    pub(super) fn begin_failover(&mut self, now: Time) {
        self.begin(Stage::Failover, Some(now));
    }

    pub(super) fn stop(&mut self) {
        self.begin(Stage::Idle, None);
    }

    fn begin(&mut self, stage: Stage, due: Option<Time>) {
        self.stage = stage;
        self.due = due;
        self.has_begun = false;
        self.sent.clear();
    }

    /// Takes the probe that is due. If there is no leader for it, the next election makes it due again.
    pub(super) fn take(&mut self) -> Act {
        self.due = None;
        self.has_begun = true;
        ClientAct::Put("probe".to_owned(), (self.count + 1).to_string(), Target::Leader).into()
    }

    /// Notes that the world's last record has sent that probe.
    pub(super) fn on_sent(&mut self, world: &World) {
        let consequences = &world.record().followed;
        let Some(id) = consequences.request else { return };
        self.count += 1;
        self.sent.push((id, world.now()));
        if consequences.session.is_some() {
            self.registration = Some(id);
        }
    }

    /// Takes in the world's last record.
    pub(super) fn update(&mut self, world: &World) {
        if world.ended() > self.seen {
            for request in world.ended_from(self.seen) {
                self.on_answer(request, world);
            }
            self.seen = world.ended();
        }

        let change = world.record().followed.change;
        if self.has_begun && change.is_some_and(|change| change.to == RoleKind::Leader) {
            self.due = Some(world.now());
        }
    }

    fn on_answer(&mut self, request: &RequestLife, world: &World) {
        // The scenario's client settings can make the simulator retry a probe under another number.
        let id = request.again.unwrap_or(request.id);
        let Some(&(_, sent_at)) = self.sent.iter().find(|(sent, _)| *sent == id) else { return };
        let now = world.now();
        let next_heartbeat = now + world.settings().heartbeat;

        if !is_acknowledged(request) {
            if self.sent.last() == Some(&(id, sent_at)) {
                self.due.get_or_insert(next_heartbeat);
            }
            return;
        }

        match self.stage {
            Stage::Before | Stage::After if self.registration == Some(id) => self.due = Some(now),
            Stage::Before => {
                self.write_before = Some(Period::new(sent_at, now));
                self.stop();
            }
            Stage::Failover => {
                self.resumed_by = Some(request.server);
                self.begin(Stage::After, Some(next_heartbeat));
            }
            Stage::After => {
                self.write_after = Some(Period::new(sent_at, now));
                self.stop();
            }
            Stage::Idle => {}
        }
    }
}

fn is_acknowledged(request: &RequestLife) -> bool {
    matches!(
        &request.life,
        RequestStatus::Settled { outcome: Outcome::Acknowledged { response, .. }, .. }
            if *response != Response::NoSession
    )
}
