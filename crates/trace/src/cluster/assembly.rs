//! The clusters of a log, assembled from its reports and extended while it grows.

use crate::cluster::builder::{Builder, Context};
use crate::cluster::event::{Event, merge, sort};
use crate::cluster::gone::gone;
use crate::cluster::members::{Members, Products, members, stands_alone};
use crate::cluster::proof::Assumption;
use crate::cluster::speakers::Speakers;
use crate::cluster::status::Status;
use crate::cluster::times::Times;
use crate::cluster::trace::Trace;
use crate::cluster::{clocks, runs};
use crate::file::{File, Limit, leave_out};
use crate::line::message::{Message, flights};
use crate::line::names::{Roster, Slot};
use crate::line::report::{Basis, Report};
use crate::line::{Reader, Unread};
use crate::text::stamp::{Unit, Written};
use alloc::rc::Rc;
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::Term;
use sim::{History, RoleKind, Sorted, Time};

/// The clusters of a log, with the guesses from which they were built.
#[derive(Clone, Debug, Default)]
pub(crate) struct Assembly {
    pub(crate) traces: Vec<Rc<Trace>>,
    /// The state of each trace.
    growing: Vec<Growing>,
    /// The trace to which new reports belong, by the number of their cluster.
    targets: Vec<Target>,
    products: Products,
    times: Times,
    /// The lines of the reports that do not count.
    dropped: Vec<u32>,
    /// The number of reports that are included, and their number at the last full assembly.
    done: usize,
    assembled: usize,
    messages: usize,
    addresses: usize,
}

#[derive(Clone, Copy, Debug)]
enum Target {
    /// The reports are about a process, not a cluster.
    Ignored,
    /// The reports belong to several traces.
    Split,
    Trace(usize),
}

#[derive(Clone, Debug)]
/// The state needed to append events to a trace.
struct Growing {
    builder: Builder,
    speakers: Rc<Speakers>,
    /// The offset of each server's clock.
    ahead: Sorted<Slot, i64>,
    /// The time that is displayed as 0.
    start: i64,
}

/// A file whose times begin later than this begins at 0 instead, in microseconds.
const LATE: i64 = 10_000_000;
/// The most by which a new line may lag behind another file's and still be appended, in microseconds.
const LAG: i64 = 2_000_000;
/// The number of reports below which a full assembly is always fast enough.
const SMALL: usize = 200;
/// The most events after a heading that may be the last lines of the previous test.
const LEFTOVERS: usize = 64;
/// The most unknown entries that are inserted before known ones, in all clusters together.
const MAX_MISSING: usize = 2_000_000;

impl Assembly {
    /// Includes the new reports.
    pub(crate) fn update(
        &mut self,
        reader: &Reader,
        file: &mut File,
        (unit, assumed): (Option<Unit>, &[Assumption]),
    ) {
        let context = Context { reader, text: &file.text, assumed };

        // Guesses improve with more lines. Repeating them whenever the log doubles keeps the cost linear.
        let is_settled = self.assembled >= SMALL && reader.reports.len() < 2 * self.assembled;
        let is_extended = is_settled && self.extend(context).is_some();
        if !is_extended || self.done == 0 {
            *self = Self::default();
            if let Err(limit) = self.assemble(context, unit) {
                *self = Self::default();
                file.limit = Some(limit);
            }
        }

        self.done = reader.reports.len();
        if self.traces.is_empty() {
            self.traces = Vec::from([Rc::new(Trace::empty())]);
            self.assembled = 0;
        }

        // The other lines of a product are no state changes.
        if !self.products.is_empty() {
            file.unread.clear();
        }

        for trace in self.traces.iter_mut().map(Rc::make_mut) {
            let status = trace.final_status();
            trace.is_leaderless = status == Status::NoLeader;
            // A simulated run omits no change.
            trace.gone = if reader.is_simulated { Vec::new() } else { gone(trace, status) };
        }

        file.unit = self.times.unit;
        file.is_unit_guessed = self.times.is_unit_guessed;
        file.is_date_guessed = self.times.is_date_guessed;
        file.has_terms = self.traces.iter().any(|trace| {
            trace.has_own_terms || trace.leaders.last().is_some_and(|leader| leader.term.is_some())
        });
    }

