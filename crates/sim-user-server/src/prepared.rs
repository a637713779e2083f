//! The prepared runs with which every search for a bug begins: the tests of all exercises.

use crate::engine::script_error::ScriptError;
use crate::exercises::COURSE;
use crate::host::session::Session;
use crate::judge::verdict::{Judgement, Outcome, judge};
use scenario::Scenario;
use sim::{Script, Time, Violation};
use sim_search::{Counterexample, Failure, MAX_RECORDS};

/// The number of records spent on shortening a run. It is fixed, so that every machine gets the same result.
const SHRINK_BUDGET: u64 = 20_000;

/// A prepared run that a server does not pass.
#[derive(Debug, PartialEq, Eq)]
pub struct FailedRun {
    /// The run.
    pub run: Scenario,
    /// The findings.
    pub judgement: Judgement,
    /// The numbers of actions while it was shortened; empty if it was not.
    pub lengths: Vec<u32>,
}

/// The first prepared run that the code does not pass. A violation is shortened, unless its run is staged.
///
/// # Errors
/// The reason why the file cannot be loaded.
pub fn first_failure(code: &str) -> Result<Option<FailedRun>, ScriptError> {
    let staged: Vec<_> = COURSE.iter().flat_map(|task| task.staged).collect();
    let others = COURSE.iter().flat_map(|task| task.tests).filter(|test| !staged.contains(test));

    for text in staged.iter().copied().chain(others) {
        let Ok(run) = scenario::parse(text) else { continue };
        let judgement = judge(code, &run.script, run.end, MAX_RECORDS)?;
        if judgement.outcome == Outcome::Passed {
            continue;
        }

        if let Outcome::Violation(violation) = judgement.outcome
            && !staged.contains(&text)
        {
            let (time, _) = judgement.at;
            return shortened(code, &run.script, violation, time).map(Some);
        }
        return Ok(Some(FailedRun { run, judgement, lengths: Vec::new() }));
    }
    Ok(None)
}

/// Shortens a script in which the code violates a property at this time, and judges the result.
fn shortened(
    code: &str,
    script: &Script,
    violation: Violation,
    at: Time,
) -> Result<FailedRun, ScriptError> {
    let session = Session::new(code)?;
    let found = Counterexample {
        script: session.script(script),
        failure: Failure::Violation(violation),
        at,
    };
    let (Counterexample { mut script, at: end, .. }, lengths) =
        sim_search::shrink(found, SHRINK_BUDGET);

    // The session ends with this function, so the script must not refer to it.
    script.settings.user_servers = None;
    let judgement = judge(code, &script, end, MAX_RECORDS)?;
    Ok(FailedRun { run: Scenario { script, end, ..Scenario::default() }, judgement, lengths })
}
