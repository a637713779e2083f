//! Configurations: the voters and learners of a cluster (thesis §4).

use crate::quorum::{self, JointCount, QuorumCount, VoteResult};
use crate::types::node_set::NodeSet;
use crate::types::{Index, NodeId};
use alloc::vec::Vec;

/// "The set of servers participating in the consensus algorithm" (thesis §4).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Configuration {
    /// The voters; in a joint configuration, those of the new one.
    pub voters: NodeSet,
    /// The voters of the old configuration while this one is joint (thesis §4.3), otherwise empty.
    pub outgoing: NodeSet,
    /// "Non-voting members" (thesis §4.2.1): the leader replicates to them but does not count them.
    pub learners: NodeSet,
    /// The voters of the old configuration that become learners when the joint one is left.
    pub learners_next: NodeSet,
    /// True if the leader leaves the joint configuration by itself once it is committed.
    pub auto_leave: bool,
}

/// A change of one member.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum MemberChange {
    /// The server becomes a voter.
    Voter(NodeId),
    /// The server becomes a learner.
    Learner(NodeId),
    /// The server leaves the cluster.
    Remove(NodeId),
}

/// A change of the configuration.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    /// At most one server becomes a voter or ceases to be one (thesis §4.1). Learners may change
    /// freely.
    Simple(Vec<MemberChange>),
    /// Any change, by joint consensus (thesis §4.3).
    EnterJoint {
        /// The changes.
        changes: Vec<MemberChange>,
        /// True if the leader leaves the joint configuration by itself.
        auto_leave: bool,
    },
    /// Leaves the joint configuration: the new one alone decides.
    LeaveJoint,
}

/// The reason why a configuration cannot be changed as asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ChangeError {
    /// The configuration is joint, and must be left first.
    Joint,
    /// The configuration is not joint, so it cannot be left.
    NotJoint,
    /// The new configuration would have no voter.
    NoVoters,
    /// More than one voter would change at a time.
    MultipleVoters,
}

impl ChangeError {
    /// The name in files and tables.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Joint => "joint",
            Self::NotJoint => "not-joint",
            Self::NoVoters => "no-voters",
            Self::MultipleVoters => "several-voters",
        }
    }
}

impl Configuration {
    /// The size of a majority of `voters`. A joint configuration also needs one of `outgoing`.
    pub(crate) const fn majority(&self) -> u32 {
        self.voters.majority() as u32
    }

    /// The configuration with these voters and no other member.
    #[must_use]
    pub const fn of(voters: NodeSet) -> Self {
        let none = NodeSet::EMPTY;
        Self { voters, outgoing: none, learners: none, learners_next: none, auto_leave: false }
    }

    /// The configuration after `change`.
    ///
    /// # Errors
    /// The reason why the change is not allowed.
    pub fn changed(&self, change: &Change) -> Result<Self, ChangeError> {
        match change {
            Change::Simple(_) | Change::EnterJoint { .. } if self.is_joint() => {
                Err(ChangeError::Joint)
            }
            Change::Simple(changes) => {
                let new = self.with(changes)?;
                let added = new.voters.without(self.voters);
                let removed = self.voters.without(new.voters);
                if added.len() + removed.len() > 1 {
                    Err(ChangeError::MultipleVoters)
                } else {
                    Ok(new)
                }
            }
            Change::EnterJoint { .. } if self.voters.is_empty() => Err(ChangeError::NoVoters),
            Change::EnterJoint { changes, auto_leave } => {
                let joint = Self { outgoing: self.voters, auto_leave: *auto_leave, ..*self };
                joint.with(changes)
            }
            Change::LeaveJoint if self.is_joint() => Ok(Self {
                learners: self.learners.union(self.learners_next),
                outgoing: NodeSet::EMPTY,
                learners_next: NodeSet::EMPTY,
                auto_leave: false,
                ..*self
            }),
            Change::LeaveJoint => Err(ChangeError::NotJoint),
        }
    }

    /// The configuration after these changes of single members. It must keep a voter.
    fn with(mut self, changes: &[MemberChange]) -> Result<Self, ChangeError> {
        for change in changes {
            let (MemberChange::Voter(id) | MemberChange::Learner(id) | MemberChange::Remove(id)) =
                *change;
            if matches!(change, MemberChange::Learner(_)) && self.learners.contains(id) {
                continue;
            }

            // The server leaves its present set, and joins its new one.
            self.voters.remove(id);
            self.learners.remove(id);
            self.learners_next.remove(id);
            match change {
                MemberChange::Voter(_) => {
                    self.voters.insert(id);
                }
                // A voter of the old configuration becomes a learner only when the joint one is left.
                MemberChange::Learner(_) if self.outgoing.contains(id) => {
                    self.learners_next.insert(id);
                }
                MemberChange::Learner(_) => {
                    self.learners.insert(id);
                }
                MemberChange::Remove(_) => {}
            }
        }

        if self.voters.is_empty() { Err(ChangeError::NoVoters) } else { Ok(self) }
    }

    /// True if two configurations decide together (joint consensus).
    #[must_use]
    pub const fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// All servers to which the leader replicates.
    #[must_use]
    pub const fn members(&self) -> NodeSet {
        self.voters.union(self.outgoing).union(self.learners)
    }

    /// True if `id` votes in the new configuration or the old one.
    #[must_use]
    pub const fn is_voter(&self, id: NodeId) -> bool {
        self.voters.union(self.outgoing).contains(id)
    }

    /// The sums by which it decides, if these servers agree.
    #[must_use]
    pub fn counts(&self, agree: NodeSet) -> JointCount {
        let old = if self.is_joint() { Some(QuorumCount::of(self.outgoing, agree)) } else { None };
        JointCount { old, new: QuorumCount::of(self.voters, agree) }
    }

    /// The result of an election so far. A joint configuration needs both majorities.
    #[must_use]
    pub fn vote_result(&self, granted: NodeSet, denied: NodeSet) -> VoteResult {
        let of = |voters| VoteResult::of(voters, granted, denied);
        of(self.voters).and(of(self.outgoing))
    }

    /// The greatest index that every required majority has, according to `copies`.
    #[must_use]
    pub fn committed_index(&self, copies: impl Iterator<Item = (NodeId, Index)> + Clone) -> Index {
        let new = quorum::committed_index(self.voters, copies.clone());
        if self.is_joint() { new.min(quorum::committed_index(self.outgoing, copies)) } else { new }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    /// A server that was started to be added later has no voters in its configuration.
    #[test]
    fn where_nobody_votes_nobody_can_agree_to_others() {
        let changes = vec![MemberChange::Voter(NodeId::new(1).expect("a server's number"))];
        let joint = Change::EnterJoint { changes, auto_leave: true };
        assert_eq!(Configuration::default().changed(&joint), Err(ChangeError::NoVoters));
    }
}
