//! One line of the file, as reports about servers.
//!
//! A line is ignored if it seems to end in the middle of its term, such as `term 6` after `term
//! 61`. A first line with a cut date gets the day of the next one.

pub(crate) mod context;
pub(crate) mod message;
pub(crate) mod names;
pub(crate) mod parts;
pub(crate) mod prose;
pub(crate) mod report;
mod sentence;
mod symptom;
pub(crate) mod values;

use crate::format::Formats;
use crate::format::pattern::Pattern;
use crate::format::shape::{Reading, ReadingCache, Shape};
use crate::format::symptom::ConnectionError;
use crate::line::context::{record, spans, writer};
use crate::line::message::Message;
use crate::line::names::{Names, Slot};
use crate::line::parts::{Above, Parts};
use crate::line::report::{Basis, Number, Origin, Report};
use crate::line::values::Values;
use crate::text::date::Date;
use crate::text::field::{self, Field};
use crate::text::scan::{Pairs, Value};
use crate::text::stamp::{Cycle, Unit, Written};
use alloc::string::String;
use alloc::vec::Vec;
use raft::Term;
use sim::{RoleKind, Sorted};

/// The reason why a line was left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Unread {
    /// Free-form text that matches no pattern, or a line of another program.
    Print,
    /// No server is named.
    NoServer,
    /// A server is named, and nothing is said about it.
    Nothing,
    /// More servers than fit into a set. Such a log is refused, so no line has this reason.
    TooMany,
}

/// The reader of lines.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reader {
    pub(crate) names: Names,
    pub(crate) parts: Parts,
    /// The patterns of the user, which come before all others.
    own: Formats,
    /// The patterns that show how the general reader understood free-form lines.
    pub(crate) guessed: Vec<Pattern>,
    /// The formats of known programs, loaded at the first free-form line.
    pub(crate) formats: Option<Formats>,
    /// The readers for the recent shapes of lines.
    readings: ReadingCache,
    /// The unit that a line of the file names.
    pub(crate) unit: Option<Unit>,
    pub(crate) reports: Vec<Report>,
    /// The number of reports that change a role or a term. Each needs about twice the memory of another.
    pub(crate) changes: usize,
    /// The last role and term of each server, by the place of its name.
    last: Vec<(Option<RoleKind>, Number)>,
    /// The servers that write lines which say nothing of their state, by cluster.
    /// `true` says that only their file names them.
    pub(crate) silent: Sorted<u32, Vec<(Slot, bool)>>,
    noticed: u32,
    /// The address of each server id, where a line has both.
    pub(crate) addresses: Sorted<Slot, Slot>,
    /// The pairs of names that a line ties to one server. They are only shown.
    pub(crate) aliases: Vec<(String, String)>,
    pub(crate) messages: Vec<Message>,
    /// True if the file says that its leaders are elected as in Paxos.
    pub(crate) is_paxos: bool,
    /// True if the file is a trace from `raft-lab`, which is one run and omits no change.
    pub(crate) is_simulated: bool,
}

/// The first lines in which servers are sought that say nothing of their state.
const MAX_NOTICED: u32 = 10_000;
/// The most such names that are kept for one cluster.
const MAX_SILENT: usize = 200;
/// The fields that tell something about a server.
const STATE_FIELDS: [Field; 8] = [
    Field::Role,
    Field::Term,
    Field::Vote,
    Field::Commit,
    Field::Applied,
    Field::Log,
    Field::Start,
    Field::Stop,
];

/// A line, and its place in the file.
#[derive(Clone, Copy, Debug)]
struct Line<'a> {
    number: u32,
    text: &'a str,
    /// The place of its first byte in the text.
    begins: usize,
    /// The line before.
    above: &'a str,
}

/// The bytes of the file that a value in this line takes.
fn place_in(line: Line<'_>, value: Value<'_>) -> core::ops::Range<u32> {
    let from = line.begins + (value.0.as_ptr() as usize - line.text.as_ptr() as usize);
    from as u32..(from + value.0.len()) as u32
}

impl Reader {
    pub(crate) fn of(patterns: &[Pattern]) -> Self {
        Self { own: Formats::of(patterns.iter().cloned()), ..Self::default() }
    }

