//! The lines that an export needs, and how much of each.
//!
//! A line that yields a report is needed whole. A few others change how such a line is read. To find those, the log
//! is parsed again line by line, and the reader is compared before and after each.

use crate::cluster::options::Options;
use crate::cluster::trace::Trace;
use crate::file::File;
use crate::format::Formats;
use crate::format::symptom::{ConnectionError, Exit};
use crate::journal::is_about_unit_of;
use crate::line::context::writer;
use crate::line::sources::LineContext;
use crate::line::{Reader, SilentWriter};
use crate::log::Log;
use crate::text::date::Date;
use crate::text::heading::{Heading, heading};
use crate::text::stamp::Unit;
use crate::text::syslog::{Prefix, boot_marker, may_be_of_systemd};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use litemap::LiteMap;

/// The part of a log that is exported.
pub(super) struct Selection {
    pub(super) lines: Vec<ExportedLine>,
    /// The positions of the sources that have one of these lines, or are named after a server.
    pub(super) sources: Vec<usize>,
    /// The unit that a line of the log names.
    pub(super) stated_unit: Option<Unit>,
}

pub(super) struct ExportedLine {
    pub(super) source: usize,
    /// The number in its input, from 1.
    pub(super) number: u32,
    pub(super) text: String,
    /// True if the source was truncated since its last exported line.
    pub(super) follows_reset: bool,
}

/// The part of a line that is needed, from the least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Need {
    Nothing,
    /// An empty line, so that the next one keeps its time.
    Gap,
    /// The name of its writer, which is a server that reports nothing.
    Writer,
    /// The time and the writer.
    Origin,
    Whole,
}

/// A line of the log.
struct Line<'a> {
    source: usize,
    number: u32,
    text: &'a str,
    follows_reset: bool,
    need: Need,
    /// True if a report that counts was read from it.
    has_report: bool,
    /// True if the indented lines below it can inherit its time or its group.
    sets_context: bool,
    /// True if it has inherited them.
    inherits_context: bool,
}

/// The state of the reader that a line without a report can change.
struct ReaderState {
    reports: usize,
    last_error: Option<ConnectionError>,
    /// The number of processes that may or may not have ended.
    undecided: usize,
    modes: [bool; 2],
    context: Option<LineContext>,
}

impl ReaderState {
    fn of(reader: &mut Reader, source: usize) -> Self {
        reader.sources.select(source);
        Self {
            reports: reader.reports.len(),
            last_error: reader.reports.last().and_then(|report| report.error),
            undecided: reader.processes.successions.len() + reader.processes.doubts,
            modes: [reader.is_paxos, reader.is_simulated],
            context: reader.sources.current().above,
        }
    }

    /// The part of a line that has led from this state to `after`, apart from its own reports.
    fn need(&self, after: &Self) -> Need {
        let has_reports = after.reports > self.reports;
        let is_exception = !has_reports && after.last_error != self.last_error;
        if is_exception || after.modes != self.modes {
            Need::Whole
        } else if after.undecided < self.undecided {
            // The line shows that an old process still runs.
            Need::Origin
        } else {
            Need::Nothing
        }
    }
}

/// A log that has been parsed again, with the needs that are known so far.
struct Selector<'a> {
    log: Log,
    /// The lines by their numbers in the whole log; none for a heading that the reader has added.
    lines: Vec<Option<Line<'a>>>,
    /// The first line of each silent writer, with the number of its cluster.
    silent: LiteMap<usize, (u32, SilentWriter)>,
}

impl Selection {
    pub(super) fn of(trace: &Trace, options: Options) -> Self {
        let mut selector = Selector::parse(&trace.file, options);
        selector.keep_reports();
        selector.keep_silent_servers();
        selector.keep_headings();
        selector.keep_units();
        selector.keep_boot_markers();
        selector.keep_lines_above();
        if trace.is_timeless {
            selector.keep_positions();
        }

        let lines = selector.exported_lines();
        Self {
            sources: selector.sources(&lines),
            lines,
            stated_unit: selector.log.reader.time_unit,
        }
    }
}

impl<'a> Selector<'a> {
    fn parse(file: &'a File, options: Options) -> Self {
        let log = Log::with_files_of(file, options);
        let mut selector = Self { log, lines: Vec::new(), silent: LiteMap::new() };
        for passage in file.passages() {
            for (number, text) in (passage.number..).zip(passage.text.split_inclusive('\n')) {
                let follows_reset = passage.follows_reset && number == passage.number;
                selector.parse_line(passage.source, number, text, follows_reset);
            }
        }
        selector.log.clusters();
        selector
    }

