//! Commitment (§5.3, §5.4.2): a leader advances `commitIndex`, and every server applies committed entries.
//!
//! Invariant: a leader commits by counting replicas only an entry of its own term, and counts only replicas on disk.

use crate::io::{Answer, Effect, Out};
use crate::node::Node;
use crate::node::role::{Leader, Role};
use crate::rule::{Fired, Rule, RuleSet};
use crate::types::node_set::NodeSet;
use crate::types::{Index, NodeId};

impl Node {
    /// Applies the leaders' last rule in Figure 2: "If there exists an N such that …"
    pub(crate) fn advance_commit_index(&mut self, out: &mut impl Out) {
        if self.log().last_index() <= self.commit_index {
            return;
        }

        // "… N > commitIndex, a majority of matchIndex[i] ≥ N, …"
        let Some(index) = self.majority_match_index(self.config.off) else { return };
        if index <= self.commit_index {
            return;
        }

        // "… and log[N].term == currentTerm: …" A smaller N cannot help, because terms only grow along a log.
        let entry_term = self.log().term_at(index).unwrap_or_default();
        let current_term = self.current_term();
        if entry_term != current_term && !self.config.skips_rule(Rule::OldTermNotCounted, out) {
            return out.fired(Fired::OldTermNotCounted {
                index,
                theirs: entry_term,
                ours: current_term,
            });
        }

        // "… set commitIndex = N."
        self.report_commit(index, out);
        self.commit_index = index;
    }

    /// The highest index that a majority has on disk; none unless this server is the leader. `disabled` is empty in
    /// Raft as published.
    #[inline]
    pub(crate) fn majority_match_index(&self, disabled: RuleSet) -> Option<Index> {
        let Role::Leader(leader) = &self.role else { return None };
        let quorum = self.quorum_with_disabled(disabled);
        let matches = self.match_indexes(leader, disabled);
        let index = if disabled.is_empty() {
            quorum.committed_index(matches)
        } else {
            self.committed_index_with_disabled(quorum, matches, disabled)?
        };
        Some(index.min(self.log().last_index()))
    }

    /// The `matchIndex` of each follower, and the leader's own.
    #[inline]
    fn match_indexes<'a>(
        &self,
        leader: &'a Leader,
        disabled: RuleSet,
    ) -> impl Iterator<Item = (NodeId, Index)> + Clone + use<'a> {
        let followers = leader.peers.iter().map(|peer| (peer.id, peer.match_index));
        followers.chain(core::iter::once((self.id, self.own_match_index(disabled))))
    }

    /// Fires the rule of a commit, with the number of replicas.
    fn report_commit(&self, index: Index, out: &mut impl Out) {
        let leader = self.role.expect_leader();
        let quorum = self.quorum();
        let matches = self.match_indexes(leader, self.config.off);
        let replicas: NodeSet =
            matches.filter(|(_, matched)| *matched >= index).map(|(id, _)| id).collect();

        let copies = replicas.intersection(quorum.voters).len() as u32;
        if quorum.is_joint() {
            quorum.report_quorum_counts(Rule::Commits, replicas, copies, out);
        }

        out.fired(Fired::Commits { index, copies, needed: quorum.majority() });
        self.report_if_commit_premature(index, out);
    }

    /// "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine" (Figure 2).
    #[inline]
    pub(crate) fn apply_committed(&mut self, out: &mut impl Out) {
        if self.last_applied < self.commit_index {
            self.apply_up_to(self.commit_index.min(self.log().last_index()), out);
        }
    }

    /// Applies the entries up to `last`, answers their clients, and continues the work that waited for them.
    fn apply_up_to(&mut self, last: Index, out: &mut impl Out) {
        if last <= self.last_applied {
            return;
        }

        let first = self.last_applied.next();
        out.fired(Fired::Applies { first, last });
        self.last_applied = last;
        out.effect(Effect::Apply { first, last });

        // A leader "responds after entry applied to state machine".
        if let Role::Leader(Leader { proposals, .. }) = &mut self.role {
            while let Some((index, request)) = proposals.pop_up_to(last) {
                out.effect(Effect::Reply(request, Answer::Applied { index }));
            }
        }

        self.start_deferred_reads(out);
        self.on_configuration_committed(out);
        self.forget_old_configurations();
        self.request_snapshot_if_due(out);
    }

    /// True if this leader has committed an entry of its own, and so knows every earlier commit. In Paxos, the
    /// entries that it adopted also have its term, but do not count.
    pub(crate) fn has_committed_in_term(&self) -> bool {
        let of_own_term = self.log().term_at(self.commit_index) == Some(self.current_term());
        if !self.config.paxos {
            return of_own_term;
        }

        let Role::Leader(leader) = &self.role else { return false };
        of_own_term && self.commit_index >= leader.first_own_index
    }
}
