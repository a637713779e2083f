//! The report of `raft-lab show --json`.

use crate::Result;
use log_reader::diagnosis::{CauseKind, OutageCause, ServerRow, findings, symptoms};
use log_reader::{OutageStart, Quote, Status, Trace, diagnosis};
use playback::OpenLog;
use playback::messages::{
    Diagnosis, Nouns, PROPERTIES, file_notes, guesses, lesson, named, sentence, skipped_id,
    violation, warnings,
};
use scenario::Language;
use serde::Serialize;
use sim::Time;
use std::collections::BTreeSet;

#[derive(Debug, Serialize)]
struct Report<'a> {
    servers: Vec<&'a str>,
    lines: usize,
    read: usize,
    #[serde(rename = "broken")]
    violations: Vec<ViolationJson<'a>>,
    clusters: Vec<Cluster<'a>>,
    skipped: Vec<Skipped>,
    /// The sentences about skipped files and guesses.
    notes: Vec<String>,
    /// The patterns that were guessed, if a cluster is.
    guessed_patterns: Vec<String>,
}

#[derive(Debug, Serialize)]
struct Skipped {
    file: String,
    reason: &'static str,
}

#[derive(Debug, Serialize)]
struct Cluster<'a> {
    /// The name of its group, test or run.
    name: Option<&'a str>,
    /// True if its events were guessed from free-form text.
    guessed: bool,
    diagnosis: Summary<'a>,
    servers: Vec<&'a str>,
    leaders: Vec<Leader<'a>>,
    #[serde(rename = "broken")]
    violations: Vec<ViolationJson<'a>>,
    warnings: Vec<ViolationJson<'a>>,
    /// The properties that the log says enough about, and the others.
    #[serde(rename = "judged")]
    checked_properties: Vec<&'static str>,
    #[serde(rename = "unjudged")]
    unchecked_properties: Vec<&'static str>,
    notes: Vec<String>,
}

#[derive(Debug, Serialize)]
struct Summary<'a> {
    /// `leader`, `no-leader` or `unknown`.
    state: &'static str,
    leader: Option<Leader<'a>>,
    sentence: String,
    missing: Option<String>,
    outages: Vec<Outage<'a>>,
    symptoms: Vec<Finding<'a>>,
    causes: Vec<Cause<'a>>,
    servers: Vec<Server<'a>>,
}

#[derive(Debug, Serialize)]
struct Cause<'a> {
    rank: u8,
    /// The event of a finding, `no-majority`, or `unreachable` with several peers.
    event: &'static str,
    server: Option<&'a str>,
    peers: Vec<&'a str>,
    /// The number of voters, for `no-majority`.
    voters: Option<usize>,
    sentence: String,
    line: Line<'a>,
}

#[derive(Debug, Serialize)]
struct Server<'a> {
    name: &'a str,
    aliases: Vec<&'a str>,
    role: Option<&'static str>,
    term: Option<u64>,
    last: Option<Line<'a>>,
    gone: bool,
    unreachable_from: Vec<&'a str>,
}

#[derive(Debug, Serialize)]
struct Outage<'a> {
    start: Line<'a>,
    end: Option<Line<'a>>,
    /// The line from which most followers could not reach the old leader, if that was before the start.
    lost_contact: Option<Line<'a>>,
    /// True if the previous leader kept acting as one.
    partial: bool,
    /// True if the period may have had a leader whom no line names.
    uncertain: bool,
    elections: u32,
    opening: Trigger<'a>,
    findings: Vec<Finding<'a>>,
    /// The name of the lesson; empty without one.
    lesson: &'static str,
}

/// The event that shows that a leaderless period has begun.
#[derive(Debug, Serialize)]
struct Trigger<'a> {
    event: &'static str,
    server: Option<&'a str>,
    line: Line<'a>,
}

#[derive(Debug, Serialize)]
struct Finding<'a> {
    event: &'static str,
    error: Option<&'static str>,
    exit: Option<&'static str>,
    server: Option<&'a str>,
    peer: Option<&'a str>,
    leader: Option<&'a str>,
    count: u32,
    sentence: String,
    line: Line<'a>,
    last: Line<'a>,
}

#[derive(Debug, Serialize)]
struct Leader<'a> {
    term: Option<u64>,
    server: &'a str,
    /// The time in milliseconds since the log began.
    time: f64,
    timestamp: Option<&'a str>,
}

