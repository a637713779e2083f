//! `compare --max-outage`: the check of a procedure in CI.

use playback::internal::failover::{
    Bracket, BracketKind, Failure, Outcome, Series, Study, Trial, exact_time, grouped, skip_reason,
    step_phrase,
};
use scenario::Language;
use sim::{Property, Span};
use std::process::ExitCode;

/// Judges the trials of all variants, and reports the worst on standard error.
pub(super) fn check(study: &Study, limit: Span, home: &str) -> ExitCode {
    let mut failures = Vec::new();
    for series in study.variants() {
        for (position, trial) in series.trials.iter().enumerate() {
            if let Some(failure) = Failure::all(trial, &series.plan, limit).pop() {
                failures.push((failure, series, position));
            }
        }
    }

    let all = grouped(study.variants().len() * study.options.seeds as usize);
    let worst = failures.iter().rev().max_by_key(|(failure, ..)| *failure);
    let Some(&(failure, series, position)) = worst else {
        note!("--max-outage {limit}: {all} of {all} runs passed");
        return ExitCode::SUCCESS;
    };

    let seed = series.plan.seed(position);
    let variant =
        if study.variants().len() > 1 { format!(" ({})", series.name) } else { String::new() };
    let reason = describe(failure, &series.trials[position], series);
    note!("--max-outage {limit}: {} of {all} runs failed", grouped(failures.len()));
    note!("the worst has seed {seed}{variant}: {reason}");
    match fragment(failure, series, position) {
        Some(fragment) => note!("{home}#{fragment}"),
        None => note!("this run is too long for a link"),
    }
    ExitCode::FAILURE
}

/// True if a trial fails by a write that is slow, but starts no outage.
fn is_slow_write(failure: Failure, trial: &Trial) -> bool {
    matches!(failure, Failure::TooLong(length) if length > trial.wait.length())
}

/// The link to the evidence. Text output keeps no links, so the trial is played again.
fn fragment(failure: Failure, series: &Series, position: usize) -> Option<String> {
    let trial = &series.trials[position];
    if is_slow_write(failure, trial) {
        let bracket = Bracket { kind: BracketKind::Write, period: trial.slowest_write };
        Some(format!("{};{}", series.plan.link_to_end(position)?, bracket.word()))
    } else if matches!(failure, Failure::Violated | Failure::NoEffect) {
        series.plan.link_to_end(position)
    } else {
        series.plan.play(position, true).fragment()
    }
}

fn describe(failure: Failure, trial: &Trial, series: &Series) -> String {
    let language = Language::ENGLISH;
    if failure == Failure::Violated
        && let Some((at, property)) = trial.violation
    {
        let property = Property::ALL[usize::from(property)].id();
        return format!("{property} is violated at {}", exact_time(at));
    }
    if failure == Failure::NoEffect
        && let Some((time, line)) = series.plan.lines_without_effect(trial).first()
    {
        return format!("“{line}” at {time} had no effect");
    }
    if is_slow_write(failure, trial) {
        let write = trial.slowest_write;
        let length = exact_time(write.length().0);
        return format!("the write at {} waits for {length}", exact_time(write.from));
    }

    let start = match trial.step {
        Some(step) => format!("after {}", step_phrase(&series.plan, step, language)),
        None => format!("from {} on, after no step", exact_time(trial.wait.from)),
    };
    match trial.outcome {
        Outcome::Resumed => {
            format!("writes wait for {} {start}", exact_time(trial.wait.length().0))
        }
        Outcome::Stuck => format!("writes do not resume {start}"),
        Outcome::Skipped(skip) => format!("skipped, because {}", skip_reason(skip, language)),
    }
}
