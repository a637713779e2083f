//! Majorities of one set of voters, or of two in a joint configuration (thesis §4.3).
//!
//! Invariant: any two majorities of a configuration share a voter.

pub(crate) mod configuration;

use crate::types::node_set::NodeSet;
use crate::types::{Index, NodeId};

/// The state of an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum VoteResult {
    /// A majority denied its vote.
    Lost,
    /// Neither is decided.
    Pending,
    /// A majority granted its vote.
    Won,
}

/// The number of voters that agree, and the majority that they must reach.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct QuorumCount {
    /// The voters that agree.
    pub votes: u32,
    /// The voters that must.
    pub needed: u32,
}

impl QuorumCount {
    /// Counts those of `voters` that agree. Nobody else counts.
    #[must_use]
    pub const fn of(voters: NodeSet, agree: NodeSet) -> Self {
        let needed = if voters.is_empty() { 0 } else { voters.majority() };
        Self { votes: voters.intersection(agree).len() as u32, needed: needed as u32 }
    }

    /// True if a majority agrees.
    #[must_use]
    pub const fn is_enough(self) -> bool {
        self.votes >= self.needed
    }
}

/// The sums by which a configuration decides (thesis §4.3).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct JointCount {
    /// The sum of the old configuration, while both decide together.
    pub old: Option<QuorumCount>,
    /// The sum of the latest configuration.
    pub new: QuorumCount,
}

impl VoteResult {
    /// The state of an election among `voters`. Without voters it is won.
    #[must_use]
    pub const fn of(voters: NodeSet, granted: NodeSet, denied: NodeSet) -> Self {
        let needed = voters.majority();
        if QuorumCount::of(voters, granted).is_enough() {
            Self::Won
        } else if voters.len() < needed + voters.intersection(denied).len() {
            Self::Lost
        } else {
            Self::Pending
        }
    }

    /// "Agreement requires separate majorities from both": the worse of two results.
    #[must_use]
    pub fn and(self, other: Self) -> Self {
        self.min(other)
    }
}

/// The greatest index that a majority of `voters` has, according to `copies`. Without voters there
/// is no limit.
#[must_use]
pub fn committed_index(
    voters: NodeSet,
    copies: impl Iterator<Item = (NodeId, Index)> + Clone,
) -> Index {
    if voters.is_empty() {
        return Index(u64::MAX);
    }
    let of_voters = copies.filter(|(id, _)| voters.contains(*id)).map(|(_, index)| index);
    quorum_index(voters.majority(), of_voters)
}

/// The greatest index that at least `needed` of these copies reach.
pub fn quorum_index(needed: usize, copies: impl Iterator<Item = Index> + Clone) -> Index {
    let mut greatest = Index::ZERO;
    for index in copies.clone() {
        if index > greatest && copies.clone().filter(|copy| *copy >= index).count() >= needed {
            greatest = index;
        }
    }
    greatest
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Counted by hand for three and four voters: votes granted, votes denied, result.
    #[test]
    fn an_election_is_lost_once_too_few_are_left() {
        let (won, lost, pending) = (VoteResult::Won, VoteResult::Lost, VoteResult::Pending);
        let rows = [
            (3, [(0, 0, pending), (1, 1, pending), (2, 1, won), (1, 2, lost), (0, 3, lost)]),
            (4, [(2, 1, pending), (3, 0, won), (2, 2, lost), (0, 1, pending), (0, 2, lost)]),
        ];
        for (voters, elections) in rows {
            for (granted, denied, result) in elections {
                let granted = NodeSet::first(granted);
                let denied = NodeSet::first(voters).without(NodeSet::first(voters - denied));
                let actual = VoteResult::of(NodeSet::first(voters), granted, denied);
                assert_eq!(actual, result, "{granted} | {denied} of {voters}");
            }
        }
    }
}
