//! The reason why a candidate did not win its term.

use raft::NodeSet;

/// The reason for a lost election, as the records of that election show it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ElectionLoss {
    /// These denials decided it: with their votes, the candidate would have had a majority.
    Denied(Denials),
    /// The candidate went down.
    Down,
    /// A message had a higher term.
    HigherTerm,
    /// A message came from a leader of the same term.
    OtherLeader,
    /// The election timed out without any reply.
    NoReply,
    /// The election timed out after some replies.
    FewVotes,
    /// The records do not tell, as in an imported log.
    Unknown,
}

/// The voters that denied a candidate their vote, by their reasons.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Denials {
    /// Those with a more up-to-date log (§5.4.1).
    pub newer_log: NodeSet,
    /// Those that had voted for another server (§5.2).
    pub already_voted: NodeSet,
    /// Those that had, or may have had, a leader (thesis §4.2.3).
    pub has_leader: NodeSet,
    /// Those whose vote an edit turned into a denial.
    pub edited: NodeSet,
}

impl Denials {
    /// All these voters.
    #[must_use]
    pub const fn voters(self) -> NodeSet {
        self.newer_log.union(self.already_voted).union(self.has_leader).union(self.edited)
    }
}
