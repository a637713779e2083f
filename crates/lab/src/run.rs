//! `raft-lab run`: plays a run, and prints its summary.

mod clients;

use crate::arguments::Run;
use crate::input::Source;
use crate::judge::{Examined, examine};
use crate::{FAILED, Result, own, print};
use playback::internal::{Forecast, Health, Narrator, StateReport, fault_label, network_labels};
use playback::{Destination, Playback};
use report::{ClusterState, ServerState};
use scenario::internal::full_state;
use scenario::internal::typography::join;
use scenario::{Language, Played, described};
use sim::internal::story::WriteState;
use sim::internal::{ServerFault, SiteAct, past_departures};
use sim::{Act, ClientOperation, RequestStatus, Timeline, World};
use std::fmt::Display;
use std::process::ExitCode;

/// The number of pending requests that are explained, the oldest first.
const MAX_PENDING: usize = 5;
/// The number of writes whose history is told.
const MAX_WRITES: usize = 10;

pub(crate) fn run(args: &Run) -> Result<ExitCode> {
    let given = own::Server::load(args.server.as_deref())?;
    let language = args.language.value;
    let source = Source::of(&args.run)?;
    let examined = examine(&source, given.as_ref(), language)?;

    let state = full_state(&examined.played.world, language);
    if args.json {
        let json = serde_json::to_string_pretty(&state).map_err(|why| why.to_string())?;
        print(&format!("{json}\n"))?;
        for failed in &examined.failures {
            note!("{}", failed.sentence());
        }
    } else {
        print_text(&source, &examined, &state.cluster, language)?;
    }
    Ok(if examined.failures.is_empty() { ExitCode::SUCCESS } else { ExitCode::from(FAILED) })
}

