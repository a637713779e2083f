//! Plays one trial, and writes its script as it goes.

use super::fault::is_fault;
use super::needless::NeedlessElections;
use super::plan::{Plan, starts_with_leader};
use super::probes::Probes;
use super::trial::{Outcome, Period, Skip, Trial};
use raft::{NodeId, Term};
use scenario::limits::{LATEST, MAX_ACTS, MAX_RECORDS};
use scenario::link::{self, ShareLink};
use sim::{Act, Amount, Property, Refusal, Run, Script, Span, Time, TimedAction};
use std::collections::VecDeque;

impl Plan {
    /// Plays the trial at this position.
    #[must_use]
    pub fn play(&self, position: usize, needs_link: bool) -> Trial {
        let seed = self.seed(position);
        let phase = phase(self.settings().heartbeat, seed);
        let fault_at = self.fault.at + phase;
        let mut runner = Runner::new(self, seed, phase);

        runner.play_until(Time(fault_at.0 - 1), |_| false);
        let old_leader = runner.run.world().leader();
        let leader_at_fault = runner.working_leader();
        let skip = runner.inject_fault(self, fault_at);

        let mut keeps_leader = leader_at_fault.is_some();
        if skip.is_none() {
            runner.probes.begin_failover(fault_at);
            runner.play_until(fault_at + self.longest_wait(), |runner| {
                keeps_leader &= runner.working_leader() == leader_at_fault;
                runner.probes.resumed_by.is_some()
            });
        }
        let wait = Period::new(fault_at, runner.now().max(fault_at));
        let moment = ShareLink::to(Script::default(), runner.run.world());
        let resumed_by = runner.probes.resumed_by;

        if resumed_by.is_some() {
            let deadline = runner.now() + self.longest_wait();
            runner.play_until(deadline, |runner| runner.probes.write_after.is_some());
        }
        runner.probes.stop();
        runner.play_until(self.end + phase, |_| false);

        let outcome = match (skip, resumed_by) {
            _ if runner.is_at_limit => Outcome::Skipped(Skip::TooLong),
            (Some(skip), _) => Outcome::Skipped(skip),
            (None, Some(_)) => Outcome::Resumed,
            (None, None) => Outcome::Stuck,
        };
        Trial {
            outcome,
            wait,
            write_before: runner.probes.write_before,
            write_after: runner.probes.write_after,
            old_leader: old_leader.map(NodeId::number),
            leader: resumed_by.map(NodeId::number),
            keeps_leader,
            needless_elections: runner.needless.count,
            first_needless_election: runner.needless.first.map(|time| time.0),
            violation: runner.violation,
            duration: runner.now().0,
            link: if needs_link {
                link::encode(&ShareLink { script: runner.script, ..moment }).ok()
            } else {
                None
            },
        }
    }
}

/// The delay of a trial's actions. A fault just after a heartbeat is noticed later than one just before it, so
/// consecutive seeds spread evenly over that interval: 619 is coprime to 1,000, and near its golden section.
const fn phase(heartbeat: Span, seed: u64) -> Span {
    Span(heartbeat.0 * (seed % 1_000 * 619 % 1_000) / 1_000)
}

struct Runner {
    /// The actions so far. Impossible ones are left out, because no link can name a server that a variant lacks.
    script: Script,
    run: Run,
    /// The plan's actions to come.
    planned: VecDeque<TimedAction>,
    /// The action that switches lease reads on after the first election. With them, fresh servers deny all votes.
    lease_switch: Option<Act>,
    probes: Probes,
    needless: NeedlessElections,
    violation: Option<(u64, u8)>,
    is_at_limit: bool,
}

