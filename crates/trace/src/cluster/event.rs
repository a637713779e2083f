//! A report with its server and its position in the merged log.

use crate::line::Reader;
use crate::line::names::Slot;
use crate::text::stamp::Written;
use alloc::vec::Vec;
use sim::Sorted;

/// A report with its server and its position in the merged log.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Event {
    /// The time in microseconds.
    pub(crate) time: i64,
    /// The position of the report.
    pub(crate) place: u32,
    /// The position in the order of the files.
    pub(crate) index: u32,
    /// The greatest term so far in its file. It orders events of different files that have the same time.
    pub(crate) rank: u32,
    pub(crate) server: Option<Slot>,
    /// True if the timestamp is earlier than that of the server's previous line.
    pub(crate) is_set_back: bool,
    /// True if a new run may start here.
    pub(crate) is_boundary: bool,
}

impl Event {
    pub(crate) const fn new(place: u32, index: u32, time: i64) -> Self {
        Self { time, place, index, rank: 0, server: None, is_set_back: false, is_boundary: false }
    }
}

/// The largest step back of a clock, in microseconds. An older line is taken to come from another file.
const SET_BACK: i64 = 60_000_000;
/// The fewest lines between two steps back of a clock, on average.
pub(crate) const FEWEST_BETWEEN: usize = 6;

/// Merges events, which are in the order of their files, by time. Without timestamps, terms give the order.
pub(crate) fn merge(events: &mut [Event], reader: &Reader, is_timeless: bool) {
    let report = |event: &Event| &reader.reports[event.place as usize];
    let stream = |event: &Event| reader.parts.stream(report(event).source);
    let first = events.first().map(stream);
    if events.iter().any(|event| Some(stream(event)) != first) {
        let mut greatest: Sorted<Slot, u32> = Sorted::new();
        for event in events.iter_mut() {
            let rank = greatest.entry(stream(event), || 0);
            let term =
                report(event).own_term().map_or(0, |term| term.0.min(u32::MAX.into()) as u32);
            *rank = term.max(*rank);
            event.rank = *rank;
        }

        if is_timeless {
            for event in events.iter_mut() {
                event.time = 0;
            }
            sort(events);
            for (event, place) in events.iter_mut().zip(0..) {
                event.time = place * 1_000;
            }
        }
    }

    if !events.is_sorted_by_key(|event| event.time) {
        keep_own_order(events, reader);
    }
    sort(events);
}

pub(crate) fn sort(events: &mut [Event]) {
    events.sort_unstable_by_key(|event| (event.time, event.rank, event.index));
}

/// Keeps the lines of each server in the order of its file where its clock was set back.
fn keep_own_order(events: &mut [Event], reader: &Reader) {
    // The last time of each server as written, and the latest one.
    let mut clocks: Sorted<(u32, Option<Slot>), (i64, i64)> = Sorted::new();
    let mut changes = Vec::new();
    let mut steps = 0;

    for (place, event) in events.iter().enumerate() {
        let report = &reader.reports[event.place as usize];
        let (last, latest) =
            clocks.entry((report.source, event.server), || (event.time, event.time));
        let is_date = !matches!(report.stamp, Some(Written::Number(_)));
        if is_date && (1..SET_BACK).contains(&(*latest - event.time)) {
            steps += usize::from(event.time < *last);
            changes.push((place, *latest));
        } else {
            *latest = event.time;
        }
        *last = event.time;
    }

    // Lines that are in no order at all are sorted by their timestamps.
    if steps * FEWEST_BETWEEN <= events.len().max(FEWEST_BETWEEN) {
        for (place, time) in changes {
            events[place].time = time;
            events[place].is_set_back = true;
        }
    }
}