    /// Reads a line that begins at `begins` in the text. `above` is the line before.
    pub(crate) fn read(
        &mut self,
        number: u32,
        (text, above): (&str, &str),
        begins: usize,
    ) -> Result<(), Unread> {
        let mut line = Line { number, text, begins, above };
        let mut result = Err(Unread::Nothing);
        self.take_exception(line);

        // Several objects may stand on one line.
        loop {
            let (outcome, after) = self.read_one(line);
            result = if result.is_ok() { result } else { outcome };
            let Some(rest) = after.filter(|rest| {
                rest.len() > 1 && rest.trim_start_matches([' ', ',']).starts_with('{')
            }) else {
                return result;
            };

            line.begins += line.text.len() - rest.len();
            line.text = rest;
        }
    }

    /// Takes the error of a failed connection from the Java exception in the line after it.
    fn take_exception(&mut self, line: Line<'_>) {
        if let Some(last) = self.reports.last_mut()
            && last.line + 1 == line.number
            && line.text.starts_with("java.")
        {
            last.error = last.error.or_else(|| ConnectionError::of(last.symptom?, line.text));
        }
    }

    /// True if lines without an event are still examined. That is too slow for all lines of a long log.
    pub(crate) fn is_noticing(&self) -> bool {
        self.noticed < MAX_NOTICED
    }

    /// Removes the report of a line that seems to be cut within its term: `term 6` after `term 61`. A line that
    /// has no line break may also be cut within a term that is new. True if it was removed.
    pub(crate) fn retract_cut_line(&mut self, line: &str, number: u32, has_break: bool) -> bool {
        let Some((last, others)) = self.reports.split_last() else { return false };
        if last.line != number {
            return false;
        }
        let Some(Term(term)) = last.term.term() else { return false };

        // The first terms start a new run.
        if term < if has_break { 3 } else { 1 } || names::numbered(line).1 != Some(term) {
            return false;
        }

        let is_same = |other: &&Report| {
            other.cluster == last.cluster
                && (!has_break || (other.server, other.writer) == (last.server, last.writer))
        };
        let is_longer = |Term(earlier)| {
            let is_start = [10, 100, 1_000].into_iter().any(|scale| earlier / scale == term);
            is_start || !has_break && term.saturating_mul(10) <= earlier.saturating_add(1)
        };
        let recent = others.iter().rev().take(if has_break { 10 } else { 100 });
        let is_cut = recent.filter(is_same).filter_map(Report::own_term).any(is_longer);

        if is_cut {
            self.reports.pop();
            let kept = self
                .messages
                .partition_point(|message| (message.report as usize) < self.reports.len());
            self.messages.truncate(kept);
        }
        is_cut
    }

    /// The messages that belong to a report.
    pub(crate) fn messages_of(&self, report: u32) -> &[Message] {
        let rest =
            &self.messages[self.messages.partition_point(|message| message.report < report)..];
        &rest[..rest.partition_point(|message| message.report == report)]
    }

