//! Majorities and reachability, as every panel and sentence counts them.
//!
//! Invariant: the property checks do not use this module, so a mistake here cannot hide a violation.

use super::world::World;
use crate::server::fault::ServerFault;
use crate::server::state::Server;
use crate::settings::link::ALL_LOST_PPM;
use raft::{Configuration, NodeId, NodeSet};

/// The servers of which a majority is needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoterGroup {
    /// All servers, because all of them vote.
    Servers,
    /// The voters.
    Voters,
    /// The old voters of a joint configuration.
    Old,
    /// Its new voters.
    New,
}

/// So many of a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoterCount {
    /// The number that counts.
    pub count: usize,
    /// The size of the group.
    pub total: usize,
    /// The group.
    pub group: VoterGroup,
}

impl VoterCount {
    /// Counts the voters among `servers`. Of a joint configuration it counts a half that lacks its
    /// majority, if one does.
    #[must_use]
    pub fn of(world: &World, configuration: &Configuration, servers: NodeSet) -> Self {
        if let Some([old, new]) = Self::of_joint(configuration, servers) {
            return if old.is_majority() { new } else { old };
        }

        let all_vote = configuration.voters == world.all_servers();
        let group = if all_vote { VoterGroup::Servers } else { VoterGroup::Voters };
        Self::among(configuration.voters, group, servers)
    }

    /// Counts the old and the new voters among `servers`; none unless the configuration is joint.
    #[must_use]
    pub fn of_joint(configuration: &Configuration, servers: NodeSet) -> Option<[Self; 2]> {
        if !configuration.is_joint() {
            return None;
        }
        Some([
            Self::among(configuration.outgoing, VoterGroup::Old, servers),
            Self::among(configuration.voters, VoterGroup::New, servers),
        ])
    }

    const fn among(voters: NodeSet, group: VoterGroup, servers: NodeSet) -> Self {
        Self { count: voters.intersection(servers).len(), total: voters.len(), group }
    }

    /// The smallest majority of a group of this size.
    #[must_use]
    pub const fn majority(of: usize, group: VoterGroup) -> Self {
        Self { count: of / 2 + 1, total: of, group }
    }

    /// The size of a majority.
    #[must_use]
    pub const fn needed(self) -> usize {
        Self::majority(self.total, self.group).count
    }

    /// The number that it lacks for a majority.
    #[must_use]
    pub(crate) const fn missing(self) -> usize {
        self.needed().saturating_sub(self.count)
    }

    /// True if it is a majority.
    #[must_use]
    pub const fn is_majority(self) -> bool {
        self.missing() == 0
    }
}

/// The size of the smallest quorum that includes these votes. A candidate has won exactly if it has
/// that many, also in joint consensus and if its own vote does not count.
#[must_use]
pub fn votes_needed(configuration: &Configuration, votes: NodeSet) -> usize {
    let Some([old, new]) = VoterCount::of_joint(configuration, votes) else {
        return votes.len()
            + VoterCount::among(configuration.voters, VoterGroup::Voters, votes).missing();
    };

    // The vote of a server in both configurations counts for both (thesis §4.3).
    let in_both = configuration.outgoing.intersection(configuration.voters).without(votes);
    let shared = in_both.len().min(old.missing()).min(new.missing());
    votes.len() + old.missing() + new.missing() - shared
}

/// The servers for which this holds.
pub fn servers_where(world: &World, holds: impl Fn(&Server) -> bool) -> NodeSet {
    world.servers().iter().filter(|server| holds(server)).map(|server| server.node().id()).collect()
}

/// True if the server is up, and neither frozen nor stopped by an exception.
#[must_use]
pub fn is_running(server: &Server) -> bool {
    let has_thrown = server.running().is_some_and(|running| running.is_stopped);
    !has_thrown && !ServerFault::of(server).into_iter().any(ServerFault::stops_server)
}

/// This server, and the running servers with which it can exchange messages.
#[must_use]
pub fn reached_by(world: &World, server: NodeId) -> NodeSet {
    servers_where(world, |other| {
        let id = other.node().id();
        id == server
            || is_running(other) && can_send(world, server, id) && can_send(world, id, server)
    })
}

/// True if a message can get from one server to another, or the two are the same.
#[must_use]
pub fn can_send(world: &World, from: NodeId, to: NodeId) -> bool {
    from == to || world.connects(from, to) && world.link(from, to).loss_ppm < ALL_LOST_PPM
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(bits: u32) -> NodeSet {
        NodeSet::first(5).iter().filter(|id| bits >> (id.number() - 1) & 1 == 1).collect()
    }

    #[test]
    fn the_votes_needed_are_those_of_the_smallest_winning_set() {
        let wins = |voters: u32, votes: u32| {
            voters == 0 || 2 * (voters & votes).count_ones() > voters.count_ones()
        };
        for old in 0..32 {
            for new in 1..32 {
                let configuration =
                    Configuration { outgoing: set(old), ..Configuration::of(set(new)) };
                for votes in 0..32 {
                    let winning = (0..32)
                        .filter(|all| all & votes == votes && wins(old, *all) && wins(new, *all));
                    let smallest = winning.map(|all| all.count_ones() as usize).min();
                    assert_eq!(Some(votes_needed(&configuration, set(votes))), smallest);
                }
            }
        }
    }
}
