//! `raft-lab check`: scenarios as tests.

use crate::arguments::Check;
use crate::input::Source;
use crate::judge::{Checked, examine};
use crate::own::Server;
use crate::parallel::Workers;
use crate::{FAILED, Outcome, UNREADABLE, junit, own, processors, say};
use scenario::Language;
use std::collections::BTreeSet;
use std::process::ExitCode;
use std::time::Instant;

pub(crate) fn check(args: &Check) -> Outcome<ExitCode> {
    let sources = Source::all(&args.runs)?;
    let start = Instant::now();
    let report = |checked: &[Checked]| {
        let Some(file) = &args.junit else { return Ok(()) };
        std::fs::write(file, junit::report(checked, start.elapsed()))
            .map_err(|why| format!("{}: {why}", file.display()))
    };
    // A file that does not load must not leave the report of an earlier one in place.
    let server = Server::given(args.server.as_deref()).or_else(|why| {
        report(&sources.iter().map(|it| Checked::unreadable(it, why.clone())).collect::<Vec<_>>())?;
        Err(why)
    })?;
    let jobs = args.jobs.map_or_else(processors, usize::from).min(sources.len()).max(1);
    let checked = in_parallel(&sources, jobs, server.as_ref());
    for one in checked.iter().filter(|one| !one.is_good()) {
        match &one.result {
            Err(mistakes) => say(&format!("{mistakes}\n"))?,
            Ok(failures) => {
                for failed in failures {
                    say(&format!("{}: {}\n", one.name, failed.told()))?;
                }
            }
        }
    }
    remarks(checked.iter().filter(|one| !one.is_good()))?;
    report(&checked)?;
    let failed = checked.iter().filter(|one| !one.is_good()).count();
    let expectations: usize = checked.iter().map(|one| one.expectations).sum();
    let passed = checked.len() - failed;
    let undecided = match checked.iter().filter(|one| one.has_no_verdict()).count() {
        0 => String::new(),
        count => format!(" ({count} without a verdict)"),
    };
    say(&format!(
        "{passed} passed, {failed} failed{undecided}; {expectations} expectation{} in {:.1} s\n",
        if expectations == 1 { "" } else { "s" },
        start.elapsed().as_secs_f64()
    ))?;
    // After the result, so that whoever reads only that finds it first.
    let tested: BTreeSet<_> =
        checked.iter().map(|one| &one.tested).filter(|it| !it.is_empty()).collect();
    tested.into_iter().try_for_each(|it| say(&format!("tested: {it}\n")))?;
    remarks(checked.iter().filter(|one| one.is_good()))?;
    let is_unreadable = checked.iter().any(|one| one.result.is_err());
    Ok(match (failed, is_unreadable) {
        (0, _) => ExitCode::SUCCESS,
        (_, true) => ExitCode::from(UNREADABLE),
        (_, false) => ExitCode::from(FAILED),
    })
}

fn remarks<'a>(all: impl Iterator<Item = &'a Checked>) -> Outcome<()> {
    for one in all {
        for remark in &one.remarks {
            say(&format!("{}: {remark}\n", one.name))?;
        }
    }
    Ok(())
}

/// Checks all sources on so many threads. The results are in the order of the sources.
fn in_parallel(sources: &[Source], jobs: usize, server: Option<&Server>) -> Vec<Checked> {
    Workers::new(jobs, sources.len()).map(sources.len(), |it| checked(&sources[it], server))
}

fn checked(source: &Source, server: Option<&Server>) -> Checked {
    let start = Instant::now();
    match examine(source, server, Language::ENGLISH) {
        Err(why) => Checked::unreadable(source, why),
        Ok(examined) => Checked {
            name: source.name.clone(),
            result: Ok(examined.failures),
            expectations: examined.scenario.expects.len(),
            took: start.elapsed(),
            remarks: examined.remarks,
            tested: own::tested(examined.server.as_ref()),
        },
    }
}
