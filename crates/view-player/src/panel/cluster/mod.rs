//! The panel with the ring of servers.

pub(crate) mod faults;
pub(crate) mod group_picker;
pub(crate) mod servers;
pub(crate) mod sites;

use super::lesson::question::QuestionView;
use super::names::ServerNames;
use crate::geometry::{Ring, Size};
use crate::state::player::{AnyPlayer, Player};
use crate::state::selection::Selection;
use faults::{FaultMark, LinkView, isolated, network_faults};
use group_picker::GroupPicker;
use playback::{ServerState, UnknownValues, clusters, deciding_configuration};
use raft::{NodeId, NodeSet};
use scenario::Language;
use servers::{Joint, ServerView};
use sim::quorum::VoterCount;
use sim::{LinkAction, World};
use sites::SiteDetails;

/// The ring of servers, with its network.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClusterPanel {
    /// The servers, ascending.
    pub servers: Vec<ServerView>,
    /// True if clicking a server answers a question.
    pub awaits_answer: bool,
    /// The links that are not as most are.
    pub links: Vec<LinkView>,
    /// True if there are snapshots, or will be.
    pub has_snapshots: bool,
    /// The ends of the link that was clicked.
    pub selected: Option<(NodeId, NodeId)>,
    /// True if the network can be healed.
    pub can_heal: bool,
    /// The groups of a partition; empty while the network is whole.
    pub groups: Vec<NodeSet>,
    /// The selection of servers that is being composed.
    pub group_picker: Option<GroupPicker>,
    /// The server that would join next.
    pub next: Option<NodeId>,
    /// Both quorums, while they decide together.
    pub joint: Option<Joint>,
    /// The servers' names in an imported log.
    pub names: ServerNames,
    /// The values that an imported log does not state.
    pub unknown_values: UnknownValues,
    /// The state of each server; empty for an imported log.
    pub states: Vec<(NodeId, ServerState)>,
    /// The servers of each cluster, if a forced recovery has left several.
    pub clusters: Vec<NodeSet>,
    /// The sites.
    pub sites: SiteDetails,
    /// The servers whose links are all cut, in both directions.
    pub isolated: NodeSet,
    /// The group of a partition that has a majority of the voters, if one has.
    pub(crate) majority_group: Option<NodeSet>,
    /// The most important fault that all links share, and each such fault in words.
    pub network: Option<(FaultMark, Vec<String>)>,
}

impl ClusterPanel {
    /// The ring with the values that a run and an imported log both have.
    pub(crate) fn observed(player: &AnyPlayer) -> Self {
        let shown = player.playback.observed();
        let votes_needed = shown.majority.0 as u32;
        let servers = shown.servers.iter().map(|it| servers::seen(player, it, votes_needed));
        Self {
            servers: servers.collect(),
            names: ServerNames::of(player),
            unknown_values: player.playback.unknown_values(),
            ..Self::default()
        }
    }

    pub(crate) fn of(player: &Player) -> Self {
        let world = player.timeline().world();
        let mut panel = Self::observed(player);
        let observed = core::mem::take(&mut panel.servers);

        let question = QuestionView::current(player);
        for (server, seen) in world.servers().iter().zip(observed) {
            let answers = question.as_ref().and_then(|question| question.of_server(seen.id));
            panel
                .servers
                .push(ServerView { answer_index: answers, ..servers::view(player, server, seen) });
            panel.states.push((server.node().id(), ServerState::of(world, server)));
        }
        panel.awaits_answer = panel.servers.iter().any(|server| server.answer_index.is_some());
        panel.has_snapshots = world.settings().raft.snapshot_every > 0
            || world.servers().iter().any(|server| server.node().snapshot().is_some());
        panel.next = world.next_server();
        panel.joint = servers::joint(world);

        if let Some(Selection::Link(one, other)) = player.selected.selection {
            panel.selected = Some((one, other));
        }
        panel.group_picker = player.group_draft.as_ref().and_then(|_| GroupPicker::of(player));

        panel.links = faults::links(player);
        panel.can_heal = world.allows(&LinkAction::Heal().into()).is_ok();
        panel.groups = world.groups().to_vec();
        panel.clusters = separate_clusters(world);
        panel.sites = SiteDetails::of(player);
        panel.isolated = isolated(world);
        panel.majority_group = majority_group(world);
        panel.network = network_faults(world, player.language);
        panel
    }

    /// The marks that are in the picture now, each once.
    #[must_use]
    pub fn marks(&self) -> Vec<FaultMark> {
        let of_server = |server: &ServerView| {
            let inbox = server.frozen.map(|_| FaultMark::Inbox);
            [server.clock, server.disk, inbox]
        };
        let of_link = |link: &LinkView| {
            let one_way = (link.cut.0 != link.cut.1).then_some(FaultMark::LinkOneWay);
            [link.mark, one_way]
        };
        let servers = self.servers.iter().flat_map(of_server);
        let mut marks = Vec::new();
        for mark in servers.chain(self.links.iter().flat_map(of_link)).flatten() {
            if !marks.contains(&mark) {
                marks.push(mark);
            }
        }
        marks
    }

    /// The places of the servers in an area of this size.
    #[must_use]
    pub fn layout(&self, size: Size) -> Ring {
        let servers = self.servers.iter().map(|server| server.id).collect();
        Ring::with_sites(servers, &self.sites.settings, size)
    }

    /// The state of a server, which for an imported log is its role.
    #[must_use]
    pub(crate) fn state(&self, server: &ServerView) -> ServerState {
        let state = self.states.iter().find(|(id, _)| *id == server.id);
        state.map_or(ServerState::Role(server.role), |(_, state)| *state)
    }

    /// That state in a word or two. A server that has stopped itself says so.
    #[must_use]
    pub fn state_name(&self, server: &ServerView, language: Language) -> &'static str {
        let state = self.state(server);
        if server.refuses_to_start && state != ServerState::Removed {
            server.role_name(language)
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
    groups.find(|group| VoterCount::of(world, &configuration, *group).is_majority())
}
