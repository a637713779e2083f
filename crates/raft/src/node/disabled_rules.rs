//! The behaviour of a server whose rules are disabled, for teaching. With all rules enabled, each function here
//! gives the paper's answer.
//!
//! Invariant: a disabled rule that changes a decision is reported, by `Config::skips_rule` or `Out::skipped`.

use crate::config::Config;
use crate::io::Out;
use crate::log::Entries;
use crate::node::Node;
use crate::node::progress::Progress;
use crate::node::role::{Role, Tally};
use crate::quorum::configuration::Configuration;
use crate::quorum::quorum_index;
use crate::rule::{Fired, Rule, RuleSet};
use crate::types::node_set::NodeSet;
use crate::types::{Index, LogPosition, NodeId, Term};

impl Config {
    /// True if `rule` is disabled, which this also reports. Call it only where the rule would decide.
    #[inline]
    pub(crate) fn skips_rule(&self, rule: Rule, out: &mut impl Out) -> bool {
        let off = self.is_off(rule);
        if off {
            out.fired(Fired::SkipsDisabledRule { rule });
        }
        off
    }

    #[inline]
    const fn is_off(&self, rule: Rule) -> bool {
        self.off.contains(rule)
    }
}

/// Terms.
impl Node {
    /// False in Raft. With [`Rule::NewerTerm`] disabled, a server takes its vote along into a new term.
    #[cold]
    pub(crate) fn keeps_old_vote(&self, out: &mut impl Out) -> bool {
        self.voted_for().is_some() && self.config.skips_rule(Rule::NewerTerm, out)
    }

    /// False in Raft. With [`Rule::RevertsToFollower`] disabled, a leader continues in a term that it has not won.
    #[cold]
    pub(crate) fn stays_leader(&self, out: &mut impl Out) -> bool {
        self.never_reverts() && self.config.skips_rule(Rule::RevertsToFollower, out)
    }

    /// True if this server is such a leader.
    pub(crate) const fn never_reverts(&self) -> bool {
        matches!(self.role, Role::Leader(_)) && self.config.is_off(Rule::RevertsToFollower)
    }

    /// True if a request from an older term is refused.
    #[cold]
    pub(crate) fn enforces_request_term(&self, out: &mut impl Out) -> bool {
        !self.config.skips_rule(Rule::StaleRequest, out)
    }

    /// True if the variant `ignore_stale` drops a request from an older term.
    pub(crate) const fn drops_stale_requests(&self) -> bool {
        self.config.variants.ignore_stale && !self.config.is_off(Rule::StaleRequest)
    }

    /// The term for which a response counts: its own. With [`Rule::StaleResponse`] disabled, a server that
    /// `awaits` such responses takes an old one for a current one.
    #[inline]
    pub(crate) fn response_term(&self, term: Term, awaits: bool, out: &mut impl Out) -> Term {
        let is_stale = term < self.current_term();
        if is_stale && awaits && self.config.skips_rule(Rule::StaleResponse, out) {
            return self.current_term();
        }
        term
    }
}

/// Logs and snapshots.
impl Node {
    /// False in Raft. With [`Rule::RejectsEntries`] disabled, any entry at prevLogIndex passes the consistency check.
    #[cold]
    pub(crate) fn ignores_previous_term(&self, ours: Option<Term>, out: &mut impl Out) -> bool {
        ours.is_some() && self.config.skips_rule(Rule::RejectsEntries, out)
    }

    /// The position of the first of these entries that a follower writes: `missing`, the first one that its log lacks
    /// or has with another term. With [`Rule::DeletesConflict`] disabled, it is the first one after the end of the log.
    #[inline]
    pub(crate) fn first_written_entry(
        &self,
        missing: LogPosition,
        previous: Index,
        entries: &Entries,
        out: &mut impl Out,
    ) -> Option<LogPosition> {
        let last_index = self.log().last_index();
        if missing.index > last_index || !self.config.skips_rule(Rule::DeletesConflict, out) {
            return Some(missing);
        }

        let (index, entry) = entries.after(previous).find(|(index, _)| *index > last_index)?;
        Some(LogPosition { index, term: entry.term })
    }

    /// True if a follower ignores a snapshot of entries that it knows to be committed.
    pub(crate) fn ignores_old_snapshot(&self, last: Index, out: &mut impl Out) -> bool {
        last == self.commit_index || !self.config.skips_rule(Rule::HasSnapshot, out)
    }

    /// True if `commitIndex` can fall, because an old snapshot is installed.
    pub(crate) const fn may_lower_commit_index(&self) -> bool {
        self.config.is_off(Rule::HasSnapshot)
    }
}

impl Config {
    /// Lowers `matchIndex` for a late response if [`Rule::CountsAcknowledgement`] is disabled. Raft never does.
    #[inline]
    pub(crate) fn lower_match_index(&self, peer: &mut Progress, index: Index, out: &mut impl Out) {
        if index < peer.match_index && self.skips_rule(Rule::CountsAcknowledgement, out) {
            peer.match_index = index;
            out.fired(Fired::CountsAcknowledgement { from: peer.id, match_index: index });
        }
    }
}

