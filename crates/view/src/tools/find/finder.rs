//! The search of the page: the work of one thread, and the messages between it and the page.

use raft::{Rule, RuleSet};
use scenario::{Claim, Expectation, Scenario, SourceLine};
use serde::{Deserialize, Serialize};
use sim::{Property, Settings, Timeline};
use sim_search::{Counterexample, Failure, RuleCoverage, Search, SearchSpec};
pub use sim_search::{Fault, FaultMix, Frequency};

/// The choices for a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SearchOptions {
    /// The faults that may happen, and how often.
    pub mix: FaultMix,
    /// The property that must break; none for any failure.
    pub property: Option<Property>,
    /// True if each run continues from the moment that is shown.
    pub is_from_now: bool,
}

/// The task of one thread.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FindTask {
    /// The number of the search.
    pub search: u32,
    /// The rules that are off.
    pub off: Vec<String>,
    /// The property that must break; none for any failure.
    pub property: Option<String>,
    /// The frequency of each kind of fault: its place in [`Frequency::ALL`].
    pub mix: Vec<u8>,
    /// The scenario from whose end each run continues; none if each begins anew.
    pub begin: Option<String>,
    /// The start of the search. Each thread has its own.
    pub seed: u32,
}

/// The progress of one thread since its last message.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct WorkerProgress {
    /// The number of the search.
    pub search: u32,
    /// The number of clusters played since then.
    #[serde(rename = "worlds")]
    pub clusters: u32,
    /// The rules that decided for the first time in this thread.
    #[serde(default)]
    pub rules: Vec<String>,
    /// A run that is shorter than the last one of this thread, as a scenario.
    pub found: Option<String>,
}

/// The search of one thread.
#[derive(Clone, Debug)]
pub struct Finder {
    number: u32,
    search: Search,
    worlds: u64,
    reached: RuleCoverage,
}

impl Finder {
    /// The number of records between two messages: about 60 ms in a browser.
    const SLICE: u64 = 50_000;

    /// A search that has done nothing yet; none if the task cannot be read, or if nothing can continue
    /// from its moment.
    #[must_use]
    pub fn new(task: &FindTask) -> Option<Self> {
        let mut settings = Settings::default();
        settings.raft.off = rules(&task.off);
        let is_it = |it: &&Property| task.property.as_deref() == Some(it.id());
        let property = Property::ALL.iter().find(is_it).copied();
        let shares = Fault::ALL.into_iter().zip(&task.mix);
        let mix = shares.fold(FaultMix::default(), |mix, (fault, place)| {
            let frequency = Frequency::ALL.get(usize::from(*place));
            mix.with(fault, frequency.copied().unwrap_or_default())
        });
        let spec = SearchSpec { settings, property, varies_settings: true, mix };
        let seed = u64::from(task.seed);
        let search = match &task.begin {
            Some(text) => {
                let Scenario { script, end, .. } = scenario::parse(text).ok()?;
                Search::continuing(spec, script, end, seed)?
            }
            None => Search::new(spec, seed),
        };
        let reached = search.coverage();
        Some(Self { number: task.search, search, worlds: 0, reached })
    }

    /// Searches on, until the next message.
    pub fn advance(&mut self) -> WorkerProgress {
        let progress = self.search.advance(Self::SLICE);
        let worlds = progress.clusters - core::mem::replace(&mut self.worlds, progress.clusters);
        let shortest = if progress.is_shorter { self.search.shortest() } else { None };
        let found = shortest.map(|found| scenario::print(&as_scenario(found)));
        let before = core::mem::replace(&mut self.reached, self.search.coverage());
        let is_new = |rule: &&Rule| self.reached.contains(**rule) && !before.contains(**rule);
        let rules = Rule::ALL.iter().filter(is_new).map(|rule| rule.id().to_owned()).collect();
        let worlds = u32::try_from(worlds).unwrap_or(u32::MAX);
        WorkerProgress { search: self.number, clusters: worlds, rules, found }
    }
}

/// The run up to its current moment, as the text of a scenario.
pub(crate) fn text_so_far(timeline: &Timeline) -> String {
    let script = timeline.script_so_far();
    scenario::print(&Scenario { script, end: timeline.now(), ..Scenario::default() })
}

/// The rules with these names.
fn rules(ids: &[String]) -> RuleSet {
    ids.iter().filter_map(|id| Rule::from_id(id)).collect()
}

/// The found run as a scenario that expects its violation, if it has one.
#[must_use]
pub fn as_scenario(found: &Counterexample) -> Scenario {
    let mut scenario = Scenario { script: found.script.clone(), ..Scenario::default() };
    if let Failure::Violation(violation) = found.failure {
        let claim = Claim::Violates(found.at, violation.property);
        scenario.expectations.push(Expectation { line: SourceLine(0), claim });
    }
    scenario.end = scenario.last_named().max(found.at);
    scenario
}
