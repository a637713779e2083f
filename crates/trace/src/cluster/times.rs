//! The time of each report.

use crate::cluster::event::{Event, FEWEST_BETWEEN};
use crate::line::Reader;
use crate::line::names::Slot;
use crate::line::report::Report;
use crate::text::stamp::{Cycle, DAY, Stamp, Unit, Written, civil, days};
use alloc::vec::Vec;

/// The conversion of timestamps into microseconds, with the state of each clock.
#[derive(Clone, Debug, Default)]
pub(crate) struct Times {
    /// The unit of numbers without one; none if there are none.
    pub(crate) unit: Option<Unit>,
    pub(crate) is_unit_guessed: bool,
    /// True if the day or the year of a timestamp comes from other lines.
    pub(crate) is_date_guessed: bool,
    /// True if no report has a timestamp. A line then counts as a millisecond.
    pub(crate) is_timeless: bool,
    /// The number of reports without a time. They have that of the line before.
    pub(crate) timeless: usize,
    /// True if a file has its newest line first, as some viewers of logs export them.
    pub(crate) is_newest_first: bool,
    /// The first complete date, which supplies the day or the year where a timestamp has none.
    anchor: Option<i64>,
    /// The first timestamp without a day or a year. Without an anchor, others near it may be across midnight.
    first_cyclic: Option<i64>,
    /// True if a counter that falls far is a restart, and not a line out of order.
    follows_restarts: bool,
    restarts: usize,
    /// The state of each stream and of each server's clock, by the place of its name.
    streams: Vec<Option<Stream>>,
    clocks: Vec<Option<Clock>>,
}

#[derive(Clone, Copy, Debug)]
struct Stream {
    /// The last time as written.
    last: i64,
    latest: i64,
    shift: i64,
}

#[derive(Clone, Copy, Debug)]
struct Clock {
    stream: Slot,
    /// The last time as written.
    last: i64,
    shift: i64,
}

/// The least that a clock falls in a restart, in microseconds.
const MIN_RESTART_DROP: i64 = 50_000;
const SECOND: i64 = 1_000_000;

impl Times {
    /// Returns the events of these reports, oldest first within each file. `unit` is that of numbers, if it
    /// is known.
    pub(crate) fn of(
        reader: &Reader,
        mut places: Vec<u32>,
        unit: Option<Unit>,
    ) -> (Self, Vec<Event>) {
        let report = |place: &u32| &reader.reports[*place as usize];
        let mut times = Self::guess(places.iter().filter_map(|place| report(place).stamp), unit);
        for file in places.chunk_by_mut(|one, next| report(one).source == report(next).source) {
            if times.mostly_fall(file.iter().map(report)) {
                file.reverse();
                times.is_newest_first = true;
            }
        }

        // Lines before the first timestamp of a stream get that timestamp.
        times.streams.resize(reader.names.len(), None);
        for report in places.iter().map(report) {
            let stream = reader.parts.stream(report.source).place();
            if times.streams[stream].is_none() {
                let first = times.written(report);
                times.streams[stream] = first.map(|last| Stream { last, latest: last, shift: 0 });
            }
        }

        let run = |mut times: Self| {
            let event = |(place, index): (&u32, u32)| {
                Event::new(*place, index, times.next(reader, report(place)))
            };
            let events: Vec<Event> = places.iter().zip(0..).map(event).collect();
            (times, events)
        };
        let (with_restarts, events) = run(Self { follows_restarts: true, ..times.clone() });
        // Frequent drops mean that the lines are unordered, not that servers restarted.
        let is_ordered =
            with_restarts.restarts * FEWEST_BETWEEN <= places.len().max(FEWEST_BETWEEN);
        if is_ordered { (with_restarts, events) } else { run(times) }
    }

    /// Guesses the unit and the reference date from all timestamps.
    fn guess(stamps: impl Iterator<Item = Written>, unit: Option<Unit>) -> Self {
        let mut total = 0;
        let mut numbers = 0;
        let mut fractions = false;
        let mut anchor = None;
        let mut range: Option<(Stamp, Stamp)> = None;
        let mut first_cyclic: Option<Stamp> = None;

        for written in stamps {
            total += 1;
            match written {
                Written::Number(stamp) => {
                    numbers += 1;
                    fractions = fractions || stamp.has_fraction();
                    range =
                        Some(range.map_or((stamp, stamp), |(least, max)| {
                            (least.min(stamp), max.max(stamp))
                        }));
                }
                Written::Seconds(stamp) if stamp.is_unix() => anchor = anchor.or(Some(stamp)),
                Written::Again(stamp, _) => first_cyclic = first_cyclic.or(Some(stamp)),
                Written::Seconds(_) => {}
            }
        }

        // One kind of time counts: numbers since a start cannot be compared with dates.
        let range = if total <= 2 * numbers { range } else { None };
        Self {
            unit: range
                .map(|(least, max)| unit.unwrap_or(Unit::of(least, max, numbers, fractions))),
            is_unit_guessed: unit.is_none() && range.is_some_and(|(least, _)| !least.is_unix()),
            is_timeless: total == 0,
            first_cyclic: first_cyclic.map(|stamp| stamp.microseconds(Unit::Seconds)),
            anchor: anchor.map(|anchor| anchor.microseconds(Unit::Seconds)),
            ..Self::default()
        }
    }

