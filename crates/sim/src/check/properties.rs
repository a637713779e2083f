//! The properties of Figure 3, and those of one server's successive states. They are checked after
//! every action, at a cost that depends on the changes alone.

use crate::check::histories::{Conflict, Lineages};
use crate::check::once::ExactlyOnce;
use crate::check::violation::{Property, Violation};
use crate::machine::state::EntryContent;
use crate::server::role_kind::RoleKind;
use crate::server::state::{Server, Summary};
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::{Chunked, Configuration, Index, Log, LogPosition, Node, NodeId, Payload, Term};

/// An unbroken run of entries of one term, as some server first wrote them.
#[derive(Clone, Debug, PartialEq, Eq)]
struct TermRun {
    term: Term,
    first: Index,
    /// The term of the entry before the first.
    previous_term: Term,
    payloads: Chunked<Payload>,
}

/// A committed entry, and the term in which the first server learned of the commit.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Committed {
    term: Term,
    /// The operation, unless a snapshot had replaced it. In Paxos, a later leader writes the same one again in its
    /// own term.
    operation: Option<Payload>,
    /// The term of `server` when it applied the entry.
    learned_in: Term,
    /// The first server that applied the entry.
    server: NodeId,
}

impl Committed {
    /// True if this log has another operation at the entry's index. Two leaders of one term can write such entries.
    fn differs_from(&self, log: &Log, index: Index) -> bool {
        match (log.entry(index), &self.operation) {
            (Some(entry), Some(operation)) => entry.payload != *operation,
            (None, _) | (_, None) => false,
        }
    }
}

/// The state of the checks.
#[derive(Clone, Debug, Default)]
pub(crate) struct Checks {
    /// True if entries are compared by their operations and not by their terms.
    is_paxos: bool,
    /// The leader of each term, ascending.
    leaders: Vec<(Term, NodeId)>,
    /// Every entry that was ever written, by term.
    written: Vec<TermRun>,
    /// The committed entries, from index 1 on.
    committed: Chunked<Committed>,
    /// The configurations among those entries, with their indexes.
    pub(crate) configurations: Vec<(Index, Configuration)>,
    /// The last vote of each server, as it was sent to others.
    votes: LiteMap<NodeId, (Term, NodeId)>,
    /// The votes that were sent before those.
    earlier_votes: Chunked<(NodeId, SentVote)>,
    /// The last second vote of each server that was reported.
    second_votes: LiteMap<NodeId, SentVote>,
    /// True once a server has voted in a lower term than before.
    has_voted_in_lower_term: bool,
    conflicts: Vec<Conflict>,
    lineages: Lineages,
    /// True for each property that an earlier record has violated.
    violated: [bool; Property::ALL.len()],
    /// True once two logs or two state machines have disagreed. A matching entry then no longer implies that those
    /// before it match, and its term no longer identifies its operation.
    has_diverged: bool,
    /// The violations in the current record that only a comparison of every operation shows. Digests do not count
    /// them, because they are older than that comparison.
    pub(crate) unhashed_violations: usize,
    /// The check of exactly-once requests.
    pub(crate) exactly_once: ExactlyOnce,
}

/// Checks the properties of two successive states of one server. A crash, which resets indexes, is no such step.
fn check_transition(
    before: &Summary,
    after: &Summary,
    node: &Node,
    violations: &mut Vec<Violation>,
) {
    if after.term < before.term {
        violations.push(violation_by(node, Property::MonotonicTerm, Index::ZERO));
    }
    let is_same_term = before.term == after.term;
    let has_changed_vote = before.voted_for.is_some() && before.voted_for != after.voted_for;
    if is_same_term && has_changed_vote {
        let violation = violation_by(node, Property::OneVotePerTerm, Index::ZERO);
        violations.push(Violation { other: after.voted_for, ..violation });
    }

    if after.commit < before.commit || after.applied < before.applied {
        violations.push(violation_by(node, Property::MonotonicCommit, after.commit));
    }
    if after.applied > after.commit || after.commit > after.last {
        violations.push(violation_by(node, Property::IndexesInOrder, after.commit));
    }

    let stays_leader = before.role == RoleKind::Leader && after.role == RoleKind::Leader;
    if is_same_term && stays_leader && after.last < before.last {
        violations.push(violation_by(node, Property::LeaderAppendOnly, after.last.next()));
    }
}

/// A violation that involves only this server, in its current term. The index is 0 if it concerns no entry.
fn violation_by(node: &Node, property: Property, index: Index) -> Violation {
    Violation { property, server: node.id(), other: None, term: node.current_term(), index }
}

/// A term, and the candidate that a server voted for in it.
pub type SentVote = (Term, NodeId);

/// The position of an index in the list of committed entries.
fn committed_position(index: Index) -> usize {
    index.previous().0 as usize
}

impl Checks {
    /// The checks of a cluster that elects leaders as in Paxos, or as in Raft.
    pub(crate) fn of(is_paxos: bool) -> Self {
        Self { is_paxos, ..Self::default() }
    }

