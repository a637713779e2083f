//! Plays a copy of the world ahead, with probe writes and without.
//!
//! Probes act as heartbeats and release waiting reads. So the stability of the leader and the fate of
//! pending requests are judged without them.

use super::slices::pause;
use crate::health::request::is_superseded;
use raft::{NodeId, NodeSet, RequestId, Term};
use sim::story::{PendingStory, WriteState};
use sim::{
    CallerAction, ClientAction, ClientId, ClientOperation, ClientRequest, Command, Duration, Event,
    RequestStatus, RoleKind, Settings, Target, Time, World,
};

/// The number of probe writes.
pub(crate) const PROBES: usize = 20;
/// The number of probes that may fail while the cluster recovers. One leader must commit all others.
const EARLY_PROBES: usize = 12;
/// The key that probes write.
const PROBE_KEY: &str = "probe";
/// The horizon, and the time that the last probes get after it, in time units.
const HORIZON: u64 = 10;
const MIN_GRACE: u64 = 3;
const MAX_GRACE: u64 = 30;
/// The number of horizons for which a leader must last under random loss.
const LOSSY_HORIZONS: u64 = 3;
/// The number of a server's elections from which they count as recurring.
const RECURRING: usize = 3;
/// The maximum number of events in one copy, and in all copies of a forecast.
const MAX_COPY_EVENTS: u32 = 40_000;
const MAX_EVENTS: u32 = 80_000;
/// The number of events after which a forecast gives way to other work.
const SLICE_EVENTS: u32 = 250;

/// The longest election timeout, and at least the default one: a shorter one leaves the network as slow.
pub(super) fn time_unit(settings: &Settings) -> Duration {
    settings.longest_timeout().max(Duration::ms(300))
}

/// The time that the last probes get after the horizon. A slow link delays a write without failing it.
fn grace(world: &World) -> Duration {
    let unit = time_unit(world.settings()).0;
    let mut latency = 0;
    for from in world.all_servers().iter() {
        for to in world.all_servers().iter() {
            let distance = world.settings().sites.distance(from, to);
            latency = latency.max(world.link(from, to).latency.max.0 + distance.0);
        }
    }
    Duration((2 * latency + unit).clamp(MIN_GRACE * unit, MAX_GRACE * unit))
}

/// The state of writes within the horizon.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// Writes commit under one leader, at once or after an election.
    Works,
    /// Some writes commit, but others fail or leaders keep changing.
    Unstable,
    /// No write commits.
    Stuck,
}

/// The future of a pending request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fate {
    Succeeds,
    /// Its entry commits, but its client gets no answer.
    CommitsUnanswered,
    Overwritten,
    Rejected,
    /// Nothing decides it within the horizon.
    Unanswered,
}

/// The events of both copies.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Observation {
    pub(crate) outcome: Outcome,
    pub(crate) horizon: Duration,
    /// The time for which the idle copy was played.
    pub(crate) idle_horizon: Duration,
    /// The number of probes that were not acknowledged.
    pub(crate) failed: usize,
    /// The time at which the last of those was sent, and the record that it followed.
    pub(crate) last_failure: Option<(Time, u64)>,
    /// The time after which there is a leader, and the probe after that failure is acknowledged.
    pub(crate) recovery: Duration,
    /// The number of won elections, in the copy that has more.
    pub(crate) leaders: usize,
    /// The servers that keep starting elections, and win none.
    pub(crate) candidates: NodeSet,
    pub(crate) fates: Vec<(RequestId, Fate)>,
}

/// The experiments of one forecast, which share a budget.
#[derive(Debug, Default)]
pub(super) struct Experiments {
    pub(super) events: u32,
}

/// A copy of the world that is played ahead.
struct Future {
    world: World,
    start: Time,
    horizon: Duration,
    events: u32,
    /// The server of each election that was started.
    campaigns: Vec<NodeId>,
    /// The elections that were won within the horizon.
    wins: Vec<(Time, NodeId)>,
    /// The time at which each probe was acknowledged.
    acknowledged: [Option<Time>; PROBES],
    /// True if a probe was committed, even if its client does not know.
    has_commit: bool,
    /// True if a link that is not cut has lost a message.
    has_random_loss: bool,
    /// The histories of the requests that are pending at the origin, if their fates are needed.
    pending_story: Option<PendingStory>,
}

