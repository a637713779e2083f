//! A log that is read file by file and line by line, while it grows.

use super::headings::file_headings;
use crate::cluster::assembly::Assembly;
use crate::cluster::options::Options;
use crate::cluster::trace::Trace;
use crate::file::{
    File, FileSkipReason, Input, Limit, Original, Passage, SkippedLines, Source, skip_line,
};
use crate::format::pattern::MAX_MATCHED;
use crate::format::suggest;
use crate::line::prose::may_have_event;
use crate::line::report::Report;
use crate::line::sources::FileStart;
use crate::line::{LineSkipReason, Reader};
use crate::text::grep::{Excerpt, Prefix};
use crate::text::heading::{Heading, heading};
use crate::text::path::labels;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use litemap::LiteMap;

/// A log of one or more files.
///
/// Each file is parsed on its own, once. The clusters are extended with new events, and assembled again only
/// if an event changes a guess, such as the servers or the boundary of a run.
#[derive(Clone, Debug)]
pub struct Log {
    options: Options,
    file: Arc<File>,
    pub(crate) reader: Reader,
    pub(super) assembly: Assembly,
    /// The number of lines that are not empty.
    lines: usize,
    skipped_lines: Vec<SkippedLines>,
    /// The sources below headings, by their input and path.
    parts: LiteMap<(usize, String), usize>,
    /// The source of the last line that was stored.
    last_source: Option<usize>,
    /// True if the clusters refer to `file`.
    is_shared: bool,
}

/// The most lines that are kept to suggest a pattern.
const MAX_UNREAD: usize = 500;
/// The most bytes of headings and line breaks that are added to the text that was given.
const MAX_ADDED_BYTES: usize = 16 << 20;

impl Log {
    /// Starts a log of these files. An input is known by its position here.
    #[must_use]
    pub fn new(paths: &[&str], options: Options) -> Self {
        let mut log = Self::empty(options);
        for (path, label) in paths.iter().zip(labels(paths)) {
            let input = log.add_input(path);
            log.file().inputs[input].source = log.add_source(path, label, input);
        }
        log
    }

    /// Adds an input whose source is still to be set, and returns its position.
    pub(crate) fn add_input(&mut self, path: &str) -> usize {
        let inputs = &mut self.file().inputs;
        inputs.push(Input { path: path.into(), lines: 0, source: 0, prefix: None });
        inputs.len() - 1
    }

    /// The options with which it is read.
    #[must_use]
    pub const fn options(&self) -> &Options {
        &self.options
    }

    fn empty(options: Options) -> Self {
        Self {
            reader: Reader::of(&options.patterns),
            options,
            file: Arc::default(),
            assembly: Assembly::default(),
            lines: 0,
            skipped_lines: Vec::new(),
            parts: LiteMap::new(),
            last_source: None,
            is_shared: false,
        }
    }

    /// Replaces the built-in formats.
    #[cfg(test)]
    pub(crate) fn use_formats(&mut self, formats: crate::format::Formats) {
        self.reader.formats = Some(formats);
    }

    /// Parses the log of a cluster again, with other options. More text can follow.
    #[must_use]
    pub fn resume(trace: &Trace, options: Options) -> Self {
        let mut log = Self::with_files_of(&trace.file, options);
        for Passage { source, number, text, follows_reset } in trace.file.passages() {
            if follows_reset {
                log.reset(source);
            }
            log.parse(source, text, number);
        }
        log
    }

    /// A log with the same files, none of whose lines has been parsed.
    pub(crate) fn with_files_of(old: &File, options: Options) -> Self {
        let mut log = Self::empty(options);
        for (position, source) in old.sources.iter().enumerate() {
            log.add_source(&source.path, source.label.clone(), source.input);
            log.file().sources[position].decoder = source.decoder.clone();
            log.parts.insert((source.input, source.path.clone()), position);
        }

        log.file().inputs.clone_from(&old.inputs);
        log.file().skipped_files.clone_from(&old.skipped_files);
        if let Some(original) = old.original {
            log.set_original(original);
            log.reader.aliases.clone_from(&old.aliases);
        }
        log
    }

