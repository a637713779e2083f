//! `find --exhaustive`: searches every order of events within bounds.

use super::finding::Finding;
use super::report;
use crate::arguments::find::Find;
use crate::exhaustive::{Summary, advance_until_stopped};
use crate::{FAILED, NO_VERDICT, Result, print};
use playback::messages::search as sentences;
use scenario::Language;
use sim::{Action, Script, SettingValue, Settings, Timeline, World, set};
use sim_search::{
    Answer, Bound, Bounds, Counterexample, ExhaustiveSearch, Failure, Goal, Obstacle, Plan, Report,
    SearchSpec, StopReason, small_cluster,
};
use std::process::ExitCode;

/// The number of states between two checks of the time limit.
const STATES_PER_SLICE: usize = 5_000;
const ENGLISH: Language = Language::ENGLISH;

pub(super) fn find(
    args: &Find,
    spec: &SearchSpec,
    script: Option<Script>,
    has_user_server: bool,
) -> Result<ExitCode> {
    if has_user_server {
        return Err(refusal(Obstacle::Program));
    }
    for bound in Bound::ALL {
        if args.bounds.iter().filter(|(named, _)| *named == bound).count() > 1 {
            return Err(format!("--bounds: expected {} once; remove one of them", bound.id()));
        }
    }

    let timeline = starting_timeline(args, spec.settings, script)?;
    let mut bounds = Bounds::default();
    for (bound, count) in &args.bounds {
        bounds = bounds.with(*bound, *count);
    }
    let plan = if args.bounds.is_empty() { Plan::Increasing } else { Plan::Within(bounds) };

    let goal = Goal::Violation(spec.property);
    let bytes = usize::from(args.memory) << 20;
    let mut search = ExhaustiveSearch::new(&timeline, goal, plan, bytes).map_err(refusal)?;
    let took = advance_until_stopped(|| search.advance(STATES_PER_SLICE).is_final(), args.seconds)?;

    let result = search.report();
    if let Answer::Found(run) = &result.answer
        && let Some(violation) = run.violation
        && let Some(last) = run.script.actions.last()
    {
        let found = Counterexample {
            script: run.script.clone(),
            failure: Failure::Violation(violation),
            at: last.at,
        };
        let finding = Finding::of(found, None, spec.property)?;
        if args.json {
            print(&report::json_line(&finding, took, ""))?;
        } else {
            note!("{}", report::progress_line(&finding, took));
            print(&report::scenario_text(&finding, ""))?;
        }
    }

    if args.json {
        print(&report::json(&Summary::of(result, took, timeline.world())))?;
    }
    note!("{}", answer_text(result, timeline.world()));
    Ok(match result.answer {
        Answer::Found(_) => ExitCode::from(FAILED),
        // A path that the simulator could not follow may still stand for a violation.
        Answer::NoneWithin(..) if result.stop_reason != Some(StopReason::Replay) => {
            ExitCode::SUCCESS
        }
        Answer::NoneWithin(..) | Answer::NotFinished => ExitCode::from(NO_VERDICT),
    })
}

/// The moment from which to search. As in the random search, `--off` applies from there on.
fn starting_timeline(args: &Find, settings: Settings, script: Option<Script>) -> Result<Timeline> {
    let off = settings.raft.off;
    let (script, at) = match (script, args.at) {
        (Some(script), Some(at)) => (script, at),
        (given, _) => {
            if given.as_ref().is_some_and(|script| !script.actions.is_empty()) {
                note!(
                    "The search uses only this run's settings and initial logs. Add --at to start after its actions."
                );
            }
            let settings = if given.is_some() {
                Settings { manual: true, ..settings }
            } else {
                small_cluster(off)
            };
            return Ok(Timeline::new(Script { settings, ..Script::default() }));
        }
    };

    let mut timeline = Timeline::new(script);
    if !timeline.seek_within(at, u64::MAX, sim_search::MAX_RECORDS as usize * 50) {
        return Err("--at: the run is too long up to there; choose an earlier moment".to_owned());
    }

    // The rules of `--off` are disabled from this moment on, so the run up to it stays the same.
    let added =
        off.iter().filter(|rule| args.off.iter().any(|id| rule.id().eq_ignore_ascii_case(id)));
    let already_off = timeline.world().settings().raft.off;
    let off = added.fold(already_off, raft::RuleSet::with);
    if let Some(action) = set::<Action>("rules off", SettingValue::Rules(off))
        && off != already_off
    {
        timeline.act(action).map_err(|_| refusal(Obstacle::TooLong))?;
    }
    Ok(timeline)
}

fn refusal(obstacle: Obstacle) -> String {
    let (sentence, has_random) = sentences::obstacle(obstacle, ENGLISH);
    if has_random {
        format!("{sentence} Remove --exhaustive to use the random search.")
    } else {
        sentence
    }
}

/// The answer with its bounds and assumptions.
fn answer_text(result: &Report, world: &World) -> String {
    let mut lines = Vec::new();
    let scope = sentences::scope(result, ENGLISH).unwrap_or_default();
    match result.answer {
        Answer::Found(_) => lines.push(scope),
        Answer::NoneWithin(..) => {
            lines.push(format!(
                "No violation in a cluster of {} within these bounds.",
                world.settings().servers
            ));
            lines.push(scope);
            lines.extend(sentences::also_finished(result, ENGLISH));
            lines.extend(playback::messages::table::server_assumptions(world, ENGLISH));
            lines.push(format!("Assumptions: {}", scenario::text!(ENGLISH, "search-assumes")));
            lines.extend(sentences::hints(world, ENGLISH));
        }
        Answer::NotFinished => {}
    }

    let fix = match result.stop_reason {
        Some(StopReason::Memory) => " Raise --memory to search further.",
        Some(_) => "",
        None => " Raise --seconds to search further.",
    };
    if let Some(unfinished) = sentences::unfinished_bounds(result, false, ENGLISH) {
        lines.push(unfinished + fix);
    }
    lines.join("\n")
}
