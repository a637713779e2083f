//! The facts that can describe a cluster.

use raft::{NodeId, NodeSet, Term};
use sim::quorum::VoterCount;
use sim::{Duration, Property, Site};

/// One fact about a cluster. A frozen server counts as down.
#[derive(Clone, Debug, PartialEq)]
#[expect(missing_docs, reason = "each variant explains its fields")]
pub enum Condition {
    /// A property was violated, first in this record.
    Violated { record: u64, property: Property },
    /// A forced recovery has left several clusters with running servers; these servers lead them.
    SeparateClusters { leaders: NodeSet },
    /// The running servers of each of those clusters.
    Clusters(Vec<NodeSet>),
    /// Two running servers use different members after an edit; each is given with its own.
    DifferentMembers([(NodeId, NodeSet); 2]),
    /// Too few voters are up.
    NoQuorum(VoterCount, Option<Dispute>),
    /// These servers all lead the latest term, which violates Election Safety.
    RivalLeaders(NodeSet, Term),
    /// The `stale` servers still act as leaders of earlier terms.
    Deposed { leader: NodeId, term: Term, stale: NodeSet },
    /// The leader reaches too few voters. `write` is its oldest command on too few of them.
    CutOff { leader: NodeId, reach: VoterCount, write: Option<(String, VoterCount)> },
    /// The leader reaches too few voters, although the network connects it to enough. Others are down.
    NoMajority { leader: NodeId, reach: VoterCount },
    /// The leader's messages reach a majority, but those of too few voters reach the leader.
    NoAcknowledgements { leader: NodeId, heard: VoterCount },
    /// The heartbeats of that leader still reach a majority.
    HeartbeatsArrive,
    /// Nobody leads, and no voter reaches a majority.
    NoConnectedMajority,
    /// These servers cannot write to their disks, and they lead or are needed for a majority.
    Stalled(NodeSet),
    /// These servers have lost their disks, and are needed for a majority.
    Wiped(NodeSet),
    /// These followers have lost entries that they acknowledged, which the leader never sends again.
    LostEntries(NodeSet),
    /// The leader reaches these followers, but holds back their entries for a while. It may need them for a majority.
    BackedOff { leader: NodeId, servers: NodeSet, is_needed: bool },
    /// Only these voters reach a majority, and their logs are too old to get its votes.
    StaleLogs(NodeSet),
    /// A joint configuration, with the numbers of its old and its new voters.
    Joint { old: usize, new: usize },
    /// Manual mode, with the number of waiting messages.
    Manual(usize),
    /// Nobody leads, although a majority is up and connected.
    Leaderless(VoterCount, Option<Dispute>),
    /// These running members cannot exchange messages with the leader, which does not need them.
    Unreachable { leader: NodeId, servers: NodeSet },
    /// A leader reaches a majority.
    HasLeader { leader: NodeId, term: Term, up: VoterCount },
    /// The voters that are down, those that are frozen, of those the ones that only a sync blocks, and
    /// the sites whose servers are all down.
    Unavailable { down: NodeSet, frozen: NodeSet, blocked: NodeSet, sites: Vec<Site> },
    /// The leader's own site has a majority.
    LocalMajority(Site),
    /// The leader's nearest majority needs one of these sites, which are this round trip away.
    RemoteMajority(Vec<Site>, Duration),
}

/// The origin of a count of voters, if a running voter counts other ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dispute {
    /// The server whose configuration the count has.
    pub counter: NodeId,
    /// The voter with another configuration.
    pub other: NodeId,
    /// The voters in that.
    pub other_voters: NodeSet,
}

impl Condition {
    /// True if it says for which site writes wait.
    pub(crate) const fn is_distance(&self) -> bool {
        matches!(self, Self::LocalMajority(_) | Self::RemoteMajority(..))
    }

    /// True if no write commits while it lasts. A leader without a disk, for example, can still commit.
    pub(crate) const fn stops_commits(&self) -> bool {
        matches!(
            self,
            Self::NoQuorum(..)
                | Self::CutOff { .. }
                | Self::NoMajority { .. }
                | Self::NoAcknowledgements { .. }
                | Self::NoConnectedMajority
                | Self::Wiped(_)
                | Self::BackedOff { is_needed: true, .. }
        )
    }

    /// True if it is a reason why writes may not commit.
    pub(crate) const fn is_obstacle(&self) -> bool {
        match self {
            Self::NoQuorum(..)
            | Self::DifferentMembers(_)
            | Self::CutOff { .. }
            | Self::NoMajority { .. }
            | Self::NoAcknowledgements { .. }
            | Self::NoConnectedMajority
            | Self::Stalled(_)
            | Self::Wiped(_)
            | Self::LostEntries(_)
            | Self::StaleLogs(_) => true,
            Self::Violated { .. }
            | Self::SeparateClusters { .. }
            | Self::Clusters(_)
            | Self::Deposed { .. }
            | Self::HeartbeatsArrive
            | Self::Joint { .. }
            | Self::Manual(_)
            | Self::Leaderless(..)
            | Self::RivalLeaders(..)
            | Self::BackedOff { .. }
            | Self::Unreachable { .. }
            | Self::HasLeader { .. }
            | Self::LocalMajority(_)
            | Self::RemoteMajority(..)
            | Self::Unavailable { .. } => false,
        }
    }
}
