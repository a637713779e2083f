//! Commitment: when a leader advances its commit index (§5.3, §5.4.2), and how entries are applied.

use crate::io::{Answer, Effect, Out};
use crate::node::Node;
use crate::node::role::{Leader, Role};
use crate::rule::{Fired, Rule};
use crate::types::Index;

impl Node {
    /// "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and
    /// log[N].term == currentTerm: set commitIndex = N" (Figure 2).
    pub(crate) fn advance_commit(&mut self, out: &mut impl Out) {
        if self.log().last_index() <= self.commit_index {
            return;
        }
        let Some((index, copies)) = self.on_a_majority() else { return };
        if index <= self.commit_index {
            return;
        }
        let (theirs, ours) = (self.log().term_at(index).unwrap_or_default(), self.current_term());
        if theirs != ours && !self.config.disregards(Rule::OldTermNotCounted, out) {
            out.fired(Fired::OldTermNotCounted { index, theirs, ours });
            return;
        }
        let needed = self.deciding().voters.majority() as u32;
        if self.deciding().is_joint() {
            self.deciding().tell_sums(Rule::Commits, self.holding(index), copies, out);
        }
        out.fired(Fired::Commits { index, copies, needed });
        self.tell_early_commit(index, out);
        self.commit_index = index;
    }

    /// "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state
    /// machine" (Figure 2); a leader then "responds after entry applied to state machine".
    #[inline]
    pub(crate) fn apply_committed(&mut self, out: &mut impl Out) {
        if self.last_applied < self.commit_index {
            self.apply_up_to(self.commit_index.min(self.log().last_index()), out);
        }
    }

    fn apply_up_to(&mut self, last: Index, out: &mut impl Out) {
        if last <= self.last_applied {
            return;
        }
        let first = self.last_applied.next();
        out.fired(Fired::Applies { first, last });
        self.last_applied = last;
        out.effect(Effect::Apply { first, last });
        if let Role::Leader(Leader { waiting, .. }) = &mut self.role {
            while let Some((index, request)) = waiting.pop_up_to(last) {
                out.effect(Effect::Reply(request, Answer::Applied { index }));
            }
        }
        self.begin_early_reads(out);
        self.after_commit(out);
        if self.configurations.has_older() {
            // A snapshot that was asked for says who the members were as of its last entry.
            let newest = self.snapshot().map_or(Index::ZERO, |snapshot| snapshot.last.index);
            let awaited = newest < self.snapshot_asked;
            let needed = if awaited { self.snapshot_asked } else { self.commit_index };
            self.configurations.forget_before(needed.min(self.commit_index));
        }
        let every = u64::from(self.config.snapshot_every);
        if 0 < every && every <= self.last_applied.0.saturating_sub(self.snapshot_asked.0) {
            self.ask_for_snapshot(out);
        }
    }
}