/// Prints the summary for people, followed by the remarks and the failures.
fn print_text(
    source: &Source,
    examined: &Examined,
    state: &ClusterState,
    language: Language,
) -> Result<()> {
    let Examined { scenario, server, played, failures, remarks } = examined;
    let title = scenario.title.read(language);
    let title = if title.is_empty() { String::new() } else { format!("{title}\n\n") };

    // Only a finished run of the built-in Raft can be played ahead for a forecast.
    let (forecast, history) = if played.is_whole && server.is_none() {
        let playback = replay(source, played)?;
        let origin = playback.forecast_origin();
        let forecast = origin.and_then(|origin| Forecast::at(playback.timeline(), origin));
        (forecast, History::of(playback.timeline(), &played.world, language))
    } else {
        let history = own::with_server(server.as_ref(), scenario, |scenario| {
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
    print(&(title + &summary(state, &report, history, &played.world, language)))?;

    if server.is_some() {
        print(&row("tested", own::implementation_name(server.as_ref())))?;
    }
    if !sim::internal::console(&played.world).is_empty() {
        print(&row("console", "`raft-lab trace` shows the output"))?;
    }
    for remark in remarks {
        print(&format!("\n{remark}\n"))?;
    }
    for failed in failures {
        print(&format!("\n{}\n", failed.sentence()))?;
    }
    Ok(())
}

/// The run as the page has it at its end.
fn replay(source: &Source, played: &Played) -> Result<Playback> {
    let mut playback = Playback::open(source.open()?.run).playback;
    playback.end_comparison();
    playback.go(Destination::Time(played.world.now()));
    playback.arrive();
    Ok(playback)
}

/// The sentences that need the story of the run.
struct History {
    /// The writes whose end is not the one that their clients saw.
    writes: Vec<String>,
    violations: Vec<String>,
}

impl History {
    fn of(timeline: &Timeline, world: &World, language: Language) -> Self {
        let narrator = Narrator::of_run(timeline, language);
        let requests = world
            .ended_from(0)
            .filter(|request| matches!(request.wish, ClientOperation::Command(_)));
        let mut writes: Vec<_> =
            requests.filter_map(|request| narrator.story.write_of(request.id)).collect();
        writes.retain(|write| match write.state() {
            WriteState::Lost(_) | WriteState::Superseded(_) => true,
            WriteState::Committed => write.unanswered.is_some(),
            WriteState::Appended => false,
        });

        // The loss of an acknowledged write matters most, so it is never among the omitted ones.
        writes.sort_by_key(|write| write.acknowledged.is_none());
        let mut sentences: Vec<String> =
            writes.iter().take(MAX_WRITES).map(|write| narrator.write(write)).collect();
        if writes.len() > MAX_WRITES {
            sentences.push(scenario::say!(
                language,
                "fault-more",
                count = writes.len() - MAX_WRITES
            ));
        }

        let violations =
            world.broken().iter().map(|(record, violation)| narrator.violation(*record, violation));
        Self { writes: sentences, violations: violations.collect() }
    }
}

fn summary(
    state: &ClusterState,
    report: &StateReport,
    history: History,
    world: &World,
    language: Language,
) -> String {
    let mut text = row("time", format!("{} after {} records", world.now(), state.record));
    if let Some(list) = scenario::internal::modifications(world, language) {
        text += &row("modified Raft", list);
    }
    text += &row("state", join([&report.sentence, &report.second_line()]));
    for (label, acts) in &report.remedies {
        text += &row("remedy", format!("{label}: {}", scenario_lines(acts, world).join("; ")));
    }

    text += &row("leader", leaders(state, world));
    for (server, shown) in world.servers().iter().zip(&state.servers) {
        let id = server.node().id();
        let mut parts = vec![server_line(shown, world.members().contains(id))];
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

    text += &row("requests", clients::outcome_counts(world));
    let pending = world.pending().filter(|request| request.life == RequestStatus::Pending);
    for request in pending.take(MAX_PENDING) {
        let reason = report.pending(world, request, language);
        text += &row("pending", format!("{}: {reason}", described::asks(&request.wish)));
    }
    for sentence in history.writes {
        text += &row("write", sentence);
    }

    text += &row("commands", format!("{} acknowledged", world.commands_acknowledged()));
    text += &row("clients", clients::linearizability_text(world, language));
    text += &row("digest", &state.digest);
    for sentence in history.violations {
        text += &row("violation", sentence);
    }
    text
}

/// The width of the summary's first column.
const NAME_WIDTH: usize = 14;

/// A line of the summary.
fn row(name: &str, value: impl Display) -> String {
    format!("{name:<NAME_WIDTH$} {value}\n")
}

/// Actions as the lines of a scenario. Those on a whole site share one.
fn scenario_lines(acts: &[Act], world: &World) -> Vec<String> {
    let sites = world.settings().sites.among(world.all());
    let acts: Vec<&Act> = acts.iter().collect();
    let mut rest = &acts[..];
    let mut lines = Vec::new();
    while let Some(first) = rest.first() {
        let (line, count) = match SiteAct::fold(rest, &sites).filter(|fold| fold.is_whole) {
            Some(fold) => (fold.act.to_string(), fold.count),
            None => (scenario::written(first), 1),
        };
        lines.push(line);
        rest = &rest[count..];
    }
    lines
}

/// The leader of the latest term. After a forced recovery or an edit, each cluster can have its own.
fn leaders(state: &ClusterState, world: &World) -> String {
    let leaders = state.servers.iter().filter(|server| server.standing == "leader");
    let leaders: Vec<&str> = leaders.map(|server| server.id.as_str()).collect();
    if leaders.len() > 1 && past_departures(world).may_be_split() {
        return leaders.join(", ");
    }
    state.leader.clone().unwrap_or_else(|| "none".to_owned())
}

fn server_line(server: &ServerState, is_member: bool) -> String {
    let ServerState { standing, term, commit_index, log, .. } = server;
    let standing = if *standing == "learner" && !is_member { "not a member" } else { standing };
    let last = log.entries.last().map_or(log.compacted, |entry| entry.index);
    format!("{standing:<13} term {term:<4} committed {commit_index:<5} last index {last}")
}
