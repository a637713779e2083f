//! The history of a table that has more than logs: terms, votes, a leader, commit indexes and unknown rows.

use super::logs::{Impossibility, Logs, row};
use super::past::{Constraints, Leadership};
use crate::settings::values::Settings;
use alloc::vec::Vec;
use raft::{Index, Log, NodeId, NodeSet};

/// Logs, and everything else that their history must explain. Lists have a value for each server.
#[derive(Clone, Debug, Default)]
pub struct Table {
    /// The logs.
    pub logs: Logs,
    /// Each `currentTerm`; `u64::MAX` if it can be any.
    pub terms: Vec<u64>,
    /// True if no history may take a server past its term. Default terms say nothing about later leaders.
    pub are_terms_stated: bool,
    /// True if the terms are those of a run from empty logs, so that no leader came after them.
    pub are_terms_real: bool,
    /// The servers' votes, each with its term.
    pub votes: Vec<(u64, NodeId)>,
    /// The server that leads its term.
    pub leader: Option<NodeId>,
    /// Each `commitIndex`, read as: the entries up to there are committed. Empty if none is stated.
    pub commit_indexes: Vec<usize>,
    /// The servers whose empty logs stand for any log.
    pub unknown: NodeSet,
    /// Two servers with different commands for the entry at one index and term.
    pub conflict: Option<([NodeId; 2], usize)>,
}

/// The leaders that lead to a table.
#[derive(Clone, Debug)]
pub struct History {
    /// Their work, in order.
    pub leaderships: Vec<Leadership>,
    /// The table's logs, with a log for each unknown one.
    pub logs: Logs,
}

impl Table {
    /// The start of a run.
    #[must_use]
    pub fn initial(settings: &Settings) -> Self {
        let start = &settings.start;
        let all = settings.all_servers();
        let log = |id| start.log(id).iter().copied().map(u64::from).collect();
        let pairs =
            all.iter().flat_map(|a| all.iter().filter(move |b| a < *b).map(move |b| [a, b]));
        let differs = |[a, b]: [NodeId; 2], index: usize| {
            start.log(a).get(index - 1) == start.log(b).get(index - 1)
                && start
                    .command(a, index)
                    .zip(start.command(b, index))
                    .is_some_and(|it| it.0 != it.1)
        };
        let mut conflicts = pairs.filter_map(|pair| {
            Some((pair, (1..=start.log(pair[0]).len()).find(|it| differs(pair, *it))?))
        });
        let leader = start.leader().filter(|it| all.contains(*it));
        Self {
            logs: Logs(all.iter().map(log).collect()),
            terms: all.iter().map(|id| start.current_term(id, all).into()).collect(),
            are_terms_stated: leader.is_some() || all.iter().any(|id| start.term(id).is_some()),
            leader,
            commit_indexes: start
                .rows(settings.servers)
                .iter()
                .map(|it| it.commit_index.into())
                .collect(),
            conflict: conflicts.next(),
            ..Self::default()
        }
    }

    /// The same table, in which these servers may have any log and any term. They may be new.
    #[must_use]
    pub fn with_unknown(mut self, servers: NodeSet) -> Self {
        let count = self.logs.0.len().max(servers.iter().last().map_or(0, |id| row(id) + 1));
        self.logs.0.resize(count, Vec::new());
        self.terms.resize(count, u64::MAX);
        self.commit_indexes.resize(count, 0);
        for position in servers.iter().map(row) {
            self.logs.0[position] = Vec::new();
            self.terms[position] = u64::MAX;
            self.commit_indexes[position] = 0;
        }
        self.conflict = self.conflict.filter(|it| !it.0.iter().any(|id| servers.contains(*id)));
        self.unknown = self.unknown.union(servers);
        self
    }

    fn term(&self, id: NodeId) -> u64 {
        self.terms.get(row(id)).copied().unwrap_or(u64::MAX)
    }

