//! A table of logs, and what follows from comparing them.

use alloc::vec::Vec;
use core::cmp::Ordering;
use raft::{NodeId, NodeSet};

/// The log of each server from S1 on, by the terms of its entries.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Logs(pub Vec<Vec<u64>>);

/// The last term and the length: the greater log is more up to date (§5.4.1).
pub(crate) type Key = (u64, usize);

/// The key of a log.
#[must_use]
pub fn key(log: &[u64]) -> Key {
    (log.last().copied().unwrap_or(0), log.len())
}

/// The length of the common prefix.
#[must_use]
pub fn common(one: &[u64], other: &[u64]) -> usize {
    one.iter().zip(other).take_while(|(a, b)| a == b).count()
}

/// The position of a server's log in a table.
#[must_use]
pub const fn row(id: NodeId) -> usize {
    id.number() as usize - 1
}

/// The comparison of a voter's log with a candidate's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Vote {
    /// Granted: the voter's last term is lower.
    LowerTerm,
    /// Granted: the same last term, and a log that is not longer.
    NotLonger,
    /// Denied: the same last term, and a longer log.
    Longer,
    /// Denied: the voter's last term is higher.
    HigherTerm,
}

impl Vote {
    /// All of them.
    pub const ALL: [Self; 4] = [Self::LowerTerm, Self::NotLonger, Self::Longer, Self::HigherTerm];
}

/// The reason why a table cannot occur. Indexes count from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Impossibility {
    /// The term at this index is lower than the one before.
    Decreases(NodeId, usize),
    /// Two logs have the same term at the first index, but differ at the second, earlier one.
    Mismatch([NodeId; 2], usize, usize),
    /// The entries of a term start at these two places.
    StartsTwice(u64, [(NodeId, usize); 2]),
    /// No server can have won this term and written its entries.
    NoWinner(u64),
    /// The same as [`Impossibility::NoWinner`], but only because some servers have not reached later terms.
    TermsTooLow(u64),
    /// The server's `currentTerm` is lower than its last entry's term.
    TermBelowLog(NodeId),
    /// The term has entries, but no majority has reached it.
    NoMajority(u64),
    /// The logs need a leader after this term, which is the highest that a majority has reached.
    NeedsLaterTerm(u64),
    /// Two logs have the same term at this index, but different commands.
    Commands([NodeId; 2], usize),
    /// The leader lacks an entry of its own term, which the second server has at this index.
    LeaderLacks([NodeId; 2], usize),
    /// The leader cannot have won this term.
    NotElected(NodeId, u64),
    /// The server's `commitIndex` is this index, whose entry cannot be committed.
    NotCommitted(NodeId, usize),
}

impl Impossibility {
    /// True if it is a missing majority, which a larger cluster may have.
    #[must_use]
    pub const fn depends_on_size(self) -> bool {
        match self {
            Self::NoWinner(_)
            | Self::TermsTooLow(_)
            | Self::NoMajority(_)
            | Self::NeedsLaterTerm(_)
            | Self::NotElected(..)
            | Self::NotCommitted(..) => true,
            Self::Decreases(..)
            | Self::Mismatch(..)
            | Self::StartsTwice(..)
            | Self::TermBelowLog(_)
            | Self::Commands(..)
            | Self::LeaderLacks(..) => false,
        }
    }
}

impl Logs {
    /// All servers.
    #[must_use]
    pub fn servers(&self) -> NodeSet {
        NodeSet::first(self.0.len() as u8)
    }

    /// The log of a server.
    #[must_use]
    pub fn of(&self, id: NodeId) -> &[u64] {
        self.0.get(row(id)).map_or(&[], |it| it)
    }

    /// The highest term.
    #[must_use]
    pub fn highest(&self) -> u64 {
        self.0.iter().flatten().copied().max().unwrap_or(0)
    }

    /// The vote that a candidate gets from a server in a new term.
    #[must_use]
    pub fn vote(&self, candidate: NodeId, voter: NodeId) -> Vote {
        let own = key(self.of(voter));
        let theirs = key(self.of(candidate));
        match own.0.cmp(&theirs.0) {
            Ordering::Less => Vote::LowerTerm,
            Ordering::Equal if own.1 <= theirs.1 => Vote::NotLonger,
            Ordering::Equal => Vote::Longer,
            Ordering::Greater => Vote::HigherTerm,
        }
    }

    /// The servers among `up` that would vote for a candidate, itself included.
    #[must_use]
    pub fn voters(&self, candidate: NodeId, up: NodeSet) -> NodeSet {
        up.iter().filter(|id| key(self.of(*id)) <= key(self.of(candidate))).collect()
    }

