//! The clusters of a log, assembled from its reports and extended while it grows.

use crate::cluster::appender::Appender;
use crate::cluster::attribution::Attribution;
use crate::cluster::builder::{Builder, Context};
use crate::cluster::event::{Event, merge, sort};
use crate::cluster::gone::gone;
use crate::cluster::members::{ClusterEvents, Products, counts_without_group, group_by_cluster};
use crate::cluster::options::Options;
use crate::cluster::proof::Assumption;
use crate::cluster::runs;
use crate::cluster::status::Status;
use crate::cluster::times::Times;
use crate::cluster::trace::Trace;
use crate::file::{File, Limit, skip_line};
use crate::line::names::NameId;
use crate::line::report::{LineKind, Report};
use crate::line::{LineSkipReason, Reader};
use alloc::rc::Rc;
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::Term;
use sim::RoleKind;

/// The clusters of a log, with the guesses from which they were built.
#[derive(Clone, Debug, Default)]
pub(crate) struct Assembly {
    pub(crate) traces: Vec<Rc<Trace>>,
    /// The appender of each trace.
    appenders: Vec<Appender>,
    /// The trace to which new reports belong, by the number of their cluster.
    targets: Vec<Target>,
    products: Products,
    times: Times,
    /// The lines of the reports that do not count.
    dropped: Vec<u32>,
    /// The number of reports that are included.
    reports_seen: usize,
    /// The numbers of reports, messages and addresses at the last full assembly.
    reports_at_rebuild: usize,
    messages_at_rebuild: usize,
    addresses_at_rebuild: usize,
}

/// The destination of a new report.
#[derive(Clone, Copy, Debug)]
enum Target {
    /// The reports are about a process, not a cluster.
    Ignored,
    /// The reports belong to several traces.
    Split,
    Trace(usize),
}

/// The number of reports below which a full assembly is always fast enough.
const MIN_INCREMENTAL: usize = 200;
/// The maximum number of events after a heading that may be the last lines of the previous test.
const MAX_LEFTOVERS: usize = 64;
/// The maximum number of unknown entries that are inserted before known ones, in all clusters together.
const MAX_MISSING: usize = 2_000_000;

impl Assembly {
    /// Includes the new reports.
    pub(crate) fn update(&mut self, reader: &Reader, file: &mut File, options: &Options) {
        let context = Context { reader, text: &file.text, assumed: &options.assumed };

        // Guesses improve with more lines. Repeating them whenever the log doubles keeps the cost linear.
        let is_settled = self.reports_at_rebuild >= MIN_INCREMENTAL
            && reader.reports.len() < 2 * self.reports_at_rebuild;
        let is_extended = if is_settled { self.try_extend(context) } else { false };
        if !is_extended {
            *self = Self::default();
            if let Err(limit) = self.assemble(context, options) {
                *self = Self::default();
                file.limit = Some(limit);
            }
        }

        self.reports_seen = reader.reports.len();
        if self.traces.is_empty() {
            self.traces = Vec::from([Rc::new(Trace::empty())]);
            self.reports_at_rebuild = 0;
        }

        // Unmatched lines from a known product are not state changes.
        if !self.products.is_empty() {
            file.unread.clear();
        }

        for trace in self.traces.iter_mut().map(Rc::make_mut) {
            let status = trace.status();
            trace.is_leaderless = status == Status::NoLeader;
            // A simulated run omits no change.
            trace.unknown_since =
                if reader.is_simulated { Vec::new() } else { gone(trace, status) };
        }

        file.unit = self.times.unit;
        file.is_unit_guessed = self.times.is_unit_guessed;
        file.is_date_guessed = self.times.is_date_guessed;
        file.impossible_dates.clone_from(&self.times.impossible_dates);
        file.date_doubt.clone_from(&self.times.calendar.doubt);
        file.has_terms = self.traces.iter().any(|trace| {
            trace.has_own_terms || trace.leaders.last().is_some_and(|leader| leader.term.is_some())
        });
    }

