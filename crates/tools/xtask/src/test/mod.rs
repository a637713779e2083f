//! `cargo xtask test`: the steps, and their results.
//!
//! Invariant: a step that fails does not keep a later one from running, unless that one needs it.

mod browser;
mod build;
mod count;
mod native;
mod plan;
mod planted;
mod request;
mod smoke;
mod step;
mod verdict;

pub(crate) use browser::sites;
pub(crate) use count::Counts;
pub(crate) use request::Request;
pub(crate) use step::Step;

use crate::page::{self, Profile};
use crate::reproducible::SecondBuild;
use crate::{Outcome, cycles, package, report, setup, site};
use anyhow::anyhow;
use plan::Plan;
use std::process::ExitCode;
use std::time::{Duration, Instant};
use verdict::Verdict;

/// The result of a step.
struct Report {
    step: Step,
    result: Outcome<Verdict>,
    counts: Counts,
    took: Duration,
}

/// Runs the checks, and says as the last line how many tests passed; fails if anything did.
pub(crate) fn test(request: Request) -> Outcome<ExitCode> {
    let plan = Plan::of(request)?;
    let mut reports: Vec<Report> = Vec::new();
    let mut second_build = None;
    let mut preparation = None;
    for &step in &plan.steps {
        report::heading(&format!("{}: {}", step.name(), step.about()));
        let failed = |needed| reports.iter().any(|r| r.step == needed && r.result.is_err());
        let start = Instant::now();
        if step == Step::Page && plan.steps.contains(&Step::Reproducible) {
            // Both builds use one processor for much of their time. What fails here is said at its turn.
            second_build = SecondBuild::begin().ok();
        }
        if step == Step::Native && plan.steps.contains(&Step::Smoke) {
            // Each of the two waits for downloads or a single compiler at times.
            preparation = Some(std::thread::spawn(smoke::prepare));
        }
        if step == Step::Clippy && plan.steps.contains(&Step::Page) {
            // The page's link-time optimization uses one processor for minutes.
            setup::wasm_target()?;
            preparation = Some(std::thread::spawn(|| page::compile(Profile::Release)));
        }
        if let Some(thread) = preparation.take_if(|_| matches!(step, Step::Smoke | Step::Page)) {
            // The step repeats what failed, and reports it.
            drop(thread.join());
        }

        let begun = second_build.take_if(|_| step == Step::Reproducible);
        let mut counts = Counts::default();
        let result = match step.needs().filter(|&needed| failed(needed)) {
            Some(needed) => Ok(Verdict::NotRun(format!("{} failed", needed.name()))),
            None => run(step, &plan, &mut counts, begun),
        };
        let result = match result {
            Ok(verdict) if plan.is_strict => strictly(verdict, &counts),
            Ok(_) | Err(_) => result,
        };
        let report = Report { step, result, counts, took: start.elapsed() };
        match &report.result {
            Err(why) => report::failure(why),
            Ok(_) => {
                report::note(&format!("{} in {}", report.verdict(), report::duration(report.took)))
            }
        }
        reports.push(report);
    }
    summary(&reports);
    for line in plan.omissions() {
        report::note(&format!("left out: {line}"));
    }
    let total = total(&reports);
    let not_run = reports.iter().filter(|it| matches!(it.result, Ok(Verdict::NotRun(_))));
    match not_run.map(|it| it.step.name()).collect::<Vec<_>>().join(", ").as_str() {
        "" => println!("\n{total}"),
        names => println!("\n{total} (not run: {names})"),
    }
    Ok(if total.failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn run(
    step: Step,
    plan: &Plan,
    counts: &mut Counts,
    second_build: Option<SecondBuild>,
) -> Outcome<Verdict> {
    match step {
        Step::Setup => setup::toolchains()?,
        Step::Format => build::format()?,
        Step::Cycles => cycles::check()?,
        Step::Native => native::native(plan, counts)?,
        Step::Lint => build::lint()?,
        Step::Clippy => build::clippy()?,
        Step::Smoke => smoke::run(counts)?,
        Step::Tools => setup::for_release()?,
        Step::ToolLints => build::clippy_of_tools()?,
        Step::Deny => return build::deny(),
        Step::NoStd => build::no_std()?,
        Step::Parity => native::parity(plan, counts)?,
        Step::Others => native::others(counts)?,
        Step::Peers => native::peers(counts)?,
        Step::Planted => planted::find(counts)?,
        Step::Page => build_page(plan)?,
        Step::Browser => browser::page(
            &plan.files,
            plan.profile(),
            plan.scale,
            plan.slow_browser_tests(),
            counts,
        )?,
        Step::Package => package::from_dist(plan.programs())?,
        Step::Reproducible => second_build.map_or_else(SecondBuild::begin, Ok)?.compare()?,
        Step::Published => browser::published(plan.slow_browser_tests(), counts)?,
        Step::Sites => browser::generators(counts)?,
        Step::Browsers => browser::other_browsers(counts)?,
    }
    Ok(Verdict::Passed)
}

/// Builds the site. That leaves a processor idle for minutes, which meanwhile compiles for the step `package`.
fn build_page(plan: &Plan) -> Outcome {
    // Two threads must not both install the target.
    setup::wasm_target()?;

    std::thread::scope(|scope| {
        if plan.steps.contains(&Step::Package) {
            // That step repeats the command, and reports any failure.
            scope.spawn(|| package::compile_modules(plan.programs()));
        }
        site::build(&site::Options::default())
    })
}

/// Fails a step that did not run, or in which a test lacked a program. Ignored tests do not count: another step or a
/// larger scale runs them.
fn strictly(verdict: Verdict, counts: &Counts) -> Outcome<Verdict> {
    match verdict {
        Verdict::NotRun(why) => Err(anyhow!("not run: {why:#}")),
        Verdict::Passed if counts.missing.is_empty() => Ok(verdict),
        Verdict::Passed => Err(anyhow!("skipped: {}", counts.missing.join("; "))),
    }
}

impl Report {
    fn verdict(&self) -> String {
        match &self.result {
            Ok(Verdict::Passed) if self.counts.is_empty() => "passed".into(),
            Ok(Verdict::Passed) if self.counts.ignored > 0 => {
                format!("{}; {} left out", self.counts, self.counts.ignored)
            }
            Ok(Verdict::Passed) => self.counts.to_string(),
            Ok(Verdict::NotRun(why)) => format!("not run: {why:#}"),
            Err(why) if self.counts.is_empty() => format!("FAILED: {why:#}"),
            Err(_) => format!("FAILED: {}", self.counts),
        }
    }
}

/// The table of the steps.
fn summary(reports: &[Report]) {
    report::heading("summary");
    for report in reports {
        let name = report.step.name();
        let took = report::duration(report.took);
        report::note(&format!("{name:<12} {took:>12}  {}", report.verdict()));
        for why in &report.counts.missing {
            report::note(&format!("{:<26} could not run: {why:#}", ""));
        }
    }
}

/// A step that fails without a test that failed (a warning of clippy, a test that does not compile)
/// counts as one that failed: the last line never says that nothing did when something has. A step that
/// could not run counts as one that was skipped.
fn total(reports: &[Report]) -> Counts {
    let mut total = Counts::default();
    for Report { result, counts, .. } in reports {
        total += counts.clone();
        total.skipped += u64::from(matches!(result, Ok(Verdict::NotRun(_))));
        if result.is_err() && counts.failed == 0 {
            total.failed += 1;
        }
    }
    total
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(step: Step, result: Outcome<Verdict>, passed: u64, failed: u64) -> Report {
        Report {
            step,
            result,
            counts: Counts { passed, failed, ..Counts::default() },
            took: Duration::ZERO,
        }
    }

    #[test]
    fn a_strict_run_fails_on_a_skipped_test_in_either_runner() {
        let passes = |read: fn(&mut Counts, &str), line| {
            let mut counts = Counts::default();
            read(&mut counts, line);
            strictly(Verdict::Passed, &counts).is_ok()
        };
        assert!(passes(Counts::read_cargo, "test result: ok. 3 passed; 0 failed; 1 ignored"));
        assert!(!passes(Counts::read_cargo, "SKIPPED: go is not installed"));
        assert!(passes(Counts::read_node, "✔ a # in a name (1ms)"));
        assert!(!passes(
            Counts::read_node,
            "﹣ it runs in WebKit (0.2ms) # WebKit is not installed"
        ));
        assert!(strictly(Verdict::NotRun("no release".into()), &Counts::default()).is_err());
    }

    #[test]
    fn the_summary_tells_tests_left_out_from_those_that_could_not_run() {
        let mut native = report(Step::Native, Ok(Verdict::Passed), 0, 0);
        native.counts.read_cargo("SKIPPED: go is not installed");
        native.counts.read_cargo("test result: ok. 4 passed; 0 failed; 7 ignored");
        assert_eq!(native.verdict(), "3 passed, 0 failed, 1 skipped; 7 left out");

        let mut browser = report(Step::Browser, Ok(Verdict::Passed), 0, 0);
        for line in ["﹣ a (1ms) # slow", "﹣ b (1ms) # no WebKit", "ℹ pass 3", "ℹ skipped 2"]
        {
            browser.counts.read_node(line);
        }
        assert_eq!(browser.verdict(), "3 passed, 0 failed, 1 skipped; 1 left out");
        assert_eq!(browser.counts.missing, ["no WebKit"]);
    }

    #[test]
    fn the_total_counts_the_tests_and_the_steps_that_failed_without_one() {
        let reports = [
            report(Step::Format, Err(anyhow!("not formatted")), 0, 0),
            report(Step::Native, Err(anyhow!("two tests failed")), 5, 2),
            report(Step::Browser, Ok(Verdict::Passed), 3, 0),
            report(Step::Deny, Ok(Verdict::NotRun("no cargo-deny".into())), 0, 0),
        ];
        assert_eq!(
            total(&reports),
            Counts { passed: 8, failed: 3, skipped: 1, ..Counts::default() }
        );
    }
}