impl Experiments {
    /// Plays both copies of a world. `story` follows its pending requests. None if the budget is spent.
    pub(super) async fn observe(
        &mut self,
        world: &World,
        story: Option<PendingStory>,
    ) -> Option<Observation> {
        let probed = self.play_with_probes(world).await?;
        let mut idle = self.play_idle(world, story).await?;

        let leaders = probed.wins.len().max(idle.wins.len());
        let candidates = idle.losing_candidates().intersection(probed.losing_candidates());
        let fates = idle.fates(world);

        let outcome = if !probed.has_commit {
            Outcome::Stuck
        } else if probed.commits_steadily() && self.keeps_a_leader(&mut idle).await? {
            Outcome::Works
        } else {
            Outcome::Unstable
        };

        let last_failure = probed.acknowledged.iter().rposition(Option::is_none);
        let resumed = probed.acknowledged.get(last_failure.map_or(0, |probe| probe + 1));
        let recovered = resumed.copied().flatten().max(idle.wins.first().map(|win| win.0));

        // Every probe but the first follows all records of its time.
        let record_before = |probe| if probe == 0 { world.record().number } else { u64::MAX };
        Some(Observation {
            outcome,
            horizon: probed.horizon,
            failed: probed.acknowledged.iter().filter(|time| time.is_none()).count(),
            last_failure: last_failure.map(|probe| (probed.time_of(probe), record_before(probe))),
            recovery: recovered.map_or(probed.horizon, |time| time.since(probed.start)),
            leaders,
            candidates,
            fates,
            idle_horizon: idle.world.now().since(idle.start),
        })
    }

    /// True if the outcome is [`Outcome::Works`] without a new violation of safety, and the budget
    /// suffices to see that.
    pub(super) async fn works_safely(&mut self, repaired: &World, origin: &World) -> bool {
        let Some(probed) = self.play_with_probes(repaired).await else { return false };
        if !probed.commits_steadily() || probed.violates_safety_since(origin) {
            return false;
        }

        let Some(mut idle) = self.play_idle(repaired, None).await else { return false };
        self.keeps_a_leader(&mut idle).await == Some(true) && !idle.violates_safety_since(origin)
    }

    pub(super) const fn is_spent(&self) -> bool {
        self.events >= MAX_EVENTS
    }

    /// True if an idle copy keeps its leader. Random loss deposes one only now and then, so a copy that
    /// has seen it is played on.
    async fn keeps_a_leader(&mut self, idle: &mut Future) -> Option<bool> {
        let leadership = idle.leadership();
        if leadership.is_none() || idle.has_late_win() {
            return Some(false);
        }

        if idle.has_random_loss {
            let end = idle.start + Duration(LOSSY_HORIZONS * idle.horizon.0);
            self.play(idle, end).await?;
        }
        Some(idle.leadership() == leadership)
    }

    async fn play_idle(&mut self, world: &World, story: Option<PendingStory>) -> Option<Future> {
        let mut future = Future { pending_story: story, ..Future::new(world) };
        let end = future.start + future.horizon;
        self.play(&mut future, end).await?;
        Some(future)
    }

    async fn play_with_probes(&mut self, world: &World) -> Option<Future> {
        let client = ClientId::new(ClientId::MAX)?;
        let mut future = Future::new(world);
        for probe in 0..PROBES {
            let put = Command::Put { key: PROBE_KEY.to_owned(), value: probe.to_string() };
            future.world.step(CallerAction::AsClient(
                client,
                ClientAction::from_operation(Target::Leader, put),
            ));
            let next = future.time_of(probe + 1);
            self.play(&mut future, next).await?;
        }

        if future.world.pending().any(|request| request.client == client) {
            let end = future.world.now() + grace(world);
            self.play(&mut future, end).await?;
        }
        future.count_probes(world, client);
        Some(future)
    }

    /// Plays a copy up to a time. None if the budget is spent before.
    async fn play(&mut self, future: &mut Future, until: Time) -> Option<()> {
        while let Some((time, event)) = future.world.next()
            && time <= until
        {
            if self.is_spent() || future.events >= MAX_COPY_EVENTS {
                return None;
            }
            self.events += 1;
            future.events += 1;
            if self.events.is_multiple_of(SLICE_EVENTS) {
                pause().await;
            }

            if let Event::Lose(id) = event {
                future.has_random_loss |= future.world.connects(id.from, id.to);
            }
            future.world.wait_until(time);
            let change = future.world.step(event).consequences.role_change;
            if let Some(story) = &mut future.pending_story {
                story.observe(&future.world);
            }

            let Some(change) = change else { continue };
            if change.to == RoleKind::Candidate {
                future.campaigns.push(change.server);
            } else if change.to == RoleKind::Leader && time <= future.start + future.horizon {
                future.wins.push((time, change.server));
            }
        }
        future.world.wait_until(until);
        Some(())
    }
}