    fn parse_line(&mut self, source: usize, number: u32, text: &'a str, follows_reset: bool) {
        if follows_reset {
            self.log.reset(source);
        }
        self.log.examine_successions();

        let before = ReaderState::of(&mut self.log.reader, source);
        self.log.parse(source, text, number);
        let after = ReaderState::of(&mut self.log.reader, source);

        let position = self.log.line_count() - 1;
        let reader = &mut self.log.reader;
        let mut need = before.need(&after);
        // A reboot marker gets its time and its host from the next line.
        if reader.reports.get(before.reports).is_some_and(|report| report.line as usize != position)
        {
            need = need.max(Need::Origin);
        }
        if let Some(writer) = reader.last_silent.take() {
            self.silent.insert(position, writer);
        }

        let contexts = before.context.zip(after.context);
        self.lines.resize_with(position, || None);
        self.lines.push(Some(Line {
            source,
            number,
            text: text.trim_end_matches(['\n', '\r']),
            follows_reset,
            need,
            has_report: false,
            sets_context: after.context != before.context,
            inherits_context: is_indented(text)
                && contexts.is_some_and(|(old, new)| old.stamp == new.stamp),
        }));
    }

    fn keep(&mut self, position: usize, need: Need) {
        if let Some(line) = &mut self.lines[position] {
            line.need = line.need.max(need);
        }
    }

    /// Keeps the lines with reports, unless those are of another program and do not count.
    fn keep_reports(&mut self) {
        for report in self.log.counted_reports() {
            if let Some(line) = &mut self.lines[report.line as usize] {
                line.need = Need::Whole;
                line.has_report = true;
            }
        }
    }

    fn keep_silent_servers(&mut self) {
        for (position, (_, writer)) in self.silent.clone().iter() {
            let name = self.log.reader.names.get(writer.name);
            if self.log.traces().iter().any(|trace| trace.id_of(name).is_some()) {
                self.keep(*position, Need::Writer);
            }
        }
    }

    /// Keeps the headings of the tests and the writers that have reports. Any comment may look like a heading.
    fn keep_headings(&mut self) {
        // For each source, the last heading of a writer and of a test.
        let mut open = LiteMap::<(usize, bool), usize>::new();
        for position in 0..self.lines.len() {
            let Some(Line { source, text, has_report, .. }) = self.lines[position] else {
                continue;
            };
            match heading(text) {
                Some(Heading::File(_) | Heading::Server(_)) => {
                    open.insert((source, false), position);
                }
                Some(Heading::Test(name) | Heading::Resumed(name) | Heading::End(name)) => {
                    open.insert((source, true), position);

                    // A test's name may also come after its lines, or before those of a parallel test.
                    let mut names = self.log.traces().iter().filter_map(|trace| trace.name());
                    if names.any(|known| known.split(", run ").next() == Some(name)) {
                        self.keep(position, Need::Whole);
                    }
                }
                None => {}
            }

            if has_report {
                for is_test in [false, true] {
                    if let Some(heading) = open.remove(&(source, is_test)) {
                        self.keep(heading, Need::Whole);
                    }
                }
            }
        }
    }

    /// Keeps systemd's starts and stops of the servers' units, which tie an exit to its process.
    fn keep_units(&mut self) {
        if self.log.counted_reports().all(|report| report.exit.is_none()) {
            return;
        }

        let reports = self.lines.iter().flatten().filter(|line| line.has_report);
        let programs: LiteMap<&str, ()> =
            reports.filter_map(|line| Some((Prefix::of(line.text)?.program, ()))).collect();
        for line in self.lines.iter_mut().flatten() {
            if may_be_of_systemd(line.text)
                && programs.iter().any(|(program, ())| is_about_unit_of(line.text, program))
            {
                line.need = Need::Whole;
            }
        }
    }

    /// Keeps the boot markers and the hosts around them, which tell a reboot from a change of host.
    fn keep_boot_markers(&mut self) {
        if self.log.counted_reports().all(|report| report.exit != Some(Exit::Reboot)) {
            return;
        }

        for position in 0..self.lines.len() {
            let marker = self.lines[position].as_ref().and_then(|line| boot_marker(line.text));
            if marker.is_some_and(|(_, rest)| rest.is_empty()) {
                self.keep(position, Need::Whole);
                self.keep(position.saturating_sub(1), Need::Origin);
                self.keep((position + 1).min(self.lines.len() - 1), Need::Origin);
            }
        }
    }

