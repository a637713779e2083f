//! One line of the file, as reports about servers.
//!
//! `Reader` finds the fields of an object or of `key=value` pairs. `sentence` adds what the message text says, and
//! `assemble` turns the result into a [`Report`].

mod assemble;
pub(crate) mod context;
mod cut;
pub(crate) mod likeness;
mod merge;
pub(crate) mod message;
pub(crate) mod names;
mod previous_state;
pub(crate) mod process;
pub(crate) mod prose;
pub(crate) mod report;
mod sentence;
pub(crate) mod sources;
mod symptom;
pub(crate) mod values;

use crate::format::Formats;
use crate::format::pattern::Pattern;
use crate::format::shape::{Reading, ReadingCache, Shape};
use crate::format::symptom::ConnectionError;
use crate::line::context::{read_spans, split_at_object, writer};
use crate::line::message::Message;
use crate::line::names::{NameId, Names};
use crate::line::process::ProcessLog;
use crate::line::report::{LineKind, Number, Origin, Report};
use crate::line::sources::Sources;
use crate::line::values::{BEST_RANK, STATE_FIELDS, Values};
use crate::text::date::Date;
use crate::text::field::Field;
use crate::text::scan::{Pairs, Value};
use crate::text::stamp::Unit;
use alloc::string::String;
use alloc::vec::Vec;
use litemap::LiteMap;
use sim::RoleKind;

/// The reason why a line was left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LineSkipReason {
    /// Free-form text that matches no pattern, or a line of another program.
    UnknownText,
    /// No server is named.
    NoServer,
    /// A server is named, and nothing is said about it.
    NoFacts,
    /// More servers than fit into a set. Such a log is refused, so no line has this reason.
    TooManyServers,
}

/// The reader of lines.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reader {
    pub(crate) names: Names,
    pub(crate) sources: Sources,
    /// The patterns of the user, which come before all others.
    user_formats: Formats,
    /// The patterns that show how the general reader understood free-form lines.
    pub(crate) guessed_patterns: Vec<Pattern>,
    /// The formats of known programs, loaded at the first free-form line.
    pub(crate) formats: Option<Formats>,
    /// The readers for the recent shapes of lines.
    reading_cache: ReadingCache,
    /// The unit that a line of the file names.
    pub(crate) time_unit: Option<Unit>,
    pub(crate) reports: Vec<Report>,
    /// The number of reports that change a role or a term. Each needs about twice the memory of another.
    pub(crate) state_change_count: usize,
    /// The last role and term of each server, indexed by the id of its name.
    last_states: Vec<(Option<RoleKind>, Number)>,
    /// The silent writers of each cluster.
    pub(crate) silent_writers: LiteMap<u32, Vec<SilentWriter>>,
    /// The writer that was added to those last, with the number of its cluster.
    pub(crate) last_silent: Option<(u32, SilentWriter)>,
    /// The number of lines that were searched for silent writers.
    lines_searched: u32,
    /// The address of each server id, where a line has both.
    pub(crate) addresses: LiteMap<NameId, NameId>,
    /// The pairs of names that a line ties to one server. They are only shown.
    pub(crate) aliases: Vec<(String, String)>,
    pub(crate) messages: Vec<Message>,
    pub(crate) processes: ProcessLog,
    /// True if the file says that its leaders are elected as in Paxos.
    pub(crate) is_paxos: bool,
    /// True if the file is a trace from `raft-lab`, which is one run and omits no change.
    pub(crate) is_simulated: bool,
}

/// The writer of a line that says nothing of its state. It may be a server all the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SilentWriter {
    pub(crate) name: NameId,
    /// True if only its file names it.
    pub(crate) is_named_by_file: bool,
}

/// The number of first lines that are searched for silent writers.
const MAX_SEARCHED_LINES: u32 = 10_000;
/// The most silent writers that are kept for one cluster.
const MAX_SILENT: usize = 200;

/// A line, and its position in the file.
#[derive(Clone, Copy, Debug)]
struct Line<'a> {
    number: u32,
    text: &'a str,
    /// The offset of its first byte in the text.
    offset: usize,
    /// The line before.
    above: &'a str,
}

impl Reader {
    pub(crate) fn of(patterns: &[Pattern]) -> Self {
        Self { user_formats: Formats::of(patterns.iter().cloned()), ..Self::default() }
    }

    /// Reads a line that begins at byte `offset` of the text. `above` is the previous line.
    pub(crate) fn read(
        &mut self,
        number: u32,
        text: &str,
        above: &str,
        offset: usize,
    ) -> Result<(), LineSkipReason> {
        let mut line = Line { number, text, offset, above };
        self.read_java_exception(line);

        // A line may have several objects. It counts as read if one of them is.
        let mut result = Err(LineSkipReason::NoFacts);
        while let Some((prefix, object)) = split_at_object(line.text) {
            let (outcome, rest) = self.read_object(line, prefix, object);
            result = result.or(outcome);

            let Some(rest) = rest.filter(|rest| starts_with_object(rest)) else { return result };
            line.offset += line.text.len() - rest.len();
            line.text = rest;
        }
        result.or(self.read_text(line))
    }

