//! The lines that several handlers share.

use super::state::{Flow, Sent, Walk};
use raft::simulation::persistent;
use raft::{Configuration, Entry, Index, NodeId, Payload, Rule, Term};
use sim::RoleKind;

impl Walk<'_> {
    pub(super) fn check_wiped(&mut self) -> Flow {
        let flow = self.guard("wiped", persistent(self.before).replaced);
        if self.is_off(Rule::DiskReplaced) { Flow::Continue(()) } else { flow }
    }

    pub(super) fn adopt_newer_term(&mut self, term: Term) {
        let order = self.compare(("term", term), ("currentTerm", self.server.current_term));
        if !self.test("newer", order.is_gt()) {
            return;
        }

        self.read("term", term);
        if self.is_off(Rule::NewerTerm) {
            self.server.current_term = Term(self.assign("adopt-off", "", term.0));
        } else {
            self.server.current_term = Term(self.assign("adopt", "", term.0));
            self.server.voted_for = None;
        }

        if !self.is_off(Rule::RevertsToFollower) {
            self.take_role(RoleKind::Follower);
            return self.ran("revert");
        }
        let reverts = self.lacks_role(RoleKind::Leader);
        if self.test("revert-off", reverts) {
            self.then(|walk| walk.take_role(RoleKind::Follower));
        }
    }

    /// The line that answers a request from an older term, unless it is struck out.
    pub(super) fn refuse_stale(&mut self, term: Term, refusal: (NodeId, Sent)) -> Flow {
        if self.is_off(Rule::StaleRequest) {
            return Flow::Continue(());
        }
        let is_stale = self.is_stale(term);
        self.reply_if("stale", is_stale, refusal)
    }

    /// The condition `term < currentTerm`.
    pub(super) fn is_stale(&mut self, term: Term) -> bool {
        self.compare(("term", term), ("currentTerm", self.server.current_term)).is_lt()
    }

    /// The condition `role ≠ …`.
    pub(super) fn lacks_role(&mut self, role: RoleKind) -> bool {
        self.show("role", self.server.role) != role
    }

    /// The condition that the entry at an index has a term, with the names of both terms.
    pub(super) fn has_term_at(
        &mut self,
        (entry_name, index): (&'static str, Index),
        (term_name, term): (&'static str, Term),
    ) -> bool {
        self.mark(index);
        self.compare((entry_name, self.server.log.term_at(index)), (term_name, Some(term))).is_eq()
    }

    /// The first lines for a reply to a request that was sent in this role.
    pub(super) fn accept_reply(&mut self, term: Term, role: RoleKind) -> Flow {
        self.adopt_newer_term(term);

        if role == RoleKind::PreCandidate || !self.is_off(Rule::StaleResponse) {
            let is_stale = self.is_stale(term);
            self.guard("stale", is_stale)?;
        }

        let has_left = self.lacks_role(role);
        self.guard("role", has_left)
    }

    /// The members, for a line that counts a majority.
    pub(super) fn quorum(&mut self) -> Configuration {
        let members = *self.before.configuration().0;
        let is_outsider = !members.is_voter(self.before.id());
        self.is_unlisted |= members.is_joint() && self.is_off(Rule::BothMajorities);
        self.is_unlisted |= is_outsider && self.is_off(Rule::ExcludesItself);
        members
    }

    /// Appends entries of the current term. The lines read only the terms of entries.
    pub(crate) fn append_own(&mut self, count: usize) {
        let first = self.server.log.last_index().next();
        for _ in 0..count {
            self.server
                .log
                .append(Entry { term: self.server.current_term, payload: Payload::Noop });
        }
        self.mark_written(first);
    }
}
