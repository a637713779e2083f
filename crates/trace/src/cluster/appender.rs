//! Turns the events of one run into a trace, and appends later ones to it.

use crate::cluster::builder::{Builder, Context};
use crate::cluster::event::{Event, sort};
use crate::cluster::speakers::Speakers;
use crate::cluster::trace::Trace;
use crate::cluster::{clocks, runs};
use crate::line::Reader;
use crate::line::message::{Message, flights};
use crate::line::names::{Roster, Slot};
use crate::text::stamp::{Unit, Written};
use alloc::rc::Rc;
use alloc::vec::Vec;
use sim::{History, Sorted, Time};

/// The state needed to append events to a trace.
#[derive(Clone, Debug)]
pub(super) struct Appender {
    builder: Builder,
    speakers: Rc<Speakers>,
    /// The offset of each server's clock.
    clock_offsets: Sorted<Slot, i64>,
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
        speakers: Rc<Speakers>,
        events: &mut [Event],
    ) -> Self {
        let reader = context.reader;
        let clock_offsets = clocks::ahead(events, &reader.reports);
        if !clock_offsets.is_empty() {
            for event in events.iter_mut() {
                event.time -=
                    event.server.and_then(|server| clock_offsets.get(&server)).unwrap_or(&0);
            }
            sort(events);
        }

        trace.ahead = clock_offsets
            .iter()
            .filter_map(|(server, by)| Some((builder.roster.id(*server)?, *by)))
            .collect();
        let first = events.first().map_or(0, |event| event.time);
        let start = if (0..=MAX_START).contains(&first) { 0 } else { first };
        trace.history = messages(reader, events, &builder.roster, start);
        trace.counts.messages = trace.history.flights().count();
        trace.order.reserve(events.len());

        let mut appender = Self { builder, speakers, clock_offsets, start };
        for event in events {
            let (report, naming) = appender.speakers.settle(&reader.reports[event.place as usize]);
            let event = Event { time: event.time - start, ..*event };
            appender.builder.add_report(trace, context, (&report, &event, naming));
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
        let report = &context.reader.reports[event.place as usize];
        let roster = &self.builder.roster;
        let is_known = self.speakers.knows(report);
        let (report, naming) = self.speakers.settle(report);

        let id = report
            .server
            .and_then(|server| roster.id(server).filter(|id| roster.name(*id).is_some()));
        let last = id.and_then(|id| trace.life(id).last()).map(|moment| moment.state.term);
        let term_decreases =
            report.own_term().is_some_and(|term| last.is_none_or(|last| term < last));

        let offset = report.server.and_then(|server| self.clock_offsets.get(&server)).unwrap_or(&0);
        let time = event.time - offset - self.start;
        let end = trace.end().0 as i64;

        let has_new_server = report.server.is_some() && id.is_none()
            || report.vote.flatten().is_some_and(|candidate| !roster.knows(candidate));
        let may_start_run = runs::is_election(&report)
            && report.own_term().is_some_and(|term| term <= runs::first_term(&report));
        if !is_known
            || has_new_server
            || may_start_run
            || id.is_some() && term_decreases
            || time < end - MAX_LAG
        {
            return false;
        }

        let event = Event { time: time.max(end), server: report.server, ..event };
        self.builder.add_report(trace, context, (&report, &event, naming));
        true
    }
}

/// Returns a history with the messages of these events.
fn messages(reader: &Reader, events: &[Event], roster: &Roster, start: i64) -> History {
    let mut sent: Vec<(Time, &Message)> = Vec::new();
    // Most logs have no messages, and a million lookups would take time.
    if !reader.messages.is_empty() {
        for event in events {
            let time = Time((event.time - start) as u64);
            sent.extend(reader.messages_of(event.place).iter().map(|message| (time, message)));
        }
    }

    let of_written = |written| match written {
        Written::Seconds(stamp) => {
            u64::try_from(stamp.microseconds(Unit::Seconds) - start).ok().map(Time)
        }
        Written::Number(_) | Written::Again(..) => None,
    };
    History::of(Vec::new(), Vec::new(), flights(&sent, roster, of_written))
}