/// Votes and requests.
impl Node {
    /// True if a candidate whose log is less up to date is denied. With [`Rule::LogNotUpToDate`] disabled, only
    /// the lengths of the logs are compared, and with [`Rule::GrantsVote`] disabled only their last terms.
    pub(crate) fn enforces_up_to_date_log(
        &self,
        ours: LogPosition,
        theirs: LogPosition,
        out: &mut impl Out,
    ) -> bool {
        if theirs.term == ours.term {
            return !self.config.skips_rule(Rule::GrantsVote, out);
        }
        theirs.index < ours.index || !self.config.skips_rule(Rule::LogNotUpToDate, out)
    }

    /// True if a server that has voted denies every other candidate of that term.
    pub(crate) fn enforces_one_vote(&self, out: &mut impl Out) -> bool {
        !self.config.skips_rule(Rule::VotedForAnother, out)
    }

    /// True if a server may give two candidates its vote in one term.
    pub(crate) const fn may_vote_twice(&self) -> bool {
        self.config.is_off(Rule::VotedForAnother)
    }

    /// 0 in Raft. With [`Rule::CountsVote`] disabled, the number of a candidate's votes that were repetitions. `from`
    /// has just granted its vote, and is not yet in the tally.
    pub(crate) fn count_repeated_vote(&mut self, from: NodeId, out: &mut impl Out) -> u32 {
        let Role::Candidate(candidate) = &mut self.role else { return 0 };
        if candidate.tally.votes.contains(from) && self.config.skips_rule(Rule::CountsVote, out) {
            candidate.repeated_votes = candidate.repeated_votes.saturating_add(1);
        }
        candidate.repeated_votes
    }

    /// None in Raft. With [`Rule::CountsVote`] or [`Rule::WinsElection`] disabled, the number of votes with which a
    /// candidate wins although it has no majority.
    pub(crate) fn win_by_disabled_rule(&self, out: &mut impl Out) -> Option<u32> {
        let Role::Candidate(candidate) = &self.role else { return None };
        let Configuration { voters, outgoing, .. } = self.quorum();
        let count = |voters: NodeSet| {
            voters.intersection(candidate.tally.votes).len() + candidate.repeated_votes as usize
        };

        let sets = [voters, outgoing];
        let has_majority = sets.iter().all(|set| set.is_empty() || count(*set) >= set.majority());
        let has_half = sets.iter().all(|set| count(*set) >= set.len() / 2);
        if has_majority || has_half && self.config.skips_rule(Rule::WinsElection, out) {
            return Some(count(voters) as u32);
        }
        None
    }

    /// None in Raft. With [`Rule::LaterTermWins`] disabled, a shorter log is denied whatever its last term. With
    /// [`Rule::VotesForNonMembers`] disabled, a vote is denied unless both servers are voters in this server's
    /// configuration.
    pub(crate) fn denial_by_disabled_rule(
        &self,
        candidate: NodeId,
        theirs: LogPosition,
        out: &mut impl Out,
    ) -> Option<Fired> {
        let ours = self.log().last_position();
        let is_later_but_shorter = theirs.term > ours.term && theirs.index < ours.index;
        if is_later_but_shorter && self.config.skips_rule(Rule::LaterTermWins, out) {
            return Some(Fired::SkipsDisabledRule { rule: Rule::LaterTermWins });
        }

        let latest = self.configurations.latest;
        let are_voters = latest.is_voter(candidate) && latest.is_voter(self.id);
        if !are_voters && self.config.skips_rule(Rule::VotesForNonMembers, out) {
            return Some(Fired::SkipsDisabledRule { rule: Rule::VotesForNonMembers });
        }
        None
    }

    /// True if this server takes no part, which this also reports: with its disk replaced, it may have forgotten promises.
    #[inline]
    pub(crate) fn abstains_after_wipe(&self, out: &mut impl Out) -> bool {
        let abstains = self.persistent.replaced && !self.config.skips_rule(Rule::DiskReplaced, out);
        if abstains {
            out.fired(Fired::DiskReplaced { server: self.id });
        }
        abstains
    }
}

/// Indexes and quorums.
impl Node {
    /// The highest index that a follower may commit: `last_new`, because later entries may be from another leader.
    #[inline]
    pub(crate) fn commit_limit(
        &self,
        last_new: Index,
        leader_commit: Index,
        out: &mut impl Out,
    ) -> Index {
        let is_unchecked =
            last_new < leader_commit && self.config.skips_rule(Rule::LearnsCommit, out);
        if is_unchecked { self.log().last_index() } else { last_new }
    }

    /// The index up to which a follower claims to match its leader: `last_new`, for the same reason.
    #[inline]
    pub(crate) fn claimed_match_index(&self, last_new: Index, out: &mut impl Out) -> Index {
        let last_index = self.log().last_index();
        let overstates = last_new < last_index && self.config.skips_rule(Rule::Acknowledges, out);
        if overstates { last_index } else { last_new }
    }

