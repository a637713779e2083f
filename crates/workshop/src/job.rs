//! The work of a thread that can be ended: it reads the code, plays one run, or searches.

use crate::exercise::Exercise;
use crate::report::{Outcome, Report};
use crate::trial::{printed, to_the_end, trial, with_server};
use explore::{Mix, Phase, Search, Wanted};
use own::{OwnServer, Refused};
use scenario::Scenario;
use serde::{Deserialize, Serialize};
use sim::{Script, Span};

/// The task of one thread.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Job {
    pub(crate) exercise: String,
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
    /// Play it to its end without a verdict: the laboratory shows any moment of it.
    PlayAll(String),
    /// Play the runs of the exercise, then random clusters from this seed on.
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
const MOST_SHORTENING: u64 = 60_000;

impl Job {
    /// Carries out the work, as long as `tell` returns true.
    pub fn run(&self, tell: &mut dyn FnMut(News) -> bool) {
        let refused = |Refused { kind, line, says }| Some(Report::error(kind, says, line));
        if let Some(report) = self.result(tell).unwrap_or_else(refused) {
            tell(News::Done(Box::new(report)));
        }
    }

    fn result(&self, tell: &mut dyn FnMut(News) -> bool) -> Result<Option<Report>, Refused> {
        let server = OwnServer::load(&self.code)?;
        let prepared: Vec<Scenario> =
            Exercise::named(&self.exercise).into_iter().flat_map(Exercise::runs).collect();
        let play = |Scenario { script, end, .. }: &Scenario| {
            let must_commit = prepared.iter().any(|it| (&it.script, it.end) == (script, *end));
            // Each run has an engine of its own, as in the page: a file may have variables of its own.
            let fresh = OwnServer::load(&self.code).unwrap_or(server);
            trial(&self.code, &with_server(script, fresh), *end, must_commit)
        };
        Ok(match &self.work {
            Work::Read => Some(Report::default()),
            Work::Play(run) | Work::PlayAll(run) => Some(match scenario::parse(run) {
                Ok(run) if matches!(self.work, Work::Play(_)) => play(&run),
                Ok(run) => to_the_end(&with_server(&run.script, server), run.end),
                Err(why) => Report::error("error", why.to_string(), 0),
            }),
            Work::Search(seed) => {
                match prepared.iter().map(play).find(|it| it.outcome != Outcome::Holds) {
                    Some(report) => Some(report),
                    None => search(OwnServer::load_blind(&self.code)?, *seed, tell)
                        .map(|(run, lengths)| repeated(Report { lengths, ..play(&run) })),
                }
            }
        })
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

/// The first run that fails, shortened, and the number of acts in each run on the way there.
fn search(
    server: &'static OwnServer,
    seed: u32,
    tell: &mut dyn FnMut(News) -> bool,
) -> Option<(Scenario, Vec<u32>)> {
    let settings = with_server(&Script::default(), server).settings;
    let wanted = Wanted { settings, property: None, varies_settings: true, mix: Mix::default() };
    let (mut search, mut held) = (Search::new(wanted, u64::from(seed)), Vec::new());
    let mut progress = search.advance(1);
    while search.shortest().is_none() {
        if let Some((script, term)) =
            search.take_last().filter(|_| progress.phase == Phase::Searches)
        {
            let end = script.acts.last().map(|cue| cue.at).unwrap_or_default() + Span::ms(300);
            held.push((u8::try_from(term.0).unwrap_or(u8::MAX), printed(script, end)));
            if held.len() == BATCH && !tell(News::Held(core::mem::take(&mut held))) {
                return None;
            }
        }
        progress = search.advance(1);
    }
    let mut lengths = vec![search.shortest()?.script.acts.len() as u32];
    tell(News::Shortens(lengths[0]));
    let most = progress.records + MOST_SHORTENING;
    while progress.phase != Phase::Searches && progress.records < most {
        progress = search.advance(1);
        if let Phase::Shortens { acts } = progress.phase {
            lengths.push(acts as u32);
        }
    }
    let found = search.shortest()?;
    // A shortening that was given up or refused is not shown.
    let last = found.script.acts.len() as u32;
    lengths.retain(|acts| last < *acts);
    lengths.dedup();
    lengths.push(last);
    Some((Scenario { script: found.script.clone(), end: found.at, ..Scenario::default() }, lengths))
}