    /// Takes the error of a failed connection from the Java exception in the line after it.
    fn read_java_exception(&mut self, line: Line<'_>) {
        if let Some(last) = self.reports.last_mut()
            && last.line + 1 == line.number
            && line.text.starts_with("java.")
        {
            last.error = last.error.or_else(|| ConnectionError::of(last.symptom?, line.text));
        }
    }

    /// True if lines without an event are still examined. That is too slow for all lines of a long log.
    pub(crate) fn examines_all_lines(&self) -> bool {
        self.lines_searched < MAX_SEARCHED_LINES
    }

    /// The messages that belong to a report.
    pub(crate) fn messages_of(&self, report: u32) -> &[Message] {
        let rest =
            &self.messages[self.messages.partition_point(|message| message.report < report)..];
        &rest[..rest.partition_point(|message| message.report == report)]
    }

    /// Reads the first object of a line. Also returns the text after that object.
    fn read_object<'a>(
        &mut self,
        line: Line<'a>,
        prefix: &'a str,
        object: &'a str,
    ) -> (Result<(), LineSkipReason>, Option<&'a str>) {
        let Some(mut members) = Value(object).members() else {
            return (Err(LineSkipReason::NoFacts), None);
        };
        let mut values = Values::default();
        values.take_all(&mut members);

        // Some loggers print the message first, and its fields as an object after it.
        if values.message_text.is_none() && self.may_be_message(prefix) {
            values.message_text = Some(prefix);
        }
        values.is_structured |= values.message_text.is_some();

        let result = self.read_fields(line, &values, values.message_text, false);
        (result, members.rest_after_object())
    }

    /// Reads a line that is no object: a sentence, `key=value` pairs, or both.
    fn read_text(&mut self, line: Line<'_>) -> Result<(), LineSkipReason> {
        let text = line.text;
        let shape = Shape::of(text);

        // In a long log, a line is skipped if an earlier one of the same shape said nothing.
        if !self.examines_all_lines()
            && self.reading_cache.get(shape).is_some_and(|reading| reading.is_uninformative)
        {
            return Err(LineSkipReason::UnknownText);
        }

        let mut values = Values::default();
        let after_spans = read_spans(text, &mut values);
        let rest = after_spans.unwrap_or(text);
        values.is_structured |= after_spans.is_some();

        let mut is_prose = true;
        if text.contains('=') || after_spans.is_some() || prose::may_have_event(text) {
            let mut pairs = Pairs::of(rest);
            values.take_all(&mut pairs);
            is_prose = pairs.has_words;
            if is_prose && values.get(Field::Time).is_some_and(|time| is_no_timestamp(time, text)) {
                values.set(Field::Time, None);
            }
        }

        let message_text = values.message_text.unwrap_or(rest);
        let result = self.read_fields(line, &values, Some(message_text), is_prose);
        if result == Err(LineSkipReason::UnknownText) && self.user_formats.is_empty() {
            self.reading_cache.set(shape, Reading { is_uninformative: true, ..Reading::default() });
        }
        result
    }

    /// True if the text before an object may report an event.
    fn may_be_message(&mut self, text: &str) -> bool {
        !text.is_empty()
            && (prose::may_have_event(text) || self.reading(text, text).sentence.is_some())
    }

    /// Reads a line by its fields and its message text. `is_prose` is true if the fields were found among other words.
    fn read_fields<'a>(
        &mut self,
        line: Line<'a>,
        values: &Values<'a>,
        message_text: Option<&'a str>,
        is_prose: bool,
    ) -> Result<(), LineSkipReason> {
        self.time_unit = values.unit.or(self.time_unit);
        self.is_paxos |= values.is_paxos;
        self.is_simulated |= values.is_simulated;

        // The sentences in our own trace only repeat its fields.
        let message_text = if self.is_simulated && !is_prose { None } else { message_text };
        if let Some(servers) = values.servers.and_then(Value::elements) {
            return self.read_server_list(line, values, servers);
        }

        // A line of fields alone that states a role needs no sentence.
        let has_message_field = values.message_text.is_some();
        let is_only_fields = !is_prose && !has_message_field;
        let is_structured_state = is_only_fields && values.has_any(&[Field::Role]);
        if !is_structured_state
            && let Some(message_text) = message_text
            && let Some(result) = self.read_message_text(line, values, message_text)
        {
            return result;
        }

        let has_state_fields = values.has_any(&STATE_FIELDS) || values.has_messages();
        if !has_state_fields {
            let names_server = values.has_any(&[Field::Server]) && !has_message_field;
            self.record_silent_server(line, values, message_text);
            return Err(if names_server {
                LineSkipReason::NoFacts
            } else {
                LineSkipReason::UnknownText
            });
        }
        if message_text.is_none() || is_only_fields {
            return self.report_fields(line, values, LineKind::State);
        }

        // In an unknown sentence, fields count only if a role is among them.
        if is_prose && !values.has_any(&[Field::Role]) {
            self.record_silent_server(line, values, message_text);
            return Err(LineSkipReason::UnknownText);
        }

        // Beside a text, a term may be that of a message; a role is the server's own.
        let is_own_state =
            values.has_any(&[Field::Role, Field::Vote, Field::Commit, Field::Applied, Field::Log])
                || values.has_current_term();
        let mut values = values.clone();
        values.origin = Origin::FreeForm;
        self.report_fields(
            line,
            &values,
            if is_own_state { LineKind::State } else { LineKind::Mention },
        )
    }

    /// Remembers the server that writes a line about Raft which says nothing of its own state.
    fn record_silent_server(
        &mut self,
        line: Line<'_>,
        values: &Values<'_>,
        message_text: Option<&str>,
    ) {
        if !self.examines_all_lines() {
            return;
        }
        let Some(message_text) = message_text else { return };
        self.lines_searched += 1;

        let name = match values.get(Field::Server) {
            Some(field) if values.is_structured => Some(field.text()),
            _ => {
                prose::speaker(message_text, Date::range(message_text)).map(|speaker| speaker.name)
            }
        };
        let name = name.or(writer_of(line)).map(|name| self.names.intern(name));
        let group = values.group.map(|(_, group)| self.names.intern(group.text()));

        let is_file = name.is_none();
        let Some(server) = name.or(self.sources.writer()) else { return };
        let writer = SilentWriter { name: server, is_named_by_file: is_file };
        let cluster = self.sources.cluster(group);
        let silent = self.silent_writers.entry(cluster).or_default();
        if silent.len() < MAX_SILENT && !silent.contains(&writer) {
            silent.push(writer);
            self.last_silent = Some((cluster, writer));
        }
    }

    /// Reads a line that lists several servers: their states, or only their names.
    fn read_server_list<'a>(
        &mut self,
        line: Line<'_>,
        values: &Values<'a>,
        servers: impl Iterator<Item = Value<'a>>,
    ) -> Result<(), LineSkipReason> {
        let mut result = Err(LineSkipReason::NoFacts);
        for server in servers {
            let mut state = Values::default();
            match server.members() {
                Some(mut members) => state.take_all(&mut members),
                // The beginning of a file names its servers: all are followers of term 0 (§5.2).
                None => {
                    state.put(Field::Server, BEST_RANK, server);
                    state.put(Field::Role, BEST_RANK, Value("follower"));
                    state.put(Field::Time, BEST_RANK, Value("0"));
                }
            }

            state.set(Field::Time, values.get(Field::Time).or(state.get(Field::Time)));
            result = self.report_fields(line, &state, LineKind::State).or(result);
        }
        result
    }

    /// Adds the report that a line's fields make. If they name no server, the start of the line may.
    fn report_fields<'a>(
        &mut self,
        line: Line<'a>,
        values: &Values<'a>,
        line_kind: LineKind,
    ) -> Result<(), LineSkipReason> {
        if values.has_any(&[Field::Server]) || line.text.contains('{') {
            return self.build_report(line, values, line_kind, None);
        }

        // `[S1] role=leader term=2`.
        let mut values = values.clone();
        let context = self.user_formats.context(line.text);
        if let Some((_, name)) = context.iter().find(|(capture, _)| *capture == sentence::SERVER) {
            values.set(Field::Server, Some(*name));
        } else if let Some(speaker) = prose::speaker(line.text, Date::range(line.text)) {
            if speaker.is_name_uncertain {
                values.possible_server = Some(Value(speaker.name));
            } else {
                values.set(Field::Server, Some(Value(speaker.name)));
            }
        }
        self.build_report(line, &values, line_kind, writer(line.text))
    }
}

/// The line above, if that has a time and this one has none: some loggers print two lines. Otherwise nothing.
fn timestamp_line_above(line: Line<'_>) -> &str {
    let has_time = |line: &str| Date::of_line(line).is_some();
    let is_second = !line.text.starts_with('{') && !has_time(line.text) && has_time(line.above);
    if is_second { line.above } else { "" }
}

/// The writer that a line names, or the one above it.
fn writer_of(line: Line<'_>) -> Option<&str> {
    writer(line.text).or_else(|| writer(timestamp_line_above(line)))
}

/// True if another object follows, as in `, {"id":2}`.
fn starts_with_object(text: &str) -> bool {
    text.len() > 1 && text.trim_start_matches([' ', ',']).starts_with('{')
}

/// True if a sentence's field only looks like its time: `time=500ms` beside a date is a duration, and `T:2` after a
/// server is a term.
fn is_no_timestamp(time: Value<'_>, sentence: &str) -> bool {
    let may_be_duration = time.0.len() < 12 || time.0.ends_with('s');
    may_be_duration && (Date::of_line(sentence).is_some() || prose::is_term(sentence, time.0))
}
