//! The time of each report.

use crate::cluster::date_order::Calendar;
use crate::cluster::event::{Event, MIN_LINES_PER_STEP_BACK};
use crate::cluster::options::Options;
use crate::line::Reader;
use crate::line::names::NameId;
use crate::line::report::Report;
use crate::text::calendar::{civil, days};
use crate::text::date::SOME_YEAR;
use crate::text::stamp::{Cycle, DAY, Stamp, Timestamp, Unit};
use alloc::vec::Vec;

/// The conversion of timestamps into microseconds, with the state of each clock.
#[derive(Clone, Debug, Default)]
pub(crate) struct Times {
    /// The unit of numbers without one; none if there are none.
    pub(crate) unit: Option<Unit>,
    pub(crate) is_unit_guessed: bool,
    /// True if the day or the year of a timestamp comes from other lines.
    pub(crate) is_date_guessed: bool,
    pub(crate) calendar: Calendar,
    /// True if no report has a timestamp. A line then counts as a millisecond.
    pub(crate) is_timeless: bool,
    /// The number of reports without a time. They have that of the line before.
    pub(crate) timeless: usize,
    /// The lines among them whose date does not exist.
    pub(crate) impossible_dates: Vec<u32>,
    /// True if a file has its newest line first, as some viewers of logs export them.
    pub(crate) is_newest_first: bool,
    /// The first complete date, which supplies the day or the year where a timestamp has none.
    anchor: Option<i64>,
    /// The first timestamp without a day or a year. Without an anchor, others near it may be across midnight.
    first_cyclic: Option<i64>,
    /// True if a date without a year is 29 February. Otherwise such dates are in a common year.
    has_leap_day: bool,
    /// True if a counter that falls far is a restart, and not a line out of order.
    follows_restarts: bool,
    restarts: usize,
    /// The state of each stream and of each server's clock, by the id of its name.
    streams: Vec<Option<Stream>>,
    clocks: Vec<Option<Clock>>,
}

/// The times of one file and its rotations.
#[derive(Clone, Copy, Debug)]
struct Stream {
    /// The last time as written.
    last: i64,
    /// The greatest time so far, with its shift.
    latest: i64,
    /// The shift of the last line's clock.
    shift: i64,
}

impl Stream {
    const fn starting_at(time: i64) -> Self {
        Self { last: time, latest: time, shift: 0 }
    }

    /// The shift for a server's first line. It runs on the clock of the last line, unless it starts a concatenated
    /// file, and so goes back to the previous day or year.
    const fn shift_of_new_clock(&self, written: i64, is_cyclic: bool) -> i64 {
        let fits_unshifted =
            (written - self.latest).abs() < (written + self.shift - self.latest).abs();
        if is_cyclic && fits_unshifted { 0 } else { self.shift }
    }
}

/// The clock of one server.
#[derive(Clone, Copy, Debug)]
struct Clock {
    stream: NameId,
    /// The last time as written.
    last: i64,
    /// The amount that is added to its times, for the midnights and restarts that it has passed.
    shift: i64,
}

/// The greatest shift, which leaves room to add a time.
const MAX_SHIFT: i64 = 1 << 59;
/// The least that a clock falls in a restart, in microseconds.
const MIN_RESTART_DROP: i64 = 50_000;
const SECOND: i64 = 1_000_000;

/// The days from 1970 to 29 February, in the year that dates without one get.
fn leap_day() -> u64 {
    days(SOME_YEAR, 2, 29).expect("that year is a leap year")
}

fn is_leap_day(timestamp: Timestamp) -> bool {
    matches!(timestamp, Timestamp::Cyclic(stamp, Cycle::Year) if stamp.day() == leap_day())
}

impl Times {
    /// Returns the events of the reports at these indexes, oldest first within each file.
    pub(crate) fn of(
        reader: &Reader,
        mut indexes: Vec<u32>,
        options: &Options,
    ) -> (Self, Vec<Event>) {
        let report = |index: &u32| &reader.reports[*index as usize];
        let calendar = Calendar::of(reader, indexes.iter().map(report), options.date_order);
        let timestamps =
            indexes.iter().filter_map(|index| calendar.timestamp(reader, report(index)));
        let mut times = Self::guess(timestamps, options.unit.or(reader.time_unit));
        times.calendar = calendar;

        for file in indexes.chunk_by_mut(|one, next| report(one).source == report(next).source) {
            if times.mostly_fall(reader, file.iter().map(report)) {
                file.reverse();
                times.is_newest_first = true;
            }
        }

        // Lines before the first timestamp of a stream get that timestamp.
        times.streams.resize(reader.names.len(), None);
        for report in indexes.iter().map(report) {
            let stream = reader.sources.stream(report.source).index();
            if times.streams[stream].is_none() {
                times.streams[stream] = times.stated_time(reader, report).map(Stream::starting_at);
            }
        }

        // Frequent drops mean that the lines are unordered, not that servers restarted.
        let mut with_restarts = Self { follows_restarts: true, ..times.clone() };
        let events = with_restarts.events(reader, &indexes);
        let max_restarts = (indexes.len() / MIN_LINES_PER_STEP_BACK).max(1);
        if with_restarts.restarts <= max_restarts {
            return (with_restarts, events);
        }

        let events = times.events(reader, &indexes);
        (times, events)
    }

