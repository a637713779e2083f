//! The check of a procedure against a limit for its outages. A trial passes only with evidence: it was measured,
//! every line took effect, every expectation and property held, every started member caught up, and no write waited
//! longer than the limit.

use super::plan::Plan;
use super::trial::{Outcome, Trial};
use raft::NodeId;
use scenario::limits::MAX_RECORDS;
use scenario::link::ShareLink;
use scenario::{Claim, Fact, Profile, Scenario, default_end, link};
use sim::{Duration, Run, Time};

/// A way in which a trial fails the check, the mildest first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Failure {
    /// The trial measures no outage.
    Skipped,
    /// The line at this time had no effect, so the procedure did not run as written.
    NoEffect(Time, String),
    /// An `expect` line did not hold.
    Unmet {
        /// The time at which it was decided.
        at: Time,
        /// Its claim.
        expected: String,
        /// The actual state.
        found: String,
    },
    /// This member was started or added, and never caught up.
    NeverCaughtUp(NodeId),
    /// The leader's disk did not take a write, which only its followers stored.
    RejectedByDisk,
    /// An outage or a write took this long.
    TooLong(Duration),
    /// Writes did not resume.
    Stuck,
    /// A property was violated.
    Violated,
}

/// The check of one scenario.
#[derive(Debug)]
pub struct Check<'a> {
    /// The longest wait that passes.
    pub limit: Duration,
    scenario: &'a Scenario,
    /// True if the scenario has its default end, which depends on the seed.
    has_default_end: bool,
    /// The times and lines of the requests whose fate an `expect` line names. That line alone judges them.
    expected_requests: Vec<(Time, String)>,
}

impl<'a> Check<'a> {
    /// Prepares the check of this scenario's trials.
    #[must_use]
    pub fn new(scenario: &'a Scenario, limit: Duration) -> Self {
        let has_default_end = scenario.end == default_end(scenario);
        Self { limit, scenario, has_default_end, expected_requests: expected_requests(scenario) }
    }

    /// All failures of the plan's trial at this position, the mildest first.
    #[must_use]
    pub fn failures(&self, plan: &Plan, position: usize, trial: &Trial) -> Vec<Failure> {
        let mut failures = Vec::new();
        if trial.is_skipped() {
            failures.push(Failure::Skipped);
        } else {
            failures.extend(self.unfinished(plan, position, trial));
            failures.extend(self.unmet_expectation(plan, position));
        }

        // Raft lets a leader commit while its own disk is slow to write, but no real system was measured with that.
        let is_real_system = Profile::base_of(&plan.settings()).is_some();
        if trial.has_bypassed_full_disk || trial.has_bypassed_disk && is_real_system {
            failures.push(Failure::RejectedByDisk);
        }

        let longest = trial.wait.length().max(trial.slowest_write.length());
        if trial.outcome == Outcome::Stuck {
            failures.push(Failure::Stuck);
        } else if trial.outcome == Outcome::Resumed && longest > self.limit {
            failures.push(Failure::TooLong(longest));
        }

        if trial.violation.is_some() {
            failures.push(Failure::Violated);
        }
        failures.sort();
        failures
    }

    /// The first line without effect, and the first member that is behind. Both get more time than the trial had.
    fn unfinished(&self, plan: &Plan, position: usize, trial: &Trial) -> Vec<Failure> {
        let is_finished = trial.without_effect.is_empty() && trial.lagging_member.is_none();
        if is_finished && !plan.awaits_autopilot() {
            return Vec::new();
        }

        let longer = plan.play_longer(position);
        let mut lines = plan.lines_without_effect(&longer).into_iter();
        let line = lines.find(|line| !self.expected_requests.contains(line));
        let mut failures = Vec::from_iter(line.map(|(time, text)| Failure::NoEffect(time, text)));

        // Without writes, nobody can catch up.
        if trial.outcome == Outcome::Resumed {
            failures
                .extend(longer.lagging_member.and_then(NodeId::new).map(Failure::NeverCaughtUp));
        }
        failures
    }

    /// The first expectation that fails. It is judged without the probes, which would change the indexes and the
    /// numbers of requests that it can name.
    fn unmet_expectation(&self, plan: &Plan, position: usize) -> Option<Failure> {
        // The crash of a site replaces the actions, and a task's expectations are about its reader's clicks.
        let Scenario { expectations, end, .. } = self.scenario;
        let is_task = self.scenario.is_interactive() || self.scenario.is_puzzle();
        if expectations.is_empty() || plan.crash.is_some() || is_task {
            return None;
        }

        let script = plan.without_probes(position);
        let notes = self.scenario.notes.clone();
        let mut run = Scenario {
            script,
            notes,
            expectations: expectations.clone(),
            end: *end,
            ..Scenario::default()
        };
        if self.has_default_end {
            run.end = default_end(&run);
        }
        scenario::verdicts(&run).into_iter().find_map(|verdict| {
            Some(Failure::Unmet {
                at: verdict.at,
                expected: verdict.expected,
                found: verdict.found?,
            })
        })
    }

    /// The link to the run in which an expectation was judged, at that time.
    #[must_use]
    pub fn link_to_expectation(plan: &Plan, position: usize, at: Time) -> Option<String> {
        let script = plan.without_probes(position);
        let mut run = Run::new(&script);
        while run.world().record().number < MAX_RECORDS && run.step(&script, at).is_some() {}
        link::encode(&ShareLink::to(script, run.world())).ok()
    }
}

fn expected_requests(scenario: &Scenario) -> Vec<(Time, String)> {
    let mut numbers = Vec::new();
    for expect in &scenario.expectations {
        if let Claim::At(_, Fact::Request { number, .. })
        | Claim::Finally(Fact::Request { number, .. }) = &expect.claim
        {
            numbers.push(*number);
        }
    }
    if numbers.is_empty() {
        return Vec::new();
    }

    let script = &scenario.script;
    let mut run = Run::new(script);
    let mut lines = Vec::new();
    while let Some(record) = run.step(script, scenario.end)
        && record.number < MAX_RECORDS
    {
        let is_named = record.consequences.request.is_some_and(|id| numbers.contains(&id.0));
        if is_named && record.action().is_some() {
            let timed = &script.actions[run.actions_done() - 1];
            let line = scenario::written_among(&timed.action, &script.settings.sites);
            lines.push((timed.at, line));
        }
    }
    lines
}
