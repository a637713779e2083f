//! Log Matching and Leader Append-Only, judged by the entries that servers write.

use super::{Checks, Property, TermRun, Violation, violation_by};
use crate::server::role_kind::RoleKind;
use crate::server::state::Summary;
use alloc::vec::Vec;
use raft::{Chunked, Entries, Index, Log, Node, Payload, Term};

impl Checks {
    /// Records the entries of an initial log as written. `sim-search` decides whether such logs can occur.
    pub(crate) fn record_initial_log(&mut self, log: &Log) {
        for (index, entry) in log.iter_from(Index(1)) {
            let previous_term = log.term_at(index.previous()).unwrap_or_default();
            self.has_diverged |=
                !self.record_write(entry.term, index, previous_term, &entry.payload);
        }
    }

    /// The payload that was first written with this term and index.
    pub(super) fn written_at(&self, term: Term, index: Index) -> Option<&Payload> {
        let mut of_term = self.written.iter().filter(|run| run.term == term);
        of_term.find_map(|run| {
            let offset = index.0.checked_sub(run.first.0)?;
            run.payloads.get(offset as usize)
        })
    }

    /// Checks the `entries` that `node` writes after the index `previous`.
    pub(crate) fn on_write(
        &mut self,
        before: &Summary,
        node: &Node,
        previous: Index,
        entries: &Entries,
        violations: &mut Vec<Violation>,
    ) {
        if before.role == RoleKind::Leader
            && before.term == node.current_term()
            && previous < before.last
        {
            violations.push(violation_by(node, Property::LeaderAppendOnly, previous.next()));
        }

        let mut index = previous;
        for entry in entries.as_slice() {
            let previous_term = node.log().term_at(index).unwrap_or_default();
            index = index.next();
            if !self.record_write(entry.term, index, previous_term, &entry.payload) {
                self.has_diverged = true;
                violations.push(violation_by(node, Property::LogMatching, index));
            }
        }
    }

    /// Records the first write of an entry, which checks Log Matching by induction. False if an earlier write at
    /// this index and term had another payload or, except in Paxos, another previous term.
    fn record_write(
        &mut self,
        term: Term,
        index: Index,
        previous_term: Term,
        payload: &Payload,
    ) -> bool {
        let start = self.written.partition_point(|run| run.term < term);
        let end = self.written.partition_point(|run| run.term <= term);
        let of_term = &mut self.written[start..end];
        for run in of_term.iter().filter(|run| run.first <= index) {
            let offset = (index.0 - run.first.0) as usize;
            if let Some(known) = run.payloads.get(offset) {
                let known_previous_term = if offset == 0 { run.previous_term } else { term };
                return known == payload && (self.is_paxos || known_previous_term == previous_term);
            }
        }

        // This is the first write of the entry. It extends the stretch that ends just before it, or starts one.
        if previous_term == term
            && let Some(run) =
                of_term.iter_mut().find(|run| run.first.0 + run.payloads.len() as u64 == index.0)
        {
            run.payloads.push(payload.clone());
            return true;
        }

        let mut payloads = Chunked::default();
        payloads.push(payload.clone());
        self.written.insert(end, TermRun { term, first: index, previous_term, payloads });
        true
    }
}
