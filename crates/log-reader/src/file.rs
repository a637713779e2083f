//! The text of a log, the file that each line came from, and what was skipped.

use crate::format::pattern::Pattern;
use crate::line::LineSkipReason;
use crate::text::calendar::DateDoubt;
use crate::text::grep::Prefix;
use crate::text::plain::Decoder;
use crate::text::stamp::Unit;
use alloc::string::String;
use alloc::vec::Vec;

/// The text of a log. Its clusters share it.
///
/// Lines are numbered from 0 in the order of their arrival. Where the file changes, the text has a heading
/// as `tail` prints it, so that the text alone can be read again as the same log.
#[derive(Clone, Debug, Default)]
pub(crate) struct File {
    pub(crate) text: String,
    /// The number of lines.
    pub(crate) count: u32,
    /// Some lines with their offsets. An entry for each line could need more memory than the text.
    index: Vec<(u32, u32)>,
    pub(crate) spans: Vec<Span>,
    pub(crate) inputs: Vec<Input>,
    pub(crate) sources: Vec<Source>,
    pub(crate) skipped_lines: Vec<SkippedLines>,
    /// The user's patterns, followed by the guessed ones, and the number of the user's.
    pub(crate) patterns: Vec<Pattern>,
    pub(crate) user_patterns: usize,
    /// The pairs of names that a line ties to one server.
    pub(crate) aliases: Vec<(String, String)>,
    pub(crate) unit: Option<Unit>,
    /// True if the unit is a guess from the distance between timestamps.
    pub(crate) is_unit_guessed: bool,
    pub(crate) is_date_guessed: bool,
    /// The lines whose date does not exist.
    pub(crate) impossible_dates: Vec<u32>,
    pub(crate) date_doubt: Option<DateDoubt>,
    /// The first lines that name a role and were not understood.
    pub(crate) unread: Vec<u32>,
    /// True if a line states a term.
    pub(crate) has_terms: bool,
    pub(crate) skipped_files: Vec<SkippedFile>,
    pub(crate) limit: Option<Limit>,
    /// The whole log, if this one is its export.
    pub(crate) original: Option<Original>,
}

/// The counts of a log before it was exported.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Original {
    /// The lines that were read.
    pub(crate) read: usize,
    /// All lines that are not empty.
    pub(crate) lines: usize,
    pub(crate) inputs: usize,
    pub(crate) sources: usize,
}

/// The text of a [`Span`] that has a source.
pub(crate) struct Passage<'a> {
    pub(crate) source: usize,
    /// The number of the first line in its input, from 1.
    pub(crate) number: u32,
    pub(crate) text: &'a str,
    /// True if the source was truncated before it.
    pub(crate) follows_reset: bool,
}

/// Consecutive lines of one source.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Span {
    pub(crate) first: u32,
    /// The source; none for a heading between sources.
    pub(crate) source: Option<u32>,
    /// The number of the first line in its input, from 1.
    pub(crate) number: u32,
}

/// A file or a pipe that the user gave.
#[derive(Clone, Debug)]
pub(crate) struct Input {
    pub(crate) path: String,
    /// The number of lines so far.
    pub(crate) lines: u32,
    /// The source to which its next line belongs.
    pub(crate) source: usize,
    /// The prefix that `grep` has put before its lines; none before the first of them.
    pub(crate) prefix: Option<Prefix>,
}

/// Text that is parsed on its own: an input, or a part of one below a heading such as `==> n1.log <==`.
#[derive(Clone, Debug, Default)]
pub(crate) struct Source {
    pub(crate) path: String,
    /// The name of its server.
    pub(crate) label: String,
    pub(crate) input: usize,
    pub(crate) decoder: Decoder,
    /// The last line that was not indented.
    pub(crate) above: String,
    /// The first line after each truncation.
    pub(crate) resets: Vec<u32>,
    pub(crate) has_events: bool,
}

/// Lines that were left out for one reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkippedLines {
    /// The reason.
    pub reason: LineSkipReason,
    /// The number of lines.
    pub count: usize,
    /// The first ones, from 0.
    pub first: Vec<u32>,
}

/// A file that was not read, or not completely.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SkippedFile {
    /// The path of the file.
    pub path: String,
    /// The reason.
    pub reason: FileSkipReason,
}

/// The reason why a file or a part of it was skipped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileSkipReason {
    /// The name is not that of a log.
    Name,
    /// The file is not text.
    Binary,
    /// The file is an archive in a format that is not supported.
    Archive,
    /// The file could not be opened or read.
    Unreadable,
    /// The archive is damaged, so only its start was read.
    Damaged,
    /// A line seems to end in the middle of its term.
    CutLine,
    /// Only the start of a very long line was read.
    LongLine,
    /// No line is about Raft.
    NoEvents,
}

