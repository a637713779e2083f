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
    Silence(NodeId),
    /// Nobody leads, and enough servers are up.
    Waits,
    /// A candidate asks for votes.
    Campaigning(NodeId),
    /// Two candidates took each other's votes.
    Split(NodeId, NodeId),
    /// A new leader, with one server down.
    Elected(NodeId),
    /// The same with as many down as may be.
    Third(NodeId),
    /// Too few are up.
    Stuck,
    /// Enough are up again, and one leads.
    Back,
    /// A follower is down.
    Fewer(NodeId),
    /// A server came back.
    Returned(NodeId),
    /// A client's value is in flight.
    Writing,
    /// The same is saved.
    Written,
    /// Nobody takes it.
    Waiting,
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
