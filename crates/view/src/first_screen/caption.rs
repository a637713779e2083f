//! The subjects of the first screen's sentence, and of its one button.

use raft::NodeId;

/// The sentence, by what it is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Caption {
    /// A leader leads all.
    Healthy,
    /// The same, after something broke.
    Recovered,
    /// The leader crashed, and nobody has noticed.
    LeaderCrashed(NodeId),
    /// Nobody leads, and enough servers are up.
    Leaderless,
    /// A candidate asks for votes.
    Campaigning(NodeId),
    /// Two candidates took each other's votes.
    SplitVote(NodeId, NodeId),
    /// A new leader, with one server down.
    Elected(NodeId),
    /// The same with as many down as may be.
    ElectedByBareMajority(NodeId),
    /// Too few are up.
    NoQuorum,
    /// Enough are up again, and one leads.
    QuorumRestored,
    /// A follower is down.
    FollowerDown(NodeId),
    /// A server came back.
    Restarted(NodeId),
    /// A client's value is in flight.
    Writing,
    /// The same is saved.
    Written,
    /// Nobody takes it.
    WritePending,
    /// The network is cut.
    Cut,
}

/// The thing to do, which one button offers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Suggestion {
    /// Crash the leader: the first one, one more of two, or the last that may.
    Crash(NodeId, usize),
    /// Bring one server back, or all.
    Restart(bool),
}
