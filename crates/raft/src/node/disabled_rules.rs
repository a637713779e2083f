//! Raft without some of its rules: the answers of a server on which rules are switched off.
//!
//! The algorithm asks: whether something speaks against it, how much there is, whether it may. Here
//! are the answers, also those of a server that does not keep to all rules.

use crate::config::Config;
use crate::io::Out;
use crate::node::Node;
use crate::node::role::{Leader, Role, Tally};
use crate::quorum::configuration::Configuration;
use crate::quorum::held_by;
use crate::rule::{Fired, Rule, RuleSet};
use crate::types::node_set::NodeSet;
use crate::types::{Index, NodeId};

impl Config {
    /// True if `rule` is switched off. This also reports that the rule was passed over.
    #[inline]
    pub(crate) fn disregards(&self, rule: Rule, out: &mut impl Out) -> bool {
        let off = self.is_off(rule);
        if off {
            out.fired(Fired::Disregards { rule });
        }
        off
    }

    #[inline]
    const fn is_off(&self, rule: Rule) -> bool {
        self.off.contains(rule)
    }
}

/// Reasons to refuse.
impl Node {
    /// The first objection whose rule is on. Passed-over objections are reported.
    pub(crate) fn in_force(
        &self,
        mut objections: impl Iterator<Item = Fired>,
        out: &mut impl Out,
    ) -> Option<Fired> {
        objections.find(|objection| {
            // Comparing logs by their length alone is still a comparison.
            let is_shorter = matches!(objection, Fired::LogNotUpToDate { ours, theirs }
                if theirs.index < ours.index);
            is_shorter || !self.config.disregards(objection.rule(), out)
        })
    }

    /// True if this server may have forgotten promises because its disk was replaced.
    #[inline]
    pub(crate) fn has_lost_its_identity(&self, out: &mut impl Out) -> bool {
        let lost = self.persistent.replaced && !self.config.disregards(Rule::LostItsIdentity, out);
        if lost {
            out.fired(Fired::LostItsIdentity { server: self.id });
        }
        lost
    }

    /// With [`Rule::VotesForStrangers`] off, the refusal of a candidate that is no voter in this
    /// server's own configuration.
    pub(crate) fn disowns(&self, candidate: NodeId, out: &mut impl Out) -> Option<Fired> {
        let rule = Rule::VotesForStrangers;
        let latest = self.configurations.latest;
        let strangers = !latest.is_voter(candidate) || !latest.is_voter(self.id);
        (strangers && self.config.disregards(rule, out)).then_some(Fired::Disregards { rule })
    }
}

/// Quantities.
impl Node {
    /// The index up to which a follower may acknowledge its log: as far as it is on disk.
    #[inline]
    pub(crate) fn acknowledgeable(&self) -> Index {
        let early = self.config.is_off(Rule::EntriesOnDisk);
        if early { self.log().last_index() } else { self.durable.last_index() }
    }

    /// The index up to which a leader counts its own copy: as far as it is on disk.
    fn own_copy(&self, off: RuleSet) -> Index {
        let early = off.contains(Rule::CountsItself);
        if early { self.log().last_index() } else { self.durable.last_index() }
    }

    /// The configuration whose majorities decide.
    #[inline]
    pub(crate) fn deciding(&self) -> Configuration {
        self.deciding_without(self.config.off)
    }

    fn deciding_without(&self, off: RuleSet) -> Configuration {
        let latest = self.configurations.latest;
        if latest.is_joint() && off.contains(Rule::BothMajorities) {
            Configuration::of(latest.voters.or(latest.outgoing))
        } else {
            latest
        }
    }

    /// The greatest index that a majority has on disk, and the number of copies. The leader's own
    /// copy counts as far as its disk has it.
    #[inline]
    pub(crate) fn on_a_majority(&self) -> Option<(Index, u32)> {
        self.on_a_majority_without(self.config.off)
    }

    fn on_a_majority_without(&self, off: RuleSet) -> Option<(Index, u32)> {
        let Role::Leader(Leader { peers, .. }) = &self.role else { return None };
        let others = peers.iter().map(|peer| (peer.id, peer.match_index));
        let copies = others.chain(core::iter::once((self.id, self.own_copy(off))));
        let deciding = self.deciding_without(off);
        let index = self.committed_by(deciding, copies.clone(), off)?.min(self.log().last_index());
        let holds = |copy: &(NodeId, Index)| deciding.voters.contains(copy.0) && index <= copy.1;
        Some((index, copies.filter(holds).count() as u32))
    }

