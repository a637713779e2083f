//! The work of the thread that searches, and the messages between it and the page.

use crate::tools::find::finder::text_so_far;
use raft::{Index, LogPosition, NodeId, Term};
use scenario::Scenario;
use serde::{Deserialize, Serialize};
use sim::{Script, Time, Timeline};
use sim_search::{Answer, Bounds, CombinedSearch, Goal, Report, StopReason};

/// The counts of [`Bounds`].
type Counts = [u8; 7];

/// The memory limit. A phone allows a tab little more.
const MAX_BYTES: usize = 256 << 20;
const HALTS: [StopReason; 3] = [StopReason::Complete, StopReason::Memory, StopReason::Replay];

/// The task of the thread.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchTask {
    search: u32,
    /// The run up to the moment, as a scenario.
    run: String,
    /// The number of the moment's record.
    record: u32,
    /// The index and the term of the entry that is to be lost.
    entry: Option<(u32, u32)>,
    /// The server that is to be elected.
    server: Option<u8>,
    /// The bounds that an earlier search has finished, and its number of random runs.
    earlier: (Vec<Counts>, u32),
}

/// The progress of the thread.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchProgress {
    pub(crate) search: u32,
    /// The run that reaches the goal, as a scenario.
    found: Option<String>,
    /// The bounds that were finished last, and their states.
    last: Option<(Counts, u32)>,
    finished: Vec<Counts>,
    random_runs: u32,
    is_random: bool,
    current: (Counts, u32),
    /// The position in [`HALTS`].
    halt: Option<u8>,
    depth: Option<u32>,
    is_shortest: bool,
}

fn counts(all: &[Bounds]) -> Vec<Counts> {
    all.iter().map(|it| it.0).collect()
}

fn bounds(all: &[Counts]) -> Vec<Bounds> {
    all.iter().copied().map(Bounds).collect()
}

impl SearchTask {
    pub(crate) fn new<T>(
        search: u32,
        timeline: &Timeline,
        goal: Goal,
        earlier: &Report<T>,
    ) -> Self {
        let (entry, server) = match goal {
            Goal::Violation(_) => (None, None),
            Goal::Loss(it) => (Some((it.index.0 as u32, it.term.0 as u32)), None),
            Goal::Election(id) => (None, Some(id.number())),
        };
        let run = text_so_far(timeline);
        let record = timeline.record() as u32;
        let earlier = (counts(&earlier.finished), earlier.random_runs as u32);
        Self { search, run, record, entry, server, earlier }
    }

    /// Searches until the answer is final or `send` returns false. Sends nothing if the search cannot start.
    pub fn run(&self, send: &mut dyn FnMut(SearchProgress) -> bool) {
        let Some(mut search) = self.search() else { return };
        while send(SearchProgress::of(self.search, search.advance())) && !search.is_final() {}
    }

    fn search(&self) -> Option<CombinedSearch> {
        let Scenario { script, end, .. } = scenario::parse(&self.run).ok()?;
        let mut timeline = Timeline::new(script);
        timeline.seek_moment(end, self.record.into());
        let entry = |(index, term): (u32, u32)| LogPosition {
            index: Index(index.into()),
            term: Term(term.into()),
        };
        let goal = (self.entry.map(entry).map(Goal::Loss))
            .or(self.server.and_then(NodeId::new).map(Goal::Election))
            .unwrap_or(Goal::Violation(None));
        let is_there = timeline.record() == u64::from(self.record);
        if !is_there {
            return None;
        }
        let mut search = CombinedSearch::new(&timeline, goal, MAX_BYTES).ok()?;
        search.resume(&bounds(&self.earlier.0), self.earlier.1.into());
        Some(search)
    }
}

impl SearchProgress {
    fn of(search: u32, report: &Report) -> Self {
        let (found, last) = match &report.answer {
            Answer::Found(it) => {
                let scenario =
                    Scenario { script: it.script.clone(), end: it.end, ..Scenario::default() };
                (Some(scenario::print(&scenario)), None)
            }
            Answer::NoneWithin(bounds, states) => (None, Some((bounds.0, *states as u32))),
            Answer::NotFinished => (None, None),
        };
        let halt = HALTS.iter().position(|it| Some(*it) == report.stop_reason).map(|it| it as u8);
        let current = (report.bounds.0, report.states as u32);
        let depth = report.depth.map(|it| it as u32);
        Self {
            search,
            found,
            last,
            finished: counts(&report.finished),
            random_runs: report.random_runs as u32,
            is_random: report.is_random,
            current,
            halt,
            depth,
            is_shortest: report.is_shortest,
        }
    }

    /// Updates a report. An earlier answer stays until there is a new one.
    pub(crate) fn update<T>(&self, report: &mut Report<T>, found: impl FnOnce(Script, Time) -> T) {
        report.bounds = Bounds(self.current.0);
        report.states = self.current.1 as usize;
        report.depth = self.depth.map(|it| it as usize);
        report.is_shortest = self.is_shortest;
        report.is_random = self.is_random;
        report.finished = bounds(&self.finished);
        report.random_runs = self.random_runs.into();
        report.stop_reason = self.halt.and_then(|it| HALTS.get(usize::from(it)).copied());
        if let Some((bounds, states)) = self.last {
            report.answer = Answer::NoneWithin(Bounds(bounds), states as usize);
        }
        match self.found.as_deref().map(scenario::parse) {
            Some(Ok(scenario)) => {
                report.answer = Answer::Found(found(scenario.script, scenario.end))
            }
            Some(Err(_)) => report.stop_reason = Some(StopReason::Replay),
            None => {}
        }
    }
}
