//! The search for a history that leads to a table, by undoing its terms from the highest down.
//!
//! A log that is a prefix of a leader's can always have been copied last, and an empty log votes for anybody.
//! So undoing a term empties such logs, removes the leader's entries, and requires that the leader can then win.
//! A term without entries is undone in the same way, and may have had any leader.

use super::logs::{Impossibility, Logs, key, row};
use alloc::vec::Vec;
use raft::{NodeId, NodeSet};

/// The work of one leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leadership {
    /// The term.
    pub term: u64,
    /// The leader.
    pub leader: NodeId,
    /// The number of entries that it appends.
    pub appends: usize,
    /// The followers that get a prefix of its log, each with the length of that prefix.
    pub copies: Vec<(NodeId, usize)>,
    /// The index up to which it must commit; 0 if that does not matter.
    pub commits: usize,
}

/// The most terms that one search undoes. Choices between leaders can make it exponential.
const MAX_STEPS: usize = 5_000;
/// The most different terms in a table, which bounds the recursion.
const MAX_TERMS: usize = 300;

/// A search that found no history.
#[derive(Clone, Copy)]
enum Failure {
    /// The lowest term whose leader could not have won.
    At(u64),
    Exhausted,
}

/// The facts that a history must respect, apart from the logs.
#[derive(Clone, Copy, Default)]
pub(super) struct Constraints<'a> {
    /// For each server, the last term in which it can vote or receive entries. Empty if there is no limit.
    pub(super) limits: &'a [u64],
    /// The servers' votes, each with its term. Among equal logs, that of the server voted for is the leader's.
    pub(super) votes: &'a [(u64, NodeId)],
    /// A server that still leads this term, which must be its limit.
    pub(super) leader: Option<(u64, NodeId)>,
    /// A prefix that was committed in the term of its last entry, so that every later leader has it.
    pub(super) committed: &'a [u64],
    /// True if some empty logs stand for unknown ones, whose entries may have won elections.
    pub(super) has_unknown: bool,
}

#[derive(Default)]
struct Search<'a> {
    given: Constraints<'a>,
    /// True if a leader may have won through an entry that was overwritten later. A history that is found so
    /// proves nothing, but a failure proves that there is none.
    is_lenient: bool,
    steps: usize,
    /// The positions with a choice of leaders that have failed.
    failed: Vec<(Logs, u64, bool, Failure)>,
}

impl Logs {
    /// A history that ends in these logs, with no leader after `term` or the last term that must have had one; none if
    /// the search cannot decide.
    pub(super) fn history_until(
        &self,
        term: u64,
        given: Constraints<'_>,
    ) -> Result<Option<Vec<Leadership>>, Impossibility> {
        let terms = self.0.iter().map(|log| log.chunk_by(|a, b| a == b).count()).max();
        if MAX_TERMS < terms.unwrap_or(0) {
            return Ok(None);
        }
        // Each leader after the last entry empties a log, so more of them than servers cannot help.
        let highest = self.highest().max(given.leader.map_or(0, |it| it.0));
        let last = term.clamp(highest, highest + self.0.len() as u64);
        let mut search = Search { given, ..Search::default() };
        for term in highest..=last {
            match search.undo_from(self, term, false) {
                Ok(history) => return Ok(Some(history)),
                Err(Failure::Exhausted) => return Ok(None),
                Err(Failure::At(_)) => {}
            }
        }
        let refuted = |limits| {
            let given = Constraints {
                limits,
                leader: given.leader,
                has_unknown: given.has_unknown,
                ..Constraints::default()
            };
            match (Search { given, is_lenient: true, ..Search::default() }).undo_from(
                self,
                last,
                given.has_unknown,
            ) {
                Err(Failure::At(term)) => Some(term),
                Ok(_) | Err(Failure::Exhausted) => None,
            }
        };
        let limit = |(term, leader)| {
            self.servers().iter().map(move |id| if id == leader { term } else { u64::MAX })
        };
        let of_leader: Vec<u64> = given.leader.into_iter().flat_map(limit).collect();
        let no_winner = |term| match given.leader {
            Some((its_term, leader)) if its_term == term => Impossibility::NotElected(leader, term),
            Some(_) | None => Impossibility::NoWinner(term),
        };
        // A server with an unknown log may have led in the place of one whose term is too low.
        let too_low = || {
            if given.has_unknown {
                None
            } else {
                refuted(given.limits).map(Impossibility::TermsTooLow)
            }
        };
        refuted(&of_leader).map(no_winner).or_else(too_low).map_or(Ok(None), Err)
    }

    /// The election of the highest term, if this flaw is that nobody wins it: a server with the most entries from
    /// that term, and the logs before it. Every log that can be a copy of its own is empty there.
    #[must_use]
    pub fn failed_election(&self, impossibility: Impossibility) -> Option<(NodeId, Self)> {
        let (Impossibility::NoWinner(term) | Impossibility::NeedsLaterTerm(term)) = impossibility
        else {
            return None;
        };
        if term != self.highest() {
            return None;
        }
        let leader = self.most_up_to_date()?;
        let before = self.before(leader, term, &self.copies_of(leader, self.servers()));
        (!before.can_win(leader, self.servers())).then_some((leader, before))
    }

    /// The lowest server with the most up-to-date log.
    fn most_up_to_date(&self) -> Option<NodeId> {
        self.servers().iter().max_by_key(|id| (key(self.of(*id)), core::cmp::Reverse(*id)))
    }

