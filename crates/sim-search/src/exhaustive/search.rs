//! The search that raises its bounds step by step, and its three answers.

use crate::exhaustive::bound_schedule::{BoundSchedule, with_timeouts};
use crate::exhaustive::bounds::{Bound, Bounds};
use crate::exhaustive::goal::Goal;
use crate::exhaustive::model::replica::Event;
use crate::exhaustive::model::{Model, Step};
use crate::exhaustive::pass::{Pass, Status};
use crate::exhaustive::reductions::Reductions;
use crate::exhaustive::replay::{Example, replay};
use crate::exhaustive::start::{Obstacle, Start, obstacle};
use alloc::vec::Vec;
use sim::Timeline;

/// The bounds of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Plan {
    /// Ever larger ones, from the smallest on.
    Increasing,
    /// Only these.
    Within(Bounds),
}

/// The answer so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer<T> {
    /// Yes.
    Found(T),
    /// No, in this many states within these bounds, which were finished last.
    NoneWithin(Bounds, usize),
    /// No search has finished.
    NotFinished,
}

/// The reason why a search has ended without an example.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopReason {
    /// The requested bounds are searched.
    Complete,
    /// The memory limit is reached.
    Memory,
    /// The model has found a path that the simulator does not follow.
    Replay,
}

/// The state of a search. `T` is the form in which it holds an example.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report<T = Example> {
    /// The answer for the largest bounds that have one.
    pub answer: Answer<T>,
    /// The bounds that are being searched, or were last.
    pub bounds: Bounds,
    /// The number of states within those so far.
    pub states: usize,
    /// The reason why the search cannot continue.
    pub stop_reason: Option<StopReason>,
    /// The number of steps of the path that was found, if its run has more actions than that.
    pub depth: Option<usize>,
    /// True if no run within the bounds has fewer steps than the one that was found. With unfinished writes that is not
    /// known: the search spends steps on them that a run may not need.
    pub is_shortest: bool,
    /// The finished bounds that no others include.
    pub finished: Vec<Bounds>,
    /// The number of runs that the random search has played.
    pub random_runs: u64,
    /// True if the random search found the example.
    pub is_random: bool,
}

impl<T> Default for Report<T> {
    fn default() -> Self {
        Self {
            answer: Answer::NotFinished,
            bounds: Bounds::default(),
            states: 0,
            stop_reason: None,
            depth: None,
            is_shortest: false,
            finished: Vec::new(),
            random_runs: 0,
            is_random: false,
        }
    }
}

impl<T> Report<T> {
    /// The same report with its example in another form.
    pub fn map<U>(self, convert: impl FnOnce(T) -> U) -> Report<U> {
        let Self {
            answer,
            bounds,
            states,
            stop_reason: halt,
            depth,
            is_shortest,
            finished,
            random_runs,
            is_random,
        } = self;

        let answer = match answer {
            Answer::Found(example) => Answer::Found(convert(example)),
            Answer::NoneWithin(bounds, states) => Answer::NoneWithin(bounds, states),
            Answer::NotFinished => Answer::NotFinished,
        };

        Report {
            answer,
            bounds,
            states,
            stop_reason: halt,
            depth,
            is_shortest,
            finished,
            random_runs,
            is_random,
        }
    }

    /// True if more work cannot change the answer.
    #[must_use]
    pub const fn is_final(&self) -> bool {
        self.stop_reason.is_some() || matches!(self.answer, Answer::Found(_))
    }
}

/// An exhaustive search as a value. It has no clock: the caller decides when to stop.
#[derive(Clone, Debug)]
pub struct ExhaustiveSearch {
    start: Start,
    goal: Goal,
    /// None if the bounds are fixed.
    schedule: Option<BoundSchedule>,
    max_bytes: usize,
    pass: Pass,
    report: Report,
}

/// The highest memory limit. The store addresses its bytes with 32 bits.
const MAX_BYTES: usize = 4_095 << 20;