    /// [`Configuration::committed_index`], if the rules in `off` are disabled.
    pub(crate) fn committed_index_with_disabled(
        &self,
        quorum: Configuration,
        mut matches: impl Iterator<Item = (NodeId, Index)> + Clone,
        off: RuleSet,
    ) -> Option<Index> {
        let majority = quorum.voters.majority();
        if off.contains(Rule::Commits) {
            // The bug: it takes the median without sorting.
            let (_, index) = matches.nth(majority.checked_sub(1)?)?;
            return Some(index);
        }

        if !quorum.is_voter(self.id) && off.contains(Rule::ExcludesItself) {
            // The bug: a removed leader counts its own copy.
            let counted = quorum.voters.union([self.id].into_iter().collect());
            let matches = matches.filter(|(id, _)| counted.contains(*id)).map(|(_, index)| index);
            return Some(quorum_index(majority, matches));
        }
        Some(quorum.committed_index(matches))
    }

    /// The index up to which a follower may acknowledge its log: as far as it is on disk.
    #[inline]
    pub(crate) fn acknowledgeable_index(&self) -> Index {
        let is_early = self.config.is_off(Rule::EntriesOnDisk);
        if is_early { self.log().last_index() } else { self.durable.last_index() }
    }

    /// The index up to which a leader counts its own copy: as far as it is on disk.
    pub(crate) fn own_match_index(&self, off: RuleSet) -> Index {
        let is_early = off.contains(Rule::CountsItself);
        if is_early { self.log().last_index() } else { self.durable.last_index() }
    }

    /// The configuration whose majorities decide.
    #[inline]
    pub(crate) fn quorum(&self) -> Configuration {
        self.quorum_with_disabled(self.config.off)
    }

    /// The configuration whose majorities decide, if the rules in `off` are disabled.
    pub(crate) fn quorum_with_disabled(&self, off: RuleSet) -> Configuration {
        let latest = self.configurations.latest;
        if latest.is_joint() && off.contains(Rule::BothMajorities) {
            Configuration::of(latest.voters.union(latest.outgoing))
        } else {
            latest
        }
    }
}

/// Behaviour.
impl Node {
    /// True if the vote of this term may be sent: it must be on disk.
    pub(crate) fn may_send_vote(&self) -> bool {
        self.vote_is_durable() || self.config.is_off(Rule::VoteOnDisk)
    }

    /// True if a follower deletes the entries after a request's position even if they match.
    pub(crate) const fn truncates_matching_entries(&self) -> bool {
        self.config.is_off(Rule::HasEntries)
    }

    /// True if a leader that waits for the answers to a round accepts responses to earlier rounds.
    pub(crate) const fn accepts_stale_rounds(&self) -> bool {
        self.config.is_off(Rule::CountsRound)
    }
}

impl Configuration {
    /// Reports the sums of a decision if `count`, the number in its rule, does not explain it alone.
    pub(crate) fn report_quorum_counts(
        &self,
        rule: Rule,
        agree: NodeSet,
        count: u32,
        out: &mut impl Out,
    ) {
        let counts = self.counts(agree);
        if counts.old.is_some() || counts.new.votes != count {
            out.counted(rule, counts);
        }
    }
}

/// Reports of disabled rules that have no call to `skips_rule`.
impl Node {
    /// Reports if the vote of this term is sent before it is on disk.
    pub(crate) fn report_if_vote_not_durable(&self, out: &mut impl Out) {
        if !self.vote_is_durable() {
            out.skipped(Rule::VoteOnDisk);
        }
    }

    /// Reports if this index is acknowledged before the disk has it.
    #[inline]
    pub(crate) fn report_if_entries_not_durable(&self, index: Index, out: &mut impl Out) {
        if self.config.is_off(Rule::EntriesOnDisk) && index > self.durable.last_index() {
            out.skipped(Rule::EntriesOnDisk);
        }
    }

    /// Reports if this index would not be committed yet if a disabled rule were enabled.
    pub(crate) fn report_if_commit_premature(&self, index: Index, out: &mut impl Out) {
        let off = self.config.off;
        let rules = [Rule::CountsItself, Rule::Commits, Rule::BothMajorities, Rule::ExcludesItself];
        for rule in rules.into_iter().filter(|rule| off.contains(*rule)) {
            let with_rule = self.majority_match_index(off.without(rule));
            if with_rule.is_none_or(|committable| committable < index) {
                out.skipped(rule);
            }
        }
    }

    /// Reports if the votes win without both majorities of a joint configuration.
    pub(crate) fn report_if_joint_majority_missing(&self, tally: Tally, out: &mut impl Out) {
        let rule = Rule::BothMajorities;
        if self.config.is_off(rule) && tally.winning_votes(self.configurations.latest).is_none() {
            out.skipped(rule);
        }
    }
}
