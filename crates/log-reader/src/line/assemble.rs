//! Turns the values that were found in a line into a report, and adds it to the reader.

use super::{Line, LineSkipReason, Reader, symptom, timestamp_line_above};
use crate::line::message::Message;
use crate::line::names::{NameId, Names};
use crate::line::report::{LineKind, Number, Report};
use crate::line::sources::LineContext;
use crate::line::values::Values;
use crate::text::date::Date;
use crate::text::field::{self, Field};
use crate::text::scan::Value;
use crate::text::stamp::{Cycle, Timestamp};
use crate::text::syslog::Prefix;
use crate::text::words::offset_in;
use core::ops::Range;
use raft::Term;
use sim::RoleKind;

/// The roles of a program that logs them as 0, 1, 2 and 3. etcd has this order, and so have most others.
const NUMBERED_ROLES: [RoleKind; 4] =
    [RoleKind::Follower, RoleKind::Candidate, RoleKind::Leader, RoleKind::PreCandidate];

impl Reader {
    /// Builds and adds the report about one server. `writer` is the host or container that wrote the line.
    pub(super) fn build_report(
        &mut self,
        line: Line<'_>,
        values: &Values<'_>,
        line_kind: LineKind,
        writer: Option<&str>,
    ) -> Result<(), LineSkipReason> {
        let certain_name =
            values.get(Field::Server).map(Value::text).filter(|name| !Names::is_nobody(name));
        let server = certain_name.or(values.possible_server.map(Value::text));
        let is_name_uncertain = certain_name.is_none() && server.is_some();
        let writer = writer.filter(|name| !Names::is_nobody(name) && !values.is_group(name));

        let is_structured_state = line_kind == LineKind::State
            && values.message_text.is_none()
            && values.symptom.is_none();
        if is_structured_state && server.is_none() && writer.is_none() {
            return Err(LineSkipReason::NoServer);
        }

        let server = server.map(|name| self.names.intern(name));
        let writer = writer.map(|name| self.names.intern(name));
        let vote = values.get(Field::Vote).map(|vote| self.intern_server(vote.text()));
        let leader = values.leader.and_then(|leader| self.intern_server(leader.text()));
        let peer = values.peer.and_then(|peer| self.intern_server(peer));

        // `node1 | …`, as Docker Compose prefixes its lines.
        if let Some(writer) = writer
            && line.text.contains(" | ")
        {
            self.sources.add_prefix(writer);
        }

        // A state that certainly names its server needs no writer.
        let needs_writer = certain_name.is_none() || line_kind != LineKind::State;
        let writer = if needs_writer { writer.or(self.sources.writer()) } else { None };
        let context = self.context_of(line, values, server);

        let report = Report {
            line: line.number,
            source: self.sources.source(),
            stamp: context.stamp,
            cluster: self.sources.cluster(context.group),
            server,
            is_name_uncertain,
            has_unknown_words: values.has_unknown_words,
            writer,
            role: stated_role(values),
            term: context.term,
            inherits_term: number(values, Field::Term).term().is_none(),
            vote,
            commit: number(values, Field::Commit),
            applied: number(values, Field::Applied),
            log: log_field_range(line, values),
            from: number(values, Field::FirstIndex),
            starts: values.get(Field::Start).is_some_and(Value::is_true),
            leader,
            line_kind,
            origin: values.origin,
            symptom: values.symptom,
            error: values.error,
            exit: None,
            took_ms: symptom::took_ms(values.symptom, line.text),
            peer,
            follows_reset: false,
        };
        self.sources.current().above = Some(context);

        let has_messages = self.add_messages(values, server.or(writer), context.term.term());
        if !has_messages && !report.has_information() && report.symptom.is_none() {
            return Err(LineSkipReason::NoFacts);
        }
        self.add_report(report);
        Ok(())
    }

    /// The id of a server's name; none if the name stands for no server, such as `null`.
    fn intern_server(&mut self, name: &str) -> Option<NameId> {
        if Names::is_nobody(name) { None } else { Some(self.names.intern(name)) }
    }

