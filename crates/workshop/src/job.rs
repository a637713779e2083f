//! The work of a thread that can be ended: it reads the code, plays one run, or searches.

use crate::report::{Outcome, Report};
use crate::trial::{printed, report, to_the_end, trial};
use explore::internal::{is_at_limit, shrink};
use explore::{Mix, Phase, Search, Wanted};
use own::internal::{Mistake, Session, first_failure};
use scenario::Scenario;
use serde::{Deserialize, Serialize};
use sim::{Script, Span};

/// The task of one thread.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Job {
    pub(crate) code: String,
    /// The work.
    pub work: Work,
}

/// The kinds of work.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Work {
    /// Read the code, and say only if that fails.
    Read,
    /// Play this scenario.
    Play(String),
    /// Play it to its end without a verdict: the lab shows any moment of it.
    PlayAll(String),
    /// Play the prepared runs, then random clusters from this seed on.
    Search(u32),
}

/// A message of a thread.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum News {
    /// More clusters held: each with its number of elections, and as a scenario.
    Held(Vec<(u8, String)>),
    /// A cluster with so many faults failed, and is being shortened.
    Shortens(u32),
    /// The result. Nothing follows it.
    Done(Box<Report>),
}

/// The number of clusters in one message.
const BATCH: usize = 20;
/// The most records that are played to shorten a run: a few seconds in a browser.
const MAX_SHORTENING: u64 = 60_000;

impl Job {
    /// Carries out the work, as long as `notify` returns true.
    pub fn run(&self, notify: &mut dyn FnMut(News) -> bool) {
        let refused = |Mistake { error, correction, .. }| {
            Some(Report { correction, ..Report::error(error.kind, error.says, error.line) })
        };
        if let Some(report) = self.result(notify).unwrap_or_else(refused) {
            let keeps_vote = !matches!(report.outcome, Outcome::Error(..))
                && Session::new(&self.code).is_ok_and(|it| it.definition().keeps_vote());
            notify(News::Done(Box::new(Report { keeps_vote, ..report })));
        }
    }

    fn result(&self, notify: &mut dyn FnMut(News) -> bool) -> Result<Option<Report>, Mistake> {
        let code = &self.code;
        Ok(Some(match &self.work {
            Work::Read => Session::new(code).map(|_| Report::default())?,
            Work::Play(run) | Work::PlayAll(run) => match scenario::parse(run) {
                Ok(run) if matches!(self.work, Work::Play(_)) => trial(code, &run)?,
                Ok(run) => to_the_end(code, run)?,
                Err(why) => Report::error("error", why.to_string(), 0),
            },
            Work::Search(seed) => match first_failure(code)? {
                Some(it) => Report { lengths: it.lengths, ..report(&it.run, it.judgement) },
                None => {
                    let Some((run, lengths)) = search(&Session::new(code)?, *seed, notify) else {
                        return Ok(None);
                    };
                    repeated(Report { lengths, ..trial(code, &run)? })
                }
            },
        }))
    }
}

/// The report of a run that failed in the search, and must fail again.
fn repeated(report: Report) -> Report {
    if report.outcome == Outcome::Holds {
        Report::error("unsteady", String::new(), 0)
    } else {
        report
    }
}

/// The first run that fails, shortened, and the number of actions in each run on the way there.
fn search(
    session: &Session,
    seed: u32,
    notify: &mut dyn FnMut(News) -> bool,
) -> Option<(Scenario, Vec<u32>)> {
    let settings = session.script(&Script::default()).settings;
    let wanted = Wanted { settings, property: None, varies_settings: true, mix: Mix::default() };
    let mut search = Search::new(wanted, u64::from(seed));
    let mut held = Vec::new();
    let mut progress = search.advance(1);
    while search.shortest().is_none() {
        if let Some((script, term)) = search.take_last()
            && progress.phase == Phase::Searches
        {
            let end = script.acts.last().map(|timed| timed.at).unwrap_or_default() + Span::ms(300);
            held.push((u8::try_from(term.0).unwrap_or(u8::MAX), printed(script, end)));
            if held.len() == BATCH && !notify(News::Held(core::mem::take(&mut held))) {
                return None;
            }
        }
        progress = search.advance(1);
    }
    let found = search.shortest()?.clone();
    notify(News::Shortens(found.script.acts.len() as u32));
    let (found, lengths) = shrink(found, if is_at_limit(&search) { 0 } else { MAX_SHORTENING });
    Some((Scenario { script: found.script, end: found.at, ..Scenario::default() }, lengths))
}
