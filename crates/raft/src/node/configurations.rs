//! The configuration in use, and the earlier ones to which a server returns if its log is truncated
//! (thesis §4.1).

use crate::log::Payload;
use crate::quorum::configuration::Configuration;
use crate::storage::Persistent;
use crate::types::Index;
use alloc::vec::Vec;

/// The configuration in use, and the earlier ones to which a server returns if its log is
/// truncated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Configurations {
    /// "A server always uses the latest configuration in its log, regardless of whether the entry
    /// is committed" (thesis §4.1).
    pub(crate) latest: Configuration,
    /// The index of its entry; 0 for the configuration given at the start.
    pub(crate) index: Index,
    /// The earlier configurations, ascending by index.
    older: Vec<(Index, Configuration)>,
}

impl Configurations {
    pub(crate) const fn new(index: Index, configuration: Configuration) -> Self {
        Self { latest: configuration, index, older: Vec::new() }
    }

    /// The configurations of a server that starts: those in its log, after that of its snapshot or
    /// else `first`.
    pub(crate) fn of(disk: &Persistent, first: Configuration) -> Self {
        let mut configurations = match &disk.snapshot {
            Some(snapshot) => Self::new(snapshot.configured_at, snapshot.configuration),
            None => Self::new(Index::ZERO, first),
        };

        for index in disk.log.configurations_after(configurations.index) {
            let payload = disk.log.entry(index).map(|entry| &entry.payload);
            if let Some(Payload::Configuration(configuration)) = payload {
                configurations.adopt(index, **configuration);
            }
        }
        configurations
    }

    /// Uses the configuration that was appended at `index`.
    pub(crate) fn adopt(&mut self, index: Index, configuration: Configuration) {
        self.older.push((self.index, self.latest));
        self.index = index;
        self.latest = configuration;
    }

    /// The configuration as of `index`, with the index of its entry. None if it was forgotten, or
    /// if this server never knew one because it was started to be added later.
    pub(crate) fn as_of(&self, index: Index) -> Option<(Index, Configuration)> {
        let latest = (self.index, self.latest);
        let newest_first = core::iter::once(&latest).chain(self.older.iter().rev());
        let found = newest_first.copied().find(|(at, _)| *at <= index);
        found.filter(|(_, configuration)| !configuration.voters.is_empty())
    }

    /// The configurations that may still decide: the one as of `committed`, and all later ones.
    pub(crate) fn since(&self, committed: Index) -> impl Iterator<Item = &Configuration> {
        let older = self.older.get(self.superseded_count(committed)..).unwrap_or_default();
        older.iter().map(|(_, configuration)| configuration).chain(core::iter::once(&self.latest))
    }

    /// Forgets the configurations before the one as of `index`. Committed entries are never
    /// truncated.
    pub(crate) fn forget_before(&mut self, index: Index) {
        let superseded = self.superseded_count(index);
        self.older.drain(..superseded);
    }

    /// The number of earlier configurations that come before the one as of `index`.
    fn superseded_count(&self, index: Index) -> usize {
        if self.index <= index {
            return self.older.len();
        }
        let appended = self.older.partition_point(|(at, _)| *at <= index);
        appended.saturating_sub(1)
    }

    /// True if earlier configurations are kept.
    pub(crate) const fn has_older(&self) -> bool {
        !self.older.is_empty()
    }

    /// Returns to the latest configuration before `index`, after the entries from there on were
    /// deleted.
    pub(crate) fn roll_back(&mut self, index: Index) {
        while self.index >= index {
            let Some(older) = self.older.pop() else { return };
            (self.index, self.latest) = older;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::node_set::NodeSet;

    /// A configuration with one voter from the start, two from index 10 on, three from 20, four
    /// from 30.
    fn known() -> Configurations {
        let of = |voters| Configuration::of(NodeSet::first(voters));
        let mut known = Configurations::new(Index::ZERO, of(1));
        (2..=4).for_each(|voters| known.adopt(Index(u64::from(voters) * 10 - 10), of(voters)));
        known
    }

    #[test]
    fn those_that_may_decide_begin_with_the_one_as_of_what_is_committed() {
        for committed in 0..=35 {
            let voters: Vec<_> =
                known().since(Index(committed)).map(|it| it.voters.len()).collect();
            let first = 1 + (committed as usize / 10).min(3);
            assert_eq!(voters, (first..=4).collect::<Vec<_>>(), "{committed}");
        }
    }

    #[test]
    fn what_was_before_the_one_as_of_an_index_is_forgotten_and_that_one_is_not() {
        for index in 0..=35 {
            let mut rest = known();
            rest.forget_before(Index(index));
            for at in index..=35 {
                assert_eq!(rest.as_of(Index(at)), known().as_of(Index(at)), "{index} {at}");
            }
            let first = (index / 10 * 10).min(30);
            let before = first.checked_sub(1).and_then(|at| rest.as_of(Index(at)));
            assert_eq!(before, None, "{index}");
        }
    }
}
