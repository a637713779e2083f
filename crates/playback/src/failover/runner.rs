//! Plays one trial, and writes its script as it goes.

use super::catch_up::CatchUps;
use super::client::{Acknowledgement, Client};
use super::first_election::longest_election;
use super::needless::{NeedlessElections, is_late_step_down};
use super::outages::{Wait, Waits, writes_around};
use super::plan::{Plan, loses_most_round_trips, starts_with_leader, timed};
use super::progress::{PROMOTION_TIME, Progress};
use super::trial::{Outage, Outcome, Skip, Trial};
use scenario::limits::{MAX_ACTIONS, MAX_TIME, RunLimit};
use scenario::link::{self, ShareLink};
use sim::{
    Action, Duration, MemberAction, Property, Refusal, Run, Script, ServerAction, SettingValue,
    Time, TimedAction,
};

impl Plan {
    /// Plays the trial at this position.
    #[must_use]
    pub fn play(&self, position: usize, needs_link: bool) -> Trial {
        let mut runner = Runner::new(self, self.seed(position));
        runner.play();
        runner.into_trial(needs_link)
    }

    /// True if the plan adds a server that only Autopilot can make a voter.
    pub(super) fn awaits_autopilot(&self) -> bool {
        self.script.actions.iter().any(|timed| {
            matches!(timed.action, Action::Member(MemberAction::Add(_)))
                && self.script.settings_at(timed.at).autopilot
        })
    }

    /// Plays the same trial for as long as an outage may last, so that a back-off or a retry has time to end.
    pub(super) fn play_longer(&self, position: usize) -> Trial {
        let mut runner = Runner::new(self, self.seed(position));
        runner.play();
        let mut wait = self.longest_wait();
        if self.awaits_autopilot() {
            wait = wait.max(PROMOTION_TIME);
        }
        runner.play_until(runner.now() + wait, |_| false);
        runner.into_trial(false)
    }

    /// The link to the end of the trial at this position, without its `#`; none if it cannot hold the run.
    #[must_use]
    pub fn link_to_end(&self, position: usize) -> Option<String> {
        let mut runner = Runner::new(self, self.seed(position));
        runner.play();
        runner.into_link(None)
    }

    /// The script of the first trial, and its end.
    pub(super) fn first_script(&self) -> (Script, Time) {
        let mut runner = Runner::new(self, self.seed(0));
        runner.play();
        let end = runner.now();
        (runner.script, end)
    }

    /// The user's own actions at their own times, with the seed and the first leader of the trial at this position.
    pub(super) fn without_probes(&self, position: usize) -> Script {
        let mut script = Script { seed: self.seed(position), ..self.script.clone() };
        if self.adds_fault {
            let fault = timed(self.last_step, ServerAction::Crash(sim::LEADER).into());
            script.actions.retain(|timed| *timed != fault);
        }

        let mut added =
            Vec::from_iter(self.first_election().map(|action| timed(Time::ZERO, action)));
        if let Some(action) = postpone_leases(&mut script) {
            let allowance = longest_election(Run::new(&script).world(), &script.settings);
            added.push(timed(self.first_election_start() + allowance, action));
        }
        for timed in added {
            let position = script.actions.partition_point(|other| other.at <= timed.at);
            script.actions.insert(position, timed);
        }
        script
    }
}

/// Switches lease reads off for the first election, because fresh servers deny all votes with them. Returns the action
/// that switches them on again.
fn postpone_leases(script: &mut Script) -> Option<Action> {
    if !script.settings.raft.lease_reads || starts_with_leader(script) {
        return None;
    }
    script.settings.raft.lease_reads = false;
    sim::set("raft lease-reads", SettingValue::Switch(true))
}

/// The delay of a trial's actions. A fault just after a heartbeat is noticed later than one just before it, so
/// consecutive seeds spread evenly over that interval: 619 is coprime to 1,000, and near its golden section.
const fn phase(heartbeat: Duration, seed: u64) -> Duration {
    Duration(heartbeat.0 * (seed % 1_000 * 619 % 1_000) / 1_000)
}

struct Runner<'a> {
    plan: &'a Plan,
    phase: Duration,
    /// The actions so far. Impossible ones are left out, because no link can name a server that a variant lacks.
    script: Script,
    run: Run,
    /// The action that switches lease reads on after the first election.
    lease_switch: Option<Action>,
    progress: Progress,
    client: Client,
    needless: NeedlessElections,
    violation: Option<(u64, u8)>,
    has_waited_for_step_down: bool,
    catch_ups: CatchUps,
    skip: Option<Skip>,
}