    /// Marks the log as the export of a larger one.
    pub(crate) fn set_original(&mut self, original: Original) {
        self.file().original = Some(original);
        self.reader.sources.has_omitted_files = original.sources > 1;
    }

    /// Examines the last report now, as the next line would before anything else.
    pub(crate) fn examine_successions(&mut self) {
        self.reader.examine_successions(&self.file);
    }

    /// The number of stored lines.
    pub(crate) fn line_count(&self) -> usize {
        self.file.count as usize
    }

    /// The clusters as they were last assembled.
    pub(crate) fn traces(&self) -> &[Rc<Trace>] {
        &self.assembly.traces
    }

    /// The reports from which those were built.
    pub(crate) fn counted_reports(&self) -> impl Iterator<Item = &Report> {
        self.reader.reports.iter().filter(|report| self.assembly.counts(&self.reader, report))
    }

    /// The limit that the log has exceeded so far.
    #[must_use]
    pub fn limit(&self) -> Option<Limit> {
        self.file.limit
    }

    /// Records that a file, or a part of it, was skipped.
    pub fn skip(&mut self, path: &str, why: FileSkipReason) {
        self.file().note(path, why);
    }

    /// Reads more text of an input. Only its very last line may lack a line break.
    pub fn push(&mut self, input: usize, text: &str) {
        let size = self.file.text.len() + text.len();
        if !self.options.discards_others && size > Limit::Bytes.max() {
            self.file().limit = Some(Limit::Bytes);
        }

        let has_patterns = !self.options.patterns.is_empty();
        let known = &mut self.file().inputs[input].prefix;
        if known.is_none() && !text.trim().is_empty() {
            *known = Some(Prefix::of(text, has_patterns));
        }
        let prefix = known.unwrap_or_default();
        if prefix.is_empty() {
            self.push_with_headings(input, text);
        } else {
            self.push_excerpts(input, &prefix.excerpts(text));
        }
    }

    /// Reads the output of `grep` as the files that it came from.
    fn push_excerpts(&mut self, input: usize, excerpts: &[Excerpt]) {
        if self.file.sources.len() + excerpts.len() > Limit::Clusters.max() {
            self.file().limit = Some(Limit::Clusters);
            return;
        }

        // A new file's label must also differ from those in earlier text.
        let new = excerpts.iter().map(|excerpt| &*excerpt.path).filter(|path| !path.is_empty());
        let paths: Vec<&str> = new.chain(self.parts.iter().map(|((_, path), _)| &**path)).collect();
        let mut labels = labels(&paths).into_iter();

        for Excerpt { path, text } in excerpts {
            if !path.is_empty() {
                self.select_part(input, path, labels.next().unwrap_or_default());
            }
            self.push_with_headings(input, text);
        }
    }

    /// Makes the next lines of an input belong to the file `path`, and returns the position of that source.
    pub(crate) fn select_part(&mut self, input: usize, path: &str, label: String) -> usize {
        let known = self.parts.get(&(input, path.into())).copied();
        let source = known.unwrap_or_else(|| self.add_source(path, label, input));
        self.parts.insert((input, path.into()), source);
        self.file().inputs[input].source = source;
        source
    }

    /// Reads text in which a heading of `tail` may start another file.
    fn push_with_headings(&mut self, input: usize, text: &str) {
        let headings = file_headings(text);
        let paths: Vec<&str> = headings.iter().map(|(_, path)| *path).collect();
        if paths.len() > Limit::Clusters.max() {
            self.file().limit = Some(Limit::Clusters);
            return;
        }

        let mut from = 0;
        for ((line, path), label) in headings.into_iter().zip(labels(&paths)) {
            self.push_part(input, &text[from..line.start]);
            self.finish(input);
            self.select_part(input, path, label);
            self.file().inputs[input].lines += 1;
            from = line.end;
        }
        self.push_part(input, &text[from..]);
    }

    /// Ends an input. A last row that lacks its closing quote is then read as it is.
    pub fn finish(&mut self, input: usize) {
        let file = self.file();
        let Input { source, lines, .. } = file.inputs[input];
        let text = file.sources[source].decoder.finish();
        if !text.is_empty() && file.limit.is_none() {
            self.parse(source, &text, lines.saturating_sub(text.lines().count() as u32) + 1);
        }
    }

