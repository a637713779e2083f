//! Durability: a committed entry is on the disks of a majority (§5.3), and no acknowledged write is lost.
//!
//! By Log Matching, a log with the latest entry has all earlier ones. Once that fails, every entry is checked.

use crate::check::properties::Checks;
use crate::check::violation::{Property, Violation};
use crate::machine::state::EntryContent;
use crate::server::state::Server;
use alloc::vec::Vec;
use raft::simulation::persistent;
use raft::{Chunked, Configuration, Entry, Index, NodeSet, Payload, Persistent, Term, VoteResult};

/// The state of the durability checks.
#[derive(Clone, Debug, Default)]
pub(crate) struct Durability {
    /// The latest entry for which a server has replied.
    acknowledged: (Index, Term),
    /// The writes that clients know to be done, apart from those that were reported as lost.
    writes: Chunked<(Index, Entry)>,
    /// The configurations under which entries were committed, each with the first such index. The last is in force.
    configurations: Vec<(Index, Configuration)>,
    /// True if the last committed entry is on too few disks. Reported once, until it is on enough again.
    lacks_majority: bool,
    /// The last committed index, and the number of conflicts, at the previous check.
    checked: (Index, usize),
    /// True if a log or a disk may have lost an entry since then.
    may_have_lost: bool,
}

impl Durability {
    /// The index of the latest entry for which a server has replied.
    pub(crate) const fn acknowledged(&self) -> Index {
        self.acknowledged.0
    }

    /// Records that a server of this configuration is the first to commit the entries from `first` on.
    pub(crate) fn on_commit(&mut self, first: Index, configuration: Configuration) {
        if self.configurations.last().is_none_or(|(_, last)| *last != configuration) {
            self.configurations.push((first, configuration));
            self.may_have_lost = true;
        }
    }

    pub(crate) fn on_acknowledged(&mut self, index: Index, term: Term) {
        self.acknowledged = self.acknowledged.max((index, term));
    }

    /// Records a write whose acknowledgement has reached its client.
    pub(crate) fn on_write_done(&mut self, index: Index, entry: Entry) {
        self.writes.push((index, entry));
    }

    /// Records that entries may have been removed from a log or a disk.
    pub(crate) const fn on_removal(&mut self) {
        self.may_have_lost = true;
    }

    /// Checks whatever has been committed or removed since the previous check. The servers in `unknown` started with
    /// logs that nobody knows.
    pub(crate) fn check(
        &mut self,
        checks: &mut Checks,
        servers: &[Server],
        unknown: NodeSet,
        violations: &mut Vec<Violation>,
    ) {
        let commits = (checks.committed_through(), checks.conflicts().len());
        if self.checked == commits && !self.may_have_lost {
            return;
        }

        self.check_last_commit(checks, servers, violations);
        if self.may_have_lost {
            self.checked = (Index::ZERO, 0);
        }
        if checks.compares_every_entry() {
            self.check_every_commit(checks, servers, unknown, violations);
        }
        if self.may_have_lost {
            self.check_writes(checks, servers, violations);
        }

        self.checked = commits;
        self.may_have_lost = false;
    }

    /// Checks the commits of an initial state.
    pub(crate) fn check_start(
        &mut self,
        checks: &mut Checks,
        servers: &[Server],
        unknown: NodeSet,
        violations: &mut Vec<Violation>,
    ) {
        self.checked = (Index::ZERO, 0);
        self.check_every_commit(checks, servers, unknown, violations);
    }

    /// The configuration under which an index was committed.
    fn configuration_at(&self, index: Index) -> Configuration {
        let found = self.configurations.iter().rfind(|(first, _)| *first <= index);
        found.map(|(_, configuration)| *configuration).unwrap_or_default()
    }

    /// Checks that the last committed entry is on a majority of the disks.
    fn check_last_commit(
        &mut self,
        checks: &Checks,
        servers: &[Server],
        violations: &mut Vec<Violation>,
    ) {
        let last = checks.committed_through();
        let Some(term) = checks.committed_term(last) else { return };

        let holders =
            disks_with(servers, last, &|_, disk| checks.log_contains(&disk.log, last, term));
        let lacks_majority = !is_majority(&self.configuration_at(last), holders);
        if lacks_majority && !self.lacks_majority {
            violations.extend(missing_entry_violation(
                Property::CommitDurability,
                servers,
                holders,
                last,
                term,
            ));
        }
        self.lacks_majority = lacks_majority;
    }

