//! `raft-lab run`: plays a run, and prints its summary.

mod clients;
mod leaderless;
mod requests;
mod text;
mod violations;

use crate::arguments::Run;
use crate::input::Source;
use crate::judge::{Examined, Failed, examine};
use crate::{FAILED, NO_VERDICT, Result, print, user_server};
use json_types::{ClusterState, ServerState};
use playback::messages::{Narrator, StateReport, fault_label, network_labels};
use playback::{Destination, Forecast, Health, Playback, removed_servers};
use scenario::typography::join;
use scenario::{Language, Played, described, text};
use sim::{PastDeparture, RequestStatus, Server, ServerFault, Timeline, World};
use std::process::ExitCode;
use text::{row, scenario_lines};
use violations::FirstViolation;

/// The number of pending requests that are explained, the oldest first.
const MAX_PENDING: usize = 5;

pub(crate) fn run(args: &Run) -> Result<ExitCode> {
    let given = user_server::Server::load(args.server.as_deref())?;
    let language = args.language.value;
    let source = Source::of(&args.run)?;
    let examined = examine(&source, given.as_ref(), language)?;

    let state = scenario::described::state(&examined.played.world, language);
    if args.json {
        let json = serde_json::to_string_pretty(&state).map_err(|error| error.to_string())?;
        print(&format!("{json}\n"))?;
        for note in &examined.warnings {
            note!("{note}");
        }
        for failed in &examined.failures {
            note!("{}", failed.sentence());
        }
    } else {
        print_text(&source, &examined, &state, language)?;
    }

    if examined.played.limit.is_some() {
        return Ok(ExitCode::from(NO_VERDICT));
    }
    Ok(if examined.failures.is_empty() { ExitCode::SUCCESS } else { ExitCode::from(FAILED) })
}

/// Prints the summary for people, followed by the warnings and the failures.
fn print_text(
    source: &Source,
    examined: &Examined,
    state: &ClusterState,
    language: Language,
) -> Result<()> {
    let Examined { scenario, server, played, failures, warnings } = examined;
    let title = scenario.title.read(language);
    let title = if title.is_empty() { String::new() } else { format!("{title}\n\n") };

    // Only a finished run of the built-in Raft can be played ahead for a forecast.
    let (forecast, history) = if played.limit.is_none() && server.is_none() {
        let playback = replay(source, played)?;
        let origin = playback.forecast_origin();
        let forecast = origin.and_then(|origin| Forecast::at(playback.timeline(), origin));
        (forecast, History::of(playback.timeline(), &played.world, language))
    } else {
        let history = user_server::with_server(server.as_ref(), scenario, |scenario| {
            let mut timeline = Timeline::new(scenario.script.clone());
            timeline.play_to_record(played.world.record().number);
            History::of(&timeline, &played.world, language)
        });
        (None, history?)
    };

    let health = Health::of(&played.world);
    let report = match forecast {
        Some(forecast) => forecast.report(&played.world, &health, language),
        None => StateReport::of_facts(&health, language),
    };
    print(&(title + &summary(state, &report, &history, &played.world, language)))?;

    if server.is_some() {
        print(&row("tested", user_server::implementation_name(server.as_ref())))?;
    }
    if !played.world.console().is_empty() {
        print(&row("console", "`raft-lab trace` shows the output"))?;
    }
    for mut paragraph in warnings.iter().cloned().chain(failures.iter().map(Failed::sentence)) {
        for violation in &history.violations {
            paragraph = violation.referred_to(&paragraph);
        }
        print(&format!("\n{paragraph}\n"))?;
    }
    Ok(())
}

/// The run as the page has it at its end.
fn replay(source: &Source, played: &Played) -> Result<Playback> {
    let mut playback = Playback::open(source.open()?.run).playback;
    playback.end_comparison();
    playback.seek(Destination::Time(played.world.now()));
    playback.finish_seek();
    Ok(playback)
}

/// The rows that need the story of the run.
struct History {
    leaderless: String,
    results: String,
    violations: Vec<FirstViolation>,
}