    /// Reads the first object of a line, or the whole of it, and returns the text behind the object.
    fn read_one<'a>(&mut self, line: Line<'a>) -> (Result<(), Unread>, Option<&'a str>) {
        let mut values = Values::default();
        let text = line.text;
        if let Some((before, object)) = record(text) {
            let Some(mut members) = Value(object).members() else {
                return (Err(Unread::Nothing), None);
            };
            values.take_all(&mut members);
            // Some loggers print the text first, and its fields as an object behind it.
            values.message_text =
                values.message_text.or_else(|| self.may_be_message(before).then_some(before));
            values.is_structured |= values.message_text.is_some();
            let message_text = values.message_text;
            return (self.read_fields(line, &values, message_text, false), members.behind());
        }

        let shape = Shape::of(text);
        if self.noticed >= MAX_NOTICED
            && self.readings.get(shape).is_some_and(|reading| reading.says_nothing)
        {
            return (Err(Unread::Print), None);
        }

        let (spans, rest) = spans(text, &mut values);
        values.is_structured |= spans;
        let mut has_words = true;
        if text.contains('=') || spans || prose::may_have_event(text) {
            let mut pairs = Pairs::of(rest);
            values.take_all(&mut pairs);
            has_words = pairs.has_words;
            // In a sentence that has its own timestamp, `time=500ms` is a duration. After a server, `T:2` is a term.
            let is_no_time = |time: Value<'_>| {
                let may_be_duration = time.0.len() < 12 || time.0.ends_with('s');
                may_be_duration && (Date::of_line(text).is_some() || prose::is_term(text, time.0))
            };
            if has_words && values.get(Field::Time).is_some_and(is_no_time) {
                values.set(Field::Time, None);
            }
        }

        let message_text = values.message_text.unwrap_or(rest);
        let result = self.read_fields(line, &values, Some(message_text), has_words);
        if result == Err(Unread::Print) && self.own.is_empty() {
            self.readings.set(shape, Reading { says_nothing: true, ..Reading::default() });
        }
        (result, None)
    }

    /// True if the text before an object may report an event.
    fn may_be_message(&mut self, text: &str) -> bool {
        !text.is_empty()
            && (prose::may_have_event(text) || self.reading(text, text).sentence.is_some())
    }

    /// Takes a line with its fields. `message_text` is its message text, if it has one; `is_prose` says that
    /// the fields were found among other words.
    fn read_fields<'a>(
        &mut self,
        line: Line<'a>,
        values: &Values<'a>,
        message_text: Option<&'a str>,
        is_prose: bool,
    ) -> Result<(), Unread> {
        self.unit = values.unit.or(self.unit);
        self.is_paxos |= values.is_paxos;
        self.is_simulated |= values.is_simulated;

        // The sentences in our own trace only repeat its fields.
        let message_text = if self.is_simulated && !is_prose { None } else { message_text };
        if let Some(servers) = values.servers.and_then(Value::elements) {
            return self.read_all(line, values, servers);
        }

        let is_record =
            !is_prose && values.message_text.is_none() && values.has_any(&[Field::Role]);
        if !is_record
            && let Some(message_text) = message_text
            && let Some(result) = self.read_message_text(line, values, message_text)
        {
            return result;
        }

        let says_state = values.has_any(&STATE_FIELDS) || values.has_messages();
        if !says_state {
            let names_server = values.has_any(&[Field::Server]) && values.message_text.is_none();
            self.record_silent_server(line, values, message_text);
            return Err(if names_server { Unread::Nothing } else { Unread::Print });
        }
        if message_text.is_none() || !is_prose && values.message_text.is_none() {
            return self.take(line, values, Basis::State);
        }

        // Beside a text, a term may be that of a message; a role is the server's own.
        let is_state =
            values.has_any(&[Field::Role, Field::Vote, Field::Commit, Field::Applied, Field::Log])
                || values.has_current_term();
        if is_prose && !values.has_any(&[Field::Role]) {
            self.record_silent_server(line, values, message_text);
            return Err(Unread::Print);
        }

        let mut values = values.clone();
        values.origin = Origin::General;
        self.take(line, &values, if is_state { Basis::State } else { Basis::Mention })
    }

    /// Remembers the server that writes a line about Raft which says nothing of its own state.
    fn record_silent_server(
        &mut self,
        line: Line<'_>,
        values: &Values<'_>,
        message_text: Option<&str>,
    ) {
        if self.noticed >= MAX_NOTICED {
            return;
        }
        let Some(message_text) = message_text else { return };
        self.noticed += 1;

        let named =
            if values.is_structured { values.get(Field::Server).map(Value::text) } else { None };
        let name =
            named.or_else(|| Some(prose::speaker(message_text, Date::range(message_text))?.0));
        let name = name.or(writer_of(line)).map(|name| self.names.slot(name));
        let group = values.group.map(|(_, group)| self.names.slot(group.text()));

        let Some(server) = name.or(self.parts.writer()) else { return };
        let silent = self.silent.entry(self.parts.cluster(group), Vec::new);
        if silent.len() < MAX_SILENT && !silent.contains(&(server, name.is_none())) {
            silent.push((server, name.is_none()));
        }
    }

    /// Reads the servers of one line: their states, or only their names.
    fn read_all<'a>(
        &mut self,
        line: Line<'_>,
        values: &Values<'a>,
        servers: impl Iterator<Item = Value<'a>>,
    ) -> Result<(), Unread> {
        let mut result = Err(Unread::Nothing);
        for server in servers {
            let mut own = Values::default();
            match server.members() {
                Some(mut members) => own.take_all(&mut members),
                // The beginning of a file names its servers: all are followers of term 0 (§5.2).
                None => {
                    own.put(Field::Server, 0, server);
                    own.put(Field::Role, 0, Value("follower"));
                    own.put(Field::Time, 0, Value("0"));
                }
            }

            own.set(Field::Time, values.get(Field::Time).or(own.get(Field::Time)));
            result = self.take(line, &own, Basis::State).or(result);
        }
        result
    }

    /// Builds a report from fields. If they name no server, the start of the line may.
    fn take<'a>(
        &mut self,
        line: Line<'a>,
        values: &Values<'a>,
        basis: Basis,
    ) -> Result<(), Unread> {
        if values.has_any(&[Field::Server]) || line.text.contains('{') {
            return self.build_report(line, values, basis, None);
        }

        // `[S1] role=leader term=2`.
        let mut values = values.clone();
        let text = line.text;
        match prose::speaker(text, Date::range(text)) {
            Some((name, false)) => values.set(Field::Server, Some(Value(name))),
            Some((name, true)) => values.possible_server = Some(Value(name)),
            None => {}
        }
        self.build_report(line, &values, basis, writer(text))
    }

    /// The slot of a server's name; none if the name stands for no server, such as `null`.
    fn server_slot(&mut self, name: &str) -> Option<Slot> {
        if Names::is_nobody(name) { None } else { Some(self.names.slot(name)) }
    }

    /// Builds and adds the report about one server. `writer` is the host or container that wrote the line.
    fn build_report(
        &mut self,
        line: Line<'_>,
        values: &Values<'_>,
        basis: Basis,
        writer: Option<&str>,
    ) -> Result<(), Unread> {
        let server =
            values.get(Field::Server).map(Value::text).filter(|name| !Names::is_nobody(name));
        let writer = writer.filter(|name| !Names::is_nobody(name) && !values.is_group(name));
        let is_word = server.is_none() && values.possible_server.is_some();
        let server = server.or(values.possible_server.map(Value::text));

        let is_record =
            basis == Basis::State && values.message_text.is_none() && values.symptom.is_none();
        if server.is_none() && writer.is_none() && is_record {
            return Err(Unread::NoServer);
        }

        let stamp = match values.get(Field::Time) {
            Some(value) => {
                Written::read(value.text()).map(|time| time.counted_in(values.time_unit))
            }
            None => Date::of_line(line.text),
        };

        let server = server.map(|name| self.names.slot(name));
        let writer = writer.map(|name| self.names.slot(name));
        let vote = values.get(Field::Vote).map(|vote| self.server_slot(vote.text()));
        let leader = values.leader.and_then(|leader| self.server_slot(leader.text()));
        let peer = values.peer.and_then(|peer| self.server_slot(peer));
        let group = values.group.map(|(_, group)| self.names.slot(group.text()));
        if let Some(writer) = writer
            && line.text.contains(" | ")
        {
            self.parts.add_prefix(writer);
        }

        // A line inherits the values that it omits from the line above.
        let above = self.above(line.text, stamp);
        let stamp = stamp.or(above.stamp).or_else(|| Date::of_line(first_of_two(line)));
        let group = group.or(above.group);
        let writer = if server.is_none() || is_word || basis != Basis::State {
            writer.or(self.parts.writer())
        } else {
            None
        };
        let (term, term_of) = above.term_of(number(values, Field::Term), server);

        let report = Report {
            line: line.number,
            source: self.parts.source(),
            stamp,
            cluster: self.parts.cluster(group),
            server,
            is_word,
            is_loose: values.is_loose,
            writer,
            standing: standing(values),
            term,
            inherits_term: number(values, Field::Term).term().is_none(),
            vote,
            commit: number(values, Field::Commit),
            applied: number(values, Field::Applied),
            log: values
                .get(Field::Log)
                .filter(|value| value.0.starts_with('[') || value.number().is_some())
                .map(|value| place_in(line, value)),
            from: number(values, Field::From),
            starts: values.get(Field::Start).is_some_and(Value::is_true),
            leader,
            basis,
            origin: values.origin,
            symptom: values.symptom,
            error: values.error,
            took_ms: symptom::took_ms(values.symptom, line.text),
            peer,
            follows_reset: false,
        };

        self.parts.current().above = Some(Above { stamp, group, term, server: term_of });
        let named = report.server.or(report.writer);
        let has_information =
            self.take_messages(values, named, report.term.term()) || report.has_information();
        if !has_information && report.symptom.is_none() {
            return Err(Unread::Nothing);
        }
        self.add(report);
        Ok(())
    }

    /// Appends a report, and counts it if it changes its server's role or term.
    fn add(&mut self, report: Report) {
        let states = report.standing.is_some() || report.own_term().is_some();
        if states && let Some(name) = report.server.or(report.writer) {
            self.last.resize(self.names.len(), Default::default());
            let now = (report.standing, report.term);
            self.changes +=
                usize::from(core::mem::replace(&mut self.last[name.place()], now) != now);
        }

        // An excerpt may start in the middle of its first date, as in `6/01/02`.
        if let Some((first, before)) = self.reports.split_last_mut()
            && let (Some(Written::Again(time, Cycle::Year)), Some(Written::Seconds(next))) =
                (first.stamp, report.stamp)
            && next.is_unix()
            && first.source == report.source
            && before.last().is_none_or(|earlier| earlier.source != first.source)
        {
            first.stamp = Some(Written::Seconds(time.on_day_of(next)));
        }

        let follows_reset = core::mem::take(&mut self.parts.current().is_reset);
        self.reports.push(Report { follows_reset, ..report });
    }

    /// The line to which an indented one without a time belongs.
    fn above(&mut self, line: &str, stamp: Option<Written>) -> Above {
        let above = if stamp.is_none() && line.starts_with([' ', '\t']) {
            self.parts.current().above
        } else {
            None
        };
        above.unwrap_or_default()
    }

    /// Adds the messages that a line reports. True if there are any.
    fn take_messages(
        &mut self,
        values: &Values<'_>,
        server: Option<Slot>,
        term: Option<Term>,
    ) -> bool {
        if !values.has_messages() {
            return false;
        }
        let Some(server) = server else { return false };

        let before = self.messages.len();
        let report = self.reports.len() as u32;
        let named =
            |is_sent| if values.is_sending == Some(is_sent) { values.message } else { None };
        for (value, is_sent) in
            [(values.sent.or(named(true)), true), (values.received.or(named(false)), false)]
        {
            let Some(value) = value else { continue };
            let one = value.members().is_some().then_some(value);
            for message in one.into_iter().chain(value.elements().into_iter().flatten()) {
                let read = Message::read(message, (server, report, term), is_sent, &mut self.names);
                self.messages.extend(read);
            }
        }
        before < self.messages.len()
    }
}