/// A limit that a log exceeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    /// The size of the text.
    Bytes,
    /// The number of events. One that changes a role or a term counts twice.
    Events,
    /// The number of servers in one cluster.
    Servers,
    /// The number of groups, tests and runs.
    Clusters,
}

impl Limit {
    /// The greatest number that is allowed.
    #[must_use]
    pub const fn max(self) -> usize {
        match self {
            Self::Bytes => 256 << 20,
            Self::Events => 4_000_000,
            Self::Servers => raft::NodeId::MAX as usize,
            Self::Clusters => 50_000,
        }
    }
}

/// The most bytes between two lines of the index.
const INDEX_INTERVAL: usize = 1_024;

impl File {
    /// Appends a line, and returns its number in the whole text. `line` includes its line break, if it has one.
    pub(crate) fn push(&mut self, line: &str, source: Option<u32>, number_in_input: u32) -> u32 {
        let line_number = self.count;
        let continues_span = self.spans.last().is_some_and(|duration| {
            duration.source == source
                && duration.number + (line_number - duration.first) == number_in_input
        });
        if !continues_span {
            self.spans.push(Span { first: line_number, source, number: number_in_input });
        }

        let offset = self.next_offset();
        if self.index.last().is_none_or(|(_, last)| offset >= *last as usize + INDEX_INTERVAL) {
            self.index.push((line_number, offset as u32));
        }

        self.text += line;
        self.count += 1;
        line_number
    }

    /// Ends the last line, and returns the offset of the next one.
    pub(crate) fn next_offset(&mut self) -> usize {
        if !self.text.is_empty() && !self.text.ends_with('\n') {
            self.text.push('\n');
        }
        self.text.len()
    }

    /// The text of a line, without its line break.
    pub(crate) fn line(&self, number: u32) -> &str {
        let position = self.index.partition_point(|(line, _)| *line <= number).checked_sub(1);
        let Some((first, offset)) = position.map(|position| self.index[position]) else {
            return "";
        };
        let line = self.text[offset as usize..].split('\n').nth((number - first) as usize);
        line.unwrap_or_default().trim_end_matches('\r')
    }

    /// The path of a line's input if there are several, and the number of the line in it, from 1.
    pub(crate) fn origin(&self, line: u32) -> (Option<&str>, u32) {
        let position = self.spans.partition_point(|duration| duration.first <= line).checked_sub(1);
        let Some(duration) = position.map(|position| self.spans[position]) else {
            return (None, line + 1);
        };
        let input = duration.source.map(|source| &self.inputs[self.sources[source as usize].input]);
        let inputs = self.original.map_or(self.inputs.len(), |original| original.inputs);
        let path = if inputs > 1 { input.map(|input| input.path.as_str()) } else { None };
        (path, duration.number + (line - duration.first))
    }

    /// The text in the order of its arrival, without the headings that were added between sources.
    pub(crate) fn passages(&self) -> impl Iterator<Item = Passage<'_>> {
        let mut rest = self.text.as_str();
        self.spans.iter().enumerate().filter_map(move |(position, duration)| {
            let end = self.spans.get(position + 1).map_or(self.count, |next| next.first);
            let lines = rest.split_inclusive('\n').take((end - duration.first) as usize);
            let (text, after) = rest.split_at(lines.map(str::len).sum());
            rest = after;

            let source = duration.source? as usize;
            let follows_reset = self.sources[source].resets.contains(&duration.first);
            Some(Passage { source, number: duration.number, text, follows_reset })
        })
    }

    /// Records once that a file, or a part of it, was skipped.
    pub(crate) fn note(&mut self, path: &str, why: FileSkipReason) {
        // Only these can be noted again and again for one file.
        let is_repeated = matches!(
            why,
            FileSkipReason::LongLine | FileSkipReason::CutLine | FileSkipReason::Unreadable
        );
        if !is_repeated
            || !self.skipped_files.iter().any(|note| note.reason == why && note.path == path)
        {
            self.skipped_files.push(SkippedFile { path: path.into(), reason: why });
        }
    }
}

/// Counts a line that was left out. True if it is one of the first for its reason.
pub(crate) fn skip_line(all: &mut Vec<SkippedLines>, why: LineSkipReason, line: u32) -> bool {
    const MAX_EXAMPLES: usize = 3;
    let position = all.partition_point(|left_out| left_out.reason < why);
    if all.get(position).is_none_or(|left_out| left_out.reason != why) {
        all.insert(position, SkippedLines { reason: why, count: 0, first: Vec::new() });
    }

    let left_out = &mut all[position];
    left_out.count += 1;
    let is_early = left_out.first.len() < MAX_EXAMPLES;
    if is_early {
        left_out.first.push(line);
    }
    is_early
}