impl History {
    fn of(timeline: &Timeline, world: &World, language: Language) -> Self {
        let narrator = Narrator::of_run(timeline, language);
        Self {
            leaderless: leaderless::rows(timeline, world),
            results: requests::results(world, &narrator, language),
            violations: FirstViolation::all(world, &narrator, language),
        }
    }
}

fn summary(
    state: &ClusterState,
    report: &StateReport,
    history: &History,
    world: &World,
    language: Language,
) -> String {
    let mut text = row("time", format!("{} after {} records", world.now(), state.record));
    if let Some(list) = scenario::modifications(world, language) {
        text += &row("modified Raft", list);
    }
    for departure in world.past_departures().since_start() {
        if let PastDeparture::DisabledRule(rule) = departure
            && world.rule_count(rule).skipped == 0
            && world.settings().user_servers.is_none()
        {
            text += &row("no effect", text!(language, "rule-without-effect", rule = rule.id()));
        }
    }
    text += &row("state", join([&report.sentence, &report.second_line()]));
    for (label, actions) in &report.remedies {
        text += &row("remedy", format!("{label}: {}", scenario_lines(actions, world).join("; ")));
    }

    text += &row("leader", leaders(state, world));
    text += &history.leaderless;
    for (server, shown) in world.servers().iter().zip(&state.servers) {
        let id = server.node().id();
        let mut parts = vec![server_line(shown, server, world)];
        for fault in ServerFault::of(server) {
            parts.extend(fault_label(fault, language));
        }
        if let Some(site) = world.settings().sites.of(id) {
            parts.push(format!("site {site}"));
        }
        text += &row(&shown.id, parts.join(", "));
    }
    for label in network_labels(world, None, language) {
        text += &row("network", label);
    }

    text += &row("requests", requests::counts(world));
    let pending = world.pending().filter(|request| request.status == RequestStatus::Pending);
    for request in pending.take(MAX_PENDING) {
        let reason = report.pending(world, request, language);
        text += &row("pending", format!("{}: {reason}", described::operation(&request.operation)));
    }
    text += &history.results;

    if requests::has_clients(world) {
        text += &row("clients", clients::linearizability_text(world, &text, language));
    }
    text += &row("digest", &state.digest);
    for violation in &history.violations {
        text += &violation.row(&text);
    }
    text
}

/// The leaders of the latest term. After a forced recovery or an edit, each cluster can have its own.
fn leaders(state: &ClusterState, world: &World) -> String {
    let leaders = state.servers.iter().filter(|server| server.role == "leader");
    let latest = leaders.clone().map(|server| server.term).max();
    let is_split = world.past_departures().may_be_split();
    let current = leaders.filter(|server| is_split || Some(server.term) == latest);
    let names: Vec<&str> = current.map(|server| server.id.as_str()).collect();
    if names.len() > 1 {
        return names.join(", ");
    }
    state.leader.clone().unwrap_or_else(|| "none".to_owned())
}

/// A server's role, term and log. One that is down has no commit index.
fn server_line(server: &ServerState, simulated: &Server, world: &World) -> String {
    let ServerState { role: role_kind, term, commit_index, log, .. } = server;
    let state = playback::ServerState::of(world, simulated);
    let name = state.name(Language::ENGLISH).to_lowercase();
    let is_down = *role_kind == "down";
    let role = if is_down && name != *role_kind { format!("{name}, down") } else { name };

    let start = format!("{role:<13} term {term:<4}");
    let last = log.entries.last().map_or(log.compacted, |entry| entry.index);
    if is_down {
        let snapshot = if log.compacted > 0 { "a snapshot and " } else { "" };
        let count = last - log.compacted;
        let noun = if count == 1 { "entry" } else { "entries" };
        return format!("{start} {snapshot}{count} {noun} on disk");
    }

    // A server that has not learned of its removal keeps its role.
    let is_removed = removed_servers(world).contains(simulated.node().id());
    let note = if is_removed && role == *role_kind { ", removed" } else { "" };
    format!("{start} committed {commit_index:<5} last index {last}{note}")
}