    /// The last term of which each server may learn. Empty if there is no limit.
    #[must_use]
    pub fn limits(&self) -> &[u64] {
        if self.are_terms_stated { &self.terms } else { &[] }
    }

    /// A history; none if the search cannot decide.
    ///
    /// # Errors
    /// The reason why there is none.
    pub fn history(&self) -> Result<Option<History>, Impossibility> {
        let conflict = self.conflict.map(|(pair, index)| Impossibility::Commands(pair, index));
        self.logs.impossibility().or(conflict).map_or(Ok(()), Err)?;
        let leaderships = self.leaderships(&self.logs, &[])?;
        let commits = self
            .logs
            .servers()
            .iter()
            .zip(self.commit_indexes.iter().copied())
            .filter(|it| 0 < it.1);
        if let Some((id, index)) =
            commits.clone().find(|it| self.commit_points(*it).next().is_none())
        {
            // A majority of unknown logs may hold the entry that committed it.
            let may_be_hidden = self.logs.servers().majority() <= self.unknown.len();
            return if may_be_hidden {
                Ok(None)
            } else {
                Err(Impossibility::NotCommitted(id, index))
            };
        }
        Ok(match commits.max_by_key(|it| it.1) {
            Some(highest) => self.commit_points(highest).find_map(|it| self.committing(it)),
            None => leaderships.map(|leaderships| History { leaderships, logs: self.logs.clone() }),
        })
    }

    fn leaderships(
        &self,
        logs: &Logs,
        committed: &[u64],
    ) -> Result<Option<Vec<Leadership>>, Impossibility> {
        let given = Constraints {
            votes: &self.votes,
            committed,
            has_unknown: !self.unknown.is_empty(),
            ..Constraints::default()
        };
        let history = logs.history_until(u64::MAX, given)?;
        let servers = logs.servers();
        let highest = logs.highest();
        if let Some(id) =
            servers.iter().find(|id| logs.of(*id).last().is_some_and(|last| self.term(*id) < *last))
        {
            return Err(Impossibility::TermBelowLog(id));
        }
        let has_majority = |min: &u64| {
            servers.majority() <= servers.iter().filter(|id| *min <= self.term(*id)).count()
        };
        let reached = self.terms.iter().copied().filter(has_majority).max().unwrap_or(0);
        if reached < highest {
            return Err(Impossibility::NoMajority(highest));
        }
        let leader = self.leader.map(|id| (self.term(id), id));
        leader.and_then(|it| impossible_leader(logs, it)).map_or(Ok(()), Err)?;
        if self.are_terms_stated
            || self.are_terms_real && history.iter().flatten().any(|it| reached < it.term)
        {
            let explain = |it| {
                if let Impossibility::NoWinner(_) = it {
                    Impossibility::NeedsLaterTerm(reached)
                } else {
                    it
                }
            };
            return logs
                .history_until(reached, Constraints { limits: self.limits(), leader, ..given })
                .map_err(explain);
        }
        Ok(history)
    }

    /// The prefixes whose commitment can have given a server this `commitIndex`. A leader commits an entry of its
    /// own term once a majority has it (§5.4.2), and every later leader then has it too. The present
    /// leader has committed nothing past its own `commitIndex`, if that is stated.
    fn commit_points(&self, (id, index): (NodeId, usize)) -> impl Iterator<Item = &[u64]> {
        let logs = &self.logs;
        let own = self.logs.of(id).get(..index);
        let extensions = logs.0.iter().filter(move |log| own.is_some_and(|it| log.starts_with(it)));
        let prefixes = extensions.flat_map(move |log| {
            (index..=log.len())
                .filter(move |end| *end == index || log[end - 2] != log[end - 1])
                .map(|end| &log[..end])
        });
        prefixes.filter(move |prefix| {
            let term = prefix.last().copied().unwrap_or(0);
            let has = |id: &NodeId| logs.of(*id).starts_with(prefix);
            let is_later = |id: &NodeId| {
                logs.of(*id).last() > Some(&term)
                    || self.leader == Some(*id) && term < self.term(*id)
            };
            let is_past_leader = self.leader.is_some_and(|it| {
                term == self.term(it) && (1..prefix.len()).contains(&self.commit_indexes[row(it)])
            });
            let servers = logs.servers();
            term <= self.term(id)
                && !is_past_leader
                && servers.majority() <= servers.iter().filter(has).count() + self.unknown.len()
                && servers.iter().filter(is_later).all(|it| has(&it))
        })
    }