    /// The last index that is known to be committed.
    pub(crate) fn committed_through(&self) -> Index {
        Index(self.committed.len() as u64)
    }

    /// The term of the committed entry at this index.
    pub(crate) fn committed_term(&self, index: Index) -> Option<Term> {
        if index == Index::ZERO {
            return None;
        }
        let committed = self.committed.get(committed_position(index))?;
        Some(committed.term)
    }

    /// True if this log has the entry of this index and term, or a snapshot that covers it. In Paxos the
    /// committed operation counts, in whatever term.
    pub(crate) fn log_contains(&self, log: &Log, index: Index, term: Term) -> bool {
        if self.is_paxos
            && index > Index::ZERO
            && let Some(committed) = self.committed.get(committed_position(index))
        {
            return self.has_committed_entry(log, index, committed);
        }
        log.contains(index, term)
    }

    /// True if this log has the committed entry, as far as its term tells; in Paxos, its operation.
    fn has_committed_entry(&self, log: &Log, index: Index, committed: &Committed) -> bool {
        if self.is_paxos {
            log.entry(index).map(|entry| &entry.payload) == committed.operation.as_ref()
        } else {
            log.contains(index, committed.term)
        }
    }

    /// True if the entry that was written at this position is committed.
    pub(crate) fn is_committed(&self, LogPosition { term, index }: LogPosition) -> bool {
        if index == Index::ZERO {
            return false;
        }
        let Some(committed) = self.committed.get(committed_position(index)) else { return false };
        if committed.term == term {
            return true;
        }

        // In Paxos, a later leader may have committed the same operation in its own term.
        let Some(operation) = &committed.operation else { return false };
        self.is_paxos && self.written_at(term, index) == Some(operation)
    }

    /// Checks that the request which `node` has applied at `index` takes effect only once.
    pub(crate) fn on_request(
        &mut self,
        node: &Node,
        index: Index,
        request: &EntryContent,
        executed: bool,
        violations: &mut Vec<Violation>,
    ) {
        if !self.exactly_once.check(index, request, executed) {
            return;
        }

        let violation = violation_by(node, Property::ExactlyOnce, index);
        if self.has_diverged || self.exactly_once.has_diverged() {
            self.report_secondary(violation, violations);
        } else {
            violations.push(violation);
        }
    }

    /// Checks the properties after a step of `server`, which is one of `servers`.
    pub(crate) fn on_step(
        &mut self,
        before: &Summary,
        server: &Server,
        servers: &[Server],
        violations: &mut Vec<Violation>,
    ) {
        let after = server.summary();
        if *before != after {
            self.on_change((before, &after), server.node(), servers, violations);
        }
    }

    fn on_change(
        &mut self,
        (before, after): (&Summary, &Summary),
        node: &Node,
        servers: &[Server],
        violations: &mut Vec<Violation>,
    ) {
        check_transition(before, after, node, violations);

        let is_elected = after.role == RoleKind::Leader
            && (before.role != RoleKind::Leader || before.term != after.term);
        if is_elected {
            self.on_elected(node.id(), after.term, node.log(), violations);
        }

        // By Log Matching, it is enough to check the last entry of a restored snapshot.
        let mut index = before.applied.max(node.log().compacted().index.previous());
        while index < after.applied {
            index = index.next();
            self.on_applied(node, index, servers, violations);
        }

        let has_conflicts = self.has_diverged || !self.conflicts.is_empty();
        if has_conflicts && (is_elected || after.applied > before.applied) {
            self.extend_lineage(node, before.applied, after.applied);
            let first = if is_elected { Index(1) } else { before.applied.next() };
            self.check_leaders(servers, first, violations);
        }
    }

    /// Checks Election Safety and Leader Completeness for a new leader.
    fn on_elected(
        &mut self,
        leader: NodeId,
        term: Term,
        log: &Log,
        violations: &mut Vec<Violation>,
    ) {
        match self.leaders.binary_search_by_key(&term, |(term, _)| *term) {
            Ok(position) => {
                let property = Property::ElectionSafety;
                let other = self.leaders.get(position).map(|(_, other)| *other);
                let index = Index::ZERO;
                violations.push(Violation { property, server: leader, other, term, index });
            }
            Err(position) => self.leaders.insert(position, (term, leader)),
        }

        let mut missing = if self.is_paxos {
            self.first_missing(term, log)
        } else {
            self.missing_last_commit(term, log)
        };
        if missing.is_none() && self.has_diverged && !self.is_paxos {
            missing = self.first_missing(term, log);
            self.unhashed_violations += usize::from(missing.is_some());
        }

        if let Some((index, by)) = missing {
            let property = Property::LeaderCompleteness;
            let other = Some(by);
            violations.push(Violation { property, server: leader, other, term, index });
        }
    }

    /// The last entry that was committed before `leader_term`, if the leader's log lacks it, and the server that
    /// committed it. By Log Matching, a log with that entry has all earlier ones.
    fn missing_last_commit(&self, leader_term: Term, log: &Log) -> Option<(Index, NodeId)> {
        for index in (1..=self.committed_through().0).rev().map(Index) {
            let committed = self.committed.get(committed_position(index))?;
            if committed.learned_in < leader_term {
                let has_entry = log.contains(index, committed.term);
                return if has_entry { None } else { Some((index, committed.server)) };
            }
        }
        None
    }

