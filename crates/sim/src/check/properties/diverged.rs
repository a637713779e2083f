//! The checks of histories that have diverged, in which an index can have several committed entries.

use super::{Checks, Committed, Property, Violation, committed_position};
use crate::check::histories::Conflict;
use crate::server::role_kind::RoleKind;
use crate::server::state::Server;
use alloc::vec::Vec;
use raft::simulation::persistent;
use raft::{Entry, Index, Node, NodeId};

impl Checks {
    /// True if the checks cannot rely on Log Matching, and must compare whole logs.
    pub(crate) const fn compares_every_entry(&self) -> bool {
        self.has_diverged || self.is_paxos
    }

    /// The further commits, in the order in which they happened.
    pub(crate) fn conflicts(&self) -> &[Conflict] {
        &self.conflicts
    }

    /// True if an earlier record has violated this property.
    pub(crate) const fn is_violated(&self, property: Property) -> bool {
        self.violated[property as usize]
    }

    /// Notes the violations of a finished record.
    pub(crate) fn end_record(&mut self, violations: &[Violation]) {
        for violation in violations {
            self.violated[violation.property as usize] = true;
        }
    }

    /// Reports a violation that digests ignore, unless its property is violated already.
    pub(crate) fn report_secondary(
        &mut self,
        violation: Violation,
        violations: &mut Vec<Violation>,
    ) {
        let is_in_record = violations.iter().any(|other| other.property == violation.property);
        if is_in_record || self.is_violated(violation.property) {
            return;
        }

        self.unhashed_violations += usize::from(violation.property.is_hashed());
        violations.push(violation);
    }

    /// Records that `node` has applied its entry at an index, unless that commit is known.
    pub(super) fn add_conflict(&mut self, node: &Node, index: Index) {
        let Some(entry) = node.log().entry(index) else { return };
        let learned_in = node.current_term();
        let is_known = self.conflicts.iter().rev().any(|known| {
            known.index == index
                && known.learned_in <= learned_in
                && self.is_same(&known.entry, entry)
        });
        if is_known {
            return;
        }

        let configuration = *node.configuration().0;
        let entry = entry.clone();
        self.conflicts.push(Conflict {
            index,
            entry,
            configuration,
            learned_in,
            server: node.id(),
        });
    }

    /// Checks that each leader has every entry from `first` on that was committed in an earlier term.
    #[inline(never)]
    pub(super) fn check_leaders(
        &mut self,
        servers: &[Server],
        first: Index,
        violations: &mut Vec<Violation>,
    ) {
        if self.is_violated(Property::LeaderCompleteness) {
            return;
        }

        for server in servers.iter().filter(|server| server.role() == RoleKind::Leader) {
            let leader = server.node();
            let Some((index, by)) = self.missing_commit(leader, first) else { continue };
            let violation = Violation {
                property: Property::LeaderCompleteness,
                server: leader.id(),
                other: Some(by),
                term: leader.current_term(),
                index,
            };
            self.report_secondary(violation, violations);
        }
    }

    /// The index of a commit of an earlier term that this leader lacks, and the server that committed it.
    fn missing_commit(&self, leader: &Node, first: Index) -> Option<(Index, NodeId)> {
        let term = leader.current_term();
        for (committed, index) in
            self.committed.iter_from(committed_position(first)).zip((first.0..).map(Index))
        {
            if let Some(entry) = committed.entry()
                && committed.learned_in < term
                && self.lacks(leader, index, &entry)
            {
                return Some((index, committed.server));
            }
        }

        let mut earlier = self
            .conflicts
            .iter()
            .filter(|conflict| conflict.index >= first && conflict.learned_in < term);
        let missing =
            earlier.find(|conflict| self.lacks(leader, conflict.index, &conflict.entry))?;
        Some((missing.index, missing.server))
    }

    /// True if a leader would not send this entry to a follower, neither from its log nor in its snapshot.
    fn lacks(&self, leader: &Node, index: Index, entry: &Entry) -> bool {
        if index > leader.log().compacted().index {
            return !self.is_in_log(leader.log(), index, entry);
        }
        !self.contains(leader.id(), persistent(leader), index, entry)
    }

    /// Checks an initial state, whose committed entries have been recorded. Every pair of servers is compared, so
    /// their order does not matter.
    pub(crate) fn check_start(&mut self, servers: &[Server], violations: &mut Vec<Violation>) {
        for (slot, server) in servers.iter().enumerate() {
            let node = server.node();
            for other in &servers[..slot] {
                self.compare_initial(node, other.node(), violations);
            }

            // A server in a lower term shows that its entry was committed earlier than recorded, which binds
            // the leaders in between too.
            for index in (1..=node.last_applied().0).map(Index) {
                let recorded = self.committed.get(committed_position(index));
                if recorded.is_some_and(|commit| node.current_term() < commit.learned_in) {
                    self.add_conflict(node, index);
                }
            }
        }

        self.check_leaders(servers, Index(1), violations);
    }

    /// Checks Log Matching and State Machine Safety between the initial states of two servers.
    fn compare_initial(&mut self, node: &Node, other: &Node, violations: &mut Vec<Violation>) {
        let applied = node.last_applied().min(other.last_applied());
        let mut is_prefix_equal = true;

        for (index, entry) in node.log().iter_from(Index(1)) {
            let Some(theirs) = other.log().entry(index) else { break };
            let is_same = self.is_same(entry, theirs);
            // Paxos promises nothing about the entries before.
            is_prefix_equal = is_same && (is_prefix_equal || self.is_paxos);

            let violation = Violation {
                property: Property::LogMatching,
                server: node.id(),
                other: Some(other.id()),
                term: node.current_term(),
                index,
            };
            if entry.term == theirs.term && !is_prefix_equal {
                self.report_secondary(violation, violations);
            }
            if index <= applied && !is_same {
                let property = Property::StateMachineSafety;
                self.report_secondary(Violation { property, ..violation }, violations);
            }
        }
    }
}

impl Committed {
    /// The entry, unless a snapshot had replaced it.
    pub(super) fn entry(&self) -> Option<Entry> {
        Some(Entry { term: self.term, payload: self.operation.clone()? })
    }
}