    /// The time, group and term of a line. An indented line without a time inherits those that it omits.
    fn context_of(
        &mut self,
        line: Line<'_>,
        values: &Values<'_>,
        server: Option<NameId>,
    ) -> LineContext {
        let stamp = match values.get(Field::Time) {
            Some(time) => Date::of_field(time.text()).map(|time| time.counted_in(values.time_unit)),
            None => best_timestamp(line.text),
        };
        let group = values.group.map(|(_, group)| self.names.intern(group.text()));

        let is_continuation = stamp.is_none() && line.text.starts_with([' ', '\t']);
        let inherited = match self.sources.current().above {
            Some(above) if is_continuation => above,
            _ => LineContext::default(),
        };

        let (term, server) = inherited.term_of(number(values, Field::Term), server);
        LineContext {
            stamp: stamp.or(inherited.stamp).or_else(|| Date::of_line(timestamp_line_above(line))),
            group: group.or(inherited.group),
            term,
            server,
        }
    }

    /// Appends a report, and counts it if it changes its server's role or term.
    fn add_report(&mut self, report: Report) {
        let has_state = report.role.is_some() || report.own_term().is_some();
        if has_state && let Some(name) = report.server.or(report.writer) {
            self.last_states.resize(self.names.len(), Default::default());
            let state = (report.role, report.term);
            if self.last_states[name.index()] != state {
                self.last_states[name.index()] = state;
                self.state_change_count += 1;
            }
        }

        self.complete_first_date(&report);
        let follows_reset = core::mem::take(&mut self.sources.current().is_reset);
        self.reports.push(Report { follows_reset, ..report });
    }

    /// Gives the first report of a file the day of the second, if it has no year. An excerpt may start in the middle
    /// of its first date, as in `6/01/02`.
    fn complete_first_date(&mut self, next: &Report) {
        let Some((previous, earlier)) = self.reports.split_last_mut() else { return };
        let is_first_of_file = earlier.last().is_none_or(|report| report.source != previous.source);

        let time = match previous.stamp {
            Some(Timestamp::Cyclic(time, Cycle::Year)) => time,
            Some(Timestamp::Numeric(time, date)) if !date.has_century() => time,
            Some(_) | None => return,
        };

        if is_first_of_file
            && previous.source == next.source
            && let Some(Timestamp::Seconds(date)) = next.stamp
            && date.is_unix()
        {
            previous.stamp = Some(Timestamp::Seconds(time.on_day_of(date)));
        }
    }

    /// Adds the messages that a line reports. True if there are any.
    fn add_messages(
        &mut self,
        values: &Values<'_>,
        server: Option<NameId>,
        term: Option<Term>,
    ) -> bool {
        if !values.has_messages() {
            return false;
        }
        let Some(server) = server else { return false };

        let count_before = self.messages.len();
        let report = self.reports.len() as u32;
        for is_sent in [true, false] {
            let Some(field) = values.messages(is_sent) else { continue };

            // The field holds one message, or a list of them.
            let single = if field.members().is_some() { Some(field) } else { None };
            for value in single.into_iter().chain(field.elements().into_iter().flatten()) {
                let message = Message::read(value, server, report, term, is_sent, &mut self.names);
                self.messages.extend(message);
            }
        }
        self.messages.len() > count_before
    }
}

/// The role that the fields of a line state, by name or by number.
fn stated_role(values: &Values<'_>) -> Option<RoleKind> {
    if values.get(Field::Stop).is_some_and(Value::is_true) {
        return Some(RoleKind::Down);
    }

    let value = values.get(Field::Role)?;
    if let Some(role) = field::any_role(value.text()) {
        return Some(role);
    }
    let number = usize::try_from(value.number()?).ok()?;
    NUMBERED_ROLES.get(number).copied()
}

/// The bytes of the file that hold a line's list of entries, or their number.
fn log_field_range(line: Line<'_>, values: &Values<'_>) -> Option<Range<u32>> {
    let log = values.get(Field::Log)?;
    if !log.0.starts_with('[') && log.number().is_none() {
        return None;
    }

    let start = line.offset + offset_in(line.text, log.0);
    Some(start as u32..(start + log.0.len()) as u32)
}

fn number(values: &Values<'_>, field: Field) -> Number {
    Number::of(values.get(field).and_then(Value::number))
}

/// The time of a line. Syslog's has no year and no zone, so a full one at the start of its message is preferred.
fn best_timestamp(text: &str) -> Option<Timestamp> {
    let first = Date::of_line(text)?;
    if let Timestamp::Cyclic(..) = first
        && let Some(prefix) = Prefix::of(text)
        && let Some(full @ Timestamp::Seconds(_)) = Timestamp::at_start(prefix.message)
    {
        return Some(full);
    }
    Some(first)
}