    /// Looks for each unchecked commit on a majority: of the members that committed it, or of the present ones.
    #[inline(never)]
    fn check_every_commit(
        &self,
        checks: &mut Checks,
        servers: &[Server],
        unknown: NodeSet,
        violations: &mut Vec<Violation>,
    ) {
        if checks.is_violated(Property::CommitDurability) {
            return;
        }

        let (checked_through, checked_conflicts) = self.checked;
        let last = checks.committed_through();
        let mut commits = Vec::new();
        for index in (checked_through.0 + 1..=last.0).map(Index) {
            if let Some(entry) = checks.committed_entry(index) {
                commits.push((index, entry, self.configuration_at(index), None));
            }
        }
        for conflict in &checks.conflicts()[checked_conflicts..] {
            commits.push((
                conflict.index,
                conflict.entry.clone(),
                conflict.configuration,
                Some(conflict.server),
            ));
        }

        let current_members = self.configuration_at(last);
        for (index, entry, configuration, conflicting_committer) in commits {
            let holders = unknown.union(disks_with(servers, index, &|server, disk| {
                checks.contains(server.node.id(), disk, index, &entry)
            }));
            if is_majority(&configuration, holders) || is_majority(&current_members, holders) {
                continue;
            }

            let property = Property::CommitDurability;
            let Some(mut violation) =
                missing_entry_violation(property, servers, holders, index, entry.term)
            else {
                continue;
            };
            // Of several entries at one index, the server that committed it tells which is meant.
            if let Some(committer) = conflicting_committer {
                violation.server = committer;
                violation.other = Some(committer);
            }
            return checks.report_secondary(violation, violations);
        }
    }

    /// Reports the latest of the writes that no server has any more, and forgets them all.
    #[inline(never)]
    fn check_writes(
        &mut self,
        checks: &mut Checks,
        servers: &[Server],
        violations: &mut Vec<Violation>,
    ) {
        let (latest, term) = self.acknowledged;
        let has_latest =
            is_anywhere(servers, latest, &|_, state| checks.log_contains(&state.log, latest, term));
        if has_latest && !checks.compares_every_entry() {
            return;
        }

        let mut kept = Chunked::default();
        let mut lost = None;
        for (index, entry) in self.writes.iter_from(0) {
            if is_stored(checks, servers, *index, entry) {
                kept.push((*index, entry.clone()));
            } else {
                lost = missing_entry_violation(
                    Property::WriteDurability,
                    servers,
                    NodeSet::EMPTY,
                    *index,
                    entry.term,
                );
            }
        }

        let Some(lost) = lost else { return };
        self.writes = kept;
        if has_latest {
            checks.report_secondary(lost, violations);
        } else {
            violations.push(lost);
        }
    }
}

/// True if these servers are enough to keep a committed entry.
pub(super) fn is_majority(configuration: &Configuration, holders: NodeSet) -> bool {
    configuration.vote_result(holders, NodeSet::EMPTY) == VoteResult::Won
}

/// A test of a server's persistent state, in its memory or on its disk.
type HasEntry<'a> = &'a dyn Fn(&Server, &Persistent) -> bool;

/// The servers whose disks have an entry, and are intact up to its index.
fn disks_with(servers: &[Server], index: Index, has_entry: HasEntry<'_>) -> NodeSet {
    let mut holders = NodeSet::EMPTY;
    for server in servers {
        let is_intact = server.disk.corrupt().is_none_or(|corrupt| index < corrupt);
        if is_intact && has_entry(server, server.disk.durable()) {
            holders.insert(server.node.id());
        }
    }
    holders
}

/// True if any server has an entry, in its memory or on its disk.
fn is_anywhere(servers: &[Server], index: Index, has_entry: HasEntry<'_>) -> bool {
    servers.iter().any(|server| has_entry(server, persistent(&server.node)))
        || !disks_with(servers, index, has_entry).is_empty()
}

/// True if any server has this write. In a session, any other attempt of the same request will do.
fn is_stored(checks: &Checks, servers: &[Server], index: Index, entry: &Entry) -> bool {
    if is_anywhere(servers, index, &|server, state| {
        checks.contains(server.node.id(), state, index, entry)
    }) {
        return true;
    }

    let Some(request @ EntryContent::InSession(..)) = request_in(entry) else { return false };
    is_anywhere(servers, Index::ZERO, &|server, state| {
        (1..=state.log.last_index().0).map(Index).any(|other| {
            let in_snapshot = checks.snapshot_entry(server.node.id(), state, other);
            let mut requests =
                in_snapshot.iter().chain(state.log.entry(other)).filter_map(request_in);
            requests.any(|attempt| attempt.is_attempt_of(&request))
        })
    })
}

fn request_in(entry: &Entry) -> Option<EntryContent> {
    let Payload::Command(bytes) = &entry.payload else { return None };
    EntryContent::decode(bytes)
}

/// A violation that names the first server without the entry.
fn missing_entry_violation(
    property: Property,
    servers: &[Server],
    holders: NodeSet,
    index: Index,
    term: Term,
) -> Option<Violation> {
    let first_without_entry = servers.iter().find(|server| !holders.contains(server.node.id()));
    let server = first_without_entry.or(servers.first())?.node.id();
    Some(Violation { property, server, other: None, term, index })
}
