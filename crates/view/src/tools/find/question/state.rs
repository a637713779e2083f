//! The searches about the moment that is shown.

use crate::tools::find::question::story::Story;
use crate::tools::find::question::worker::SearchProgress;
use sim::BranchId;
use sim_search::{Goal, Report};
use view_player::{MsgClass, OPENS, RUN};

/// A message about a question.
#[derive(Clone, Debug, PartialEq)]
pub enum SearchMsg {
    /// Opens the tool.
    Open,
    /// Starts a search, or continues it with more time.
    Start(Goal),
    /// Starts the search that a word of an address names. With `is_from_address_bar`, a word that names none is an error.
    StartFromAddress {
        /// The word, such as `search.loss`.
        option: String,
        /// True if the word comes from an address, and not from the browser's history.
        is_from_address_bar: bool,
    },
    /// Stops the search, also if its thread has died.
    Stop,
    /// The thread has made progress, so many milliseconds after its start.
    Progress(Box<SearchProgress>, f64),
    /// Opens the run that was found.
    Play(Goal),
    /// Asks about Figure 8 (c), or about (e) if true.
    Figure8(bool),
}

impl SearchMsg {
    /// Starts the search for a run that loses the queried entry, if the tool offers it.
    pub(crate) fn loss() -> Self {
        Self::StartFromAddress { option: "search.loss".to_owned(), is_from_address_bar: false }
    }

    pub(crate) const fn class(&self) -> MsgClass {
        match self {
            Self::StartFromAddress { .. } | Self::Stop => RUN,
            Self::Open | Self::Start(_) => RUN.draft(),
            Self::Progress(..) => RUN.background(),
            Self::Play(_) | Self::Figure8(_) => OPENS,
        }
    }
}

/// One search.
#[derive(Clone, Debug)]
pub(crate) struct Search {
    pub(crate) goal: Goal,
    pub(crate) report: Report<Story>,
    /// True if it continues an earlier search.
    pub(crate) is_continued: bool,
}

/// The number of changes of the run so far, its branch and its record.
pub(crate) type Moment = (u64, BranchId, u64);

/// The searches, of which at most one runs.
#[derive(Clone, Debug, Default)]
pub(crate) struct Searches {
    /// The moment that they are about.
    moment: Option<Moment>,
    /// One for each goal, the latest last.
    pub(crate) all: Vec<Search>,
    /// The number of the latest search, while it runs.
    pub(crate) running: Option<u32>,
    /// The number of the search that the browser runs.
    pub(crate) worker_search: Option<u32>,
    /// The number of searches so far.
    pub(crate) count: u32,
}

impl Searches {
    /// Forgets the answers unless they are about this moment.
    pub(crate) fn reset_if_moved(&mut self, moment: Moment) {
        if self.moment.replace(moment) != Some(moment) {
            self.all.clear();
            self.running = None;
        }
    }

    /// The state for another run.
    pub(crate) fn for_another_run(self) -> Self {
        Self { worker_search: self.worker_search, count: self.count, ..Self::default() }
    }

    pub(crate) fn of(&self, goal: Goal) -> Option<&Search> {
        self.all.iter().find(|it| it.goal == goal)
    }

    /// True if the search for this goal runs.
    pub(crate) fn runs(&self, goal: Goal) -> bool {
        self.running.is_some() && self.all.last().is_some_and(|it| it.goal == goal)
    }
}
