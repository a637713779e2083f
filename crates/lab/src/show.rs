//! `raft-lab show`: the log of another cluster: who led when, and the first property that broke.

use crate::arguments::Show;
use crate::logs::read_all;
use crate::{FAILED, Outcome, link, page, say};
use playback::told::{BrokenView, LogFile, broken_pattern, explained};
use playback::{Files, OpenLog};
use scenario::Language;
use serde::Serialize;
use std::fmt::Write;
use std::fs;
use std::process::ExitCode;
use trace::{Leadership, Pattern, Trace};

/// The result in JSON.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Report {
    servers: Vec<String>,
    lines: usize,
    read: usize,
    broken: Vec<Broken>,
    clusters: Vec<Cluster>,
}

/// A cluster of the log.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
struct Cluster {
    /// The name of its group or test.
    name: Option<String>,
    servers: Vec<String>,
    leaders: Vec<Leader>,
    broken: Vec<Broken>,
    /// The properties that the log says enough about.
    judged: Vec<&'static str>,
}

#[derive(Debug, Serialize)]
struct Leader {
    term: Option<u64>,
    server: String,
    /// The time in milliseconds since the log began.
    time: f64,
}

/// A property that broke.
#[derive(Clone, Debug, Serialize)]
struct Broken {
    /// The name: `election-safety`.
    property: &'static str,
    sentence: String,
    /// The lines that show it, the last of which contradicts the others.
    lines: Vec<Line>,
}

#[derive(Clone, Debug, Serialize)]
struct Line {
    /// The name of the file, where several were given.
    #[serde(skip_serializing_if = "Option::is_none")]
    file: Option<String>,
    /// The number, from 1.
    line: u32,
    /// The time in milliseconds since the log began.
    time: f64,
    text: String,
}

pub(crate) fn show(asked: &Show) -> Outcome<ExitCode> {
    let logs = read_all(&asked.log)?;
    let log = open(&logs, asked)?;
    if log.trace.records() == 0 {
        return Err(refusal(&logs, &log, asked));
    }
    if asked.open || asked.output.is_some() {
        pages(asked, &log)?;
    }
    let traces = log.clusters.to_vec();
    if asked.json {
        let report = report(&traces, &logs, asked.language.of);
        say(&(serde_json::to_string(&report).map_err(|why| why.to_string())? + "\n"))?;
    } else {
        let mut text = String::new();
        for trace in &traces {
            text += &leaders(trace, 1 < traces.len(), asked.language.of);
        }
        let read = file(&log, asked.language.of);
        for (place, trace) in traces.iter().enumerate() {
            let mut log = log.with(place);
            for (place, broken) in trace.broken().iter().enumerate() {
                log.seek_record(playback::record_of(broken));
                log.explained = Some(place);
                if let Some(broken) = explained(&log, asked.language.of) {
                    text += &account(&broken, trace, place, &logs);
                }
            }
        }
        say(&(text + "\n" + &read))?;
    }
    let is_broken = traces.iter().any(|trace| !trace.broken().is_empty());
    Ok(if is_broken { ExitCode::from(FAILED) } else { ExitCode::SUCCESS })
}

/// Writes the page with the log into one file, and opens it if that is asked for.
fn pages(asked: &Show, log: &OpenLog) -> Outcome {
    let page =
        view::portable::with_log(page::whole(&asked.page, "", "")?, &log.name, log.trace.text());
    let name = format!("{}.html", if log.name.is_empty() { "raft-log" } else { &log.name });
    let file = asked.output.clone().unwrap_or_else(|| std::env::temp_dir().join(name));
    page::write(&file, &page)?;
    if asked.open {
        // As a path: in an address, a # in its name would end it.
        let file =
            std::path::absolute(&file).map_err(|why| format!("{}: {why}", file.display()))?;
        eprintln!("opening {}", file.display());
        link::browse(file)?;
    }
    Ok(())
}

/// The log, read with the patterns that are given.
pub(crate) fn open(logs: &Files, asked: &Show) -> Outcome<OpenLog> {
    let wrong = |wrong| format!("--pattern: {}", broken_pattern(&wrong, asked.language.of));
    let patterns = patterns(asked)?;
    let patterns = patterns.iter().map(|pattern| Pattern::read(pattern));
    let patterns = patterns.collect::<Result<Vec<_>, _>>().map_err(wrong)?;
    Ok(OpenLog::read(logs.name.clone(), logs.text.clone(), &patterns, None))
}

/// The patterns of the command line and of its files, one per line.
fn patterns(asked: &Show) -> Outcome<Vec<String>> {
    let mut all = asked.pattern.clone();
    for place in &asked.patterns {
        let text =
            fs::read_to_string(place).map_err(|why| format!("{}: {why}", place.display()))?;
        all.extend(trace::pattern_lines(&text).map(str::to_owned));
    }
    Ok(all)
}