impl ExhaustiveSearch {
    /// A search from the current moment of a run.
    ///
    /// # Errors
    /// The reason why it could not answer.
    pub fn new(
        timeline: &Timeline,
        goal: Goal,
        plan: Plan,
        max_bytes: usize,
    ) -> Result<Self, Obstacle> {
        if let Some(obstacle) = obstacle(timeline, goal) {
            return Err(obstacle);
        }

        let mut start = Start::of(timeline)?;
        let (schedule, bounds) = match plan {
            Plan::Increasing => {
                let mut schedule = BoundSchedule::new();
                let first = schedule.next(&[], &start.settings);
                (Some(schedule), first.unwrap_or_default())
            }
            Plan::Within(bounds) => (None, with_timeouts(bounds, &start.settings)),
        };
        // The first bounds allow no crash, so they would answer "No" even if losing unfinished writes reaches the
        // goal. Such a crash therefore counts against no bound.
        if schedule.is_some() {
            start.allow_lost_writes();
        }

        let mut search = Self {
            pass: pass(&start, goal, bounds),
            report: Report { bounds, states: 1, ..Report::default() },
            max_bytes: max_bytes.min(MAX_BYTES),
            start,
            goal,
            schedule,
        };

        // The recovery may reach the goal before the first step.
        search.confirm(&[]);
        Ok(search)
    }

    /// Replays a path in the simulator. If it reaches the goal there, makes it the answer and returns true.
    fn confirm(&mut self, path: &[Step]) -> bool {
        let Some(example) = replay(&self.start, &self.pass.model, self.goal, path) else {
            return false;
        };

        let actions = example.script.actions.len().saturating_sub(self.start.known_actions);
        self.report.depth = if path.len() < actions { Some(path.len()) } else { None };
        self.report.is_shortest = self.start.stalled.is_empty();

        // A crash that loses the start's unfinished writes counts against no bound, but the reported bounds must include it.
        let crashes = path.iter().filter(|step| step.event == Event::Crash).count() as u8;
        self.report.bounds[Bound::Crashes] = self.report.bounds[Bound::Crashes].max(crashes);
        self.report.answer = Answer::Found(example);
        true
    }

    /// The state of the search.
    #[must_use]
    pub const fn report(&self) -> &Report {
        &self.report
    }

    /// Expands at most this many states, unless the report is final.
    pub fn advance(&mut self, states: usize) -> &Report {
        if self.report.is_final() {
            return &self.report;
        }

        let status = self.pass.advance(states);
        let report = &mut self.report;
        report.states = self.pass.states();

        match (status, &mut self.schedule) {
            (Status::Open, _) if self.pass.bytes() > self.max_bytes => {
                report.stop_reason = Some(StopReason::Memory)
            }
            (Status::Open, Some(schedule)) if report.states > schedule.max_states => {
                schedule.abandon(report.bounds);
                self.next_pass();
            }
            (Status::Open, _) => {}
            (Status::Reached(path), _) => {
                let is_confirmed = self.confirm(&path);
                if !is_confirmed {
                    self.report.stop_reason = Some(StopReason::Replay);
                }
            }
            (Status::Exhausted, _) => {
                let bounds = report.bounds;
                report.answer = Answer::NoneWithin(bounds, report.states);
                report.finished.retain(|smaller| !bounds.includes(*smaller));
                report.finished.push(bounds);
                self.next_pass();
            }
        }
        &self.report
    }

    /// Skips the bounds that an earlier search of the same moment has finished.
    pub(crate) fn skip(&mut self, finished: &[Bounds]) {
        if !finished.is_empty() && !self.report.is_final() {
            self.report.finished = finished.to_vec();
            self.next_pass();
        }
    }

    /// Starts over with the next bounds of the ladder, or halts if there are none.
    fn next_pass(&mut self) {
        let next = match &mut self.schedule {
            Some(schedule) => schedule.next(&self.report.finished, &self.start.settings),
            None => None,
        };
        let Some(bounds) = next else {
            self.report.stop_reason = Some(StopReason::Complete);
            return;
        };

        self.report.bounds = bounds;
        self.report.states = 1;
        self.pass = pass(&self.start, self.goal, bounds);
    }
}

fn pass(start: &Start, goal: Goal, bounds: Bounds) -> Pass {
    Pass::new(Model::new(start, goal, bounds, Reductions::sound(&start.settings, bounds)))
}
