//! The indexes in each column of the log table. Where entries do not fit, ranges fold into stacks.
//!
//! Invariant: the columns cover every index from 1 to the end of the longest log, once and in order.

pub(crate) mod rows;
pub(crate) mod strip;

/// The fewest columns with which opening a stack gives smaller ones.
pub(crate) const MIN_SLOTS: usize = 4;

/// The indexes of one column.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogColumn {
    /// The first.
    pub first: u64,
    /// The last.
    pub last: u64,
}

impl LogColumn {
    pub(crate) const fn single(index: u64) -> Self {
        Self { first: index, last: index }
    }

    /// True if it has several indexes.
    #[must_use]
    pub const fn is_stack(self) -> bool {
        self.first < self.last
    }

    pub(crate) const fn contains(self, index: u64) -> bool {
        self.first <= index && index <= self.last
    }
}

/// The indexes that deserve a column of their own.
#[derive(Debug, Default)]
pub(crate) struct Landmarks {
    /// The selected index, that which the selected request checks, or that of a violation.
    pub(crate) focus: Option<u64>,
    /// For each log that has diverged, the range from its first conflict to its end.
    pub(crate) conflicts: Vec<LogColumn>,
    /// The ranges that servers have just deleted.
    pub(crate) deleted: Vec<LogColumn>,
    /// The uncommitted index whose copies the leader counts.
    pub(crate) uncommitted: Option<u64>,
    /// The end of each log, and the entry after each snapshot.
    pub(crate) borders: Vec<u64>,
    /// The end of the longest log.
    pub(crate) last: u64,
}

impl Landmarks {
    /// The previous columns while they have a slot for each new entry and first conflict, and otherwise new ones.
    pub(crate) fn columns(&self, previous: &[LogColumn], slots: usize) -> Vec<LogColumn> {
        if self.last <= slots as u64 {
            return padded(Vec::new(), slots);
        }

        let fresh = self.fold(slots);
        let covers_all = previous.len() == slots && previous[slots - 1].last >= self.last;
        let mut urgent = self.urgent().map(LogColumn::single);
        let hides_one = urgent.any(|column| fresh.contains(&column) && !previous.contains(&column));
        if covers_all && !hides_one { previous.to_vec() } else { fresh }
    }

    fn urgent(&self) -> impl Iterator<Item = u64> {
        self.focus.into_iter().chain(self.conflicts.iter().map(|conflict| conflict.first))
    }

    /// Opens the landmarks, the most important first. The lesser ones leave slots for the next entries.
    fn fold(&self, slots: usize) -> Vec<LogColumn> {
        let mut columns = vec![LogColumn { first: 1, last: self.last }];
        for index in self.urgent().chain(self.uncommitted) {
            open(&mut columns, index, slots);
        }
        for conflict in &self.conflicts {
            open(&mut columns, conflict.first - 1, slots);
            open(&mut columns, conflict.last, slots);
        }
        for deleted in &self.deleted {
            open(&mut columns, deleted.first, slots);
        }
        open(&mut columns, self.last, slots);

        for index in &self.borders {
            open(&mut columns, *index, slots - 1);
        }
        for range in self.conflicts.iter().chain(&self.deleted) {
            for index in (range.first..=range.last).take(slots) {
                open(&mut columns, index, slots - 1);
            }
        }
        for index in (1..self.last).rev().take(slots) {
            open(&mut columns, index, slots - (slots / 3).min(3));
        }
        padded(columns, slots)
    }
}

/// Splits an index off its stack, unless that gives more than `space` columns.
fn open(columns: &mut Vec<LogColumn>, index: u64, space: usize) {
    let Some(position) = columns.iter().position(|column| column.contains(index)) else { return };
    let LogColumn { first, last } = columns[position];
    if columns.len() + usize::from(first < index) + usize::from(index < last) > space {
        return;
    }

    columns[position] = LogColumn::single(index);
    if index < last {
        columns.insert(position + 1, LogColumn { first: index + 1, last });
    }
    if first < index {
        columns.insert(position, LogColumn { first, last: index - 1 });
    }
}

/// The columns that show a range of logs that end at `last`. A range that does not fit is divided evenly, so a
/// few clicks reach any entry.
pub(crate) fn zoomed(range: LogColumn, last: u64, slots: usize) -> Vec<LogColumn> {
    let end = range.last.clamp(1, last);
    let mut done = range.first.clamp(1, end) - 1;
    let mut columns = Vec::new();
    if done > 0 {
        columns.push(LogColumn { first: 1, last: done });
    }

    // Spare slots continue after the range.
    while done < last {
        let free = (slots - columns.len()) as u64;
        let length = if free == 1 {
            last - done
        } else {
            (end.saturating_sub(done) / (free - u64::from(end < last))).max(1)
        };
        columns.push(LogColumn { first: done + 1, last: done + length });
        done += length;
    }
    padded(columns, slots)
}

/// Fills the free slots with the next indexes.
fn padded(mut columns: Vec<LogColumn>, slots: usize) -> Vec<LogColumn> {
    while columns.len() < slots {
        let last = columns.last().map_or(0, |column| column.last);
        columns.push(LogColumn::single(last.saturating_add(1)));
    }
    columns
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_few_clicks_reach_each_of_ten_thousand_entries() {
        let landmarks = Landmarks { last: 10_000, ..Landmarks::default() };
        for (slots, max_clicks) in [(MIN_SLOTS, 14), (7, 6)] {
            for index in 1..=landmarks.last {
                let mut columns = landmarks.columns(&[], slots);
                for clicks in 0.. {
                    assert!(clicks <= max_clicks, "{index}: {columns:?}");
                    assert_eq!((columns.len(), columns[0].first), (slots, 1));
                    assert!(columns.windows(2).all(|pair| pair[0].last + 1 == pair[1].first));
                    assert!(columns[slots - 1].last >= landmarks.last);

                    let column = *columns.iter().find(|it| it.contains(index)).unwrap();
                    if !column.is_stack() {
                        break;
                    }
                    columns = zoomed(column, landmarks.last, slots);
                }
            }
        }
    }
}