/// A violation or a warning.
#[derive(Clone, Debug, Serialize)]
struct ViolationJson<'a> {
    /// The name: `election-safety`.
    property: &'static str,
    sentence: String,
    /// The lines that show it, the last of which contradicts the others.
    lines: Vec<Line<'a>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    assumes: Vec<&'static str>,
}

#[derive(Clone, Debug, Serialize)]
struct Line<'a> {
    /// The name of the file, where several were given.
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<&'a str>,
    /// The number, from 1.
    line: u32,
    /// The time in milliseconds since the log began.
    time: f64,
    /// The timestamp as it is written.
    timestamp: Option<&'a str>,
    text: &'a str,
}

/// The most characters of a line that are quoted.
const MAX_QUOTED: usize = 8_192;

pub(super) fn report(log: &OpenLog, language: Language) -> Result<String> {
    let clusters: Vec<Cluster<'_>> =
        log.clusters.iter().map(|trace| cluster(trace, language)).collect();
    let mut seen = BTreeSet::new();
    let servers = clusters.iter().flat_map(|cluster| cluster.servers.iter().copied());

    let skipped = log
        .trace
        .skipped_files()
        .into_iter()
        .map(|note| Skipped { file: note.path, reason: skipped_id(note.reason) });

    let is_guessed = clusters.iter().any(|cluster| cluster.guessed);
    let patterns = if is_guessed { log.trace.guessed_patterns() } else { &[] };

    let report = Report {
        guessed_patterns: patterns.iter().map(ToString::to_string).collect(),
        servers: servers.filter(|name| seen.insert(*name)).collect(),
        lines: log.trace.counts().lines,
        read: log.trace.counts().read,
        violations: clusters
            .iter()
            .flat_map(|cluster| cluster.violations.iter().cloned())
            .collect(),
        clusters,
        skipped: skipped.collect(),
        notes: file_notes(&log.trace, usize::MAX, language),
    };
    Ok(serde_json::to_string(&report).map_err(|error| error.to_string())? + "\n")
}

fn line(trace: &Trace, Quote { line, time }: Quote) -> Line<'_> {
    let (file, number) = trace.origin(line);
    let time = scenario::described::ms(time);
    let timestamp = trace.timestamp(line);
    let text = trace.line(line);
    let text = text.char_indices().nth(MAX_QUOTED).map_or(text, |(end, _)| &text[..end]);
    Line { file, line: number, time, timestamp, text }
}

fn line_of(trace: &Trace, record: u64) -> Line<'_> {
    let moment =
        trace.state_at_record(record).map(|moment| Quote { line: moment.line, time: moment.time });
    line(trace, moment.unwrap_or(Quote { line: 0, time: Time::ZERO }))
}

fn leader<'a>(trace: &'a Trace, leadership: &'a log_reader::Leadership) -> Leader<'a> {
    let Line { time, timestamp, .. } = line_of(trace, leadership.record);
    Leader { term: leadership.term.map(|term| term.0), server: &leadership.server, time, timestamp }
}

fn cluster(trace: &Trace, language: Language) -> Cluster<'_> {
    Cluster {
        name: trace.name(),
        guessed: trace.is_guessed(),
        diagnosis: summary(trace, language),
        servers: trace.servers().iter().map(|(_, name)| name.as_str()).collect(),
        leaders: trace.leaders().iter().map(|leadership| leader(trace, leadership)).collect(),
        violations: trace
            .violations()
            .iter()
            .map(|found| violation_json(trace, found, &[], language))
            .collect(),
        warnings: warnings(trace)
            .map(|suspect| {
                violation_json(trace, &suspect.violation, &suspect.assumptions, language)
            })
            .collect(),
        checked_properties: trace
            .checked_properties()
            .iter()
            .map(|property| property.id())
            .collect(),
        unchecked_properties: PROPERTIES
            .iter()
            .filter(|property| !trace.checked_properties().contains(property))
            .map(|property| property.id())
            .collect(),
        notes: guesses(trace, language),
    }
}