    /// Gives the traces their file. `lines` is the number of its lines that are not empty.
    pub(crate) fn share(&mut self, file: &mut Arc<File>, lines: usize) {
        let left_out = &mut Arc::make_mut(file).left_out;
        if let Some(first) = self.dropped.first() {
            leave_out(left_out, Unread::Print, *first);
            left_out[0].count += self.dropped.len() - 1;
        }

        let read = lines.saturating_sub(left_out.iter().map(|left_out| left_out.count).sum());
        for trace in self.traces.iter_mut().map(Rc::make_mut) {
            trace.file = Arc::clone(file);
            trace.counts.lines = lines;
            trace.counts.read = read;
            trace.counts.timeless = self.times.timeless;
            trace.is_timeless = self.times.is_timeless;
        }
    }

    /// Takes the file from the traces, so that it can be changed without being copied.
    pub(crate) fn release(&mut self) {
        let empty = Arc::default();
        for trace in &mut self.traces {
            Rc::make_mut(trace).file = Arc::clone(&empty);
        }
    }

    /// True if the report counts. Otherwise its line is noted as left out.
    fn includes(&mut self, reader: &Reader, report: &Report) -> bool {
        let includes = self.products.includes(reader, report);
        if !includes && self.dropped.last() != Some(&report.line) {
            self.dropped.push(report.line);
        }
        includes
    }

    /// Builds all traces from scratch.
    fn assemble(&mut self, context: Context<'_>, unit: Option<Unit>) -> Result<(), Limit> {
        let reader = context.reader;
        self.assembled = reader.reports.len();
        self.messages = reader.messages.len();
        self.addresses = reader.addresses.values().count();

        for report in &reader.reports {
            self.products.note(reader, report);
        }
        let kept = (0..).zip(&reader.reports).filter(|(_, report)| self.includes(reader, report));
        let places = kept.map(|(place, _)| place).collect();
        let events;
        (self.times, events) = Times::of(reader, places, unit.or(reader.unit));

        self.targets = alloc::vec![Target::Ignored; reader.parts.clusters().len()];
        let mut spare = MAX_MISSING;
        for members in members(reader, events, context.assumed.contains(&Assumption::OneRun)) {
            let number = members.number as usize;
            let is_part = members.is_part;
            let last = members
                .events
                .last()
                .map(|event| reader.reports[event.place as usize].cluster as usize);
            let before = self.traces.len();
            self.add_runs(context, members, &mut spare)?;

            let is_plain = !is_part && last == Some(number) && before < self.traces.len();
            if let Some(last) = last {
                self.targets[last] =
                    if is_plain { Target::Trace(self.traces.len() - 1) } else { Target::Split };
            }
        }
        Ok(())
    }

    /// Adds a trace for each run of a cluster.
    fn add_runs(
        &mut self,
        context: Context<'_>,
        members: Members,
        spare: &mut usize,
    ) -> Result<(), Limit> {
        let Members { number, name, follows_test, mut events, .. } = members;
        let reader = context.reader;
        let report = |event: &Event| &reader.reports[event.place as usize];
        let speakers = Rc::new(Speakers::of(events.iter().map(report), reader)?);
        for event in &mut events {
            event.server = speakers.owner(report(event));
        }

        merge(&mut events, reader, self.times.is_timeless);
        let is_one = reader.is_simulated || context.assumed.contains(&Assumption::OneRun);
        let mut starts =
            if is_one { Vec::new() } else { runs::boundaries(&mut events, &reader.reports) };
        // The first lines after a heading may still come from the previous test. They belong to no run.
        let wins = |report: &Report| {
            report.standing == Some(RoleKind::Leader) && report.basis == Basis::Event
        };
        let is_leftover = |end: &usize| {
            follows_test && *end <= LEFTOVERS && !events[..*end].iter().map(report).any(wins)
        };
        if !starts.first().is_some_and(is_leftover) {
            starts.insert(0, 0);
        }

        let ends = starts.iter().copied().skip(1).chain([events.len()]);
        for (run, (start, end)) in (1..).zip(starts.iter().copied().zip(ends)) {
            let events = &mut events[start..end];
            if !is_one {
                runs::mark_repeated_election(events, &reader.reports);
            }

            let silent = if self.products.is_empty() && starts.len() == 1 {
                reader.silent.get(&number)
            } else {
                None
            };
            let roster = speakers.roster(reader, events, silent.map_or(&[], Vec::as_slice))?;

            let mut trace =
                Trace { names: roster.named.clone(), name: name.clone(), ..Trace::empty() };
            if starts.len() > 1 {
                let prefix =
                    name.as_ref().map(|name| alloc::format!("{name}, ")).unwrap_or_default();
                trace.run = Some(run);
                trace.name = Some(alloc::format!("{prefix}run {run}"));
            }

            let mut builder = Builder::new(roster, reader.is_paxos);
            builder.doubts.files = speakers.files;
            trace.has_file_names = speakers.has_file_names;
            builder.doubts.previous = (follows_test || run > 1).then(|| self.last_leader(reader));
            trace.entries.spare = *spare;

            let growing =
                Growing::build(&mut trace, context, builder, Rc::clone(&speakers), events);
            *spare = trace.entries.spare;
            if trace.records() > 0 {
                self.traces.push(Rc::new(trace));
                self.growing.push(growing);
            }
        }

        if Limit::Clusters.most() < self.traces.len() { Err(Limit::Clusters) } else { Ok(()) }
    }

