//! `raft-lab show --follow`: reports what happens in a cluster while its logs grow.

use super::files::{LogFiles, is_gzip, open};
use super::tail::Tail;
use super::text;
use crate::arguments::Show;
use crate::{Result, interrupt, print};
use log_reader::{FileSkipReason, Status, Trace};
use playback::messages::{Diagnosis, Nouns, guesses, location, sentence, skipped_files};
use playback::{LogStream, OpenLog, is_tar};
use scenario::{Language, text};
use std::collections::HashSet;
use std::io::Read;
use std::process::ExitCode;
use std::thread;
use std::time::Duration;

/// The time between two reads of the files.
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// The most leaders that are listed for the part of a log that was already there.
const MAX_INITIAL_LEADERS: usize = 12;

/// Reads on until an interrupt, or until all pipes have ended and there is no file.
pub(crate) fn follow(args: &Show) -> Result<ExitCode> {
    interrupt::install()?;
    let options = super::options(args)?;
    let mut files = LogFiles::new(args.language.value);
    let mut tails = Vec::new();
    for path in files.list(&args.log)? {
        if is_archive(&path) {
            files.read(&path)?;
        } else {
            let mut tail = Tail::of(&path)?;
            files.chunks.push(tail.read()?);
            tails.push((files.chunks.len() - 1, tail));
        }
    }

    let mut reading = LogStream::new(files.chunks, &files.skipped, options);
    let mut reported = Reported::default();
    let mut has_grown = true;
    loop {
        // Asked before reading, so that the last lines are not lost.
        let is_interrupted = interrupt::is_requested();
        let mut is_behind = false;
        for (file, tail) in &mut tails {
            let chunk = tail.read()?;
            // After more than a megabyte, more is likely to be waiting.
            is_behind |= chunk.text.len() > 1 << 20;
            has_grown |= !chunk.text.is_empty() || chunk.is_last;
            reading.push(*file, chunk);
        }

        let has_ended = is_interrupted || tails.iter().all(|(_, tail)| tail.has_ended());
        if core::mem::take(&mut has_grown) || has_ended {
            let log = super::open(&mut reading, args)?;
            print(&reported.unreported_text(&log, args))?;
            if has_ended && log.trace.record_count() == 0 {
                return Err(text::no_events_error(&log, args));
            } else if has_ended {
                return Ok(super::exit_code(&log));
            }
        }
        if !is_behind {
            thread::sleep(POLL_INTERVAL);
        }
    }
}

/// True if the file is compressed or an archive, and so cannot grow line by line.
fn is_archive(path: &str) -> bool {
    // Reading from a pipe would consume its first bytes.
    if !std::fs::metadata(path).is_ok_and(|metadata| metadata.is_file()) {
        return false;
    }
    let Ok(file) = open(path) else { return false };

    let mut start = Vec::new();
    file.take(512).read_to_end(&mut start).is_ok() && (is_gzip(&start) || is_tar(&start))
}

/// Everything that was reported already.
#[derive(Default)]
struct Reported {
    /// The keys of all reports. They name lines, which keep their numbers when the clusters are assembled again.
    keys: HashSet<String>,
    /// The state of each cluster at the last report.
    seen: Vec<Seen>,
    /// The servers of all clusters at the last report.
    servers: HashSet<String>,
    /// True if tags were taken for threads at the last report.
    has_thread_tags: bool,
}

#[derive(Clone, Copy, Default)]
struct Seen {
    records: u64,
    leaders: usize,
    /// The line of the last of those leaders.
    last_line: Option<u32>,
}

impl Reported {
    /// The lines about everything in the log that has not been reported, which then counts as reported.
    fn unreported_text(&mut self, log: &OpenLog, args: &Show) -> String {
        let language = args.language.value;
        let is_restarted = self.restart_if_outdated(log);

        // A file that has no events yet may get some.
        let skipped = log
            .trace
            .skipped_files()
            .into_iter()
            .filter(|note| note.reason != FileSkipReason::NoEvents)
            .collect();
        let mut notes = skipped_files(skipped, text::MAX_FILES, language);
        notes.retain(|note| self.keys.insert(note.clone()));
        if is_restarted {
            notes.insert(0, text!(language, "log-follow-restarts").to_owned());
        }

        self.seen.resize(log.clusters.len(), Seen::default());
        for (number, trace) in log.clusters.iter().enumerate() {
            if trace.record_count() == 0 {
                continue;
            }

            // A line that gives no record can still add a guess.
            let mut lines = self.new_guesses(trace, language);
            if self.seen[number].records != trace.record_count() {
                lines.extend(self.new_leaders(number, trace, args));
                lines.extend(self.new_findings(trace, language));
            }

            let name = if log.clusters.len() > 1 { trace.name() } else { None };
            let prefix = name.map(|name| format!("{name}: ")).unwrap_or_default();
            notes.extend(lines.iter().map(|line| format!("{prefix}{line}")));
        }
        notes.iter().map(|note| format!("{note}\n")).collect()
    }

