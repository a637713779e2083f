//! The output of a search.

use super::campaign::SearchResult;
use super::finding::Finding;
use raft::Rule;
use scenario::{Claim, Expectation, Language, SourceLine};
use serde::Serialize;
use sim::Run;
use sim_search::{Counterexample, Failure};
use sim_user_server::Session;
use std::collections::BTreeMap;
use std::time::Duration;

/// A found run, as one line of JSON.
#[derive(Debug, Serialize)]
struct Line<'a> {
    /// The rules that are off.
    off: Vec<&'static str>,
    /// The violated property; none if the servers never agree.
    property: Option<&'static str>,
    #[serde(rename = "acts")]
    actions: usize,
    /// The seconds until it was found.
    seconds: f64,
    scenario: &'a str,
    /// The property, or `agreement`, `no progress`, `exception` or `no verdict`.
    kind: &'static str,
    /// The blamed line of a user server, and the rule that it misses.
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    rule: Option<&'static str>,
}

/// The last line of JSON.
#[derive(Debug, Serialize)]
struct Summary {
    found: bool,
    worlds: u64,
    records: u64,
    jobs: usize,
    seconds: f64,
}

/// The run as a scenario. A violation becomes an `expect` line, and any other failure a comment. `code` is the
/// user's server, or empty for the built-in Raft.
pub(super) fn scenario_text(
    Finding { found, kind, explanation, .. }: &Finding,
    code: &str,
) -> String {
    let comment = match found.failure {
        Failure::Violation(_) => String::new(),
        Failure::Stuck => format!("# {kind}: {explanation}\n"),
    };

    let mut run = view::finder::as_scenario(found);
    if code.is_empty() {
        let annotated = view::found::with_notes(run, Language::ENGLISH);
        return scenario::print(&annotated) + &comment;
    }

    // A user's server reports no rules, so it gets no notes. A replay finds all that it violates.
    run.expectations = expected_violations(found, code);
    format!("{}{comment}\nprogram\n{code}", scenario::print(&run))
}

/// An expectation for each property that a user server violates in the run: `check` fails on any other.
fn expected_violations(found: &Counterexample, code: &str) -> Vec<Expectation> {
    let Failure::Violation(_) = found.failure else { return Vec::new() };
    let Ok(session) = Session::new(code) else { return Vec::new() };
    let script = session.script(&found.script);

    let mut run = Run::new(&script);
    let mut first_times = BTreeMap::new();
    while let Some(record) = run.step(&script, found.at) {
        for violation in &record.consequences.violations {
            first_times.entry(violation.property).or_insert(record.time);
        }
    }

    first_times
        .into_iter()
        .map(|(property, at)| Expectation {
            line: SourceLine(0),
            claim: Claim::Violates(at, property),
        })
        .collect()
}

fn property(found: &Counterexample) -> &'static str {
    found.failure.property().map_or("agreement", |property| property.id())
}

/// The line that announces a finding: `0.3 s  5 actions  leader-completeness: …`.
pub(super) fn progress_line(
    Finding { found, kind, explanation, .. }: &Finding,
    elapsed: Duration,
) -> String {
    format!(
        "{:.1} s  {} actions  {kind}: {explanation}",
        elapsed.as_secs_f64(),
        found.script.actions.len()
    )
}

pub(super) fn json_line(finding: &Finding, elapsed: Duration, code: &str) -> String {
    let Finding { found, kind, blame, .. } = finding;
    let off = found.script.settings.raft.off;
    let line = Line {
        off: Rule::ALL.iter().filter(|rule| off.contains(**rule)).map(|rule| rule.id()).collect(),
        property: found.failure.property().map(|property| property.id()),
        actions: found.script.actions.len(),
        seconds: elapsed.as_secs_f64(),
        scenario: &scenario_text(finding, code),
        kind,
        line: blame.as_ref().map(|blame| blame.line),
        rule: blame.as_ref().map(|blame| blame.suspect.difference.rule.id()),
    };
    json(&line)
}

pub(super) fn json_summary(result: &SearchResult, jobs: usize) -> String {
    json(&Summary {
        found: result.shortest.is_some(),
        worlds: result.worlds,
        records: result.records,
        jobs,
        seconds: result.took.as_secs_f64(),
    })
}

pub(super) fn json(value: &impl Serialize) -> String {
    // Texts and numbers can always be written as JSON.
    serde_json::to_string(value).unwrap_or_default() + "\n"
}

/// The last line of a search. The rules that never fired are listed only for the built-in Raft.
pub(super) fn statistics(result: &SearchResult, jobs: usize, has_user_server: bool) -> String {
    if result.worlds == 0 && result.shortest.is_some() {
        return "an exercise test did not pass, so no random clusters were played".to_owned();
    }

    let rate = u128::from(result.worlds) * 1_000 / result.took.as_millis().max(1);
    let clusters = format!("{} clusters, {rate} per second with --jobs {jobs}", result.worlds);
    if result.shortest.is_some() {
        return clusters;
    }
    if has_user_server {
        let seconds = result.took.as_secs();
        return format!("nothing found in {seconds} s: {clusters}; `--seconds 60` searches longer");
    }

    let missing: Vec<&str> = result.coverage.missing().map(Rule::id).collect();
    if missing.is_empty() {
        return format!("nothing found; {clusters}");
    }
    format!("nothing found; {clusters}; these rules never fired: {}", missing.join(", "))
}

pub(super) fn table_head() -> String {
    "| disabled rule | first failure after | violates | actions in the shortest run |\n| --- | --- | --- | --- |\n"
        .to_owned()
}

/// The medians of several searches. A search that found nothing counts as the longest.
pub(super) fn row(rule: Rule, results: &mut [SearchResult]) -> String {
    // Each column has its own median.
    let middle = results.len() / 2;
    results.sort_by_key(|result| result.first.unwrap_or(Duration::MAX));
    let first = results.get(middle).and_then(|result| result.first);
    results.sort_by_key(|result| {
        result.shortest.as_ref().map_or(usize::MAX, |found| found.script.actions.len())
    });
    let shortest = results.get(middle).and_then(|result| result.shortest.as_ref());

    let first = first.map_or("not found".to_owned(), |time| format!("{:.2} s", time.as_secs_f64()));
    let (violated, actions) = match shortest {
        Some(found) => (property(found), found.script.actions.len().to_string()),
        None => ("", String::new()),
    };
    format!("| `{}` | {first} | {violated} | {actions} |\n", rule.id())
}
