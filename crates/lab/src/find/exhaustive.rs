//! `find --exhaustive`: searches every order of events within bounds.

use super::finding::Finding;
use super::report;
use crate::arguments::Find;
use crate::{FAILED, Outcome, interrupt, say};
use explore::internal::{
    Answer, Bound, Bounds, Exhaustive, Goal, Obstacle, Plan, Report, small_cluster,
};
use explore::{Failure, Found, Wanted};
use scenario::Language;
use serde::Serialize;
use sim::internal::set;
use sim::{Act, Amount, Script, Settings, Timeline};
use std::collections::BTreeMap;
use std::process::ExitCode;
use std::time::{Duration, Instant};
use view::internal::exhaustive;

const ENGLISH: Language = Language::ENGLISH;
/// The number of states between two looks at the clock.
const SLICE: usize = 5_000;

/// The last line of JSON.
#[derive(Debug, Serialize)]
struct Summary {
    found: bool,
    /// `found`, `none` or `not finished`.
    answer: &'static str,
    /// The bounds to which the answer applies, and the states within them.
    bounds: Option<BTreeMap<&'static str, u8>>,
    states: Option<usize>,
    /// The bounds that were begun and have no answer.
    unfinished: Option<BTreeMap<&'static str, u8>>,
    assumptions: &'static str,
    seconds: f64,
}

pub(super) fn find(
    asked: &Find,
    wanted: &Wanted,
    script: Option<Script>,
    is_own: bool,
) -> Outcome<ExitCode> {
    if is_own {
        return Err(refusal(Obstacle::Program));
    }
    let repeats = |it: &Bound| 1 < asked.bounds.iter().filter(|(named, _)| named == it).count();
    if let Some(bound) = Bound::ALL.into_iter().find(repeats) {
        return Err(format!("--bounds: expected {} once; remove one of them", bound.id()));
    }
    let timeline = start(asked, wanted.settings, script)?;
    let bounds =
        asked.bounds.iter().fold(Bounds::default(), |all, (it, count)| all.with(*it, *count));
    let plan = if asked.bounds.is_empty() { Plan::Rising } else { Plan::Within(bounds) };
    let (goal, bytes) = (Goal::Violation(wanted.property), usize::from(asked.memory) << 20);
    let mut search = Exhaustive::new(&timeline, goal, plan, bytes).map_err(refusal)?;
    interrupt::hear()?;
    let (begin, length) = (Instant::now(), Duration::from_secs(asked.seconds));
    while !search.advance(SLICE).is_final() && begin.elapsed() < length && !interrupt::is_asked() {}
    let (result, took) = (search.report(), begin.elapsed());
    if let Answer::Found(it) = &result.answer
        && let (Some(violation), Some(last)) = (it.violation, it.witness.script.acts.last())
    {
        let found = Found {
            script: it.witness.script.clone(),
            failure: Failure::Broken(violation),
            at: last.at,
        };
        let finding = Finding::of(found, None, wanted.property)?;
        if !asked.json {
            note!("{}", report::news(&finding, took));
        }
        say(&if asked.json {
            report::line(&finding, took, "")
        } else {
            report::scenario(&finding, "")
        })?;
    }
    if asked.json {
        say(&report::json(&Summary::of(result, took)))?;
    }
    note!("{}", tally(result, timeline.world().settings()));
    Ok(if matches!(result.answer, Answer::Found(_)) {
        ExitCode::from(FAILED)
    } else {
        ExitCode::SUCCESS
    })
}

/// The moment from which to search. As in the random search, `--off` applies from there on.
fn start(asked: &Find, settings: Settings, script: Option<Script>) -> Outcome<Timeline> {
    let off = settings.raft.off;
    let (script, at) = match (script, asked.at) {
        (Some(script), Some(at)) => (script, at),
        (given, _) => {
            let settings =
                given.map_or_else(|| small_cluster(off), |_| Settings { manual: true, ..settings });
            return Ok(Timeline::new(Script { settings, ..Script::default() }));
        }
    };
    let added = off.iter().filter(|it| asked.off.iter().any(|id| it.id().eq_ignore_ascii_case(id)));
    let mut timeline = Timeline::new(script);
    if !timeline.seek_within(at, u64::MAX, explore::MOST_RECORDS as usize * 50) {
        return Err("--at: the run is too long up to there; choose an earlier moment".to_owned());
    }
    let now = timeline.world().settings().raft.off;
    let off = added.fold(now, raft::RuleSet::with);
    if let Some(act) = set::<Act>("rules off", Amount::Rules(off)).filter(|_| off != now) {
        timeline.act(act).map_err(|_| refusal(Obstacle::TooLong))?;
    }
    Ok(timeline)
}

fn refusal(obstacle: Obstacle) -> String {
    let (sentence, has_random) = exhaustive::obstacle(obstacle, ENGLISH);
    if has_random {
        format!("{sentence} Remove --exhaustive to use the random search.")
    } else {
        sentence
    }
}

/// The answer with its bounds and assumptions.
fn tally(result: &Report, settings: &Settings) -> String {
    let mut lines = Vec::new();
    let scope = exhaustive::scope(result, ENGLISH).unwrap_or_default();
    match result.answer {
        Answer::Found(_) => lines.push(scope),
        Answer::NoneWithin(..) => {
            lines.push(format!("No violation in a cluster of {} {scope}", settings.servers));
            lines.push(format!("Assumptions: {}", scenario::say!(ENGLISH, "search-assumes")));
            lines.extend(exhaustive::hints(settings, ENGLISH));
        }
        Answer::NotFinished => {}
    }
    let fix = match result.halt {
        Some(explore::internal::Halt::Memory) => " Raise --memory to search further.",
        Some(_) => "",
        None => " Raise --seconds to search further.",
    };
    lines.extend(exhaustive::rest(result, false, ENGLISH).map(|it| it + fix));
    lines.join("\n")
}

impl Summary {
    fn of(result: &Report, took: Duration) -> Self {
        let named =
            |bounds: Bounds| Bound::ALL.into_iter().map(|it| (it.id(), bounds[it])).collect();
        let (answer, within) = match result.answer {
            Answer::Found(_) => ("found", Some((result.bounds, result.states))),
            Answer::NoneWithin(bounds, states) => ("none", Some((bounds, states))),
            Answer::NotFinished => ("not finished", None),
        };
        Self {
            found: matches!(result.answer, Answer::Found(_)),
            answer,
            bounds: within.map(|it| named(it.0)),
            states: within.map(|it| it.1),
            unfinished: within.is_none_or(|it| it.0 != result.bounds).then(|| named(result.bounds)),
            assumptions: scenario::say!(ENGLISH, "search-assumes"),
            seconds: took.as_secs_f64(),
        }
    }
}
