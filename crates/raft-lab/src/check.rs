//! `raft-lab check`: scenarios as tests.

use crate::arguments::Check;
use crate::input::Source;
use crate::judge::{Checked, examine};
use crate::parallel::Workers;
use crate::user_server::Server;
use crate::{FAILED, NO_VERDICT, Result, UNREADABLE, junit, print, processors, user_server};
use output_files::{File, Replaces};
use scenario::Language;
use std::collections::BTreeSet;
use std::path::Path;
use std::process::ExitCode;
use std::time::Instant;

/// The error in the report until all scenarios are checked.
const UNFINISHED: &str = "no verdict: the check did not finish; see the output of raft-lab";

pub(crate) fn check(args: &Check) -> Result<ExitCode> {
    // However this command ends, the report of an earlier one must not remain.
    let start = Instant::now();
    let is_stream = args.junit.as_ref().is_some_and(|path| path.exists() && !path.is_file());
    if !is_stream {
        write_errors(args, &args.runs, UNFINISHED, start)?;
    }

    let sources = Source::all(&args.runs)?;
    let server = match Server::load(args.server.as_deref()) {
        Ok(server) => server,
        Err(why) => {
            let names =
                sources.iter().map(|it| it.as_ref().map_or_else(|it| &it.name, |it| &it.name));
            write_errors(args, names, &why, start)?;
            return Err(why);
        }
    };

    let jobs = args.jobs.map_or_else(processors, usize::from).min(sources.len()).max(1);
    let workers = Workers::new(jobs, sources.len())?;
    let checked = workers.map(sources.len(), |position| match &sources[position] {
        Ok(source) => check_source(source, server.as_ref()),
        Err(file) => Checked::unreadable(&file.name, file.why.clone()),
    });
    // This clears the line of progress.
    drop(workers);

    for case in checked.iter().filter(|case| !case.has_passed()) {
        match &case.result {
            Err(errors) => print(&format!("{errors}\n"))?,
            Ok(failures) => {
                for failed in failures {
                    print(&format!("{}: {}\n", case.name, failed.sentence()))?;
                }
            }
        }
    }

    print_warnings(checked.iter().filter(|case| !case.has_passed()))?;
    write_junit(args, &checked, start)?;
    print(&totals(&checked, start))?;

    // These lines follow the totals, so that a passing check starts with its result.
    let tested: BTreeSet<_> =
        checked.iter().map(|case| &case.tested).filter(|name| !name.is_empty()).collect();
    for implementation in tested {
        print(&format!("tested: {implementation}\n"))?;
    }
    print_warnings(checked.iter().filter(|case| case.has_passed()))?;

    if checked.iter().any(|case| case.result.is_err()) {
        Ok(ExitCode::from(UNREADABLE))
    } else if checked.iter().any(|case| case.has_reached_limit) {
        Ok(ExitCode::from(NO_VERDICT))
    } else if checked.iter().all(Checked::has_passed) {
        Ok(ExitCode::SUCCESS)
    } else {
        Ok(ExitCode::from(FAILED))
    }
}

/// Writes a report in which each of these scenarios has this error.
fn write_errors<'a>(
    args: &Check,
    names: impl IntoIterator<Item = &'a String>,
    why: &str,
    start: Instant,
) -> Result<()> {
    let cases = names.into_iter().map(|name| Checked::unreadable(name, why.to_owned()));
    write_junit(args, &cases.collect::<Vec<_>>(), start)
}

/// Writes the report that `--junit` asks for.
fn write_junit(args: &Check, checked: &[Checked], start: Instant) -> Result<()> {
    let Some(path) = &args.junit else { return Ok(()) };
    let report = File::new(path, junit::report(checked, start.elapsed()), Replaces::SameType);

    let mut inputs: Vec<&Path> = checked.iter().map(|case| Path::new(&case.name)).collect();
    inputs.extend(args.server.as_deref());
    output_files::write(&[report], &inputs)
}

/// The line with the numbers of passed and failed scenarios.
fn totals(checked: &[Checked], start: Instant) -> String {
    let passed = checked.iter().filter(|case| case.has_passed()).count();
    let failed = checked.len() - passed;
    let undecided = match checked.iter().filter(|case| case.has_no_verdict()).count() {
        0 => String::new(),
        count => format!(" ({count} without a verdict)"),
    };

    let count: usize = checked.iter().map(|case| case.expectations).sum();
    let noun = if count == 1 { "expectation" } else { "expectations" };
    let seconds = start.elapsed().as_secs_f64();
    format!("{passed} passed, {failed} failed{undecided}; {count} {noun} in {seconds:.1} s\n")
}

fn print_warnings<'a>(cases: impl Iterator<Item = &'a Checked>) -> Result<()> {
    for case in cases {
        for warning in &case.warnings {
            print(&format!("{}: {warning}\n", case.name))?;
        }
    }
    Ok(())
}

fn check_source(source: &Source, server: Option<&Server>) -> Checked {
    let start = Instant::now();
    match examine(source, server, Language::ENGLISH) {
        Err(why) => Checked::unreadable(&source.name, why),
        Ok(examined) => Checked {
            name: source.name.clone(),
            result: Ok(examined.failures),
            expectations: examined.scenario.expectations.len(),
            has_reached_limit: examined.played.limit.is_some(),
            took: start.elapsed(),
            warnings: examined.warnings,
            tested: user_server::implementation_name(examined.server.as_ref()),
        },
    }
}
