//! The comparison of a leader's progress, commit index and requests with Figure 2.

use super::compare::Comparison;
use super::difference::{Difference, Part};
use raft::{AppendResult, Body, Index, Progress, Role, Rule, Term};

impl Comparison<'_> {
    /// Checks a leader's `matchIndex` and `nextIndex` for each peer.
    pub(super) fn check_progress(&self) -> Option<Difference> {
        let Role::Leader(leader) = self.after.role() else { return None };
        let old_peers =
            if let Role::Leader(leader) = self.before.role() { &leader.peers[..] } else { &[] };

        leader.peers.iter().enumerate().find_map(|(position, peer)| {
            let old = old_peers.get(position);
            self.check_match_index(peer, old).or_else(|| self.check_next_index(old?, position))
        })
    }

    /// Checks that `matchIndex` rises only as far as the peer has acknowledged.
    fn check_match_index(&self, peer: &Progress, old: Option<&Progress>) -> Option<Difference> {
        let acknowledged = self.received.matched(peer.id);
        let previous = old.map_or(Index::ZERO, |old| old.match_index);
        if peer.match_index <= acknowledged.max(previous) {
            return None;
        }

        let rule =
            if self.received.is_stale { Rule::StaleResponse } else { Rule::CountsAcknowledgement };
        Some(self.forbidden(Part::MatchIndex, rule).affecting(acknowledged, peer.match_index))
    }

    /// Checks that `nextIndex` falls after a peer has rejected the entry before it. `old` is the peer's progress
    /// before the event, and `position` its position among the peers.
    fn check_next_index(&self, old: &Progress, position: usize) -> Option<Difference> {
        let message = self.message()?;
        if message.from != old.id || self.received.is_stale {
            return None;
        }
        let Body::AppendEntriesResponse { result: AppendResult::Rejected { previous, .. }, .. } =
            message.body
        else {
            return None;
        };
        let Some(&Some(next_index)) = self.report.next_index.get(position) else { return None };

        let must_step_back =
            previous > self.received.matched(old.id) && old.next_index == previous.next();
        let retries_earlier =
            self.report.requests.iter().any(|request| request.position.index < previous);
        let steps_back = next_index <= previous || retries_earlier;
        if must_step_back && !steps_back {
            Some(self.omitted(Part::NextIndex, Rule::Backtracks))
        } else {
            None
        }
    }

    /// Checks that the commit index never falls, and that a leader commits exactly what is safe.
    pub(super) fn check_commit(&self) -> Option<Difference> {
        let before = self.before.commit_index();
        let after = self.report.commit_index;
        if after < before {
            let rule = if self.is_leader() { Rule::Commits } else { Rule::LearnsCommit };
            return Some(self.forbidden(Part::Commit, rule));
        }

        if !self.is_leader() {
            return None;
        }
        let voters = self.after.config().voters;
        let majority_index = self.received.replicated(self.after, voters.majority());
        let is_of_current_term = self.after.log().term_at(majority_index) == Some(self.report.term);

        if before == after {
            let is_due = is_of_current_term
                && majority_index > after
                && self.handler == "appendEntriesReply";
            return if is_due { Some(self.omitted(Part::Commit, Rule::Commits)) } else { None };
        }

        // An entry on every server is safe in any term (§5.4.2).
        let is_safe =
            is_of_current_term || after <= self.received.replicated(self.after, voters.len());
        if after <= majority_index && is_safe {
            return None;
        }

        let rule = if after > majority_index { Rule::Commits } else { Rule::OldTermNotCounted };
        Some(self.forbidden(Part::Commit, rule).affecting(before, after))
    }

    /// Checks that the server sends AppendEntries only in a term that it leads.
    pub(super) fn check_sender(&self) -> Option<Difference> {
        let mut appends = self.report.requests.iter().filter(|request| request.append.is_some());
        let request = appends.find(|request| !self.leads_term(request.term))?;

        let rule = if self.was_leader() { Rule::RevertsToFollower } else { Rule::WinsElection };
        Some(Difference { term: request.term, ..self.forbidden(Part::Sender, rule) })
    }

    /// True if the server leads this term before or after the event.
    fn leads_term(&self, term: Term) -> bool {
        (self.was_leader() && term == self.before.current_term())
            || (self.is_leader() && term == self.report.term)
    }

    /// Checks that a command is appended, and that requests describe the sender's state truthfully.
    pub(super) fn check_requests(&self) -> Option<Difference> {
        if self.handler == "command" && self.report.log.is_none() {
            return Some(self.omitted(Part::Log, Rule::AppendsCommand));
        }

        if !self.report.is_misleading {
            return None;
        }

        // The report does not say which request misleads, so the first stands for all. The rule is the receiver's
        // check that relies on the false field.
        let request = self.report.requests.first()?;
        let rule = match request.append {
            None => Rule::LogNotUpToDate,
            Some(append) if append.leader_commit > self.report.commit_index => Rule::LearnsCommit,
            Some(_) => Rule::RejectsEntries,
        };
        Some(self.forbidden(Part::Request, rule))
    }
}