    /// The servers that can win a new term with their present logs, if only `up` take part.
    #[must_use]
    pub fn electable(&self, up: NodeSet) -> NodeSet {
        up.iter().filter(|id| self.can_win(*id, up)).collect()
    }

    pub(super) fn can_win(&self, id: NodeId, up: NodeSet) -> bool {
        up.contains(id) && self.servers().majority() <= self.voters(id, up).len()
    }

    /// The lowest key that wins an election.
    #[must_use]
    pub fn min_winning_key(&self, up: NodeSet) -> Key {
        self.electable(up).iter().map(|id| key(self.of(id))).min().unwrap_or_default()
    }

    fn at_or_above(&self, bar: Key, up: NodeSet) -> impl Iterator<Item = &[u64]> {
        up.iter().map(|id| self.of(id)).filter(move |log| bar <= key(log))
    }

    /// The common prefix of the logs at or above a key.
    #[must_use]
    pub fn prefix_from(&self, bar: Key, up: NodeSet) -> &[u64] {
        self.at_or_above(bar, up)
            .reduce(|prefix, log| &prefix[..common(prefix, log)])
            .unwrap_or_default()
    }

    /// The entries that no future can remove, if a majority is up.
    ///
    /// Every possible leader has them. Two rival leaders can also cut followers back to one entry past their
    /// fork, which can make more servers electable; so the bar is lowered until that changes nothing.
    #[must_use]
    pub fn safe_prefix(&self, up: NodeSet) -> &[u64] {
        let mut bar = self.min_winning_key(up);
        loop {
            let prefix = self.prefix_from(bar, up);
            match self
                .at_or_above(bar, up)
                .map(|log| key(&log[..log.len().min(prefix.len() + 1)]))
                .min()
            {
                Some(lower) if lower < bar => bar = lower,
                Some(_) | None => return prefix,
            }
        }
    }

    /// A flaw that shows in one log or in two.
    pub(super) fn impossibility(&self) -> Option<Impossibility> {
        let servers = self.servers();
        let decreases = servers.iter().find_map(|id| {
            Some(Impossibility::Decreases(
                id,
                self.of(id).windows(2).position(|it| it[1] < it[0])? + 2,
            ))
        });
        // Each pair with the entries after its common prefix.
        let forks = || {
            servers
                .iter()
                .flat_map(|a| servers.iter().filter(move |b| a < *b).map(move |b| (a, b)))
                .map(|(a, b)| {
                    let same = common(self.of(a), self.of(b));
                    ([a, b], same, &self.of(a)[same..], &self.of(b)[same..])
                })
        };
        let mismatch = || {
            forks().find_map(|(pair, same, one, other)| {
                let position = one.iter().zip(other).position(|(a, b)| a == b)?;
                Some(Impossibility::Mismatch(pair, same + position + 1, same + 1))
            })
        };
        let starts_twice = || {
            forks().find_map(|([a, b], same, one, other)| {
                let (first, term) =
                    one.iter().enumerate().find(|(_, term)| other.binary_search(term).is_ok())?;
                let second = other.partition_point(|it| it < term);
                Some(Impossibility::StartsTwice(
                    *term,
                    [(a, same + first + 1), (b, same + second + 1)],
                ))
            })
        };
        decreases.or_else(mismatch).or_else(starts_twice)
    }

    /// The cells that show a flaw, as server and index. Index 0 is the server's `currentTerm`.
    #[must_use]
    pub fn cells(&self, impossibility: Impossibility) -> Vec<(NodeId, usize)> {
        let of_term = |term: u64| {
            let all =
                self.servers().iter().flat_map(|id| (1..).zip(self.of(id)).map(move |it| (id, it)));
            all.filter(|(_, (_, it))| **it == term).map(|(id, (index, _))| (id, index)).collect()
        };
        match impossibility {
            Impossibility::Decreases(id, index) => [(id, index - 1), (id, index)].into(),
            Impossibility::Mismatch([a, b], same, other) => {
                [(a, same), (b, same), (a, other), (b, other)].into()
            }
            Impossibility::StartsTwice(_, cells) => cells.into(),
            Impossibility::NoWinner(term) | Impossibility::NoMajority(term) => of_term(term),
            Impossibility::NeedsLaterTerm(_) | Impossibility::TermsTooLow(_) => {
                self.servers().iter().map(|id| (id, 0)).collect()
            }
            Impossibility::TermBelowLog(id) | Impossibility::NotElected(id, _) => {
                [(id, 0), (id, self.of(id).len())].into()
            }
            Impossibility::Commands([a, b], index) => [(a, index), (b, index)].into(),
            Impossibility::LeaderLacks([leader, other], index) => {
                [(leader, 0), (other, index)].into()
            }
            Impossibility::NotCommitted(id, index) => [(id, index)].into(),
        }
    }
}
