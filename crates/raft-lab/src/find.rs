//! `raft-lab find`: searches for a short run that violates a property.

mod campaign;
mod exhaustive;
mod finding;
mod merge;
mod report;

use crate::arguments::find::Find;
use crate::input::Source;
use crate::{FAILED, NO_VERDICT, Result, blame, interrupt, print, processors, user_server};
use campaign::Campaign;
use finding::Finding;
use raft::{Rule, RuleSet};
use scenario::Language;
use sim::{Action, Property, Settings};
use sim_search::{FaultMix, SearchSpec};
use std::process::ExitCode;
use std::time::{Duration, Instant};

/// The number of searches of which `--all-rules` prints the median.
const SEARCHES_PER_RULE: u64 = 3;
/// The distance between their seeds.
const SEED_STRIDE: u64 = 1_000;

/// Runs the search that the arguments select. A finding makes the exit code a failure, except with `--all-rules`.
pub(crate) fn find(args: &Find) -> Result<ExitCode> {
    if !args.merge.is_empty() {
        warn_of_options_with_merge(args);
        return merge::merge(&args.merge);
    }

    let mut user_server = user_server::Server::load(args.server.as_deref())?;
    let mut script = None;
    if let Some(run) = &args.run {
        let source = Source::read_and_warn(run)?;
        let scenario = source.scenario()?;
        user_server = user_server::Server::for_scenario(&source, &scenario, user_server.as_ref())?;
        script = Some(scenario.script);
    }

    let has_edits = script
        .iter()
        .flat_map(|script| &script.actions)
        .any(|timed| matches!(timed.action, Action::Edit(_)));
    if has_edits && args.at.is_none() {
        note!(
            "warning: the search ignores the actions of the run, including its edits; --at TIME keeps them"
        );
    }

    if args.exhaustive {
        let spec = search_target(args, script.as_ref().map(|script| script.settings))?;
        return exhaustive::find(args, &spec, script, user_server.is_some());
    }

    // The session keeps the user's program loaded until the search ends.
    let session = match &user_server {
        Some(user_server) => Some(user_server.session()?),
        None => None,
    };
    if user_server.is_some()
        && let Some(script) = &mut script
        && !script.settings.start.is_empty()
    {
        note!(
            "warning: a user server starts with an empty log, so the search ignores the initial logs"
        );
        script.settings.start = sim::InitialLogs::default();
    }

    let mut spec = search_target(args, script.as_ref().map(|script| script.settings))?;
    check_initial_logs(&spec.settings)?;

    spec.settings.user_servers = session.as_ref().map(|session| session.program());
    if let Some(script) = &mut script {
        script.settings.user_servers = spec.settings.user_servers;
    }

    let campaign = Campaign {
        spec,
        // The scenario's actions count only with `--at`.
        continues_from: script.zip(args.at),
        time_limit: match args.records {
            Some(_) => Duration::MAX,
            None => Duration::from_secs(args.seconds),
        },
        records: args.records.unwrap_or(u64::MAX),
        seed: args.seed,
        shard: args.shard,
        jobs: args.jobs.map_or_else(processors, usize::from),
    };

    check_start(&campaign, user_server.is_some())?;

    if args.all_rules {
        return search_without_each_rule(&campaign);
    }
    interrupt::install()?;
    search(args, campaign, user_server.as_ref())
}

/// Warns of the options that seem to filter or format the merged runs, but apply only to a search.
fn warn_of_options_with_merge(args: &Find) {
    let options = [
        ("--property", args.property.is_some()),
        ("--server", args.server.is_some()),
        ("--faults", !args.faults.is_empty()),
        ("--json", args.json),
    ];
    for (option, is_given) in options {
        if is_given {
            note!("warning: --merge ignores {option}; pass it to the search of each shard");
        }
    }
}

/// Refuses a moment from which the search cannot continue.
fn check_start(campaign: &Campaign, has_user_server: bool) -> Result<()> {
    if campaign.search(0).is_some() {
        return Ok(());
    }

    if has_user_server
        && let Some((script, _)) = &campaign.continues_from
        && let Some(feature) = sim_user_server::unsupported(script)
    {
        return Err(format!(
            "--at: user servers do not support {feature}; choose an earlier moment"
        ));
    }
    let why =
        "the search cannot start there: a property was already violated, or the run is too long";
    Err(format!("--at: {why}; choose an earlier moment, or another --property"))
}

/// Refuses initial logs from which a violation would prove nothing.
fn check_initial_logs(settings: &sim::Settings) -> Result<()> {
    if let Some((logs, flaw)) = sim::table::impossible_start(settings) {
        let flaw = playback::messages::table::flaw(&logs, flaw, Language::ENGLISH);
        return Err(format!(
            "expected initial logs that can occur, since any violation may follow from these. {flaw}"
        ));
    }
    if sim::table::needs_unknown_logs(settings) {
        return Err(scenario::text!(Language::ENGLISH, "unsupported-unknown").to_owned());
    }
    Ok(())
}