    /// The time in the line, in microseconds.
    fn written(&self, report: &Report) -> Option<i64> {
        if self.is_timeless {
            return Some(i64::from(report.line) * 1_000);
        }

        let seconds = |stamp: Stamp| stamp.microseconds(Unit::Seconds);
        match (report.stamp?, self.unit) {
            (Written::Number(stamp), Some(unit)) => Some(stamp.microseconds(unit)),
            (Written::Number(stamp), None) => {
                stamp.is_unix().then(|| stamp.microseconds(Unit::of(stamp, stamp, 1, false)))
            }
            (Written::Seconds(stamp), Some(_)) => {
                (stamp.is_unix() && !self.is_unit_guessed).then(|| seconds(stamp))
            }
            (Written::Seconds(stamp), None) => Some(seconds(stamp)),
            (Written::Again(stamp, cycle), None) => Some(self.complete(seconds(stamp), cycle)),
            (Written::Again(..), Some(_)) => None,
        }
    }

    /// Supplies the missing day or year: the one that puts the time at most a quarter of that cycle before the
    /// anchor, and at most three quarters after it.
    fn complete(&self, time: i64, cycle: Cycle) -> i64 {
        let Some(anchor) = self.anchor else {
            let length = cycle.microseconds();
            let first = self.first_cyclic.unwrap_or(time);
            let is_near = |candidate: &i64| (candidate - first).abs() < length / 4;
            return [time - length, time + length].into_iter().find(is_near).unwrap_or(time);
        };

        let day = DAY as i64 * SECOND;
        let earliest = (anchor - cycle.microseconds() / 4).max(0);
        let (year, ..) = civil((earliest / day) as u64);
        let (_, month, date) = civil((time / day) as u64);
        let later_by = |cycles: u8| match cycle {
            Cycle::Day => (earliest / day + i64::from(cycles)) * day + time % day,
            Cycle::Year => {
                days(year + u64::from(cycles), month, date).unwrap_or(0) as i64 * day + time % day
            }
        };
        later_by(u8::from(later_by(0) < earliest))
    }

    /// True if the timestamps fall more often than they rise, apart from midnight and restarts.
    fn mostly_fall<'a>(&self, reports: impl Iterator<Item = &'a Report>) -> bool {
        let mut before = None;
        let mut balance = 0;
        for here in reports.filter_map(|report| self.written(report)) {
            let before = before.replace(here).unwrap_or(here);
            let is_restart = here < before / 2 && before - here > MIN_RESTART_DROP;
            let is_long = is_restart || Cycle::Day.microseconds() / 2 < before - here;
            balance += i64::from(before < here) - i64::from(here < before && !is_long);
        }
        balance < 0
    }

    /// Returns the time of the next report. It keeps rising where a clock begins anew: at midnight and at New
    /// Year if the lines do not say the day or the year, and after a restart if they count from the start.
    pub(crate) fn next(&mut self, reader: &Reader, report: &Report) -> i64 {
        let written = self.written(report);
        self.is_date_guessed |=
            self.anchor.is_some() && matches!(report.stamp, Some(Written::Again(..)));
        self.timeless += usize::from(written.is_none());

        self.streams.resize(reader.names.len(), None);
        self.clocks.resize(reader.names.len(), None);
        let name = reader.parts.stream(report.source);
        if self.streams[name.place()].is_none() {
            let last = written.or(self.anchor).unwrap_or(0);
            self.streams[name.place()] = Some(Stream { last, latest: last, shift: 0 });
        }
        let Some(stream) = &mut self.streams[name.place()] else { return 0 };
        let Some(written) = written else { return stream.last + stream.shift };

        let server = if report.is_word { None } else { report.server };
        let owner = server.or(report.writer).unwrap_or(name);
        let known = self.clocks[owner.place()].filter(|clock| clock.stream == name);
        // A new server runs on the clock of the last line, unless its lines start a concatenated file.
        let is_earlier =
            (written - stream.latest).abs() < (written + stream.shift - stream.latest).abs();
        let is_cyclic = matches!(report.stamp, Some(Written::Again(..)));
        let shift = if is_cyclic && is_earlier { 0 } else { stream.shift };
        let mut clock = known.unwrap_or(Clock { stream: name, last: written, shift });

        let fallen = clock.last - written;
        match report.stamp {
            Some(Written::Again(_, cycle)) if cycle.microseconds() / 2 < fallen => {
                clock.shift = (clock.shift + cycle.microseconds()).min(1 << 59);
            }
            // A smaller drop is a line that was written out of order.
            Some(Written::Number(_))
                if self.follows_restarts
                    && written < clock.last / 2
                    && fallen > MIN_RESTART_DROP =>
            {
                // Servers that restart together count once.
                let is_together = clock.shift < stream.shift
                    && (stream.last..=stream.last + MIN_RESTART_DROP).contains(&written);
                clock.shift = (stream.latest - written).min(1 << 59);
                self.restarts += usize::from(!is_together);
            }
            Some(_) | None => {}
        }

        let time = written + clock.shift;
        *stream = Stream { last: written, latest: stream.latest.max(time), shift: clock.shift };
        self.clocks[owner.place()] = Some(Clock { last: written, ..clock });
        time
    }
}