    /// Gives the traces their file. `lines` is the number of its lines that are not empty.
    pub(crate) fn attach_file(&mut self, file: &mut Arc<File>, lines: usize) {
        let File { skipped_lines: left_out, original, .. } = Arc::make_mut(file);
        if let Some(first) = self.dropped.first() {
            skip_line(left_out, LineSkipReason::UnknownText, *first);
            left_out[0].count += self.dropped.len() - 1;
        }

        let read = lines.saturating_sub(left_out.iter().map(|left_out| left_out.count).sum());
        let (read, lines) =
            original.map_or((read, lines), |original| (original.read, original.lines));
        if original.is_some() {
            // These are only the remains of lines, and no examples of what was left out.
            left_out.clear();
        }

        for trace in self.traces.iter_mut().map(Rc::make_mut) {
            trace.file = Arc::clone(file);
            trace.counts.lines = lines;
            trace.counts.read = read;
            trace.counts.without_time = self.times.timeless;
            trace.is_timeless = self.times.is_timeless;
        }
    }

    /// True unless the report is of another program than the log's product.
    pub(crate) fn counts(&self, reader: &Reader, report: &Report) -> bool {
        self.products.includes(reader, report)
    }

    /// Takes the file from the traces, so that it can be changed without being copied.
    pub(crate) fn detach_file(&mut self) {
        let empty = Arc::default();
        for trace in &mut self.traces {
            Rc::make_mut(trace).file = Arc::clone(&empty);
        }
    }

    /// Notes that a line is left out, once for all its reports.
    fn note_dropped(&mut self, line: u32) {
        if self.dropped.last() != Some(&line) {
            self.dropped.push(line);
        }
    }

    /// Builds all traces from scratch.
    fn assemble(&mut self, context: Context<'_>, options: &Options) -> Result<(), Limit> {
        let reader = context.reader;
        self.reports_at_rebuild = reader.reports.len();
        self.messages_at_rebuild = reader.messages.len();
        self.addresses_at_rebuild = reader.addresses.len();

        for report in &reader.reports {
            self.products.note(reader, report);
        }

        let mut report_indexes = Vec::new();
        for (index, report) in (0..).zip(&reader.reports) {
            if self.products.includes(reader, report) {
                report_indexes.push(index);
            } else {
                self.note_dropped(report.line);
            }
        }
        let (times, events) = Times::of(reader, report_indexes, options);
        self.times = times;

        self.targets = alloc::vec![Target::Ignored; reader.sources.clusters().len()];
        let mut spare_entries = MAX_MISSING;
        let is_one_run = context.assumed.contains(&Assumption::OneRun);
        for members in group_by_cluster(reader, events, is_one_run) {
            let last_cluster =
                members.events.last().map(|event| event.report(&reader.reports).cluster);
            let is_whole = !members.is_part && last_cluster == Some(members.number);
            let traces_before = self.traces.len();
            self.add_runs(context, members, &mut spare_entries)?;

            // Later lines of that cluster continue its last run.
            if let Some(cluster) = last_cluster {
                let is_appendable = is_whole && self.traces.len() > traces_before;
                self.targets[cluster as usize] = if is_appendable {
                    Target::Trace(self.traces.len() - 1)
                } else {
                    Target::Split
                };
            }
        }
        Ok(())
    }

    /// Adds a trace for each run of a cluster. `spare_entries` is the number of unknown entries that may still be
    /// inserted.
    fn add_runs(
        &mut self,
        context: Context<'_>,
        members: ClusterEvents,
        spare_entries: &mut usize,
    ) -> Result<(), Limit> {
        let ClusterEvents { number, name, follows_test, mut events, .. } = members;
        let reader = context.reader;
        let reports = &reader.reports;

        let attribution =
            Rc::new(Attribution::of(events.iter().map(|event| event.report(reports)), reader)?);
        for event in &mut events {
            event.server = attribution.owner(event.report(reports));
        }
        merge(&mut events, reader, self.times.is_timeless);

        let assumes_one_run = reader.is_simulated || context.assumed.contains(&Assumption::OneRun);
        let starts = if assumes_one_run {
            Vec::from([0])
        } else {
            run_starts(&mut events, reports, follows_test)
        };

        // A writer whose lines yield no event may still be a server, so it is offered to the roster.
        let silent_servers = match reader.silent_writers.get(&number) {
            Some(servers) if self.products.is_empty() && starts.len() == 1 => servers.as_slice(),
            Some(_) | None => &[],
        };

        for (index, &start) in starts.iter().enumerate() {
            let end = starts.get(index + 1).copied().unwrap_or(events.len());
            let events = &mut events[start..end];
            if !assumes_one_run {
                runs::mark_repeated_election(events, reports);
            }
            let roster = attribution.roster(reader, events, silent_servers)?;

            let mut trace =
                Trace { names: roster.named.clone(), name: name.clone(), ..Trace::empty() };
            if starts.len() > 1 {
                number_run(&mut trace, index + 1);
            }
            trace.names_servers_by_file = attribution.has_file_names;
            trace.thread_tags = attribution.tags.threads(&reader.names, attribution.has_names);
            trace.entries.spare = *spare_entries;

            let mut builder = Builder::new(roster, reader.is_paxos);
            builder.doubts.files = attribution.files;
            if follows_test || index > 0 {
                builder.doubts.previous = Some(self.last_leader(reader));
            }

            let appender =
                Appender::build(&mut trace, context, builder, Rc::clone(&attribution), events);
            *spare_entries = trace.entries.spare;
            if trace.record_count() > 0 {
                self.traces.push(Rc::new(trace));
                self.appenders.push(appender);
            }
        }

        if self.traces.len() > Limit::Clusters.max() { Err(Limit::Clusters) } else { Ok(()) }
    }