/// The line above, if that has a time and this one has none: some loggers print two lines. Otherwise nothing.
fn first_of_two(line: Line<'_>) -> &str {
    let has_time = |line: &str| Date::of_line(line).is_some();
    let is_second = !line.text.starts_with('{') && !has_time(line.text) && has_time(line.above);
    if is_second { line.above } else { "" }
}

/// The writer that a line names, or the one above it.
fn writer_of(line: Line<'_>) -> Option<&str> {
    writer(line.text).or_else(|| writer(first_of_two(line)))
}

/// The role that the fields of a line name.
fn standing(values: &Values<'_>) -> Option<RoleKind> {
    if values.get(Field::Stop).is_some_and(Value::is_true) {
        return Some(RoleKind::Down);
    }
    let role = values.get(Field::Role)?;
    field::any_role(role.text()).or(role.number().and_then(counted))
}

/// The role that a program counts as 0, 1, 2 and so on; etcd has this order, and so have most.
fn counted(number: u64) -> Option<RoleKind> {
    let roles = [RoleKind::Follower, RoleKind::Candidate, RoleKind::Leader, RoleKind::PreCandidate];
    roles.get(usize::try_from(number).ok()?).copied()
}

fn number(values: &Values<'_>, field: Field) -> Number {
    Number::of(values.get(field).and_then(Value::number))
}
