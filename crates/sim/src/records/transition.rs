//! The transitions between roles, each with its trigger. They are not part of the digest.
//!
//! Invariant: after every record, a server's transitions lead from its first role to its current one
//! (`tests/suite/transitions.rs`).

use crate::server::role_kind::RoleKind;
use crate::time::Time;
use alloc::vec::Vec;
use raft::{NodeId, Term};

/// The rule or the action that caused a transition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Trigger {
    /// A restart.
    Restart,
    /// A forced recovery.
    Recovery,
    /// A crash.
    Crash,
    /// The election timeout (§5.2).
    Timeout,
    /// The pre-votes of a majority (thesis §9.6).
    PreVotes,
    /// The leader's request to take over (thesis §3.10).
    Transfer,
    /// The votes of a majority (§5.2).
    Votes,
    /// An edit of the role.
    Edit,
    /// A message with a higher term (§5.1).
    HigherTerm,
    /// A request from the leader of its own term (§5.2).
    CurrentLeader,
    /// Its vote for another candidate of its own term.
    GrantedVote,
    /// Check-quorum (thesis §6.2).
    LostQuorum,
    /// A configuration in which it is no voter (thesis §4.2.2).
    Removal,
    /// Not recorded: imported logs and user servers fire no rules.
    Unknown,
}

/// A server's step along one arrow of the role diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Transition {
    /// The record, which can have several.
    pub record: u64,
    /// The time.
    pub time: Time,
    /// The server.
    pub server: NodeId,
    /// The role before, as [`diagram_role`] gives it.
    pub from: RoleKind,
    /// The role after.
    pub to: RoleKind,
    /// The server's term after the record.
    pub term: Term,
    /// The cause.
    pub trigger: Trigger,
    /// The sender of the message that the server handled.
    pub sender: Option<NodeId>,
}

impl Transition {
    const fn kind(&self) -> (RoleKind, RoleKind, Trigger) {
        (self.from, self.to, self.trigger)
    }
}

/// The box of a role in the diagram. A learner is a follower without a vote.
#[must_use]
pub fn diagram_role(role: RoleKind) -> RoleKind {
    if role == RoleKind::Learner { RoleKind::Follower } else { role }
}

/// The transitions with the same roles and the same trigger, up to some record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TransitionCount {
    /// Their number.
    pub count: usize,
    /// The latest of them.
    pub latest: Transition,
    /// Its position among all transitions.
    pub position: usize,
}

/// The transitions of a run, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Transitions {
    all: Vec<Transition>,
    /// The positions of each kind that has occurred.
    by_kind: Vec<Vec<u32>>,
}

impl Transitions {
    pub(crate) fn push(&mut self, transition: Transition) {
        let position = self.all.len() as u32;
        let mut kinds = self.by_kind.iter_mut();
        match kinds.find(|positions| self.all[positions[0] as usize].kind() == transition.kind()) {
            Some(positions) => positions.push(position),
            None => self.by_kind.push(Vec::from([position])),
        }
        self.all.push(transition);
    }

    /// The transitions up to this record.
    #[must_use]
    pub fn up_to(&self, record: u64) -> &[Transition] {
        &self.all[..self.all.partition_point(|transition| transition.record <= record)]
    }

    /// The count of each kind up to this record, in the order of their first occurrences.
    #[must_use]
    pub fn counts(&self, record: u64) -> Vec<TransitionCount> {
        let end = self.up_to(record).len() as u32;
        let mut counts = Vec::new();
        for positions in &self.by_kind {
            let count = positions.partition_point(|position| *position < end);
            if count > 0 {
                let position = positions[count - 1] as usize;
                counts.push(TransitionCount { count, latest: self.all[position], position });
            }
        }
        counts
    }
}