fn violation_json<'a>(
    trace: &'a Trace,
    found: &log_reader::LogViolation,
    assumptions: &[log_reader::Assumption],
    language: Language,
) -> ViolationJson<'a> {
    ViolationJson {
        property: found.violation.property.id(),
        sentence: violation(trace, found, &|server| named(trace, server, language), language),
        lines: found.evidence.iter().map(|evidence| line_of(trace, evidence.record)).collect(),
        assumes: assumptions.iter().map(|assumption| assumption.id()).collect(),
    }
}

fn summary(trace: &Trace, language: Language) -> Summary<'_> {
    // A server that is cut off can still name the leader that the others follow.
    let named_leader = trace
        .cut_off()
        .and_then(|finding| Some((finding.leader.as_deref()?, line(trace, finding.last))));
    let (state, leader) = match (trace.status(), named_leader) {
        (Status::Leader(position), _) => {
            ("leader", trace.leaders().get(position).map(|leadership| leader(trace, leadership)))
        }
        (Status::HasUnseenLeader, Some((server, Line { time, timestamp, .. }))) => {
            ("leader", Some(Leader { term: None, server, time, timestamp }))
        }
        (Status::NoLeader, _) => ("no-leader", None),
        (Status::HasUnseenLeader | Status::Unknown, _) => ("unknown", None),
    };

    let outages = trace.outages().iter().map(|outage| {
        let findings = findings(outage).map(|found| finding(trace, found, language));
        Outage {
            start: line(trace, outage.start),
            end: outage.end.map(|(end, _)| line(trace, end)),
            lost_contact: diagnosis::lost_contact(trace, outage).map(|quote| line(trace, quote)),
            partial: outage.is_partial,
            uncertain: outage.has_gap || !diagnosis::has_length(trace, outage),
            elections: outage.elections,
            opening: Trigger {
                event: match outage.start_event {
                    OutageStart::SteppedDown => "stepped-down",
                    OutageStart::Stopped => "stopped",
                    OutageStart::TimedOut => "timed-out",
                    OutageStart::Election => "election",
                    OutageStart::NewTerm => "new-term",
                },
                server: trace.server_name(outage.server),
                line: line(trace, outage.shown_by),
            },
            findings: findings.collect(),
            lesson: lesson(trace, outage).unwrap_or_default(),
        }
    });

    let Diagnosis { status: sentence, missing, .. } = Diagnosis::of(trace, language);
    let symptoms = symptoms(trace).map(|symptom| finding(trace, symptom, language)).collect();
    let causes =
        diagnosis::causes(trace).into_iter().map(|found| cause(trace, found, language)).collect();
    let servers = diagnosis::servers(trace).into_iter().map(|row| server(trace, row)).collect();
    Summary {
        state,
        leader,
        sentence,
        missing,
        outages: outages.collect(),
        symptoms,
        causes,
        servers,
    }
}

fn cause<'a>(trace: &'a Trace, cause: OutageCause<'a>, language: Language) -> Cause<'a> {
    let (event, voters) = match cause.kind {
        CauseKind::Stated | CauseKind::Unreachable => (cause.finding.symptom.id(), None),
        CauseKind::NoQuorum(voters) => ("no-majority", Some(voters)),
    };
    Cause {
        rank: cause.rank as u8,
        event,
        server: cause.finding.reporter.as_deref(),
        voters,
        sentence: playback::messages::cause(&cause, &Nouns::as_logged(language)),
        line: line(trace, cause.finding.quote),
        peers: cause.peers,
    }
}

fn server<'a>(trace: &'a Trace, row: ServerRow<'a>) -> Server<'a> {
    Server {
        name: row.name,
        aliases: row.aliases,
        role: row.role.map(sim::RoleKind::id),
        term: row.term.map(|term| term.0),
        last: row.last.map(|quote| line(trace, quote)),
        gone: row.is_gone,
        unreachable_from: row.unreachable_from,
    }
}

fn finding<'a>(
    trace: &'a Trace,
    finding: &'a log_reader::Finding,
    language: Language,
) -> Finding<'a> {
    Finding {
        event: finding.symptom.id(),
        error: finding.error.map(log_reader::ConnectionError::id),
        exit: finding.exit.map(log_reader::Exit::id),
        server: finding.reporter.as_deref(),
        peer: finding.peer.as_deref(),
        leader: finding.leader.as_deref(),
        count: finding.count,
        sentence: sentence(finding, &Nouns::as_logged(language)),
        line: line(trace, finding.quote),
        last: line(trace, finding.last),
    }
}
