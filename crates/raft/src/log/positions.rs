//! An index of where terms begin and where configurations are in a log, so that neither needs a scan.

use crate::log::chunked::Chunked;
use crate::types::{Index, Term};

/// The positions at which terms begin and configurations lie. Copies share what they have in
/// common.
#[derive(Clone, Debug, Default)]
pub(crate) struct Positions {
    /// The first index of each run of entries of one term, ascending. Compacted runs are removed,
    /// except the one that the first entry belongs to.
    terms: Chunked<(Index, Term)>,
    configurations: Chunked<Index>,
}

impl Positions {
    /// Records an entry of `term`, appended at `index`.
    pub(crate) fn append(&mut self, index: Index, term: Term, is_configuration: bool) {
        let last = self.terms.len().checked_sub(1).and_then(|last| self.terms.get(last));
        if last.is_none_or(|(_, before)| *before != term) {
            self.terms.push((index, term));
        }
        if is_configuration {
            self.configurations.push(index);
        }
    }

    /// Records that the entries from `index` on were deleted.
    pub(crate) fn delete_from(&mut self, index: Index) {
        let terms = self.terms.partition_point(|(first, _)| *first < index);
        let configurations = self.configurations.partition_point(|at| *at < index);
        self.terms.truncate(terms);
        self.configurations.truncate(configurations);
    }

    /// Records that the entries up to `last` were compacted.
    pub(crate) fn compact(&mut self, last: Index) {
        let begun = self.terms.partition_point(|(first, _)| *first <= last.next());
        self.terms.drop_front(begun.saturating_sub(1));
        let gone = self.configurations.partition_point(|at| *at <= last);
        self.configurations.drop_front(gone);
    }

    /// The first index of the run of entries of one term that includes `index`.
    pub(crate) fn first_of_term_at(&self, index: Index) -> Index {
        let begun = self.terms.partition_point(|(first, _)| *first <= index);
        let run = begun.checked_sub(1).and_then(|run| self.terms.get(run));
        run.map_or(Index::ZERO, |(first, _)| *first)
    }

    /// The index of the first entry whose term is later than `term`. Terms never decrease along a
    /// log.
    pub(crate) fn first_after(&self, term: Term) -> Option<Index> {
        let position = self.terms.partition_point(|(_, run_term)| *run_term <= term);
        self.terms.get(position).map(|(first, _)| *first)
    }

    /// The indexes of the configurations after `index`.
    pub(crate) fn configurations_after(&self, index: Index) -> impl Iterator<Item = Index> {
        let position = self.configurations.partition_point(|at| *at <= index);
        self.configurations.iter_from(position).copied()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_deleted_is_found_no_more_and_what_is_before_it_is() {
        let mut positions = Positions::default();
        positions.append(Index(1), Term(1), true);
        positions.append(Index(2), Term(1), false);
        positions.append(Index(3), Term(2), true);
        positions.delete_from(Index(3));
        assert!(positions.configurations.iter_from(0).eq(&[Index(1)]));
        assert_eq!(positions.terms.len(), 1);
    }
}