    /// Keeps the lines from which a report below them takes its time, its writer or its group.
    fn keep_lines_above(&mut self) {
        // For each source: the last line that is not indented, and the lines that have made its context.
        let mut above = LiteMap::<usize, usize>::new();
        let mut contexts = LiteMap::<usize, Vec<usize>>::new();
        for position in 0..self.lines.len() {
            let Some(Line { source, text, has_report, sets_context, inherits_context, .. }) =
                self.lines[position]
            else {
                continue;
            };

            let context = contexts.entry(source).or_default();
            if sets_context && !inherits_context {
                context.clear();
            }
            if has_report && inherits_context {
                for earlier in context.drain(..) {
                    self.keep(earlier, Need::Whole);
                }
            } else if sets_context {
                context.push(position);
            }

            let lacks_time = has_report && !text.starts_with('{') && Date::of_line(text).is_none();
            if lacks_time && let Some(&earlier) = above.get(&source) {
                let has_time = self.lines[earlier]
                    .as_ref()
                    .is_some_and(|line| Date::of_line(line.text).is_some());
                self.keep(earlier, if has_time { Need::Origin } else { Need::Gap });
            }
            if !is_indented(text) {
                above.insert(source, position);
            }
        }
    }

    /// Keeps the distances between the reports of each source, which stand for time in a log without timestamps.
    fn keep_positions(&mut self) {
        let mut has_later_report = LiteMap::new_vec();
        for line in self.lines.iter_mut().flatten().rev() {
            if line.has_report {
                has_later_report.insert(line.source, ());
            } else if has_later_report.get(&line.source).is_some() {
                line.need = line.need.max(Need::Gap);
            }
        }
    }

    fn exported_lines(&self) -> Vec<ExportedLine> {
        let formats = Formats::known();
        let mut reset_sources = LiteMap::new_vec();
        let mut exported = Vec::new();
        for (position, line) in self.lines.iter().enumerate() {
            let Some(Line { source, number, text, follows_reset, need, .. }) = *line else {
                continue;
            };
            if follows_reset {
                reset_sources.insert(source, ());
            }

            let text = match need {
                Need::Nothing => continue,
                Need::Gap => String::new(),
                Need::Writer => self.silent_line(position),
                Need::Origin => origin(text, &formats).into(),
                Need::Whole => text.into(),
            };
            let follows_reset = reset_sources.remove(&source).is_some();
            exported.push(ExportedLine { source, number, text, follows_reset });
        }
        exported
    }

    /// A line of the same silent writer that says nothing else.
    fn silent_line(&self, position: usize) -> String {
        let Reader { names, sources: parts, .. } = &self.log.reader;
        let (cluster, writer) =
            self.silent.get(&position).expect("only such a line needs its writer");

        let mut line = String::from("…");
        if !writer.is_named_by_file {
            line = format!("{} | {line}", names.get(writer.name));
        }
        if let Some(group) = parts.clusters()[*cluster as usize].group {
            line += &format!(" group={}", names.get(group));
        }
        line
    }

    fn sources(&self, lines: &[ExportedLine]) -> Vec<usize> {
        // A peer counts as a server if a file is named after it.
        let peers: LiteMap<_, ()> =
            self.log.counted_reports().filter_map(|report| Some((report.peer?, ()))).collect();
        let with_lines: LiteMap<usize, ()> = lines.iter().map(|line| (line.source, ())).collect();

        let parts = &self.log.reader.sources;
        let is_needed = |source: &usize| {
            with_lines.get(source).is_some() || peers.get(&parts.stream(*source as u32)).is_some()
        };
        (0..parts.source_count()).filter(is_needed).collect()
    }
}

fn is_indented(line: &str) -> bool {
    line.starts_with([' ', '\t'])
}

/// The shortest part of a line that has the same time and writer; empty if its first words do not.
fn origin<'a>(line: &'a str, formats: &Formats) -> &'a str {
    const MAX_WORDS: usize = 64;

    let facts = |text: &'a str| {
        let process = Prefix::of(text).map(|prefix| (prefix.host, prefix.program, prefix.pid));
        (Date::of_line(text), writer(text), process, formats.context(text))
    };
    let expected = facts(line);

    let breaks = line.match_indices([' ', '\t', ',']).map(|(at, _)| at + 1).take(MAX_WORDS);
    let Some(end) = breaks
        .clone()
        .chain([line.len()])
        .take(MAX_WORDS)
        .find(|end| facts(&line[..*end]) == expected)
    else {
        return "";
    };
    let starts = breaks.filter(|start| *start < end && !is_indented(&line[*start..]));
    let start = starts.filter(|start| facts(&line[*start..end]) == expected).last();
    &line[start.unwrap_or(0)..end]
}
