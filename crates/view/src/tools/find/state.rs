//! A search for a run that breaks, as the page shows it.

use crate::tools::find::finder::{FindTask, SearchOptions, WorkerProgress};
use raft::{Rule, RuleSet};
use scenario::Scenario;
use sim_search::{Fault, Frequency};
use std::collections::BTreeSet;
use view_player::{CHANGES, MsgClass, RUN};

#[derive(Clone, Debug, Default)]
pub(crate) struct FindState {
    /// The latest search.
    pub(crate) search: Option<RandomSearch>,
    /// The options for the next search.
    pub(crate) options: SearchOptions,
}

/// A search for a run that fails with some rules disabled.
#[derive(Clone, Debug)]
pub(crate) struct RandomSearch {
    /// The rules that are off.
    pub(crate) off: RuleSet,
    /// The number of the search: progress of another one counts for nothing.
    pub(crate) number: u32,
    /// True if threads search now.
    pub(crate) is_running: bool,
    /// The real time since its start, in milliseconds.
    pub(crate) ms: f64,
    pub(crate) worlds: u64,
    /// The rules that decided something in them.
    pub(crate) rules: BTreeSet<Rule>,
    /// The shortest run.
    pub(crate) shortest: Option<Scenario>,
    /// The times at which a shorter run was found, each with the number of its actions.
    pub(crate) steps: Vec<(f64, usize)>,
}

impl RandomSearch {
    /// The time after which a search ends by itself, in milliseconds.
    pub(crate) const MAX_DURATION_MS: f64 = 30_000.0;

    pub(crate) const fn new(number: u32, off: RuleSet) -> Self {
        Self {
            off,
            number,
            is_running: true,
            ms: 0.0,
            worlds: 0,
            rules: BTreeSet::new(),
            shortest: None,
            steps: Vec::new(),
        }
    }

    /// The task of its threads. Each run begins anew, or continues from the end of `begin`.
    pub(crate) fn task(&self, options: SearchOptions, begin: Option<String>) -> FindTask {
        let place = |fault| {
            Frequency::ALL.iter().position(|frequency| *frequency == options.mix.frequency(fault))
        };
        FindTask {
            search: self.number,
            off: self.off.iter().map(|rule| rule.id().to_owned()).collect(),
            property: options.property.map(|property| property.id().to_owned()),
            mix: Fault::ALL.into_iter().map(|fault| place(fault).unwrap_or(0) as u8).collect(),
            begin,
            seed: 0,
        }
    }

    /// Takes over the progress of a thread, and keeps the shortest run.
    pub(crate) fn update(&mut self, progress: &WorkerProgress, ms: f64) {
        self.ms = ms;
        self.worlds += u64::from(progress.clusters);
        self.rules.extend(progress.rules.iter().filter_map(|id| Rule::from_id(id)));
        let found = progress.found.as_ref().and_then(|text| scenario::parse(text).ok());
        let Some(found) = found else { return };
        let length = |it: &Scenario| sim_search::run_length(&it.script, it.end);
        if self.shortest.as_ref().is_none_or(|last| length(&found) < length(last)) {
            self.steps.push((ms, found.script.actions.len()));
            self.shortest = Some(found);
        }
    }
}

/// A message to the search for a counterexample.
#[derive(Clone, Debug, PartialEq)]
pub enum FindMsg {
    /// Search for a run that breaks without this rule; with none, without those that are off.
    Start(Option<Rule>),
    /// Choose what to search for.
    SetOptions(SearchOptions),
    /// Stop the search.
    Stop,
    /// A thread of the search reports, so many milliseconds after the start.
    Progress(WorkerProgress, f64),
    /// Open the found run.
    OpenFound,
    /// Copies the link to the found run.
    CopyLink,
}

impl FindMsg {
    pub(crate) const fn class(&self) -> MsgClass {
        match self {
            Self::Start(_) | Self::SetOptions(_) | Self::Stop | Self::CopyLink => RUN,
            Self::Progress(..) => RUN.background(),
            Self::OpenFound => CHANGES,
        }
    }
}
