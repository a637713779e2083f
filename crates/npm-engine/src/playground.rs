//! A timeline, with methods that take and return plain values.

use crate::options::{InitialRun, Options};
use crate::time::{ms, time};
use json_types::{ClusterState, RunRecord};
use playback::{OpenResult, Playback, RunNotice};
use scenario::limits::RunLimit;
use scenario::link::ShareLink;
use scenario::{Language, RunSource, Scenario, described};
use serde::Serialize;
use sim::{ActionError, BranchId, Time, Timeline};

/// A simulated cluster.
#[derive(Clone, Debug)]
pub struct Playground {
    timeline: Timeline,
    /// The source scenario, with its title, notes and expectations.
    scenario: Scenario,
    language: Language,
    differs: bool,
}

/// A branch of the run.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct BranchInfo {
    /// The branch's id, from 0.
    pub id: u32,
    /// The id of the parent branch; absent for the first branch.
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub parent: Option<u32>,
    /// The time at which the branch left its parent, in milliseconds.
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub left: Option<f64>,
    /// The latest time that it has reached, in milliseconds.
    pub end: f64,
    /// True if it is the current branch.
    pub current: bool,
}

/// The result of one `expect` line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct Expectation {
    /// The line number in the scenario.
    pub line: u32,
    /// The expected condition, as text.
    pub expected: String,
    /// The actual state; absent if the expectation was met.
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub found: Option<String>,
}

/// The reason why a run stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopReason {
    /// The expected fact holds.
    Fact,
    /// The given time was reached.
    Time,
    /// The last record violated a property.
    Violation,
    /// The limit of records was reached before any other condition.
    RecordLimit,
}

impl Playground {
    /// The maximum number of records in a run.
    pub const MAX_RECORDS: u64 = scenario::limits::MAX_RECORDS;
    /// The maximum number of records that one call returns.
    pub const MAX_RETURNED: usize = 10_000;

    /// Opens the run that the options describe.
    ///
    /// # Errors
    /// The options are invalid.
    pub fn new(options: &Options) -> Result<Self, String> {
        let language = options.language()?;
        Ok(match options.initial_run()? {
            InitialRun::Scenario(scenario) => Self::of_scenario(*scenario, language),
            InitialRun::Link(link) => Self::of_link(*link, language),
        })
    }

    /// A scenario at its beginning.
    fn of_scenario(scenario: Scenario, language: Language) -> Self {
        let mut playback = Playback::new(scenario.script.clone());
        // This performs the actions at time 0.
        playback.seek_at_once(Time::ZERO);
        Self { timeline: playback.into_timeline(), scenario, language, differs: false }
    }

    /// The run of a link, at the link's moment.
    fn of_link(link: ShareLink, language: Language) -> Self {
        let scenario = Scenario { script: link.script.clone(), ..Scenario::default() };
        // The package shows no lessons, so it opens only the run.
        let link = ShareLink { lesson: None, ..link };
        let OpenResult { mut playback, notice, .. } =
            Playback::open(RunSource::Link(Box::new(link)));

        // Opening replays only a part of a long run, and the digest is compared at the link's moment.
        let notice = if notice.is_some() { notice } else { playback.finish_seek() };
        let differs = matches!(notice, Some(RunNotice::RunDiffers { .. }));
        Self { timeline: playback.into_timeline(), scenario, language, differs }
    }

    /// True if the opened link was made by another engine version, and replays differently here.
    #[must_use]
    pub const fn differs(&self) -> bool {
        self.differs
    }

    /// Performs an action in scenario syntax, such as `crash S1`. An action in the past starts a new branch.
    ///
    /// # Errors
    /// The text is invalid, or the action is impossible now. Nothing has changed then.
    pub fn act(&mut self, text: &str) -> Result<RunRecord, String> {
        let actions =
            scenario::actions(text, self.timeline.world()).map_err(|error| error.to_string())?;

        let mut any_succeeded = false;
        let mut refusal = String::new();
        for action in actions {
            match self.timeline.act(action.clone()) {
                Ok(()) => any_succeeded = true,
                Err(ActionError::Refused(error)) => {
                    refusal = scenario::refusal_text(&error, self.language)
                }
                Err(ActionError::TooManyBranches) => {
                    refusal = format!("there are {} branches already", Timeline::MAX_BRANCHES);
                }
            }
        }

        // An action on a site succeeds if any of its parts does.
        if !any_succeeded {
            return Err(refusal);
        }
        Ok(self.last())
    }

    /// Runs the next event and returns its record; none if no event is pending.
    ///
    /// # Errors
    /// Too many messages wait.
    pub fn step(&mut self) -> Result<Option<RunRecord>, String> {
        self.check_message_limit()?;
        let has_advanced = self.advance(Time::NEVER);
        Ok(if has_advanced { Some(self.last()) } else { None })
    }

    /// Plays the next record, unless it is later than `until`. True if there was one.
    fn advance(&mut self, until: Time) -> bool {
        let before = self.timeline.record();
        self.timeline.play_to(until, 1);
        before < self.timeline.record()
    }

    /// The last record.
    #[must_use]
    pub fn last(&self) -> RunRecord {
        described::record(self.timeline.world().record(), self.language)
    }

    /// The number of the last record.
    #[must_use]
    pub const fn number(&self) -> u64 {
        self.timeline.record()
    }

    /// The current time in milliseconds.
    #[must_use]
    pub fn time(&self) -> f64 {
        ms(self.timeline.now())
    }

