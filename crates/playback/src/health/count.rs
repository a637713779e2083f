//! Counting servers against a majority.

use raft::{Configuration, NodeSet};
use sim::World;

/// The servers of which a majority is needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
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
pub struct Count {
    /// The number that counts.
    pub have: usize,
    /// The size of the group.
    pub of: usize,
    /// The group.
    pub group: Group,
}

impl Count {
    /// Counts the voters among `servers`. Of a joint configuration it counts a half that lacks its majority, if
    /// one does.
    pub(super) fn of(world: &World, configuration: &Configuration, servers: NodeSet) -> Self {
        let count = |voters: NodeSet, group| Self {
            have: voters.and(servers).len(),
            of: voters.len(),
            group,
        };
        if configuration.is_joint() {
            let old = count(configuration.outgoing, Group::Old);
            return if old.is_majority() { count(configuration.voters, Group::New) } else { old };
        }
        let all_vote = configuration.voters == world.all();
        count(configuration.voters, if all_vote { Group::Servers } else { Group::Voters })
    }

    /// The size of a majority.
    #[must_use]
    pub const fn needed(self) -> usize {
        self.of / 2 + 1
    }

    /// True if it is a majority.
    #[must_use]
    pub const fn is_majority(self) -> bool {
        self.needed() <= self.have
    }
}

/// The servers for which this holds.
pub(super) fn servers_where(world: &World, holds: impl Fn(&sim::Server) -> bool) -> NodeSet {
    world.servers().iter().filter(|it| holds(it)).map(|it| it.node().id()).collect()
}

/// True if the server's disk takes no writes.
pub(super) fn is_stalled(server: &sim::Server) -> bool {
    matches!(server.disk().state(), sim::DiskState::Stalled | sim::DiskState::Full)
}

/// True if the server is up and not frozen.
pub(super) fn runs(server: &sim::Server) -> bool {
    server.running().is_some() && !server.is_frozen() && !sim::internal::is_stopped(server)
}
