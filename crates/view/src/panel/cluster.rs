//! The panel with the ring of servers.

use super::names::ServerNames;
use crate::frame::marks::{Mark, isolated, network_faults};
use crate::frame::sites::SiteDetails;
use crate::frame::{Cluster, ServerView};
use crate::geometry::{Ring, Size};
use crate::state::store::Store;
use playback::Observed;
use playback::internal::{Gaps, ServerState, clusters, deciding_configuration};
use raft::{NodeId, NodeSet};
use scenario::Language;
use sim::World;
use sim::internal::quorum::Count;

/// The ring of servers, with its network.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClusterPanel {
    /// The servers and their links.
    pub view: Cluster,
    /// The servers' names in an imported log.
    pub names: ServerNames,
    /// The values that an imported log does not state.
    pub gaps: Gaps,
    /// The state of each server; empty for an imported log.
    pub states: Vec<(NodeId, ServerState)>,
    /// The servers of each cluster, if a forced recovery has left several.
    pub clusters: Vec<NodeSet>,
    /// The sites.
    pub sites: SiteDetails,
    /// The servers whose links are all cut, in both directions.
    pub isolated: NodeSet,
    /// The group of a partition that has a majority of the voters, if one has.
    pub majority_group: Option<NodeSet>,
    /// The most important fault that all links share, and each such fault in words.
    pub network: Option<(Mark, Vec<String>)>,
}

impl ClusterPanel {
    pub(crate) fn of(store: &Store, shown: &Observed<'_>) -> Self {
        let mut panel = Self {
            view: Cluster::of(store, shown),
            names: ServerNames::of(store),
            gaps: Gaps::of(&store.play),
            ..Self::default()
        };

        // An imported log has no world, and says nothing about the rest.
        let Some(world) = shown.world else { return panel };
        for server in world.servers() {
            panel.states.push((server.node().id(), ServerState::of(world, server)));
        }
        panel.clusters = separate_clusters(world);
        panel.sites = SiteDetails::of(store);
        panel.isolated = isolated(world);
        panel.majority_group = majority_group(world);
        panel.network = network_faults(world, store.language);
        panel
    }

    /// The places of the servers in an area of this size.
    #[must_use]
    pub fn ring(&self, size: Size) -> Ring {
        let servers = self.view.servers.iter().map(|server| server.id).collect();
        Ring::with_sites(servers, &self.sites.settings, size)
    }

    /// The state of a server, which for an imported log is its role.
    #[must_use]
    pub fn state(&self, server: &ServerView) -> ServerState {
        let state = self.states.iter().find(|(id, _)| *id == server.id);
        state.map_or(ServerState::Role(server.standing), |(_, state)| *state)
    }

    /// That state in a word or two. A server that has stopped itself says so.
    #[must_use]
    pub fn state_name(&self, server: &ServerView, language: Language) -> &'static str {
        let state = self.state(server);
        if server.refuses && state != ServerState::Removed {
            server.role(language)
        } else {
            state.name(language)
        }
    }
}

/// The servers of each cluster; empty unless there are several.
pub(super) fn separate_clusters(world: &World) -> Vec<NodeSet> {
    let clusters = clusters(world);
    if clusters.len() > 1 { clusters } else { Vec::new() }
}

fn majority_group(world: &World) -> Option<NodeSet> {
    if world.groups().is_empty() {
        return None;
    }
    let configuration = deciding_configuration(world);
    let mut groups = world.groups().iter().copied();
    groups.find(|group| Count::of(world, &configuration, *group).is_majority())
}