    /// The title.
    #[must_use]
    pub fn title(&self) -> Option<&str> {
        self.scenario.title.get(self.language)
    }

    /// True if a fact holds now, in the syntax of an expectation: `S1 is leader`.
    ///
    /// # Errors
    /// The text is invalid.
    pub fn holds(&self, fact: &str) -> Result<bool, String> {
        scenario::holds(fact, self.timeline.world()).map_err(|error| error.to_string())
    }

    /// Runs until a time in milliseconds, until a fact holds, or until a property is violated, for at most `max`
    /// records.
    ///
    /// # Errors
    /// The time or the fact is invalid.
    pub fn run_until(
        &mut self,
        until: f64,
        fact: Option<&str>,
        max: u64,
    ) -> Result<StopReason, String> {
        let until = time(until)?;
        for _ in 0..max {
            if let Some(fact) = fact
                && self.holds(fact)?
            {
                return Ok(StopReason::Fact);
            }

            let has_advanced = self.advance(until);
            if !has_advanced {
                self.check_message_limit()?;
                return Ok(StopReason::Time);
            }
            if self.last_record_violated() {
                return Ok(StopReason::Violation);
            }
        }
        Ok(StopReason::RecordLimit)
    }

    /// Goes to a time, in milliseconds, backwards or forwards.
    ///
    /// # Errors
    /// The time is out of range.
    pub fn seek(&mut self, to: f64) -> Result<(), String> {
        self.timeline.seek(time(to)?);
        self.check_message_limit()
    }

    /// Fails if the run has stopped at the limit of waiting messages.
    fn check_message_limit(&self) -> Result<(), String> {
        let world = self.timeline.world();
        if world.has_too_many_messages() {
            return Err(format!("{} was reached at {}", RunLimit::Messages, world.now()));
        }
        Ok(())
    }

    /// The state of the cluster.
    #[must_use]
    pub fn state(&self) -> ClusterState {
        described::state(self.timeline.world(), self.language)
    }

    /// Up to [`Playground::MAX_RETURNED`] records between two times in milliseconds.
    ///
    /// # Errors
    /// A time is out of range.
    pub fn records(&self, from: f64, until: f64) -> Result<Vec<RunRecord>, String> {
        let from = time(from)?;
        let until = time(until)?;
        let records = self.timeline.records(from, until, Self::MAX_RETURNED);
        Ok(records.iter().map(|record| described::record(record, self.language)).collect())
    }

    /// The latest time that the current branch has reached, in milliseconds.
    #[must_use]
    pub fn end(&self) -> f64 {
        ms(self.timeline.branch().end())
    }

    /// The id of the current branch.
    #[must_use]
    pub fn current(&self) -> usize {
        self.timeline.current().0
    }

    /// All branches of the run.
    #[must_use]
    pub fn branches(&self) -> Vec<BranchInfo> {
        let number = |id: BranchId| u32::try_from(id.0).unwrap_or(u32::MAX);

        let mut branches = Vec::new();
        for (position, branch) in self.timeline.branches().iter().enumerate() {
            let id = BranchId(position);
            branches.push(BranchInfo {
                id: number(id),
                parent: branch.parent().map(|(parent, ..)| number(parent)),
                left: branch.parent().map(|(_, at, _)| ms(at)),
                end: ms(branch.end()),
                current: id == self.timeline.current(),
            });
        }
        branches
    }

    /// Plays another branch, from the same moment.
    ///
    /// # Errors
    /// There is no such branch.
    pub fn switch(&mut self, branch: u32) -> Result<(), String> {
        let count = self.timeline.branches().len();
        let id = usize::try_from(branch).ok().filter(|id| *id < count);
        let id = id.ok_or_else(|| {
            format!("expected a branch from 0 to {}, found {branch}", count.saturating_sub(1))
        })?;
        self.timeline.switch(BranchId(id));
        Ok(())
    }

    /// The share link to the current moment, as the part of a URL after `#`.
    ///
    /// # Errors
    /// The run does not fit into a link.
    pub fn link(&self) -> Result<String, String> {
        let script = self.timeline.branch().script().clone();
        let link = ShareLink::to(script, self.timeline.world());
        let describe_error = |error| scenario::explain_link_error(&error, self.language);
        scenario::link::encode(&link).map_err(describe_error)
    }

    /// The run as scenario text, including all actions so far.
    #[must_use]
    pub fn scenario(&self) -> String {
        scenario::print(&self.as_scenario())
    }

    /// The source scenario with the actions of the current branch, long enough to include them all.
    fn as_scenario(&self) -> Scenario {
        let mut scenario = self.scenario.clone();
        scenario.script = self.timeline.branch().script().clone();
        scenario.end = scenario.end.max(self.timeline.now()).max(scenario.last_named());
        scenario
    }

    /// The results of all expectations of the scenario, over its whole run.
    #[must_use]
    pub fn check(&self) -> Vec<Expectation> {
        let verdicts = scenario::verdicts(&self.as_scenario()).into_iter();
        let expectation = |verdict: scenario::Verdict| Expectation {
            line: verdict.line,
            expected: verdict.expected,
            found: verdict.found,
        };
        verdicts.map(expectation).collect()
    }

    /// True if the last record violated a property.
    #[must_use]
    pub fn last_record_violated(&self) -> bool {
        !self.timeline.world().record().consequences.violations.is_empty()
    }
}
