//! The work of the thread that searches, and the messages between it and the page.

use crate::tools::find::finder::text_so_far;
use explore::internal::{Answer, Bounds, Exhaustive, Goal, Halt, Plan, Report};
use raft::{Index, LogPosition, NodeId, Term};
use scenario::Scenario;
use serde::{Deserialize, Serialize};
use sim::{Script, Timeline};

/// The counts of [`Bounds`].
type Counts = [u8; 7];

/// The memory limit. A phone allows a tab little more.
const MAX_BYTES: usize = 256 << 20;
/// The number of states between two messages: about 50 ms in a browser.
const SLICE: usize = 10_000;
const HALTS: [Halt; 3] = [Halt::Complete, Halt::Memory, Halt::Replay];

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
    /// The bounds at which an earlier search stopped.
    from: Option<Counts>,
}

/// The progress of the thread.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchProgress {
    pub(crate) search: u32,
    /// The run that reaches the goal, as a scenario.
    found: Option<String>,
    /// The largest bounds that are finished, and their states.
    finished: Option<(Counts, u32)>,
    current: (Counts, u32),
    /// The position in [`HALTS`].
    halt: Option<u8>,
    depth: Option<u32>,
    is_shortest: bool,
}

impl SearchTask {
    pub(crate) fn new(search: u32, timeline: &Timeline, goal: Goal, from: Option<Bounds>) -> Self {
        let (entry, server) = match goal {
            Goal::Violation(_) => (None, None),
            Goal::Loss(it) => (Some((it.index.0 as u32, it.term.0 as u32)), None),
            Goal::Election(id) => (None, Some(id.number())),
        };
        let run = text_so_far(timeline);
        let (record, from) = (timeline.record() as u32, from.map(|it| it.0));
        Self { search, run, record, entry, server, from }
    }

    /// Searches until the answer is final or `send` returns false. Sends nothing if the search cannot start.
    pub fn run(&self, send: &mut dyn FnMut(SearchProgress) -> bool) {
        let Some(mut search) = self.search() else { return };
        while send(SearchProgress::of(self.search, search.advance(SLICE)))
            && !search.report().is_final()
        {}
    }

    fn search(&self) -> Option<Exhaustive> {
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
        let plan = self.from.map_or(Plan::Rising, |it| Plan::RisingFrom(Bounds(it)));
        let is_there = timeline.record() == u64::from(self.record);
        Exhaustive::new(&timeline, goal, plan, MAX_BYTES).ok().filter(|_| is_there)
    }
}

impl SearchProgress {
    fn of(search: u32, report: &Report) -> Self {
        let (found, finished) = match &report.answer {
            Answer::Found(it) => {
                let mut scenario =
                    Scenario { script: it.witness.script.clone(), ..Scenario::default() };
                scenario.end = scenario.last_named();
                (Some(scenario::print(&scenario)), None)
            }
            Answer::NoneWithin(bounds, states) => (None, Some((bounds.0, *states as u32))),
            Answer::NotFinished => (None, None),
        };
        let halt = HALTS.iter().position(|it| Some(*it) == report.halt).map(|it| it as u8);
        let (current, depth) =
            ((report.bounds.0, report.states as u32), report.depth.map(|it| it as u32));
        Self { search, found, finished, current, halt, depth, is_shortest: report.is_shortest }
    }

    /// Updates a report. An earlier answer stays until there is a new one.
    pub(crate) fn update<T>(&self, report: &mut Report<T>, found: impl FnOnce(Script) -> T) {
        (report.bounds, report.states) = (Bounds(self.current.0), self.current.1 as usize);
        report.depth = self.depth.map(|it| it as usize);
        report.is_shortest = self.is_shortest;
        report.halt = self.halt.and_then(|it| HALTS.get(usize::from(it)).copied());
        if let Some((bounds, states)) = self.finished {
            report.answer = Answer::NoneWithin(Bounds(bounds), states as usize);
        }
        match self.found.as_deref().map(scenario::parse) {
            Some(Ok(scenario)) => report.answer = Answer::Found(found(scenario.script)),
            Some(Err(_)) => report.halt = Some(Halt::Replay),
            None => {}
        }
    }
}
