//! Turns the events of one run into a trace, and appends later ones to it.

use crate::cluster::attribution::Attribution;
use crate::cluster::builder::{Builder, Context};
use crate::cluster::event::{Event, sort};
use crate::cluster::trace::Trace;
use crate::cluster::{clocks, runs};
use crate::line::Reader;
use crate::line::message::{Message, flights};
use crate::line::names::{NameId, Roster};
use crate::line::report::Report;
use crate::text::stamp::{Timestamp, Unit};
use alloc::rc::Rc;
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::NodeId;
use sim::{History, Time};

/// The state needed to append events to a trace.
#[derive(Clone, Debug)]
pub(super) struct Appender {
    builder: Builder,
    attribution: Rc<Attribution>,
    /// The offset of each server's clock.
    clock_offsets: LiteMap<NameId, i64>,
    /// The time that is displayed as 0.
    start: i64,
}

/// A file whose times begin later than this begins at 0 instead, in microseconds.
const MAX_START: i64 = 10_000_000;
/// The maximum lag behind another file at which a new line is still appended, in microseconds.
const MAX_LAG: i64 = 2_000_000;

impl Appender {
    /// Fills a trace with the events of one run.
    pub(super) fn build(
        trace: &mut Trace,
        context: Context<'_>,
        builder: Builder,
        attribution: Rc<Attribution>,
        events: &mut [Event],
    ) -> Self {
        let reader = context.reader;
        let clock_offsets = clocks::offsets(events, &reader.reports);
        if !clock_offsets.is_empty() {
            for event in events.iter_mut() {
                event.time -= clock_offset(&clock_offsets, event.server);
            }
            sort(events);
        }

        trace.clock_offsets = clock_offsets
            .iter()
            .filter_map(|(server, by)| Some((builder.roster.id(*server)?, *by)))
            .collect();

        let first = events.first().map_or(0, |event| event.time);
        let start = if (0..=MAX_START).contains(&first) { 0 } else { first };
        trace.history = messages(reader, events, &builder.roster, start);
        trace.counts.messages = trace.history.flights().count();
        trace.records.reserve(events.len());

        let mut appender = Self { builder, attribution, clock_offsets, start };
        for event in events {
            let (report, naming) = appender.attribution.attribute(event.report(&reader.reports));
            let event = Event { time: event.time - start, ..*event };
            appender.builder.add_report(trace, context, &report, &event, naming);
        }
        appender
    }

    /// Appends an event. Returns false instead if it names a new server, is out of order or may start another run.
    pub(super) fn try_append(
        &mut self,
        trace: &mut Trace,
        context: Context<'_>,
        event: Event,
    ) -> bool {
        let report = event.report(&context.reader.reports);
        let roster = &self.builder.roster;
        let is_known = self.attribution.knows(report);
        let (report, naming) = self.attribution.attribute(report);

        let id = report
            .server
            .and_then(|server| roster.id(server))
            .filter(|id| roster.name(*id).is_some());
        let is_new_server = report.server.is_some() && id.is_none();
        let has_new_candidate =
            report.vote.flatten().is_some_and(|candidate| !roster.knows(candidate));
        if !is_known || is_new_server || has_new_candidate || may_start_run(trace, &report, id) {
            return false;
        }

        let time = event.time - clock_offset(&self.clock_offsets, report.server) - self.start;
        let end = trace.end().0 as i64;
        if time < end - MAX_LAG {
            return false;
        }

        let event = Event { time: time.max(end), server: report.server, ..event };
        self.builder.add_report(trace, context, &report, &event, naming);
        true
    }
}

/// The microseconds by which a server's clock is ahead of the others.
fn clock_offset(offsets: &LiteMap<NameId, i64>, server: Option<NameId>) -> i64 {
    server.and_then(|server| offsets.get(&server)).copied().unwrap_or(0)
}

/// True if a report shows an election in one of the first terms, or a term below its server's last.
fn may_start_run(trace: &Trace, report: &Report, server: Option<NodeId>) -> bool {
    let Some(term) = report.own_term() else { return false };
    if runs::is_election(report) && term <= runs::first_term(report) {
        return true;
    }

    let Some(server) = server else { return false };
    trace.states(server).last().is_none_or(|last| term < last.state.term)
}

/// Returns a history with the messages of these events.
fn messages(reader: &Reader, events: &[Event], roster: &Roster, start: i64) -> History {
    let mut sent: Vec<(Time, &Message)> = Vec::new();
    // Most logs have no messages, and a million lookups would take time.
    if !reader.messages.is_empty() {
        for event in events {
            let time = Time((event.time - start) as u64);
            sent.extend(
                reader.messages_of(event.report_index).iter().map(|message| (time, message)),
            );
        }
    }

    let time_of = |written| match written {
        Timestamp::Seconds(stamp) => {
            u64::try_from(stamp.microseconds(Unit::Seconds) - start).ok().map(Time)
        }
        Timestamp::Number(_)
        | Timestamp::Cyclic(..)
        | Timestamp::Numeric(..)
        | Timestamp::Impossible => None,
    };
    History::of(Vec::new(), Vec::new(), flights(&sent, roster, time_of))
}