    /// Continues an input with a new file of the same name, after rotation or truncation.
    pub fn restart(&mut self, input: usize) {
        self.finish(input);

        let input = &mut self.file().inputs[input];
        let source = input.source;
        input.lines = 0;
        self.file().sources[source].decoder = Default::default();
        self.reset(source);
    }

    /// The clusters so far, in the order of their appearance. There is at least one, which may be empty.
    pub fn clusters(&mut self) -> &[Rc<Trace>] {
        // This takes the file from the clusters, and leaves the other fields free to borrow.
        self.file();
        let file = Arc::make_mut(&mut self.file);
        if file.limit.is_some() {
            self.reader.reports = Vec::new();
            self.assembly = Assembly::default();
        } else {
            self.reader.examine_successions(file);
            self.reader.read_final_reboot(file);
        }
        if core::mem::take(&mut self.reader.processes.has_revised) {
            self.assembly = Assembly::default();
        }

        let patterns = &self.options.patterns;
        file.patterns = [patterns.as_slice(), &self.reader.guessed_patterns].concat();
        file.user_patterns = patterns.len();
        file.aliases.extend_from_slice(&self.reader.aliases[file.aliases.len()..]);

        self.assembly.update(&self.reader, file, &self.options);
        file.skipped_lines.clone_from(&self.skipped_lines);
        self.assembly.attach_file(&mut self.file, self.lines);
        self.is_shared = true;
        &self.assembly.traces
    }

    /// The file, for changes. The clusters release it first, so that its text is not copied.
    fn file(&mut self) -> &mut File {
        if self.is_shared {
            self.assembly.detach_file();
            self.is_shared = false;
        }
        Arc::make_mut(&mut self.file)
    }

    /// Adds a source of this input, and returns its position. `label` is the name of its server.
    fn add_source(&mut self, path: &str, label: String, input: usize) -> usize {
        self.reader.sources.add(&mut self.reader.names, &label);
        let sources = &mut self.file().sources;
        sources.push(Source { path: path.into(), label, input, ..Source::default() });
        sources.len() - 1
    }

    /// Notes that a source was truncated or rotated before its next line.
    pub(crate) fn reset(&mut self, source: usize) {
        self.reader.sources.select(source);
        self.reader.sources.current().is_reset = true;
        let file = self.file();
        // The next span starts here, or after a heading.
        file.sources[source].resets.extend([file.count, file.count + 1]);
    }

    /// Decodes and parses text that has no heading, as the next lines of the input's current source.
    fn push_part(&mut self, input: usize, text: &str) {
        if text.is_empty() || self.file.limit.is_some() {
            return;
        }

        let file = self.file();
        let Input { source, lines, .. } = file.inputs[input];
        let text = file.sources[source].decoder.decode(text);
        let count = self.parse(source, &text, lines + 1);
        self.file().inputs[input].lines = lines.saturating_add(count).min(u32::MAX / 2);
    }

    /// Parses and stores decoded lines, the first of which has this number. Returns how many there were.
    pub(crate) fn parse(&mut self, source: usize, text: &str, first: u32) -> u32 {
        let Self { file, reader, options, skipped_lines: left_out, lines, last_source, .. } = self;
        let file = Arc::make_mut(file);
        let Source { path, input, above: previous_above, .. } = &file.sources[source];
        let path = path.clone();
        let previous_above = previous_above.clone();

        let needs_heading = file.inputs.len() > 1 || file.inputs[*input].path != path;
        if *last_source != Some(source) && needs_heading {
            file.push(&format!("==> {path} <==\n"), None, 0);
        }
        *last_source = Some(source);
        if !options.discards_others {
            file.text.reserve(text.len());
        }

        reader.sources.select(source);
        let mut above = previous_above.as_str();
        let mut count = 0;
        let reports_before = reader.reports.len();
        for whole in text.split_inclusive('\n') {
            let line = whole.trim_end_matches(['\n', '\r']);
            let mut is_kept = !options.discards_others;
            if !line.trim_start().is_empty() {
                *lines += 1;
                is_kept |= read_line(reader, file, left_out, line, above);
                if reader.reports.len() > reports_before {
                    reader.sources.current().start_with(FileStart::Report);
                }
            }

            let has_break = line.len() < whole.len();
            let was_cut = reader.retract_cut_line(line, file.count, has_break);
            if was_cut {
                file.note(&path, FileSkipReason::CutLine);
                skip_line(left_out, LineSkipReason::UnknownText, file.count);
            }
            if line.len() > MAX_MATCHED && !line.contains('{') && may_have_event(line) {
                file.note(&path, FileSkipReason::LongLine);
            }

            if is_kept {
                file.push(whole, Some(source as u32), first + count);
            }
            if !line.starts_with([' ', '\t']) {
                above = line;
            }
            count += 1;

            file.limit = exceeded_limit(reader, file);
            if file.limit.is_some() {
                break;
            }
        }

        file.sources[source].above = above.into();
        file.sources[source].has_events |= reader.reports.len() > reports_before;
        count
    }
}