    /// The last leader of the last trace, with its term.
    fn last_leader(&self, reader: &Reader) -> Option<(Slot, Term)> {
        let leader = self.traces.last()?.leaders.last()?;
        reader.names.find(&leader.server).zip(leader.term)
    }

    /// Appends the new reports to their traces. Returns none if one of them could change a guess.
    fn extend(&mut self, context: Context<'_>) -> Option<()> {
        let reader = context.reader;
        if self.messages != reader.messages.len()
            || self.addresses != reader.addresses.values().count()
            || self.times.is_newest_first
        {
            return None;
        }

        let mut events = Vec::new();
        for (place, report) in (self.done as u32..).zip(&reader.reports[self.done..]) {
            let changes_clock = self.times.is_timeless && report.stamp.is_some();
            if self.products.note(reader, report) || report.follows_reset || changes_clock {
                return None;
            }
            if self.includes(reader, report) {
                events.push(Event::new(place, place, self.times.next(reader, report)));
            }
        }

        sort(&mut events);
        for event in events {
            let report = &reader.reports[event.place as usize];
            match *self.targets.get(report.cluster as usize)? {
                Target::Ignored if !stands_alone(report) => {}
                Target::Ignored | Target::Split => return None,
                Target::Trace(place) => {
                    self.growing[place].append(
                        Rc::make_mut(&mut self.traces[place]),
                        context,
                        event,
                    )?;
                }
            }
        }
        Some(())
    }
}

impl Growing {
    /// Fills a trace with the events of one run.
    fn build(
        trace: &mut Trace,
        context: Context<'_>,
        builder: Builder,
        speakers: Rc<Speakers>,
        events: &mut [Event],
    ) -> Self {
        let reader = context.reader;
        let ahead = clocks::ahead(events, &reader.reports);
        if !ahead.is_empty() {
            for event in events.iter_mut() {
                event.time -= event.server.and_then(|server| ahead.get(&server)).unwrap_or(&0);
            }
            sort(events);
        }

        trace.ahead = ahead
            .iter()
            .filter_map(|(server, by)| Some((builder.roster.id(*server)?, *by)))
            .collect();
        let first = events.first().map_or(0, |event| event.time);
        let start = if (0..=LATE).contains(&first) { 0 } else { first };
        trace.history = messages(reader, events, &builder.roster, start);
        trace.counts.messages = trace.history.flights().count();
        trace.order.reserve(events.len());

        let mut growing = Self { builder, speakers, ahead, start };
        for event in events {
            let (report, naming) = growing.speakers.settle(&reader.reports[event.place as usize]);
            let event = Event { time: event.time - start, ..*event };
            growing.builder.add_report(trace, context, (&report, &event, naming));
        }
        growing
    }

    /// Appends an event, unless it names a new server, is out of order or may start another run.
    fn append(&mut self, trace: &mut Trace, context: Context<'_>, event: Event) -> Option<()> {
        let report = &context.reader.reports[event.place as usize];
        let roster = &self.builder.roster;
        let is_known = self.speakers.knows(report);
        let (report, naming) = self.speakers.settle(report);

        let id = report
            .server
            .and_then(|server| roster.id(server).filter(|id| roster.name(*id).is_some()));
        let last = id.and_then(|id| trace.life(id).last()).map(|moment| moment.state.term);
        let falls = report.own_term().is_some_and(|term| last.is_none_or(|last| term < last));

        let ahead = report.server.and_then(|server| self.ahead.get(&server)).unwrap_or(&0);
        let time = event.time - ahead - self.start;
        let end = trace.end().0 as i64;

        let is_new = report.server.is_some() && id.is_none()
            || report.vote.flatten().is_some_and(|candidate| !roster.knows(candidate));
        let may_start_run = runs::is_election(&report)
            && report.own_term().is_some_and(|term| term <= runs::first_term(&report));
        if !is_known || is_new || may_start_run || id.is_some() && falls || time < end - LAG {
            return None;
        }

        let event = Event { time: time.max(end), server: report.server, ..event };
        self.builder.add_report(trace, context, (&report, &event, naming));
        Some(())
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