impl<'a> Runner<'a> {
    fn new(plan: &'a Plan, seed: u64) -> Self {
        let mut script = Script { settings: plan.script.settings, seed, actions: Vec::new() };
        let lease_switch = postpone_leases(&mut script);
        let run = Run::new(&script);
        Self {
            plan,
            phase: phase(plan.settings().heartbeat, seed),
            lease_switch,
            progress: Progress::default(),
            client: Client::new(run.world(), plan.observed_until()),
            needless: NeedlessElections::new(run.world()),
            violation: None,
            has_waited_for_step_down: false,
            catch_ups: CatchUps::default(),
            skip: None,
            script,
            run,
        }
    }

    const fn now(&self) -> Time {
        self.run.world().now()
    }

    fn play(&mut self) {
        let has_leader = self.run.world().leader().is_some();
        self.perform_moment(Time::ZERO, Time::ZERO);
        if !has_leader && self.run.world().leader().is_none() {
            let allowance = longest_election(self.run.world(), &self.script.settings);
            let election_end = self.plan.first_election_start() + allowance;
            self.client.on_leaderless_start(election_end, self.has_fault());
        }
        if let Some(action) = self.plan.first_election() {
            self.perform_if_possible(Time::ZERO, action);
        }

        while let Some(timed) = self.plan.script.actions.get(self.progress.next)
            && !self.is_at_limit()
        {
            // An action comes before the events and the write of its microsecond.
            let at = timed.at + self.phase;
            self.play_until(Time(at.0 - 1), |_| false);
            self.perform_moment(timed.at, at);
        }

        let end = self.plan.observed_until() + self.phase;
        self.play_until(end, |_| false);
        self.play_until(end + self.plan.longest_wait(), Client::is_idle);

        if self.is_at_limit() {
            self.skip = Some(Skip::TooLong);
        } else if self.client.writes.iter().all(|write| write.acknowledgement.is_none()) {
            self.skip.get_or_insert(Skip::NoWrite);
        }
    }

    /// True if the cluster has a fault, at time 0: that of a step, a server that is down, or heavy loss.
    fn has_fault(&self) -> bool {
        let world = self.run.world();
        let mut initial = self.plan.script.actions[..self.progress.next].iter();
        initial.any(|timed| self.plan.is_step(timed))
            || world.servers().iter().any(|server| server.running().is_none())
            || loses_most_round_trips(world.settings())
    }

    fn is_at_limit(&self) -> bool {
        RunLimit::reached_by(self.run.world()).is_some()
            || self.script.actions.len() >= MAX_ACTIONS
            || self.now() > MAX_TIME
    }

    /// Plays events and the client's writes up to and including `end`, or until `is_done`.
    fn play_until(&mut self, end: Time, is_done: fn(&Client) -> bool) {
        while !self.is_at_limit() && !is_done(&self.client) {
            let write_at = self.client.next_write_at();
            let has_time = write_at > self.now();
            if has_time && self.run.step(&self.script, end.min(Time(write_at.0 - 1))).is_some() {
                self.observe();
            } else if write_at <= end {
                self.write(write_at);
            } else {
                return;
            }
        }
    }

    /// Performs at `at` the actions that the plan has at the time `planned`.
    fn perform_moment(&mut self, planned: Time, at: Time) {
        let plan = self.plan;
        if let Some(crash) = plan.crash
            && planned == plan.last_step
            && self.run.world().leader() != Some(crash.leader)
        {
            self.skip = Some(Skip::OtherLeader);
        }

        let mut is_step = false;
        while let Some(timed) = plan.script.actions.get(self.progress.next)
            && timed.at == planned
            && !self.is_at_limit()
        {
            match self.run.world().allows(&timed.action) {
                Ok(()) => self.perform_planned(timed, at),
                Err(refusal) => self.skip(&timed.action, &refusal),
            }
            is_step |= plan.is_step(timed);
            self.progress.next += 1;
        }

        if is_step {
            self.client.on_step(at);
        }
    }

    fn perform_planned(&mut self, timed: &TimedAction, at: Time) {
        self.perform(at, timed.action.clone());
        if self.plan.is_step(timed) {
            self.progress.steps.push(timed.at);
        }

        self.progress.on_performed(self.run.world());
        if let Action::Server(ServerAction::Restart(id)) = &timed.action {
            self.catch_ups.on_started(*id, self.run.world());
        } else if let Some(id) = timed.action.joining_server() {
            self.catch_ups.on_started(id, self.run.world());
        }
        self.observe();
    }

