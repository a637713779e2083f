//! `raft-lab trace`: every record of a run, for people and for programs.

use crate::arguments::Trace;
use crate::input::Source;
use crate::records::{check_limit, seek_within_limit};
use crate::{Result, algorithm, print, shiviz, tla, user_server};
use json_types::{LogChange, RunRecord};
use playback::clock;
use playback::messages::Narrator;
use raft::{Log, NodeId};
use scenario::{Language, Scenario, described};
use serde::Serialize;
use sim::replay::step_run;
use sim::{Run, Timeline, World};
use sim_pseudocode::{LineId, Listing};
use std::collections::BTreeMap;
use std::process::ExitCode;
use view_player::tools::parse_line;

/// The first line of a trace in JSON.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Header {
    /// Always `raft-lab`.
    format: &'static str,
    /// The version of the description; see [`json_types::VERSION`].
    version: u32,
    /// `raft`, or `paxos` if leaders are elected as there.
    protocol: &'static str,
    title: String,
    servers: Vec<String>,
    seed: u64,
    /// The run as a scenario.
    scenario: String,
}

/// A record, with the console output and the exception of a user server.
#[derive(Debug, Serialize)]
struct Line<'a> {
    #[serde(flatten)]
    record: RunRecord,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    console: Vec<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    exception: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    handlers: Option<Vec<serde_json::Value>>,
}

pub(crate) fn trace(args: &Trace) -> Result<ExitCode> {
    let language = args.language.value;
    let line = args.line.as_deref().map(|name| parse_line(name, language));
    let line = line.transpose().map_err(|why| format!("--line: {why}"))?;

    let source = Source::read_and_warn(&args.run)?;
    let given = user_server::Server::load(args.server.as_deref())?;
    let scenario = source.scenario()?;
    let server = user_server::Server::for_scenario(&source, &scenario, given.as_ref())?;

    user_server::with_server(server.as_ref(), &scenario, |scenario| {
        if args.shiviz {
            print(&shiviz::log(scenario)?)
        } else if args.tla {
            print(&tla::behaviour(scenario)?)
        } else if args.story {
            print_story(scenario, language)
        } else if args.json {
            print_json(scenario, args, line)
        } else if args.algorithm {
            for_each_record(scenario, true, line, |world, listings, is_hit| {
                if is_hit { print(&algorithm::text(world, listings, language)) } else { Ok(()) }
            })
        } else {
            let (text, world) = scenario::trace_and_world(scenario);
            print(&text)?;
            check_limit(&world)
        }
    })??;
    Ok(ExitCode::SUCCESS)
}

/// Prints the rows that Why has at the end of the run, the oldest first.
fn print_story(scenario: &Scenario, language: Language) -> Result<()> {
    let mut timeline = Timeline::new(scenario.script.clone());
    let played = seek_within_limit(&mut timeline, scenario.end);

    let narrator = Narrator::of_run(&timeline, language);
    for row in narrator.rows(usize::MAX).iter().rev() {
        // A value may contain a line break.
        let sentence = narrator.sentence(row).replace(char::is_control, " ");
        print(&format!("{:>8}  {sentence}\n", clock::brief(row.event.time)))?;
    }

    if let Some(list) = scenario::modifications(timeline.world(), language) {
        note!("{}", scenario::text!(language, "non-standard", list = list));
    }
    if sim::table::impossible_start(&scenario.script.settings).is_some() {
        let start = sim_search::Unsupported::ImpossibleStart;
        note!("{}", playback::messages::table::unsupported(start, language));
    }
    if let Some(limit) = narrator.limit() {
        note!("{limit}");
    }
    played
}

fn print_json(scenario: &Scenario, args: &Trace, line: Option<LineId>) -> Result<()> {
    let language = args.language.value;
    let header = Header {
        format: "raft-lab",
        version: json_types::VERSION,
        protocol: if scenario.script.settings.raft.paxos { "paxos" } else { "raft" },
        title: scenario.title.read(language).to_owned(),
        servers: scenario.script.settings.all_servers().iter().map(|id| id.to_string()).collect(),
        seed: scenario.script.seed,
        scenario: scenario::print(scenario),
    };
    print(&json_line(&header)?)?;

    let mut logs: BTreeMap<NodeId, Log> = BTreeMap::new();
    for_each_record(scenario, args.algorithm, line, |world, listings, is_hit| {
        let log = log_change(world, &mut logs);
        if !is_hit {
            return Ok(());
        }

        let printed = world.printed_in(world.record().number);
        let line = Line {
            record: RunRecord { log, ..described::last_record(world, language) },
            console: printed.iter().map(|line| &*line.value).collect(),
            exception: world
                .record()
                .consequences
                .program_error
                .as_ref()
                .map(|fault| fault.message.as_str()),
            handlers: if args.algorithm {
                Some(listings.iter().map(algorithm::json).collect())
            } else {
                None
            },
        };
        print(&json_line(&line)?)
    })
}

/// Plays a scenario, and passes on each record, with its listings if they are wanted. The last argument of `visit` is
/// false if a `line` is given and does not run in that record.
fn for_each_record(
    scenario: &Scenario,
    wants_listings: bool,
    line: Option<LineId>,
    mut visit: impl FnMut(&World, &[Listing], bool) -> Result<()>,
) -> Result<()> {
    let Scenario { script, end, .. } = scenario;
    let mut run = Run::new(script);
    let mut has_hit = false;
    loop {
        let steps = if wants_listings {
            step_run(&mut run, script, *end)
        } else {
            run.step(script, *end).map(|_| Vec::new())
        };
        let Some(steps) = steps else { break };

        let listings = Listing::of_record(&steps);
        let is_hit = line.is_none_or(|line| listings.iter().any(|listing| listing.executes(line)));
        has_hit |= is_hit;
        visit(run.world(), &listings, is_hit)?;
        check_limit(run.world())?;
    }

    if let Some(line) = line
        && !has_hit
    {
        note!("the line {line} does not run up to {end}");
    }
    Ok(())
}

/// The last record's change to a server's log. `logs` holds each log as it was last printed, and is updated.
fn log_change(world: &World, logs: &mut BTreeMap<NodeId, Log>) -> Option<LogChange> {
    let server = world.server(world.record().consequences.server?)?;
    let previous = logs.entry(server.node().id()).or_default();

    let change = described::log_change(previous, server)?;
    previous.clone_from(server.node().log());
    Some(change)
}

fn json_line(value: &impl Serialize) -> Result<String> {
    let json = serde_json::to_string(value).map_err(|error| error.to_string())?;
    Ok(json + "\n")
}
