//! `raft-lab check`: scenarios as tests.

use crate::arguments::Check;
use crate::input::Source;
use crate::judge::{Checked, examine};
use crate::own::Server;
use crate::{FAILED, Outcome, UNREADABLE, junit, own, processors, say};
use scenario::Language;
use std::collections::BTreeSet;
use std::io::{IsTerminal, Write, stderr};
use std::process::ExitCode;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;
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
    let next = AtomicUsize::new(0);
    let done = Mutex::new(Vec::new());
    let is_watched = stderr().is_terminal();
    thread::scope(|scope| {
        for _ in 0..jobs {
            scope.spawn(|| {
                while let Some((place, source)) = {
                    let place = next.fetch_add(1, Ordering::Relaxed);
                    sources.get(place).map(|source| (place, source))
                } {
                    let one = checked(source, server);
                    let Ok(mut done) = done.lock() else { return };
                    done.push((place, one));
                    if is_watched {
                        // Progress that cannot be shown is no error.
                        let _ = write!(stderr(), "\r{}/{} ", done.len(), sources.len());
                    }
                }
            });
        }
    });
    if is_watched {
        let _ = write!(stderr(), "\r\x1b[K");
    }
    let mut done = done.into_inner().unwrap_or_default();
    done.sort_by_key(|(place, _)| *place);
    done.into_iter().map(|(_, one)| one).collect()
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