    /// The events of the reports at these indexes, in that order.
    fn events(&mut self, reader: &Reader, report_indexes: &[u32]) -> Vec<Event> {
        let mut events = Vec::with_capacity(report_indexes.len());
        for (&report_index, position) in report_indexes.iter().zip(0..) {
            let time = self.next_time(reader, &reader.reports[report_index as usize]);
            events.push(Event::new(report_index, position, time));
        }
        events
    }

    /// Guesses the unit and the reference date from all timestamps. `unit` is that of bare numbers, if it is known.
    fn guess(timestamps: impl Iterator<Item = Timestamp>, unit: Option<Unit>) -> Self {
        let mut times = Self::default();
        let mut count = 0;
        let mut number_count = 0;
        let mut number_range: Option<(Stamp, Stamp)> = None;
        let mut has_fractions = false;

        for timestamp in timestamps {
            count += 1;
            times.has_leap_day |= is_leap_day(timestamp);
            match timestamp {
                Timestamp::Number(stamp) => {
                    number_count += 1;
                    has_fractions |= stamp.has_fraction();
                    let (min, max) = number_range.unwrap_or((stamp, stamp));
                    number_range = Some((min.min(stamp), max.max(stamp)));
                }
                Timestamp::Seconds(stamp) if stamp.is_unix() => {
                    times.anchor.get_or_insert_with(|| stamp.microseconds(Unit::Seconds));
                }
                Timestamp::Cyclic(stamp, _) => {
                    times.first_cyclic.get_or_insert_with(|| stamp.microseconds(Unit::Seconds));
                }
                Timestamp::Seconds(_) | Timestamp::Numeric(..) | Timestamp::Impossible => {}
            }
        }
        times.is_timeless = count == 0;

        // Numbers since a start cannot be compared with dates, so they count only if they are at least half of all.
        if let Some((min, max)) = number_range
            && 2 * number_count >= count
        {
            times.unit = unit.or(Some(Unit::of(min, max, number_count, has_fractions)));
            times.is_unit_guessed = unit.is_none() && !min.is_unix();
        }
        times
    }

    /// The time in the line, in microseconds; none if it cannot be compared with the others.
    fn stated_time(&self, reader: &Reader, report: &Report) -> Option<i64> {
        if self.is_timeless {
            return Some(i64::from(report.line) * 1_000);
        }

        // The log has a unit only if most timestamps are bare numbers. Those of the rarer kind count only as Unix
        // times.
        match (self.calendar.timestamp(reader, report)?, self.unit) {
            (Timestamp::Number(stamp), Some(unit)) => Some(stamp.microseconds(unit)),
            (Timestamp::Number(stamp), None) if stamp.is_unix() => {
                Some(stamp.microseconds(Unit::of_unix(stamp)))
            }
            (Timestamp::Seconds(stamp), None) => Some(stamp.microseconds(Unit::Seconds)),
            (Timestamp::Seconds(stamp), Some(_)) if stamp.is_unix() && !self.is_unit_guessed => {
                Some(stamp.microseconds(Unit::Seconds))
            }
            (Timestamp::Cyclic(stamp, cycle), None) => {
                Some(self.complete(stamp.microseconds(Unit::Seconds), cycle))
            }
            (Timestamp::Number(_), None)
            | (Timestamp::Numeric(..) | Timestamp::Impossible, _)
            | (Timestamp::Seconds(_) | Timestamp::Cyclic(..), Some(_)) => None,
        }
    }

    /// Supplies the missing day or year: the one that puts the time at most a quarter of that cycle before the
    /// anchor, and at most three quarters after it.
    fn complete(&self, time: i64, cycle: Cycle) -> i64 {
        // Without any full date, a time moves by one cycle if that brings it near the first timestamp.
        let Some(anchor) = self.anchor else {
            let length = self.length_of(cycle);
            let first = self.without_leap_day(self.first_cyclic.unwrap_or(time));
            let time = self.without_leap_day(time);
            let is_near = |candidate: &i64| (candidate - first).abs() < length / 4;
            return [time - length, time + length].into_iter().find(is_near).unwrap_or(time);
        };

        let day_length = DAY as i64 * SECOND;
        let earliest = (anchor - cycle.microseconds() / 4).max(0);
        let (year, ..) = civil((earliest / day_length) as u64);
        let (_, month, day_of_month) = civil((time / day_length) as u64);
        let after_cycles = |cycles: u8| match cycle {
            Cycle::Day => {
                (earliest / day_length + i64::from(cycles)) * day_length + time % day_length
            }
            Cycle::Year => {
                days(year + u64::from(cycles), month, day_of_month).unwrap_or(0) as i64 * day_length
                    + time % day_length
            }
        };
        if after_cycles(0) >= earliest { after_cycles(0) } else { after_cycles(1) }
    }