    /// The last leader of the last trace, with its term.
    fn last_leader(&self, reader: &Reader) -> Option<(NameId, Term)> {
        let leader = self.traces.last()?.leaders.last()?;
        reader.names.find(&leader.server).zip(leader.term)
    }

    /// Appends the new reports to their traces. Returns false if one of them could change a guess. Some may have been
    /// appended by then, so the caller must assemble everything again.
    fn try_extend(&mut self, context: Context<'_>) -> bool {
        let reader = context.reader;
        if self.messages_at_rebuild != reader.messages.len()
            || self.addresses_at_rebuild != reader.addresses.len()
            || self.times.is_newest_first
        {
            return false;
        }

        let mut events = Vec::new();
        for (index, report) in
            (self.reports_seen as u32..).zip(&reader.reports[self.reports_seen..])
        {
            let changes_clock = self.times.is_timeless && report.stamp.is_some();
            let is_new_product = self.products.note(reader, report);

            // A new numeric date may contradict the order of the earlier ones.
            let is_new_date = self.products.includes(reader, report)
                && report.stamp.is_some()
                && self.times.calendar.timestamp(reader, report).is_none();
            if is_new_product || report.follows_reset || changes_clock || is_new_date {
                return false;
            }

            if self.products.includes(reader, report) {
                events.push(Event::new(index, index, self.times.next_time(reader, report)));
            } else {
                self.note_dropped(report.line);
            }
        }

        sort(&mut events);
        for event in events {
            let is_appended = self.try_append(context, event);
            if !is_appended {
                return false;
            }
        }
        true
    }

    /// Passes an event to the trace of its cluster. Returns false if that takes a full assembly.
    fn try_append(&mut self, context: Context<'_>, event: Event) -> bool {
        let report = event.report(&context.reader.reports);
        match self.targets.get(report.cluster as usize) {
            None | Some(Target::Split) => false,
            Some(Target::Ignored) => !counts_without_group(report),
            Some(&Target::Trace(position)) => {
                let trace = Rc::make_mut(&mut self.traces[position]);
                self.appenders[position].try_append(trace, context, event)
            }
        }
    }
}

/// The index of the first event of each run.
fn run_starts(events: &mut [Event], reports: &[Report], follows_test: bool) -> Vec<usize> {
    let mut starts = runs::boundaries(events, reports);

    // The first lines after a heading may still come from the previous test. They belong to no run.
    let starts_with_leftovers = follows_test
        && starts.first().is_some_and(|end| may_be_leftovers(&events[..*end], reports));
    if !starts_with_leftovers {
        starts.insert(0, 0);
    }
    starts
}

/// Marks a trace as one of several runs of its cluster.
fn number_run(trace: &mut Trace, run: usize) {
    trace.run_number = Some(run as u32);
    trace.name = Some(match &trace.name {
        Some(cluster) => alloc::format!("{cluster}, run {run}"),
        None => alloc::format!("run {run}"),
    });
}

/// True if these events are few, and no server wins an election in them.
fn may_be_leftovers(events: &[Event], reports: &[Report]) -> bool {
    events.len() <= MAX_LEFTOVERS
        && !events.iter().any(|event| {
            let report = event.report(reports);
            report.role == Some(RoleKind::Leader) && report.line_kind == LineKind::Event
        })
}