/// Plays the prepared runs and then the campaign, and prints the shortest failure.
fn search(
    args: &Find,
    mut campaign: Campaign,
    server: Option<&user_server::Server>,
) -> Result<ExitCode> {
    let start = Instant::now();
    let code = server.map_or("", |server| &server.code);

    // Unless the options narrow the search, a user's server first takes the exercises' tests.
    let is_unrestricted = args.run.is_none() && args.faults.is_empty() && args.property.is_none();
    let mut shortest = None;
    if is_unrestricted && let Some(server) = server {
        shortest = Finding::of_exercise_tests(server)?;
    }

    let result = match &shortest {
        Some(finding) => {
            announce(args, finding, start.elapsed(), code)?;
            let shortest = Some(finding.found.clone());
            campaign::SearchResult { shortest, took: start.elapsed(), ..Default::default() }
        }
        None => {
            campaign.time_limit = campaign.time_limit.saturating_sub(start.elapsed());
            let result = campaign.run(|found| {
                let finding = Finding::of(found.clone(), server, campaign.spec.property)?;
                announce(args, &finding, start.elapsed(), code)?;
                shortest = Some(finding);
                Ok(())
            })?;
            campaign::SearchResult { took: start.elapsed(), ..result }
        }
    };

    if args.json {
        print(&report::json_summary(&result, campaign.jobs))?;
    } else if let Some(finding) = &shortest {
        print(&report::scenario_text(finding, code))?;
    }

    let is_too_long = shortest.as_ref().is_some_and(|finding| finding.is_too_long);
    if let Some(blame) = shortest.and_then(|finding| finding.blame) {
        note!("{}", blame::sentence(&blame, Language::ENGLISH));
    }
    if server.is_some() {
        note!("tested: {}", user_server::implementation_name(server));
    }
    note!("{}", report::statistics(&result, campaign.jobs, server.is_some()));
    if is_too_long {
        return Ok(ExitCode::from(NO_VERDICT));
    }
    Ok(if result.shortest.is_some() { ExitCode::from(FAILED) } else { ExitCode::SUCCESS })
}

/// Reports a finding while the search continues.
fn announce(args: &Find, finding: &Finding, elapsed: Duration, code: &str) -> Result<()> {
    if args.json {
        return print(&report::json_line(finding, elapsed, code));
    }
    note!("{}", report::progress_line(finding, elapsed));
    Ok(())
}

/// The subject of the search: these settings, or any settings.
fn search_target(args: &Find, given: Option<Settings>) -> Result<SearchSpec> {
    let mut settings = given.unwrap_or_default();
    // Only a run that is continued keeps its revision of the simulator.
    if args.at.is_none() {
        settings.revision = Settings::REVISION;
    }
    for id in &args.off {
        settings.raft.off = settings.raft.off.with(parse_rule(id)?);
    }

    let property = match &args.property {
        Some(id) => Some(parse_property(id)?),
        None => None,
    };

    let mut mix = FaultMix::default();
    for (fault, frequency) in &args.faults {
        mix = mix.with(*fault, *frequency);
    }
    Ok(SearchSpec { settings, property, varies_settings: given.is_none(), mix })
}

fn parse_rule(id: &str) -> Result<Rule> {
    let optional = Rule::ALL.iter().copied().filter(|rule| rule.can_be_off());
    if let Some(rule) = optional.clone().find(|rule| rule.id().eq_ignore_ascii_case(id)) {
        return Ok(rule);
    }

    let all: Vec<&str> = optional.map(Rule::id).collect();
    Err(format!("--off {id}: expected one of {}", all.join(", ")))
}

fn parse_property(id: &str) -> Result<Property> {
    let found =
        Property::ALL.iter().copied().find(|property| property.id().eq_ignore_ascii_case(id));
    found.ok_or_else(|| {
        let all: Vec<&str> = Property::ALL.iter().map(|property| property.id()).collect();
        format!("--property {id}: expected one of {}", all.join(", "))
    })
}

/// Disables each rule in turn, and prints how soon a failing run is found and how short it gets. Each search
/// has the whole time limit. The command line does not allow `--off` beside it.
fn search_without_each_rule(campaign: &Campaign) -> Result<ExitCode> {
    print(&report::table_head())?;
    for rule in Rule::ALL.iter().copied().filter(|rule| rule.can_be_off()) {
        let mut spec = campaign.spec;
        spec.settings.raft.off = RuleSet::NONE.with(rule);

        let mut results = Vec::new();
        for round in 0..SEARCHES_PER_RULE {
            let seed = campaign.seed.wrapping_add(round * SEED_STRIDE);
            // The findings are not announced one by one.
            results.push(Campaign { spec, seed, ..campaign.clone() }.run(|_| Ok(()))?);
        }
        print(&report::row(rule, &mut results))?;
    }
    Ok(ExitCode::SUCCESS)
}