/// Parses a line that is not empty. `above` is the last line that was not indented. True if its text is needed later.
fn read_line(
    reader: &mut Reader,
    file: &mut File,
    left_out: &mut Vec<SkippedLines>,
    line: &str,
    above: &str,
) -> bool {
    let heading = heading(line);
    if let Some(heading) = heading {
        reader.sources.apply_heading(heading, &mut reader.names, reader.reports.len());
    }
    // Only the heading that begins a test can have output on the same line.
    if matches!(
        heading,
        Some(Heading::File(_) | Heading::Server(_) | Heading::Resumed(_) | Heading::End(_))
    ) {
        return true;
    }

    let reports_before = reader.reports.len();
    let Some(rest) = reader.read_exit(file, line, above) else { return true };
    let offset = file.next_offset() + line.len() - rest.len();
    let why = match reader.read(file.count, rest, above, offset) {
        // A report refers to its line.
        Ok(()) => return true,
        Err(why) => why,
    };

    // A line that was not understood is kept as an example of its reason, or to suggest a pattern for it.
    let is_example = skip_line(left_out, why, file.count);
    let has_room = file.unread.len() < MAX_UNREAD && reader.examines_all_lines();
    let needs_pattern = heading.is_none() && has_room && may_need_pattern(line, why);
    if needs_pattern {
        file.unread.push(file.count);
    }
    // The first line after a reboot gives that its time.
    let has_reports = reader.reports.len() > reports_before;
    is_example || needs_pattern || heading.is_some() || has_reports
}

/// True if a line names a role, and was left out because its wording is unknown.
fn may_need_pattern(line: &str, why: LineSkipReason) -> bool {
    let is_unknown_wording = matches!(why, LineSkipReason::UnknownText | LineSkipReason::NoFacts);
    is_unknown_wording && may_have_event(line) && suggest::role(line).is_some()
}

fn exceeded_limit(reader: &Reader, file: &File) -> Option<Limit> {
    let events = reader.reports.len() + reader.state_change_count + reader.messages.len();
    if events.max(reader.names.len()) > Limit::Events.max() {
        Some(Limit::Events)
    } else if reader.sources.clusters().len() > Limit::Clusters.max() {
        Some(Limit::Clusters)
    } else if file.text.len() > Limit::Bytes.max() + MAX_ADDED_BYTES {
        Some(Limit::Bytes)
    } else {
        None
    }
}

impl Trace {
    /// The position of the most notable cluster: one with a violation, then with a leader, then the longest.
    #[must_use]
    pub(crate) fn most_notable(all: &[Self]) -> usize {
        most_notable(all.iter())
    }
}

/// Returns the position of the most notable cluster, like [`Trace::most_notable`].
pub fn most_notable<'a>(all: impl Iterator<Item = &'a Trace>) -> usize {
    let rank = |(position, trace): &(usize, &Trace)| {
        (
            !trace.violations.is_empty(),
            !trace.leaders.is_empty(),
            trace.record_count(),
            usize::MAX - position,
        )
    };
    all.enumerate().max_by_key(rank).map_or(0, |(position, _)| position)
}