    /// A history in which the leader of a prefix's last term commits it. Every later leader has the prefix, so
    /// receiving it early changes no vote.
    fn committing(&self, prefix: &[u64]) -> Option<History> {
        let mut logs = self.logs.clone();
        for id in self.unknown.iter() {
            logs.0[row(id)] = prefix.to_vec();
        }
        let mut leaderships = self.leaderships(&logs, prefix).ok()??;
        let committer = leaderships.iter_mut().find(|it| prefix.last() == Some(&it.term))?;
        for id in logs.servers().iter().filter(|id| logs.of(*id).starts_with(prefix)) {
            if id != committer.leader && committer.copies.iter().all(|it| it.0 != id) {
                committer.copies.push((id, prefix.len()));
            }
        }
        committer.commits = prefix.len();
        Some(History { leaderships, logs })
    }
}

/// The flaw of a leader of term 0, or of one that lacks an entry of its term.
fn impossible_leader(logs: &Logs, (term, leader): (u64, NodeId)) -> Option<Impossibility> {
    let lacks = |other: NodeId| {
        let position = logs.of(other).iter().rposition(|it| *it == term)?;
        (logs.of(leader).get(position) != Some(&term))
            .then_some(Impossibility::LeaderLacks([leader, other], position + 1))
    };
    logs.servers()
        .iter()
        .find_map(lacks)
        .or((term == 0).then_some(Impossibility::NotElected(leader, 0)))
}

/// The initial logs of a run and their flaw, if they cannot occur, whatever the unknown logs are.
#[must_use]
#[inline(never)]
pub fn impossible_start(settings: &Settings) -> Option<(Logs, Impossibility)> {
    if settings.start.is_empty() {
        return None;
    }
    let table = Table::initial(settings)
        .with_unknown(settings.start.unknown().intersection(settings.all_servers()));
    let impossibility = impossibility(&table, settings)?;
    Some((table.logs, impossibility))
}

/// True if the initial state can occur only if an unknown log is not empty. A run starts it empty.
#[must_use]
pub fn needs_unknown_logs(settings: &Settings) -> bool {
    !settings.start.unknown().is_empty()
        && impossibility(&Table::initial(settings), settings).is_some()
        && impossible_start(settings).is_none()
}

fn impossibility(table: &Table, settings: &Settings) -> Option<Impossibility> {
    if settings.raft.paxos { impossible_in_paxos(table, settings) } else { table.history().err() }
}

/// The flaws that hold in Paxos too, whose logs need no common prefixes and whose entries change their terms:
/// one leader writes one operation at an index, and a committed operation stays on a majority.
fn impossible_in_paxos(table: &Table, settings: &Settings) -> Option<Impossibility> {
    if let Some((pair, index)) = table.conflict {
        return Some(Impossibility::Commands(pair, index));
    }
    let all = settings.all_servers();
    let logs: Vec<Log> = all.iter().map(|id| settings.start.disk(id, all).log).collect();
    for (id, &commit_index) in all.iter().zip(&table.commit_indexes) {
        for (index, entry) in logs[row(id)].iter_from(Index(1)).take(commit_index) {
            let has_operation =
                |log: &&Log| log.entry(index).is_some_and(|it| it.payload == entry.payload);
            if logs.iter().filter(has_operation).count() + table.unknown.len() < all.majority() {
                return Some(Impossibility::NotCommitted(id, commit_index));
            }
        }
    }
    None
}