    /// Forgets all reports if new lines have renamed a server, or shown that tags are servers. True if they have.
    fn restart_if_outdated(&mut self, log: &OpenLog) -> bool {
        let servers = log.clusters.iter().flat_map(|trace| trace.servers());
        let servers: HashSet<String> = servers.map(|(_, name)| name.clone()).collect();
        let has_thread_tags = log.clusters.iter().any(|trace| !trace.thread_tags().is_empty());

        let has_lost_server = !self.servers.is_subset(&servers);
        let is_outdated = has_lost_server || (self.has_thread_tags && !has_thread_tags);
        if is_outdated {
            *self = Self::default();
        }

        self.servers = servers;
        self.has_thread_tags = has_thread_tags;
        is_outdated
    }

    /// The new guesses about a cluster.
    fn new_guesses(&mut self, trace: &Trace, language: Language) -> Vec<String> {
        let mut lines = guesses(trace, language);
        if trace.is_guessed() {
            lines.insert(0, text!(language, "log-guessed").to_owned());
        }
        lines.retain(|note| self.keys.insert(note.clone()));
        lines
    }

    /// The new leaders of the cluster at position `number`.
    fn new_leaders(&mut self, number: usize, trace: &Trace, args: &Show) -> Vec<String> {
        let language = args.language.value;
        let all = trace.leaders();
        let server = self.seen[number];
        self.seen[number] = Seen {
            records: trace.record_count(),
            leaders: all.len(),
            last_line: leader_line(trace, all.len()),
        };

        let mut lines = Vec::new();
        let omitted = if server.records == 0 && !args.verbose {
            all.len().saturating_sub(MAX_INITIAL_LEADERS)
        } else {
            0
        };
        if omitted > 0 {
            lines.push(text!(language, "log-leaders-earlier", count = omitted));
        }

        // A late line may have inserted a leader before the known ones.
        let first =
            if leader_line(trace, server.leaders) == server.last_line { server.leaders } else { 0 };

        // The key identifies a cluster by its name, or a later run of a test by its first line.
        let is_later_run = trace.run_number().is_some_and(|run| run > 1);
        let first_of_run =
            if is_later_run { trace.state_at_record(1).map(|moment| moment.line) } else { None };
        let name = if trace.run_number().is_none() { trace.name() } else { None };

        for (position, leader) in all.iter().enumerate().skip(first) {
            // A leader may first be named by a follower, and then by itself.
            let key = match leader.term {
                Some(term) => format!("{term} {}", leader.server),
                None => format!("{:?}", leader_line(trace, position + 1)),
            };
            let is_new = self.keys.insert(format!("{name:?} {first_of_run:?} {key}"));
            if is_new && position >= omitted {
                lines.push(playback::messages::LeaderRow::of(trace, leader, language).text());
            }
        }
        lines
    }

    /// The new violations and warnings, and the symptoms of an outage that continues.
    fn new_findings(&mut self, trace: &Trace, language: Language) -> Vec<String> {
        let mut lines = Vec::new();
        for suspect in trace.violations_and_warnings() {
            let last = suspect
                .violation
                .evidence
                .last()
                .and_then(|evidence| trace.state_at_record(evidence.record));
            let key = (
                suspect.violation.violation.property,
                last.map(|moment| moment.line),
                suspect.assumptions.is_empty(),
            );
            if self.keys.insert(format!("{key:?}")) {
                lines.push(text::claim(trace, suspect, language));
            }
        }

        if trace.status() != Status::NoLeader {
            return lines;
        }
        let Some(outage) = trace.outages().last() else { return lines };

        if self.keys.insert(format!("outage {}", outage.start.line)) {
            lines.push(Diagnosis::of(trace, language).status);
        }
        for finding in log_reader::diagnosis::findings(outage) {
            let key = (finding.symptom, &finding.reporter, &finding.peer);
            if self.keys.insert(format!("{} {key:?}", outage.start.line)) {
                let location = location(trace, finding.quote.line, language);
                lines.push(format!(
                    "  {} ({location})",
                    sentence(finding, &Nouns::as_logged(language))
                ));
            }
        }
        lines
    }
}

/// The line that names the leader with this number, counted from 1.
fn leader_line(trace: &Trace, number: usize) -> Option<u32> {
    let leader = trace.leaders().get(number.checked_sub(1)?)?;
    Some(trace.state_at_record(leader.record)?.line)
}
