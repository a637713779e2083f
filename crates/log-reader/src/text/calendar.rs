//! Days since 1970, and dates such as `04/03/2026`, whose numbers do not say which of them is the day.

use alloc::vec::Vec;
use jiff::SignedDuration;
use jiff::civil::{Date, date};

const EPOCH: Date = date(1970, 1, 1);

/// The order of the numbers in a date.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DateOrder {
    /// `03/04/2026` is in March.
    MonthFirst,
    /// `04/03/2026` is in March.
    DayFirst,
    /// `26/03/04` is in March 2026.
    YearFirst,
}

impl DateOrder {
    /// All of them. The earlier one is preferred if two fit equally well.
    pub const ALL: [Self; 3] = [Self::MonthFirst, Self::DayFirst, Self::YearFirst];

    /// The name for `raft-lab show --dates`.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::MonthFirst => "month-first",
            Self::DayFirst => "day-first",
            Self::YearFirst => "year-first",
        }
    }

    /// The order with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|order| order.id().eq_ignore_ascii_case(name))
    }
}

/// A doubt about the order in which a log's dates were read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DateDoubt {
    /// Other orders fit too, and give other durations.
    Guess {
        /// The order that was used.
        order: DateOrder,
        /// The others.
        others: Vec<DateOrder>,
    },
    /// The user has named an order that fits no file.
    Mismatch {
        /// That order.
        chosen: DateOrder,
        /// The order that was used.
        order: DateOrder,
    },
}

/// The three numbers of a date, as they are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct NumericDate(pub(crate) u8, pub(crate) u8, pub(crate) u16);

impl NumericDate {
    /// True if the year has four digits.
    pub(crate) const fn has_century(self) -> bool {
        self.2 >= 100
    }

    /// The days since 1970 in this order; none if there is no such day.
    pub(crate) fn days(self, order: DateOrder) -> Option<u64> {
        let [first, second, third] = [self.0.into(), self.1.into(), self.2.into()];
        let full_year = |year: u64| if year < 100 { 2_000 + year } else { year };
        match order {
            DateOrder::MonthFirst => days(full_year(third), first, second),
            DateOrder::DayFirst => days(full_year(third), second, first),
            DateOrder::YearFirst => days(full_year(first), second, third),
        }
    }

    /// True if there is such a day in some order.
    pub(crate) fn exists(self) -> bool {
        DateOrder::ALL.into_iter().any(|order| self.days(order).is_some())
    }
}

/// The days from 1970 to this one; none if there is no such day.
pub(crate) fn days(year: u64, month: u64, day: u64) -> Option<u64> {
    let date = Date::new(year.try_into().ok()?, month.try_into().ok()?, day.try_into().ok()?);
    (date.ok()?.duration_since(EPOCH).as_hours() / 24).try_into().ok()
}

/// Returns the year, month and day that lie so many days after 1970 began, at most in the year 9999.
/// It inverts [`days`].
pub(crate) fn civil(days: u64) -> (u64, u64, u64) {
    let days = u32::try_from(days).unwrap_or(u32::MAX);
    let date = EPOCH.saturating_add(SignedDuration::from_hours(i64::from(days) * 24));
    (date.year() as u64, date.month() as u64, date.day() as u64)
}