    /// The logs without a leader's entries from its term, and without its copies.
    fn before(&self, leader: NodeId, term: u64, copies: &[(NodeId, usize)]) -> Self {
        let mut before = self.clone();
        for (id, _) in copies {
            before.0[row(*id)].clear();
        }
        before.0[row(leader)].retain(|it| *it != term);
        before
    }

    /// The present servers other than the leader whose logs are not empty and a prefix of the leader's.
    fn copies_of(&self, leader: NodeId, present: NodeSet) -> Vec<(NodeId, usize)> {
        let is_copy = |id: &NodeId| {
            *id != leader && !self.of(*id).is_empty() && self.of(leader).starts_with(self.of(*id))
        };
        present.iter().filter(is_copy).map(|id| (id, self.of(id).len())).collect()
    }

    /// The servers whose limits allow this term.
    fn present(&self, term: u64, limits: &[u64]) -> NodeSet {
        self.servers()
            .iter()
            .filter(|id| limits.get(row(*id)).is_none_or(|it| term <= *it))
            .collect()
    }

    /// True if a server is present, no present log extends its own, and no lower present server has the same.
    fn is_tip(&self, id: NodeId, present: NodeSet) -> bool {
        let covers = |other: NodeId| {
            self.of(other).starts_with(self.of(id))
                && (self.of(id).len() < self.of(other).len() || other < id)
        };
        present.contains(id) && !present.iter().any(covers)
    }
}

impl Search<'_> {
    /// Undoes the terms from `term` down. `has_emptied` is true if a later term has emptied a log.
    fn undo_from(
        &mut self,
        logs: &Logs,
        term: u64,
        has_emptied: bool,
    ) -> Result<Vec<Leadership>, Failure> {
        let is_voted =
            |last, it: &(u64, NodeId)| it.0 == logs.highest() && logs.of(it.1) == logs.of(last);
        let mut writer = None;
        if 0 < logs.highest()
            && let Some(last) = logs.most_up_to_date()
        {
            let voted = self.given.votes.iter().find(|it| is_voted(last, it));
            writer = Some((logs.highest(), voted.map_or(last, |it| it.1)));
        }
        let stated = self.given.leader.filter(|it| (logs.highest()..=term).contains(&it.0));
        let Some((highest, last)) = stated.or(writer) else { return Ok(Vec::new()) };
        let leaders =
            if highest < term { self.idle_leaders(logs, term, has_emptied) } else { Vec::new() };
        if leaders.is_empty() {
            // In an earlier term, more servers may be present.
            return match self
                .given
                .limits
                .iter()
                .filter(|it| (highest + 1..term).contains(it))
                .max()
            {
                Some(earlier) => self.undo_from(logs, *earlier, has_emptied),
                None => self.undo(logs, last, highest, has_emptied),
            };
        }
        if let Some((.., failure)) =
            self.failed.iter().find(|it| (it.1, it.2) == (term, has_emptied) && it.0 == *logs)
        {
            return Err(*failure);
        }
        // With this many unused terms, every leader gets its turn in any order.
        let has_room = self.given.limits.is_empty() && logs.0.len() as u64 / 2 <= term - highest;
        let mut lowest = u64::MAX;
        for leader in leaders.into_iter().take(if has_room { 1 } else { usize::MAX }) {
            match self.undo(logs, leader, term, has_emptied) {
                Err(Failure::At(term)) => lowest = lowest.min(term),
                result @ (Ok(_) | Err(Failure::Exhausted)) => return result,
            }
        }
        self.failed.push((logs.clone(), term, has_emptied, Failure::At(lowest)));
        Err(Failure::At(lowest))
    }

    /// The leaders of a term without entries who would empty a log.
    fn idle_leaders(&self, logs: &Logs, term: u64, has_emptied: bool) -> Vec<NodeId> {
        let present = logs.present(term, self.given.limits);
        let is_unused = |term: u64| !logs.0.iter().any(|log| log.binary_search(&term).is_ok());
        let is_waived = self.is_lenient
            && has_emptied
            && (logs.min_winning_key(logs.servers()).0 + 1..logs.highest()).any(is_unused);
        let committed =
            Some(self.given.committed).filter(|it| it.last() < Some(&term)).unwrap_or_default();
        let helps = |id: &NodeId| {
            logs.is_tip(*id, present)
                && logs.of(*id).starts_with(committed)
                && !logs.copies_of(*id, present).is_empty()
                && (is_waived || logs.can_win(*id, present))
        };
        logs.servers().iter().filter(helps).collect()
    }

    fn undo(
        &mut self,
        logs: &Logs,
        leader: NodeId,
        term: u64,
        has_emptied: bool,
    ) -> Result<Vec<Leadership>, Failure> {
        self.steps += 1;
        if MAX_STEPS < self.steps {
            return Err(Failure::Exhausted);
        }
        let present = logs.present(term, self.given.limits);
        let copies = logs.copies_of(leader, present);
        let before = logs.before(leader, term, &copies);
        let appends = logs.of(leader).len() - before.of(leader).len();
        if (0 < appends || self.given.leader == Some((term, leader)))
            && !before.can_win(leader, present)
        {
            return Err(Failure::At(term));
        }
        let mut history = self.undo_from(&before, term - 1, has_emptied || !copies.is_empty())?;
        history.push(Leadership { term, leader, appends, copies, commits: 0 });
        Ok(history)
    }
}