impl Runner {
    fn new(plan: &Plan, seed: u64, phase: Span) -> Self {
        let mut script = Script { settings: plan.script.settings, seed, acts: Vec::new() };
        let mut lease_switch = None;
        if script.settings.raft.lease_reads && !starts_with_leader(&script) {
            script.settings.raft.lease_reads = false;
            lease_switch = sim::internal::set("raft lease-reads", Amount::Switch(true));
        }

        let run = Run::new(&script);
        Self {
            planned: plan.acts(phase).into(),
            lease_switch,
            probes: Probes::new(Time(plan.fault.at.0 / 2)),
            needless: NeedlessElections::new(run.world()),
            violation: None,
            is_at_limit: false,
            script,
            run,
        }
    }

    const fn now(&self) -> Time {
        self.run.world().now()
    }

    const fn working_leader(&self) -> Option<(NodeId, Term)> {
        self.needless.working_leader()
    }

    /// Plays events, planned actions and probes up to and including `end`, or until `is_done`.
    fn play_until(&mut self, end: Time, mut is_done: impl FnMut(&Self) -> bool) {
        while !self.is_at_limit && !is_done(self) {
            let planned_at = self.planned.front().map_or(Time::NEVER, |timed| timed.at);
            let next_at = planned_at.min(self.probes.due().unwrap_or(Time::NEVER));

            // An action comes before the events of its microsecond.
            let has_time = next_at > self.now();
            if has_time && self.run.step(&self.script, end.min(Time(next_at.0 - 1))).is_some() {
                self.observe();
            } else if next_at > end {
                return;
            } else if next_at == planned_at {
                self.perform_planned();
            } else {
                self.send_probe(next_at);
            }
        }
    }

    /// Performs the actions at the time of the fault. Returns the reason why the trial cannot measure it, if any.
    fn inject_fault(&mut self, plan: &Plan, at: Time) -> Option<Skip> {
        let leader = self.run.world().leader();
        let mut has_happened = false;
        let mut lacks_server = false;
        while let Some(timed) = self.planned.front().filter(|timed| timed.at == at)
            && !self.is_at_limit
        {
            if is_fault(&timed.act) {
                let verdict = self.run.world().allows(&timed.act);
                has_happened |= verdict.is_ok();
                lacks_server |= matches!(verdict, Err(Refusal::NoSuchServer(_)));
            }
            self.perform_planned();
        }

        if leader.is_none() {
            Some(Skip::NoLeader)
        } else if !has_happened || lacks_server {
            Some(Skip::Impossible)
        } else if plan.fault.names_servers() && leader != Some(plan.fault.leader) {
            Some(Skip::OtherLeader)
        } else {
            None
        }
    }

    fn perform_planned(&mut self) {
        if let Some(TimedAction { at, act, .. }) = self.planned.pop_front()
            && self.run.world().allows(&act).is_ok()
        {
            self.perform(at, act);
            self.observe();
        }
    }

    fn send_probe(&mut self, at: Time) {
        let act = self.probes.take();
        if self.run.world().allows(&act).is_ok() {
            self.perform(at, act);
            self.probes.on_sent(self.run.world());
            self.observe();
        }
    }

    /// Adds an action to the script, and plays it. No event may lie before `at`.
    fn perform(&mut self, at: Time, act: Act) {
        let (at, after) = self.run.moment().max((at, 0));
        self.script.acts.push(TimedAction { at, after, act });
        self.run.step(&self.script, at);
        debug_assert_eq!(self.run.acts_done(), self.script.acts.len());
    }

    /// Takes in the last record.
    fn observe(&mut self) {
        let world = self.run.world();
        self.needless.update(world);
        self.probes.update(world);

        if self.violation.is_none()
            && let Some((_, violation)) = world.broken().first()
        {
            let property = Property::ALL.iter().position(|it| *it == violation.property);
            self.violation = property.map(|position| (world.now().0, position as u8));
        }

        if let Some(act) = self.lease_switch.take_if(|_| world.leader().is_some()) {
            self.planned.push_front(TimedAction { at: world.now(), after: 0, act });
        }

        self.is_at_limit = world.record().number >= MAX_RECORDS
            || self.script.acts.len() >= MAX_ACTS
            || world.now() > LATEST;
    }
}
