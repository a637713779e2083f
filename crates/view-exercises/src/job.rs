//! The job of a worker, which the page can terminate: it parses the code, plays one run, or searches.

use crate::report::{Outcome, Report};
use crate::trial::{play_to_end, printed, report, trial};
use scenario::Scenario;
use serde::{Deserialize, Serialize};
use sim::{Duration, Script};
use sim_search::{FaultMix, Phase, Search, SearchSpec, is_at_limit, shrink};
use sim_user_server::{ScriptError, Session, first_failure};

/// The task of one worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Job {
    pub(crate) code: String,
    /// The work.
    pub work: Work,
}

/// The kinds of work.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Work {
    /// Parse the code, and report any error.
    Read,
    /// Play this scenario.
    Play(String),
    /// Play it to its end without a verdict: the lab shows any moment of it.
    PlayAll(String),
    /// Play the prepared runs, then random clusters from this seed on.
    Search(u32),
}

/// A message from a worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum WorkerMsg {
    /// More clusters passed: each with its number of elections, and its run as a scenario.
    Passed(Vec<(u8, String)>),
    /// A cluster with this many faults failed, and its run is being shrunk.
    Shrinking(u32),
    /// The result. Nothing follows it.
    Done(Box<Report>),
}

/// The number of clusters in one message.
const BATCH: usize = 20;
/// The time for which the run of a cluster that has passed continues after its last action.
const AFTER_LAST_ACTION: Duration = Duration::ms(300);
/// The maximum number of records for shrinking a run: a few seconds in a browser.
const MAX_SHRINK_RECORDS: u64 = 60_000;

impl Job {
    /// Carries out the work, as long as `notify` returns true.
    pub fn run(&self, notify: &mut dyn FnMut(WorkerMsg) -> bool) {
        let report = match self.result(notify) {
            Ok(Some(report)) => report,
            Ok(None) => return,
            Err(ScriptError { error, correction, .. }) => {
                Report { correction, ..Report::error(error.kind, error.message, error.line) }
            }
        };

        let keeps_vote = !matches!(report.outcome, Outcome::Error(..))
            && Session::new(&self.code).is_ok_and(|session| session.definition().keeps_vote());
        notify(WorkerMsg::Done(Box::new(Report { keeps_vote, ..report })));
    }

    /// The report; none if `notify` has cancelled the search.
    fn result(
        &self,
        notify: &mut dyn FnMut(WorkerMsg) -> bool,
    ) -> Result<Option<Report>, ScriptError> {
        match &self.work {
            Work::Read => {
                Session::new(&self.code)?;
                Ok(Some(Report::default()))
            }
            Work::Play(text) | Work::PlayAll(text) => self.play(text).map(Some),
            Work::Search(seed) => self.find_failure(*seed, notify),
        }
    }

    /// Plays the scenario with this text.
    fn play(&self, text: &str) -> Result<Report, ScriptError> {
        match scenario::parse(text) {
            Ok(run) if matches!(self.work, Work::Play(_)) => trial(&self.code, &run),
            Ok(run) => play_to_end(&self.code, run),
            Err(error) => Ok(Report::error("error", error.to_string(), 0)),
        }
    }

    /// The first failure in the prepared runs, or else in random ones; none if `notify` has cancelled the search.
    fn find_failure(
        &self,
        seed: u32,
        notify: &mut dyn FnMut(WorkerMsg) -> bool,
    ) -> Result<Option<Report>, ScriptError> {
        if let Some(failure) = first_failure(&self.code)? {
            let report = report(&failure.run, failure.judgement);
            return Ok(Some(Report { lengths: failure.lengths, ..report }));
        }

        let session = Session::new(&self.code)?;
        let Some((run, lengths)) = search(&session, seed, notify) else { return Ok(None) };

        // The run has failed in the search. If it passes now, the code is not deterministic.
        let report = trial(&self.code, &run)?;
        if report.outcome == Outcome::Passed {
            return Ok(Some(Report::error("unsteady", String::new(), 0)));
        }
        Ok(Some(Report { lengths, ..report }))
    }
}

/// The first failing run, shrunk, and the number of actions after each step of shrinking. The clusters that pass
/// go to `notify` in batches. Returns none if `notify` cancels the search.
fn search(
    session: &Session,
    seed: u32,
    notify: &mut dyn FnMut(WorkerMsg) -> bool,
) -> Option<(Scenario, Vec<u32>)> {
    let settings = session.script(&Script::default()).settings;
    let spec =
        SearchSpec { settings, property: None, varies_settings: true, mix: FaultMix::default() };
    let mut search = Search::new(spec, u64::from(seed));

    let mut passed = Vec::new();
    let mut progress = search.advance(1);
    while search.shortest().is_none() {
        if let Some((script, term)) = search.take_last()
            && progress.phase == Phase::Searching
        {
            let end =
                script.actions.last().map(|timed| timed.at).unwrap_or_default() + AFTER_LAST_ACTION;
            // Each election has a term of its own.
            let elections = u8::try_from(term.0).unwrap_or(u8::MAX);
            passed.push((elections, printed(script, end)));
        }

        if passed.len() == BATCH {
            let goes_on = notify(WorkerMsg::Passed(core::mem::take(&mut passed)));
            if !goes_on {
                return None;
            }
        }
        progress = search.advance(1);
    }

    let found = search.shortest()?.clone();
    notify(WorkerMsg::Shrinking(found.script.actions.len() as u32));

    // A run that has reached a limit of time or memory is too slow to repeat.
    let max_records = if is_at_limit(&search) { 0 } else { MAX_SHRINK_RECORDS };
    let (found, lengths) = shrink(found, max_records);
    Some((Scenario { script: found.script, end: found.at, ..Scenario::default() }, lengths))
}
