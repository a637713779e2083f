//! The order of day and month in each file's dates.

use crate::line::Reader;
use crate::line::names::NameId;
use crate::line::report::Report;
use crate::text::calendar::{DateOrder, NumericDate};
use crate::text::stamp::Timestamp;
use alloc::vec::Vec;
use sim::Sorted;

/// The meaning of the numeric dates in a log.
///
/// A file has one order. Of those that fit all its lines, it is the one that keeps the whole log shortest.
#[derive(Clone, Debug, Default)]
pub(crate) struct Calendar {
    /// The day since 1970 that each date stands for, by the stream that has it.
    days: Sorted<(NameId, NumericDate), u64>,
    /// The preferred order, if another one fits too and gives other durations.
    pub(crate) guess: Option<DateOrder>,
}

impl Calendar {
    /// Reads the dates of these reports. `chosen` is the order that the user has named.
    pub(crate) fn of<'a>(
        reader: &Reader,
        reports: impl Iterator<Item = &'a Report>,
        chosen: Option<DateOrder>,
    ) -> Self {
        let mut dates = Sorted::new();
        let mut other_days = Sorted::new();
        for report in reports {
            match report.stamp {
                Some(Timestamp::Numeric(_, date)) => {
                    dates.insert((reader.parts.stream(report.source), date), ());
                }
                Some(Timestamp::Seconds(stamp)) if stamp.is_unix() => {
                    other_days.insert(stamp.day(), ());
                }
                Some(_) | None => {}
            }
        }
        let dates: Vec<_> = dates.iter().map(|(date, ())| *date).collect();
        let other_days: Vec<u64> = other_days.iter().map(|(day, ())| *day).collect();

        // Each reading prefers one order, and uses another only in the files that this one does not fit.
        let readings = DateOrder::ALL.map(|order| (order, read(&dates, order)));
        let length = |days: &[u64]| {
            let all = days.iter().chain(&other_days);
            all.clone().max().unwrap_or(&0) - all.min().unwrap_or(&0)
        };
        let misfits = |order| dates.iter().filter(|(_, date)| date.days(order).is_none()).count();
        let rank = |(order, days): &&(DateOrder, Vec<u64>)| {
            (chosen != Some(*order), misfits(*order) > 0, length(days))
        };
        let Some((order, days)) = readings.iter().min_by_key(rank) else { return Self::default() };

        let is_ambiguous = readings
            .iter()
            .any(|(other, its_days)| misfits(*other) == 0 && length(its_days) != length(days));
        Self {
            days: dates.iter().copied().zip(days.iter().copied()).collect(),
            guess: if is_ambiguous && chosen.is_none() { Some(*order) } else { None },
        }
    }

    /// The timestamp of a report, with a numeric date as seconds. None for a date that the log did not have when it
    /// was read.
    pub(crate) fn timestamp(&self, reader: &Reader, report: &Report) -> Option<Timestamp> {
        let Timestamp::Numeric(time, date) = report.stamp? else { return report.stamp };
        let day = self.days.get(&(reader.parts.stream(report.source), date))?;
        Some(Timestamp::Seconds(time.on(*day)))
    }
}

/// The day of each date. The dates of a stream are adjacent.
fn read(dates: &[(NameId, NumericDate)], preferred: DateOrder) -> Vec<u64> {
    let orders = || [preferred].into_iter().chain(DateOrder::ALL);

    let mut days = Vec::new();
    for stream in dates.chunk_by(|one, next| one.0 == next.0) {
        let fits = |order: &DateOrder| stream.iter().all(|(_, date)| date.days(*order).is_some());
        let common = orders().find(fits);

        // A file may mix the lines of programs with different orders.
        for (_, date) in stream {
            let day = common.into_iter().chain(orders()).find_map(|order| date.days(order));
            days.push(day.unwrap_or_default());
        }
    }
    days
}
