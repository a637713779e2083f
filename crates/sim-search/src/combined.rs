//! One question about a moment, which the exhaustive and the random search answer together.
//!
//! The two take turns on one thread, by counts and not by time, so the page and the CLI find the same run.

use crate::exhaustive::bounds::Bounds;
use crate::exhaustive::goal::Goal;
use crate::exhaustive::replay::Example;
use crate::exhaustive::search::{Answer, ExhaustiveSearch, Plan, Report};
use crate::exhaustive::start::{Obstacle, meaningless_question, obstacle};
use crate::faults::{Fault, FaultMix, Frequency};
use crate::judge::{MAX_RECORDS, SearchSpec, SearchWork};
use crate::random::attempt::Attempt;
use crate::random::generator::Generator;
use crate::random::theme::Theme;
use crate::shrink::Shrinker;
use crate::target::Target;
use sim::{Run, Timeline};

/// The work in one turn of each search: about 50 ms in a browser.
const STATES_PER_TURN: usize = 10_000;
const RECORDS_PER_TURN: u64 = 40_000;
/// The turns that the exhaustive search has alone, because its runs are the shortest.
const HEAD_START: u32 = 20;
/// The work spent on shortening a random run.
const SHRINK_RECORDS: u64 = 500_000;

/// Both searches as a value. It has no clock: the caller decides when to stop.
#[derive(Clone, Debug)]
pub struct CombinedSearch {
    /// Each is none if it cannot search this moment, or has ended.
    exhaustive: Option<ExhaustiveSearch>,
    random: Option<(Generator, SearchWork)>,
    turns: u32,
    report: Report,
}

/// The reason why neither search can answer at the current moment.
#[must_use]
pub fn refusal(timeline: &Timeline, goal: Goal) -> Option<Obstacle> {
    if timeline.world().settings().user_servers.is_some() {
        return Some(Obstacle::Program);
    }
    if let Some(reason) = meaningless_question(timeline, goal) {
        return Some(reason);
    }

    let is_too_long = timeline.record() >= MAX_RECORDS && obstacle(timeline, goal).is_some();
    if is_too_long { Some(Obstacle::TooLong) } else { None }
}

/// The faults of the random runs. Clocks and members change only where a disabled rule is about them, so that both
/// searches answer the same question.
fn mix(timeline: &Timeline) -> FaultMix {
    let off = timeline.world().settings().raft.off;
    let frequency = |theme| {
        if off.iter().any(|rule| Theme::of_rule(rule) == Some(theme)) {
            Frequency::Default
        } else {
            Frequency::Never
        }
    };

    FaultMix::default()
        .with(Fault::Clocks, frequency(Theme::Leases))
        .with(Fault::Members, frequency(Theme::Members))
}

/// The generator of random runs from the current moment, and its counters; none if the run is too long.
fn random_search(timeline: &Timeline, goal: Goal) -> Option<(Generator, SearchWork)> {
    let target = Target::new(goal, timeline.world());
    let begin = Attempt::towards(timeline.script_so_far(), timeline.now(), target)?;
    let work =
        SearchWork { max_records: begin.max_records, target: Some(target), ..SearchWork::NONE };

    let settings = *timeline.world().settings();
    let spec = SearchSpec { settings, property: None, varies_settings: false, mix: mix(timeline) };
    let mut generator = Generator::new(spec, 1);
    generator.base_attempt = Some(begin);
    Some((generator, work))
}

impl CombinedSearch {
    /// A search from the current moment of a run.
    ///
    /// # Errors
    /// The reason why neither search can answer.
    pub fn new(timeline: &Timeline, goal: Goal, max_bytes: usize) -> Result<Self, Obstacle> {
        if let Some(obstacle) = refusal(timeline, goal) {
            return Err(obstacle);
        }

        let random = random_search(timeline, goal);
        let exhaustive = ExhaustiveSearch::new(timeline, goal, Plan::Increasing, max_bytes).ok();
        let search = Self { exhaustive, random, turns: 0, report: Report::default() };
        if search.is_final() { Err(Obstacle::TooLong) } else { Ok(search) }
    }

    /// Continues an earlier search of the same moment, which has finished these bounds and played so many runs.
    pub fn resume(&mut self, finished: &[Bounds], random_runs: u64) {
        if let Some(search) = &mut self.exhaustive {
            search.skip(finished);
        }
        if let Some((generator, _)) = &mut self.random {
            generator.reseed(1 + random_runs);
        }
        self.report.random_runs = random_runs;
    }

    /// The state of the search. Its `halt` concerns only the exhaustive search.
    #[must_use]
    pub const fn report(&self) -> &Report {
        &self.report
    }

    /// True if more work cannot change the answer.
    #[must_use]
    pub const fn is_final(&self) -> bool {
        matches!(self.report.answer, Answer::Found(_))
            || (self.exhaustive.is_none() && self.random.is_none())
    }

    /// Gives each search a turn.
    pub fn advance(&mut self) -> &Report {
        if !self.is_final() {
            self.advance_exhaustive();
        }

        self.turns += 1;
        let has_head_start = self.exhaustive.is_some() && self.turns <= HEAD_START;
        if self.is_final() || has_head_start {
            return &self.report;
        }

        if let Some(example) = self.advance_random() {
            self.report.answer = Answer::Found(example);
            self.report.is_random = true;
            self.report.is_shortest = false;
            self.report.depth = None;
        }
        &self.report
    }

    /// Expands states for one turn, and drops the exhaustive search once it has ended.
    fn advance_exhaustive(&mut self) {
        let Some(search) = &mut self.exhaustive else { return };
        let report = search.advance(STATES_PER_TURN).clone();
        self.report = Report { random_runs: self.report.random_runs, ..report };

        if self.report.is_final() {
            self.exhaustive = None;
        }
    }

    /// Plays random runs for one turn. Returns the first that reaches the goal, shortened and replayed.
    fn advance_random(&mut self) -> Option<Example> {
        let (generator, work) = self.random.as_mut()?;
        let turn_limit = work.records + RECORDS_PER_TURN;
        let found = loop {
            if work.records >= turn_limit {
                return None;
            }

            // Each run costs at least one record, so that the turn ends even if the runs are empty.
            work.records += 1;
            self.report.random_runs += 1;
            if let Some(found) = generator.play(work) {
                break found;
            }
        };

        let mut shrinker = Shrinker::new(found, generator.shared_prefix());
        let shrink_limit = work.records + SHRINK_RECORDS;
        while work.records < shrink_limit && shrinker.advance(work) {}

        // The example ends with the first record that reaches the goal.
        let script = shrinker.best.script;
        let target = work.target?;
        let mut run = Run::new(&script);
        while !target.is_reached(run.world()) {
            run.step(&script, shrinker.best.at)?;
        }
        Some(Example { end: run.world().now(), violation: target.violation(run.world()), script })
    }
}