impl Future {
    fn new(world: &World) -> Self {
        // Whole seconds do not count down while they are read.
        let back_off = Duration(world.back_off_left().0.next_multiple_of(Duration::ms(1_000).0));
        Self {
            world: world.clone(),
            start: world.now(),
            horizon: Duration(HORIZON * time_unit(world.settings()).0 + back_off.0),
            events: 0,
            campaigns: Vec::new(),
            wins: Vec::new(),
            acknowledged: [None; PROBES],
            has_commit: false,
            has_random_loss: false,
            pending_story: None,
        }
    }

    /// The time at which a probe is sent.
    fn time_of(&self, probe: usize) -> Time {
        self.start + Duration(self.horizon.0 * probe as u64 / PROBES as u64)
    }

    /// Reads the results of the probes. A retry has another request number, so the value names its probe.
    fn count_probes(&mut self, origin: &World, client: ClientId) {
        for request in self.world.completed_from(origin.completed()).chain(self.world.pending()) {
            let ClientOperation::Command(Command::Put { key, value }) = &request.operation else {
                continue;
            };
            if request.client != client || key != PROBE_KEY || request.sent_at < self.start {
                continue;
            }

            self.has_commit |= self.world.committed(request).is_some();
            if let RequestStatus::Completed { at, outcome: sim::Outcome::Acknowledged { .. } } =
                request.status
                && let Some(time) =
                    value.parse().ok().and_then(|it: usize| self.acknowledged.get_mut(it))
            {
                *time = Some(at);
                self.has_commit = true;
            }
        }
    }

    fn violates_safety_since(&self, origin: &World) -> bool {
        let mut new = self.world.violations().iter().skip(origin.violations().len());
        new.any(|(_, violation)| !violation.property.is_liveness())
    }

    fn commits_steadily(&self) -> bool {
        self.acknowledged[EARLY_PROBES..].iter().all(Option::is_some) && !self.has_late_win()
    }

    /// The term of the leader, if there is one.
    fn leadership(&self) -> Option<Term> {
        Some(self.world.server(self.world.leader()?)?.node().current_term())
    }

    fn has_late_win(&self) -> bool {
        self.wins.last().is_some_and(|(time, _)| *time > self.time_of(EARLY_PROBES))
    }

    fn losing_candidates(&self) -> NodeSet {
        let servers = self.world.all_servers().iter().filter(|id| {
            self.campaigns.iter().filter(|server| *server == id).count() >= RECURRING
                && self.wins.iter().all(|(_, winner)| winner != id)
        });
        servers.collect()
    }

    /// The fates of the requests that are pending at the origin.
    fn fates(&self, origin: &World) -> Vec<(RequestId, Fate)> {
        let requests = self.world.completed_from(origin.completed()).chain(self.world.pending());
        requests.map(|request| (request.id, self.fate(request))).collect()
    }

    fn fate(&self, request: &ClientRequest) -> Fate {
        if let RequestStatus::Completed { outcome, .. } = &request.status {
            match outcome {
                sim::Outcome::Acknowledged { .. } | sim::Outcome::Read { .. } => {
                    return Fate::Succeeds;
                }
                sim::Outcome::Failed { .. } | sim::Outcome::Refused => return Fate::Rejected,
                sim::Outcome::Unknown | sim::Outcome::Closed(_) => {}
            }
        }

        let write = self.pending_story.as_ref().and_then(|story| story.write_of(request.id));
        match write.map(|write| write.state()) {
            Some(WriteState::Committed) => Fate::CommitsUnanswered,
            Some(WriteState::Lost(_) | WriteState::Superseded(_)) => Fate::Overwritten,
            Some(WriteState::Appended) if is_superseded(&self.world, request) => Fate::Overwritten,
            Some(WriteState::Appended) | None => Fate::Unanswered,
        }
    }
}