    /// The length of a cycle, in microseconds.
    fn length_of(&self, cycle: Cycle) -> i64 {
        let is_common_year = cycle == Cycle::Year && self.anchor.is_none() && !self.has_leap_day;
        let leap_day = if is_common_year { Cycle::Day.microseconds() } else { 0 };
        cycle.microseconds() - leap_day
    }

    /// Moves a date without a year back by a day if it follows 29 February, and no line has that day.
    fn without_leap_day(&self, time: i64) -> i64 {
        let day_length = Cycle::Day.microseconds();
        let follows_leap_day = time / day_length > leap_day() as i64;
        if follows_leap_day && !self.has_leap_day { time - day_length } else { time }
    }

    /// True if the timestamps fall more often than they rise, apart from midnight and restarts.
    fn mostly_fall<'a>(&self, reader: &Reader, reports: impl Iterator<Item = &'a Report>) -> bool {
        let mut times = reports.filter_map(|report| self.stated_time(reader, report));
        let Some(mut previous) = times.next() else { return false };

        let mut rises = 0;
        let mut falls = 0;
        for time in times {
            let is_midnight = previous - time > Cycle::Day.microseconds() / 2;
            if time > previous {
                rises += 1;
            } else if time < previous && !is_midnight && !is_restart(previous, time) {
                falls += 1;
            }
            previous = time;
        }
        falls > rises
    }

    /// Returns the time of the next report. It keeps rising where a clock begins anew: at midnight and at New
    /// Year if the lines do not say the day or the year, and after a restart if they count from the start.
    pub(crate) fn next_time(&mut self, reader: &Reader, report: &Report) -> i64 {
        // A followed log gets its leap day after the guess.
        self.has_leap_day |= report.stamp.is_some_and(is_leap_day);
        let written = self.stated_time(reader, report);
        let is_cyclic = matches!(report.stamp, Some(Timestamp::Cyclic(..)));
        self.is_date_guessed |= is_cyclic && self.anchor.is_some();
        self.timeless += usize::from(written.is_none());
        if report.stamp == Some(Timestamp::Impossible) {
            self.impossible_dates.push(report.line);
        }

        self.streams.resize(reader.names.len(), None);
        self.clocks.resize(reader.names.len(), None);
        let stream_id = reader.sources.stream(report.source);
        let first_time = written.or(self.anchor).unwrap_or(0);
        let stream =
            *self.streams[stream_id.index()].get_or_insert(Stream::starting_at(first_time));

        // A line without a timestamp has the time of the line before it.
        let Some(written) = written else { return stream.last + stream.shift };

        // Each server has a clock of its own. A line that names none with certainty uses that of its writer.
        let server = if report.is_name_uncertain { None } else { report.server };
        let owner = server.or(report.writer).unwrap_or(stream_id);
        let clock = match self.clocks[owner.index()] {
            Some(clock) if clock.stream == stream_id => clock,
            Some(_) | None => Clock {
                stream: stream_id,
                last: written,
                shift: stream.shift_of_new_clock(written, is_cyclic),
            },
        };

        let shift = self.next_shift(clock, stream, report.stamp, written);
        let time = written + shift;
        self.streams[stream_id.index()] =
            Some(Stream { last: written, latest: stream.latest.max(time), shift });
        self.clocks[owner.index()] = Some(Clock { stream: stream_id, last: written, shift });
        time
    }

    /// The shift of a clock that now shows `written`. It grows if the clock has begun anew. Also counts the restarts.
    fn next_shift(
        &mut self,
        clock: Clock,
        stream: Stream,
        stamp: Option<Timestamp>,
        written: i64,
    ) -> i64 {
        match stamp {
            // Midnight or New Year has passed.
            Some(Timestamp::Cyclic(_, cycle))
                if clock.last - written > cycle.microseconds() / 2 =>
            {
                (clock.shift + self.length_of(cycle)).min(MAX_SHIFT)
            }
            Some(Timestamp::Number(_))
                if self.follows_restarts && is_restart(clock.last, written) =>
            {
                // Servers that restart together count once: this counter is then close to that of the previous line.
                let is_close = (stream.last..=stream.last + MIN_RESTART_DROP).contains(&written);
                let has_restarted_together = stream.shift > clock.shift && is_close;
                if !has_restarted_together {
                    self.restarts += 1;
                }
                (stream.latest - written).min(MAX_SHIFT)
            }
            Some(_) | None => clock.shift,
        }
    }
}

/// True if a counter has started again. A smaller drop is a line that was written out of order.
const fn is_restart(previous: i64, time: i64) -> bool {
    time < previous / 2 && previous - time > MIN_RESTART_DROP
}