    /// The servers that have this index on disk, as far as the leader knows.
    pub(crate) fn holding(&self, index: Index) -> NodeSet {
        let Role::Leader(Leader { peers, .. }) = &self.role else { return NodeSet::EMPTY };
        let others = peers.iter().filter(|peer| index <= peer.match_index).map(|peer| peer.id);
        let itself = (index <= self.own_copy(self.config.off)).then_some(self.id);
        others.chain(itself).collect()
    }

    /// The greatest index that the majorities of `deciding` have.
    fn committed_by(
        &self,
        deciding: Configuration,
        mut copies: impl Iterator<Item = (NodeId, Index)> + Clone,
        off: RuleSet,
    ) -> Option<Index> {
        if off.contains(Rule::Commits) {
            // As if the list were sorted, which it is not.
            return Some(copies.nth(deciding.voters.majority().checked_sub(1)?)?.1);
        }
        if !deciding.is_voter(self.id) && off.contains(Rule::LeavesItselfOut) {
            let counted = deciding.voters.or([self.id].into_iter().collect());
            let copies = copies.filter(|(id, _)| counted.contains(*id)).map(|(_, index)| index);
            return Some(held_by(deciding.voters.majority(), copies));
        }
        Some(deciding.committed_index(copies))
    }
}

/// Behaviour.
impl Node {
    /// True if the vote of this term may be sent: it must be on disk.
    pub(crate) fn may_give_vote(&self) -> bool {
        self.vote_is_durable() || self.config.is_off(Rule::VoteOnDisk)
    }

    /// True if a follower deletes the entries after a request's position even if they match.
    pub(crate) const fn cuts_what_it_has(&self) -> bool {
        self.config.is_off(Rule::HasEntries)
    }

    /// True if a leader that waits for the answers to a round accepts answers to any.
    pub(crate) const fn takes_any_answer(&self) -> bool {
        self.config.is_off(Rule::CountsRound)
    }
}

impl Configuration {
    /// Tells the sums of a decision if the number that its rule tells is not the whole of them.
    pub(crate) fn tell_sums(&self, rule: Rule, agree: NodeSet, told: u32, out: &mut impl Out) {
        let sums = self.sums(agree);
        if sums.old.is_some() || sums.new.agree != told {
            out.counted(rule, sums);
        }
    }
}

/// Reports of rules that were passed over, where nothing else tells it.
impl Node {
    /// Tells if the vote of this term is sent before it is on disk.
    pub(crate) fn tell_early_vote(&self, out: &mut impl Out) {
        if !self.vote_is_durable() {
            out.passed_over(Rule::VoteOnDisk);
        }
    }

    /// Tells if this index is acknowledged before the disk has it.
    #[inline]
    pub(crate) fn tell_early_acknowledgement(&self, index: Index, out: &mut impl Out) {
        if self.config.is_off(Rule::EntriesOnDisk) && self.durable.last_index() < index {
            out.passed_over(Rule::EntriesOnDisk);
        }
    }

    /// Tells if this index would not be committed yet with one of these rules.
    pub(crate) fn tell_early_commit(&self, index: Index, out: &mut impl Out) {
        let off = self.config.off;
        let rules =
            [Rule::CountsItself, Rule::Commits, Rule::BothMajorities, Rule::LeavesItselfOut];
        for rule in rules.into_iter().filter(|rule| off.contains(*rule)) {
            let kept = self.on_a_majority_without(off.without(rule));
            if kept.is_none_or(|(kept, _)| kept < index) {
                out.passed_over(rule);
            }
        }
    }

    /// Tells if the votes win without both majorities of a joint configuration.
    pub(crate) fn tell_early_win(&self, tally: Tally, out: &mut impl Out) {
        let rule = Rule::BothMajorities;
        if self.config.is_off(rule) && tally.won(self.configurations.latest).is_none() {
            out.passed_over(rule);
        }
    }
}
