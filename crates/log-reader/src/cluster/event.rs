//! A report with its server and its position in the merged log.

use crate::line::Reader;
use crate::line::names::NameId;
use crate::line::report::Report;
use crate::text::stamp::Timestamp;
use alloc::vec::Vec;
use litemap::LiteMap;

/// A report with its server and its position in the merged log.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Event {
    /// The time in microseconds.
    pub(crate) time: i64,
    pub(crate) report_index: u32,
    /// The position in the order of the files.
    pub(crate) index: u32,
    /// The greatest term so far in its file. It orders events of different files that have the same time.
    pub(crate) rank: u32,
    pub(crate) server: Option<NameId>,
    /// True if the timestamp is earlier than that of the server's previous line.
    pub(crate) is_set_back: bool,
    /// True if a new run may start here.
    pub(crate) is_possible_boundary: bool,
}

impl Event {
    pub(crate) const fn new(report_index: u32, index: u32, time: i64) -> Self {
        Self {
            time,
            report_index,
            index,
            rank: 0,
            server: None,
            is_set_back: false,
            is_possible_boundary: false,
        }
    }

    pub(crate) const fn report<'a>(&self, reports: &'a [Report]) -> &'a Report {
        &reports[self.report_index as usize]
    }

    /// The name that all rotations of the event's file share.
    pub(crate) fn stream(&self, reader: &Reader) -> NameId {
        reader.sources.stream(self.report(&reader.reports).source)
    }
}

/// The largest step back of a clock, in microseconds. An older line is taken to come from another file.
const MAX_STEP_BACK: i64 = 60_000_000;
/// The fewest lines between two steps back of a clock, on average.
pub(crate) const MIN_LINES_PER_STEP_BACK: usize = 6;

/// Merges events, which are in the order of their files, by time. Without timestamps, terms give the order.
pub(crate) fn merge(events: &mut [Event], reader: &Reader, is_timeless: bool) {
    if has_several_streams(events, reader) {
        rank_by_term(events, reader);
        if is_timeless {
            invent_times(events);
        }
    }

    if !events.is_sorted_by_key(|event| event.time) {
        keep_own_order(events, reader);
    }
    sort(events);
}

/// True if the events come from more than one file, apart from rotations.
pub(crate) fn has_several_streams(events: &[Event], reader: &Reader) -> bool {
    let Some(first) = events.first().map(|event| event.stream(reader)) else { return false };
    events.iter().any(|event| event.stream(reader) != first)
}

/// Gives each event the greatest term so far in its file.
fn rank_by_term(events: &mut [Event], reader: &Reader) {
    let mut greatest_terms: LiteMap<NameId, u32> = LiteMap::new();
    for event in events {
        let term = event.report(&reader.reports).own_term().unwrap_or_default();
        let greatest = greatest_terms.entry(event.stream(reader)).or_default();
        *greatest = u32::try_from(term.0).unwrap_or(u32::MAX).max(*greatest);
        event.rank = *greatest;
    }
}

/// Puts events one millisecond apart, in the order of their ranks.
fn invent_times(events: &mut [Event]) {
    for event in events.iter_mut() {
        event.time = 0;
    }
    sort(events);

    for (event, position) in events.iter_mut().zip(0..) {
        event.time = position * 1_000;
    }
}

/// Sorts events by time, then by rank, then by their order in the files.
pub(crate) fn sort(events: &mut [Event]) {
    events.sort_unstable_by_key(|event| (event.time, event.rank, event.index));
}

/// Keeps the lines of each server in the order of its file where its clock was set back.
fn keep_own_order(events: &mut [Event], reader: &Reader) {
    // The last timestamp of each server, and the last one that was not set back.
    let mut clocks: LiteMap<(u32, Option<NameId>), (i64, i64)> = LiteMap::new();
    let mut corrections = Vec::new();
    let mut steps_back = 0;

    for (position, event) in events.iter().enumerate() {
        let report = event.report(&reader.reports);
        let (previous_time, time_before_step_back) =
            clocks.entry((report.source, event.server)).or_insert((event.time, event.time));

        let is_date = !matches!(report.stamp, Some(Timestamp::Number(_)));
        if is_date && (1..MAX_STEP_BACK).contains(&(*time_before_step_back - event.time)) {
            steps_back += usize::from(event.time < *previous_time);
            corrections.push((position, *time_before_step_back));
        } else {
            *time_before_step_back = event.time;
        }
        *previous_time = event.time;
    }

    // Frequent steps back mean that the file is unordered, so the corrections apply only if they are rare.
    let max_steps_back = (events.len() / MIN_LINES_PER_STEP_BACK).max(1);
    if steps_back <= max_steps_back {
        for (position, time) in corrections {
            events[position].time = time;
            events[position].is_set_back = true;
        }
    }
}