/// The reason for refusing a log, with the line that comes nearest and a pattern for it.
fn refusal(logs: &Files, log: &OpenLog, asked: &Show) -> String {
    let language = asked.language.of;
    let name = asked.log.join(" ");
    let mut text = format!("{name}: no Raft events found\n");
    if let Some((line, pattern)) = log.trace.nearest() {
        let said = log.trace.line(line);
        let (_, line) = logs.place(line);
        text += &scenario::say!(language, "log-nearest", line = line, text = said.trim());
        text.push('\n');
        if !pattern.is_empty() {
            let pattern = pattern.replace('\'', "'\\''");
            let command = format!("raft-lab show {name} --pattern '{pattern}'");
            text += &scenario::say!(language, "log-try", command = command);
            text.push('\n');
        }
    }
    text + &file(log, language)
}

/// The servers that led, in the order of time.
fn leaders(trace: &Trace, has_others: bool, language: Language) -> String {
    let mut text = String::new();
    if has_others {
        let name = trace.name().unwrap_or("–");
        text += &format!("{}\n", scenario::say!(language, "log-cluster", name = name));
    }
    for leads in trace.leaders() {
        // Writing into a text cannot fail.
        let _ = writeln!(text, "{}", when(trace, leads, language));
    }
    if trace.leaders().is_empty() {
        let _ = writeln!(text, "{:>12}  {}", "–", scenario::say!(language, "log-no-leader"));
    }
    text
}

/// The time at which a server began to lead, and that it did.
pub(crate) fn when(trace: &Trace, leads: &Leadership, language: Language) -> String {
    let Leadership { term, server, record } = leads;
    let time = trace.moment(*record).map_or(0, |moment| moment.time.0 / 1_000);
    let seconds = format!("{}.{:03}", time / 1_000, time % 1_000);
    let said = match term {
        Some(term) => scenario::say!(language, "tells.leads", server = server, term = term),
        None => scenario::say!(language, "log-led", server = server),
    };
    format!("{seconds:>10} s  {said}")
}

/// The number of lines that were read, by what they say, and those that were left out.
fn file(log: &OpenLog, language: Language) -> String {
    let file = LogFile::of(log, language);
    let mut text = format!("{}\n", file.read);
    let mut add = |line: String| {
        text += &line;
        text.push('\n');
    };
    for (name, count) in &file.counts {
        add(format!("{count:>8}  {name}"));
    }
    file.notes.into_iter().for_each(&mut add);
    for left_out in &file.left_out {
        add(format!(
            "{:>8}  – {}, {}: {}",
            left_out.count, left_out.why, left_out.from, left_out.example
        ));
    }
    add(file.broken);
    text
}

/// The explanation of a broken property, with the lines that show it.
pub(crate) fn account(broken: &BrokenView, trace: &Trace, place: usize, logs: &Files) -> String {
    let mut text = format!("\n✗ {}\n{}\n", broken.title, broken.says);
    let evidence = trace.broken().get(place).map(|broken| broken.evidence.as_slice());
    for (step, evidence) in broken.steps.iter().zip(evidence.unwrap_or_default()) {
        let _ = writeln!(text, "{}. {}  {}", step.number, step.time, step.headline);
        if let Some(line) = &step.line {
            let moment = trace.moment(evidence.record);
            let file = moment.and_then(|moment| match logs.place(moment.line) {
                (Some(file), line) => Some(format!("{file}:{line}")),
                (None, _) => None,
            });
            let number = file.as_ref().unwrap_or(&line.number);
            let _ = writeln!(text, "   {number}: {}", line.text.concat());
        }
    }
    if let Some((cause, section)) = broken.cause {
        let _ = writeln!(text, "→ {cause} ({section})");
    }
    text
}

fn report(traces: &[std::rc::Rc<Trace>], logs: &Files, language: Language) -> Report {
    let clusters: Vec<Cluster> =
        traces.iter().map(|trace| cluster(trace, logs, language)).collect();
    let mut servers: Vec<String> = Vec::new();
    for server in clusters.iter().flat_map(|cluster| &cluster.servers) {
        if !servers.contains(server) {
            servers.push(server.clone());
        }
    }
    let counts = traces.first().map(|trace| trace.counts()).unwrap_or_default();
    let broken = clusters.iter().flat_map(|cluster| cluster.broken.iter().cloned()).collect();
    Report { servers, lines: counts.lines, read: counts.read, broken, clusters }
}

fn cluster(trace: &Trace, logs: &Files, language: Language) -> Cluster {
    let ms =
        |record| trace.moment(record).map_or(0.0, |moment| scenario::described::ms(moment.time));
    let line = |evidence: &trace::Evidence| {
        let moment = trace.moment(evidence.record)?;
        let (file, line) = logs.place(moment.line);
        let text = trace.line(moment.line).to_owned();
        Some(Line { file: file.map(str::to_owned), line, time: ms(evidence.record), text })
    };
    let broken = |it: &trace::Broken| Broken {
        property: it.violation.property.id(),
        sentence: scenario::explain_violation(&it.violation, language),
        lines: it.evidence.iter().filter_map(line).collect(),
    };
    let leader = |it: &Leadership| Leader {
        term: it.term.map(|term| term.0),
        server: it.server.clone(),
        time: ms(it.record),
    };
    Cluster {
        name: trace.name().map(str::to_owned),
        servers: trace.servers().iter().map(|(_, name)| name.clone()).collect(),
        leaders: trace.leaders().iter().map(leader).collect(),
        broken: trace.broken().iter().map(broken).collect(),
        judged: trace.judged().iter().map(|property| property.id()).collect(),
    }
}