    fn skip(&mut self, action: &Action, refusal: &Refusal) {
        let lacks_server =
            matches!(refusal, Refusal::NoSuchServer(id) if !sim::roles().contains(*id));
        if lacks_server && !self.progress.has_failed_to_add {
            self.skip = Some(Skip::MissingServer);
        }
        self.progress.skip(action, refusal);
    }

    fn write(&mut self, at: Time) {
        if self.run.world().leader().is_some()
            && let Some(action) = self.lease_switch.take()
        {
            return self.perform_if_possible(at, action);
        }

        let action = self.client.begin_write();
        if self.run.world().allows(&action).is_ok() {
            self.perform(at, action);
            self.client.on_sent(self.run.world());
            self.observe();
        }
        self.client.schedule_routine_write(self.run.world());
    }

    fn perform_if_possible(&mut self, at: Time, action: Action) {
        if self.run.world().allows(&action).is_ok() {
            self.perform(at, action);
            self.observe();
        }
    }

    /// Adds an action to the script, and plays it. No event may lie before `at`.
    fn perform(&mut self, at: Time, action: Action) {
        let (at, after) = self.run.moment().max((at, 0));
        self.script.actions.push(TimedAction { at, events_before: after, action });
        self.run.step(&self.script, at);
        debug_assert_eq!(self.run.actions_done(), self.script.actions.len());
    }

    /// Takes in the last record.
    fn observe(&mut self) {
        let world = self.run.world();
        self.needless.update(world);
        self.client.update(world);
        self.has_waited_for_step_down |= is_late_step_down(world);
        self.progress.update(world);
        self.catch_ups.update(world);

        if self.violation.is_none()
            && let Some((_, violation)) = world.violations().first()
        {
            let property = Property::ALL.iter().position(|it| *it == violation.property);
            self.violation = property.map(|position| (world.now().0, position as u8));
        }
    }

    fn into_trial(mut self, needs_link: bool) -> Trial {
        let now = self.now();
        let waits = match self.skip {
            Some(_) => Waits::default(),
            None => Waits::of(&self.client.writes, self.plan.observed_until() + self.phase),
        };
        let unmeasured = Wait { from: self.plan.last_step + self.phase, ended_by: None };
        let longest = waits.longest().unwrap_or(unmeasured);
        let (write_before, write_after) = writes_around(&self.client.writes, longest.period(now));

        let timeout = self.plan.timeout();
        let outages = waits.outages.iter().map(|wait| Outage {
            period: wait.period(now),
            is_open: wait.ended_by.is_none(),
            step: self.step_before(wait.from, timeout),
        });
        Trial {
            outcome: match (self.skip, longest.ended_by) {
                (Some(skip), _) => Outcome::Skipped(skip),
                (None, Some(_)) => Outcome::Resumed,
                (None, None) => Outcome::Stuck,
            },
            outages: outages.collect(),
            wait: longest.period(now),
            step: self.step_before(longest.from, timeout),
            slowest_write: waits.slowest.unwrap_or(longest).period(now),
            write_before,
            write_after,
            leader: longest.ended_by.map(|it| it.server.number()),
            without_effect: self.progress.finish(self.run.world()),
            has_waited_for_step_down: self.has_waited_for_step_down,
            has_bypassed_disk: self.client.has_bypassed_disk,
            has_bypassed_full_disk: self.client.has_bypassed_full_disk,
            lagging_member: self.catch_ups.behind(self.run.world()).map(|id| id.number()),
            needless_elections: self.needless.count,
            first_needless_election: self.needless.first.map(|time| time.0),
            violation: self.violation,
            duration: now.0,
            link: if needs_link { self.into_link(longest.ended_by) } else { None },
        }
    }

    /// The planned time of the last step that came at most `within` before this time.
    fn step_before(&self, time: Time, within: Duration) -> Option<u64> {
        let performed_at = |step: Time| if step == Time::ZERO { step } else { step + self.phase };
        let steps = &self.progress.steps;
        let step = *steps[..steps.partition_point(|step| performed_at(*step) <= time)].last()?;
        if time.since(performed_at(step)) <= within { Some(step.0) } else { None }
    }

    /// The link to an acknowledgement, or else to the end.
    fn into_link(self, moment: Option<Acknowledgement>) -> Option<String> {
        let mut link = ShareLink::to(self.script, self.run.world());
        if let Some(Acknowledgement { at, record, digest, .. }) = moment {
            link.moment.time = at;
            link.moment.record = record;
            link.digest = digest.0 as u32;
        }
        link::encode(&link).ok()
    }
}
