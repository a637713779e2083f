//! The order of day and month in each file's dates.

use crate::line::Reader;
use crate::line::names::NameId;
use crate::line::report::Report;
use crate::text::calendar::{DateDoubt, DateOrder, NumericDate};
use crate::text::stamp::Timestamp;
use alloc::vec::Vec;
use litemap::LiteMap;

/// The meaning of the numeric dates in a log.
///
/// A file has one order. Of those that fit all its lines, it is the one that keeps the whole log shortest.
#[derive(Clone, Debug, Default)]
pub(crate) struct Calendar {
    /// The day since 1970 that each date stands for, by the stream that has it.
    days: LiteMap<(NameId, NumericDate), u64>,
    /// The reason to tell the user about the order, if there is one.
    pub(crate) doubt: Option<DateDoubt>,
}

impl Calendar {
    /// Reads the dates of these reports. `chosen` is the order that the user has named.
    pub(crate) fn of<'a>(
        reader: &Reader,
        reports: impl Iterator<Item = &'a Report>,
        chosen: Option<DateOrder>,
    ) -> Self {
        let mut dates = LiteMap::new_vec();
        let mut other_days = LiteMap::new_vec();
        for report in reports {
            match report.stamp {
                Some(Timestamp::Numeric(_, date)) => {
                    dates.insert((reader.sources.stream(report.source), date), ());
                }
                Some(Timestamp::Seconds(stamp)) if stamp.is_unix() => {
                    other_days.insert(stamp.day(), ());
                }
                Some(_) | None => {}
            }
        }
        if dates.is_empty() {
            return Self::default();
        }

        let dates: Vec<_> = dates.iter().map(|(date, ())| *date).collect();
        let other_days: Vec<u64> = other_days.iter().map(|(day, ())| *day).collect();

        // Each reading prefers one order, and uses another only in the files that this one does not fit.
        let readings = DateOrder::ALL.map(|order| (order, read(&dates, order)));
        let length = |days: &[u64]| {
            let all = days.iter().chain(&other_days);
            all.clone().max().unwrap_or(&0) - all.min().unwrap_or(&0)
        };
        let fits_a_file = |order| streams(&dates).any(|stream| fits(stream, order));
        let rank = |(order, days): &&(DateOrder, Vec<u64>)| {
            (chosen != Some(*order) || !fits_a_file(*order), !fits(&dates, *order), length(days))
        };
        let Some((order, days)) = readings.iter().min_by_key(rank) else { return Self::default() };

        // Two readings give the same durations if one is the other, moved by some days.
        let offsets = |days: &[u64]| {
            let all = days.iter().chain(&other_days);
            let first = all.clone().min().copied().unwrap_or_default();
            all.map(|day| day - first).collect::<Vec<u64>>()
        };
        let mut others = Vec::new();
        for (other, its_days) in &readings {
            if fits(&dates, *other) && offsets(its_days) != offsets(days) {
                others.push(*other);
            }
        }

        let doubt = match chosen {
            Some(chosen) if chosen != *order => Some(DateDoubt::Mismatch { chosen, order: *order }),
            None if !others.is_empty() => Some(DateDoubt::Guess { order: *order, others }),
            Some(_) | None => None,
        };
        Self { days: dates.iter().copied().zip(days.iter().copied()).collect(), doubt }
    }

    /// The timestamp of a report, with a numeric date as seconds. None for a date that the log did not have when it
    /// was read.
    pub(crate) fn timestamp(&self, reader: &Reader, report: &Report) -> Option<Timestamp> {
        let Timestamp::Numeric(time, date) = report.stamp? else { return report.stamp };
        let day = self.days.get(&(reader.sources.stream(report.source), date))?;
        Some(Timestamp::Seconds(time.on(*day)))
    }
}

/// The dates of each stream. They are adjacent.
fn streams(dates: &[(NameId, NumericDate)]) -> impl Iterator<Item = &[(NameId, NumericDate)]> {
    dates.chunk_by(|one, next| one.0 == next.0)
}

fn fits(dates: &[(NameId, NumericDate)], order: DateOrder) -> bool {
    dates.iter().all(|(_, date)| date.days(order).is_some())
}

/// The day of each date.
fn read(dates: &[(NameId, NumericDate)], preferred: DateOrder) -> Vec<u64> {
    let orders = || [preferred].into_iter().chain(DateOrder::ALL);

    let mut days = Vec::new();
    for stream in streams(dates) {
        let common = orders().find(|order| fits(stream, *order));

        // A file may mix the lines of programs with different orders.
        for (_, date) in stream {
            let day = common.into_iter().chain(orders()).find_map(|order| date.days(order));
            days.push(day.unwrap_or_default());
        }
    }
    days
}
