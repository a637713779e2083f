//! The values that the ring, the role diagram, the logs and the timeline draw beside the released `Frame`.

use super::cluster::ServerView;
use super::marks::{Mark, isolated, network_faults};
use super::motion::{Motion, Moving};
use super::sites::SiteDetails;
use crate::geometry::diagram::RolePair;
use crate::state::store::Store;
use playback::internal::failover::{Period, bracket_label};
use playback::internal::{Gaps, ServerState, clusters, deciding_configuration};
use playback::messages::is_usual;
use raft::{Index, NodeId, NodeSet};
use scenario::Language;
use scenario::internal::counts::majority;
use sim::internal::quorum::Count;
use sim::internal::{self, Stamped, TransitionCount};
use sim::{Note, Server, World};
use std::ops::RangeInclusive;

/// The most lines of console output on the timeline.
const MAX_CONSOLE_LINES: usize = 300;

/// The input of the drawings beside the frame. The page and its pictures both have it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PanelDetails {
    /// The values that an imported log does not state.
    pub gaps: Gaps,
    /// The names of the servers in an imported log, where they differ from S1, S2 and so on.
    pub names: Vec<(NodeId, String)>,
    /// The servers of each cluster, if a forced recovery has left several.
    pub clusters: Vec<NodeSet>,
    /// The sites.
    pub sites: SiteDetails,
    /// The servers whose links are all cut, in both directions.
    pub isolated: NodeSet,
    /// The state of each server; empty for an imported log.
    pub states: Vec<(NodeId, ServerState)>,
    /// The group of a partition that has a majority of the voters, if one has.
    pub majority_group: Option<NodeSet>,
    /// The most important fault that all links share, and each such fault in words.
    pub network: Option<(Mark, Vec<String>)>,
    /// `majority: 3 of 5`; empty for an imported log, which may lack some of its cluster's servers.
    pub majority: String,
    /// The transitions between roles so far, by their kind.
    pub transitions: Vec<TransitionCount>,
    /// The messages in flight, unless they are moving.
    pub paused_messages: Vec<Moving>,
    /// The recent console output of user servers, within the timeline's window.
    pub console: Vec<Stamped<Note>>,
    /// The period that an open trial has measured, with its label.
    pub measured: Option<(Period, String)>,
    /// The longest period without a leader, with its label. Only the lab has it.
    pub leaderless: Option<(Period, String)>,
    /// The marks of a line of the algorithm.
    pub pointed: Pointed,
}

/// The things that a line of the algorithm is about.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Pointed {
    /// The entries that it reads or writes.
    pub cells: Vec<(NodeId, RangeInclusive<Index>)>,
    /// The arrow that its server takes.
    pub arrow: Option<RolePair>,
}

impl PanelDetails {
    /// The details at the moment that the store shows.
    #[must_use]
    pub fn of(store: &Store) -> Self {
        let paused_messages =
            if store.is_moving() { Vec::new() } else { Motion::of(store).messages };
        let transitions = internal::transitions(store.play.history()).counts(store.play.record());
        if let Some(trace) = store.open_trace() {
            let names = trace.servers().iter().filter(|(id, name)| !is_usual(*id, name));
            return Self {
                gaps: Gaps::of(&store.play),
                transitions,
                names: names.cloned().collect(),
                paused_messages,
                ..Self::default()
            };
        }

        let world = store.timeline().world();
        let mut clusters = clusters(world);
        if clusters.len() == 1 {
            clusters.clear();
        }

        let servers = world.servers().iter();
        let states = servers.map(|server| (server.node().id(), ServerState::of(world, server)));
        let bracket = store.compare.trials.shown_bracket(store.timeline());
        Self {
            measured: bracket.map(|it| (it.period, bracket_label(it, store.language))),
            majority: majorities(world, &clusters, store.language),
            clusters,
            sites: SiteDetails::of(store),
            states: states.collect(),
            majority_group: majority_group(world),
            isolated: isolated(world),
            network: network_faults(world, store.language),
            transitions,
            paused_messages,
            console: console(store),
            ..Self::default()
        }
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

    /// A server's name in an imported log.
    #[must_use]
    pub fn name(&self, server: NodeId) -> Option<&str> {
        self.names.iter().find(|(id, _)| *id == server).map(|(_, name)| name.as_str())
    }

    /// The same, short enough to stand beside a server. Hosts differ at their start, and addresses
    /// at their end.
    #[must_use]
    pub fn short_name(&self, server: NodeId) -> Option<String> {
        const MAX_CHARS: usize = 21;
        let name = self.name(server)?;
        let chars: Vec<char> = name.chars().collect();
        if chars.len() <= MAX_CHARS {
            return Some(name.to_owned());
        }
        Some(chars[..14].iter().chain(&['…']).chain(&chars[chars.len() - 6..]).collect())
    }
}

fn majority_group(world: &World) -> Option<NodeSet> {
    if world.groups().is_empty() {
        return None;
    }
    let configuration = deciding_configuration(world);
    let mut groups = world.groups().iter().copied();
    groups.find(|group| Count::of(world, &configuration, *group).is_majority())
}

/// The majority of the cluster, or of each of these clusters.
fn majorities(world: &World, clusters: &[NodeSet], language: Language) -> String {
    if clusters.is_empty() {
        return majority(&deciding_configuration(world), language);
    }

    let mut texts = Vec::new();
    for servers in clusters {
        let nodes = servers.iter().filter_map(|id| world.server(id)).map(Server::node);
        if let Some(newest) = nodes.max_by_key(|node| node.log().last_position()) {
            texts.push(format!("{servers} · {}", majority(newest.configuration().0, language)));
        }
    }
    texts.join(" | ")
}

fn console(store: &Store) -> Vec<Stamped<Note>> {
    let lines = internal::console(store.timeline().world());
    let start = lines.partition_point(|line| line.time < store.window.from);
    let end = lines.partition_point(|line| line.time < store.window.to());
    lines[start.max(end.saturating_sub(MAX_CONSOLE_LINES))..end].to_vec()
}
