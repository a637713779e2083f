//! `compare --max-outage`: the check of a procedure in CI.

use playback::internal::failover::{
    Outcome, Series, Study, Trial, exact_time, grouped, skip_reason, step_phrase,
};
use scenario::Language;
use sim::Span;
use std::process::ExitCode;

/// The way in which a trial fails the check, the mildest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Failure {
    Skipped,
    TooLong(Span),
    Stuck,
}

impl Failure {
    fn of(trial: &Trial, limit: Span) -> Option<Self> {
        let length = trial.wait.length();
        match trial.outcome {
            Outcome::Resumed if length <= limit => None,
            Outcome::Resumed => Some(Self::TooLong(length)),
            Outcome::Stuck => Some(Self::Stuck),
            Outcome::Skipped(_) => Some(Self::Skipped),
        }
    }
}

/// Judges the trials of all variants, and reports the worst on standard error.
pub(super) fn check(study: &Study, limit: Span, home: &str) -> ExitCode {
    let mut failures = Vec::new();
    for series in study.variants() {
        for (position, trial) in series.trials.iter().enumerate() {
            if let Some(failure) = Failure::of(trial, limit) {
                failures.push((failure, series, position));
            }
        }
    }

    let all = grouped(study.variants().len() * study.options.seeds as usize);
    let worst = failures.iter().rev().max_by_key(|(failure, ..)| *failure);
    let Some(&(_, series, position)) = worst else {
        note!("--max-outage {limit}: {all} of {all} runs passed");
        warn_of_unjudged(study);
        return ExitCode::SUCCESS;
    };

    // Text output keeps no links, so the trial is played again.
    let trial = series.plan.play(position, true);
    let seed = series.plan.seed(position);
    let variant =
        if study.variants().len() > 1 { format!(" ({})", series.name) } else { String::new() };
    note!("--max-outage {limit}: {} of {all} runs failed", grouped(failures.len()));
    note!("the worst has seed {seed}{variant}: {}", describe(&trial, series));
    match trial.fragment() {
        Some(fragment) => note!("{home}#{fragment}"),
        None => note!("this run is too long for a link"),
    }
    ExitCode::FAILURE
}

/// Warns of the results that a passed check could hide.
fn warn_of_unjudged(study: &Study) {
    let mut trials = study.variants().iter().flat_map(|series| &series.trials);
    if trials.clone().any(|trial| trial.violation.is_some()) {
        note!(
            "warning: a property was violated, which --max-outage does not judge; raft-lab check does"
        );
    }
    if trials.any(|trial| !trial.without_effect.is_empty()) {
        note!("warning: some actions had no effect, so the procedure may not have run as written");
    }
}

fn describe(trial: &Trial, series: &Series) -> String {
    let language = Language::ENGLISH;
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
