//! `compare --max-outage`: the check of a procedure in CI.

use crate::NO_VERDICT;
use crate::parallel::Workers;
use playback::failover::{Bracket, BracketKind, Check, Failure, Outcome, Series, Study, Trial};
use playback::messages::failover::{Validity, exact_time, grouped, skip_reason, step_phrase};
use scenario::Language;
use sim::{Duration, Property};
use std::process::ExitCode;

/// The failures of each trial, variant after variant.
pub(super) fn failures(study: &Study, check: &Check<'_>, workers: &Workers) -> Vec<Vec<Failure>> {
    let mut all = Vec::new();
    for Series { plan, trials, .. } in study.variants() {
        all.extend(
            workers.map(trials.len(), |position| check.failures(plan, position, &trials[position])),
        );
    }
    all
}

/// Reports the worst of those trials on standard error.
pub(super) fn report(
    study: &Study,
    trials: &[Vec<Failure>],
    limit: Duration,
    home: &str,
) -> ExitCode {
    let validity = Validity::of(study);
    if !validity.has_verdict() {
        note!("--max-outage {limit}: no verdict{}", caveat(validity));
        return ExitCode::from(NO_VERDICT);
    }

    let mut failures = Vec::new();
    for (series, trials) in study.variants().iter().zip(trials.chunks(study.options.seeds as usize))
    {
        for (position, of_trial) in trials.iter().enumerate() {
            failures.extend(of_trial.last().map(|failure| (failure, series, position)));
        }
    }

    let all = grouped(trials.len());
    let worst = failures.iter().rev().max_by_key(|(failure, ..)| *failure);
    let Some(&(failure, series, position)) = worst else {
        note!("--max-outage {limit}: {all} of {all} runs passed{}", caveat(validity));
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

/// The end of the sentence that gives or withholds a verdict.
const fn caveat(validity: Validity) -> &'static str {
    match validity {
        Validity::Whole => "",
        Validity::ActiveRegions => ", for active regions",
        Validity::KeptMembers => {
            ", if Autopilot removes no server that is down: set its min_quorum to the number of servers"
        }
        Validity::NoAutopilot => {
            ", because this system promotes a new server only through Autopilot, which the run lacks; \
             write raft autopilot on"
        }
        Validity::NoMemberChecks => {
            ", because etcd checks each membership change, and the run does not; \
             write profile etcd-3.6 in place of its settings"
        }
        Validity::ForeignChange => {
            ", because etcd has no joint change and no demotion; write one add or remove for each step"
        }
        Validity::RandomLoss => {
            ", because a real cluster holds far more elections under random loss; \
             check the procedure without the loss, or with a cut link in its place"
        }
    }
}

/// True if a trial fails by a write that is slow, but starts no outage.
fn is_slow_write(failure: &Failure, trial: &Trial) -> bool {
    matches!(failure, Failure::TooLong(length) if *length > trial.wait.length())
}

/// The link to the evidence. Text output keeps no links, so the trial is played again.
fn fragment(failure: &Failure, series: &Series, position: usize) -> Option<String> {
    let trial = &series.trials[position];
    if is_slow_write(failure, trial) {
        let bracket = Bracket { kind: BracketKind::Write, period: trial.slowest_write };
        Some(format!("{};{}", series.plan.link_to_end(position)?, bracket.word()))
    } else {
        match failure {
            Failure::Unmet { at, .. } => Check::link_to_expectation(&series.plan, position, *at),
            Failure::NoEffect(..)
            | Failure::NeverCaughtUp(_)
            | Failure::RejectedByDisk
            | Failure::Violated => series.plan.link_to_end(position),
            Failure::Skipped | Failure::TooLong(_) | Failure::Stuck => {
                series.plan.play(position, true).fragment()
            }
        }
    }
}

fn describe(failure: &Failure, trial: &Trial, series: &Series) -> String {
    match failure {
        Failure::Violated => {
            let (at, property) = trial.violation.expect("the violation by which it fails");
            let property = Property::ALL[usize::from(property)].id();
            format!("{property} is violated at {}", exact_time(at))
        }
        Failure::NoEffect(time, line) => format!("“{line}” at {time} had no effect"),
        Failure::Unmet { expected, found, .. } => format!("expected {expected}, found {found}"),
        Failure::NeverCaughtUp(id) => format!("{id} never catches up"),
        Failure::RejectedByDisk => {
            "the leader's disk is full or stalled, and only its followers store the writes"
                .to_owned()
        }
        Failure::Skipped | Failure::TooLong(_) | Failure::Stuck => {
            describe_wait(failure, trial, series)
        }
    }
}

fn describe_wait(failure: &Failure, trial: &Trial, series: &Series) -> String {
    let language = Language::ENGLISH;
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