    /// Like [`Self::missing_last_commit`], but compares every entry, for Paxos and for logs that have diverged.
    fn first_missing(&self, term: Term, log: &Log) -> Option<(Index, NodeId)> {
        for (committed, index) in self.committed.iter_from(0).zip((1..).map(Index)) {
            let is_present = self.has_committed_entry(log, index, committed)
                && !committed.differs_from(log, index);
            if committed.learned_in < term && !is_present {
                return Some((index, committed.server));
            }
        }
        None
    }

    /// The last index up to `last` at which this log has the committed entry. Entries in a snapshot count as committed.
    pub(crate) fn committed_prefix(&self, log: &Log, last: Index) -> Index {
        let mut index = last.min(self.committed_through());
        while self.committed_term(index).is_some_and(|term| !log.contains(index, term)) {
            index = index.previous();
        }
        index
    }

    /// Checks the entries of `node` that a forced recovery applies, up to `last`. Only the first violation of each property is
    /// reported, and digests count at most one.
    pub(crate) fn on_recovery(
        &mut self,
        node: &Node,
        last: Index,
        servers: &[Server],
        violations: &mut Vec<Violation>,
    ) {
        let unhashed_before = self.unhashed_violations;
        let known_conflicts = self.conflicts.len();

        let matching_prefix = self.committed_prefix(node.log(), last);
        let mut found = Vec::new();
        for index in matching_prefix.next().0..=last.0 {
            self.on_applied(node, Index(index), servers, &mut found);
        }
        let unhashed_found = self.unhashed_violations - unhashed_before;
        let has_hashed_violation = found.len() > unhashed_found;

        // After a divergence, even entries with the committed terms can hold other operations.
        if self.has_diverged {
            for index in 1..=matching_prefix.0 {
                self.on_applied(node, Index(index), servers, &mut found);
            }
        }

        let mut distinct: Vec<Violation> = Vec::new();
        for violation in found {
            if distinct.iter().all(|earlier| earlier.property != violation.property) {
                distinct.push(violation);
            }
        }
        self.unhashed_violations =
            unhashed_before + distinct.len() - usize::from(has_hashed_violation);
        violations.extend(distinct);

        // The survivor commits these entries as the only voter.
        for conflict in &mut self.conflicts[known_conflicts..] {
            conflict.configuration = Configuration::of([node.id()].into_iter().collect());
        }

        self.on_reset(node);
        if self.has_diverged {
            self.extend_lineage(node, Index::ZERO, last);
            self.check_leaders(servers, Index(1), violations);
        }
    }

    /// Checks State Machine Safety for the entry that `node` has applied at `index`. The first server to apply an
    /// index defines the committed entry there.
    fn on_applied(
        &mut self,
        node: &Node,
        index: Index,
        servers: &[Server],
        violations: &mut Vec<Violation>,
    ) {
        let by = node.id();
        let learned_in = node.current_term();
        let log = node.log();
        let Some(term) = log.term_at(index) else { return };

        if let Some(known) = self.committed.get(committed_position(index)) {
            let is_same_entry = if self.is_paxos {
                self.has_committed_entry(log, index, known)
            } else {
                known.term == term
            };
            if !is_same_entry || known.differs_from(log, index) {
                self.unhashed_violations += usize::from(is_same_entry);
                self.has_diverged = true;

                let property = Property::StateMachineSafety;
                // A server that restored this index from a snapshot did not apply the entry in its log.
                let is_restored =
                    node.snapshot().is_some_and(|snapshot| index <= snapshot.last.index);
                let other = if is_restored { None } else { Some(known.server) };
                violations.push(Violation { property, server: by, other, term: learned_in, index });
                self.add_conflict(node, index);
            }
            return;
        }

        let operation = log.entry(index).map(|entry| entry.payload.clone());
        if let Some(Payload::Configuration(configuration)) = &operation {
            self.configurations.push((index, **configuration));
        }
        let committed = Committed { term, operation, learned_in, server: by };
        self.committed.push(committed.clone());

        // A leader of a later term may have been elected before this commit became known.
        let later_leaders = servers.iter().filter(|other| {
            other.role() == RoleKind::Leader && other.node().current_term() > learned_in
        });
        for leader in later_leaders {
            let has_entry = self.has_committed_entry(leader.node().log(), index, &committed);
            if !has_entry || committed.differs_from(leader.node().log(), index) {
                self.unhashed_violations += usize::from(has_entry);
                violations.push(Violation {
                    property: Property::LeaderCompleteness,
                    server: leader.node().id(),
                    other: Some(by),
                    term: leader.node().current_term(),
                    index,
                });
            }
        }
    }
}

mod diverged;
mod lineage;
pub(crate) mod monitor;
mod restored;
#[cfg(test)]
mod tests;
mod votes;
mod writes;
