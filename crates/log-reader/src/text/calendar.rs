//! Days since 1970, and dates such as `04/03/2026`, whose numbers do not say which of them is the day.

use alloc::vec::Vec;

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

/// The days from 1970 to this one.
pub(crate) fn days(year: u64, month: u64, day: u64) -> Option<u64> {
    if !(1..=12).contains(&month) || !(1..=31).contains(&day) || !(1970..10_000).contains(&year) {
        return None;
    }
    // The calendar repeats every 400 years; a year that begins in March has its leap day last.
    let (year, month) = if month < 3 { (year - 1, month + 9) } else { (year, month - 3) };
    let days = year * 365 + year / 4 - year / 100 + year / 400 + (month * 153 + 2) / 5 + day;
    days.checked_sub(719_469)
}

/// Returns the year, month and day that lie so many days after 1970 began. It inverts [`days`].
pub(crate) const fn civil(days: u64) -> (u64, u64, u64) {
    let era = (days + 719_468) / 146_097;
    let day = (days + 719_468) % 146_097;
    let year = (day - day / 1_460 + day / 36_524 - day / 146_096) / 365;
    let day = day - (365 * year + year / 4 - year / 100);
    let month = (5 * day + 2) / 153;
    let year = era * 400 + year;
    let day = day - (153 * month + 2) / 5 + 1;
    if month < 10 { (year, month + 3, day) } else { (year + 1, month - 9, day) }
}
