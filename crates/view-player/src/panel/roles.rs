//! The panel with the role diagram.

use super::cluster::separate_clusters;
use super::names::ServerNames;
use crate::geometry::ExtraRoles;
use crate::geometry::roles::RolePair;
use crate::state::player::AnyPlayer;
use playback::{ObservedCluster, deciding_configuration};
use raft::{NodeId, Term};
use scenario::Language;
use scenario::counts::majority;
use sim::{Edge, RoleKind, Server, TransitionCount, World};

/// The role diagram (Figure 4).
#[derive(Clone, Debug, PartialEq)]
pub struct RolesPanel {
    /// The role and the term of each server whose role is known.
    pub servers: Vec<(NodeId, RoleKind, Term)>,
    /// The servers' names in an imported log.
    pub names: ServerNames,
    /// The selected server.
    pub selected: Option<NodeId>,
    /// The roles that can occur besides those of the paper.
    pub extra_roles: ExtraRoles,
    /// The transitions between roles so far, by their kind.
    pub transitions: Vec<TransitionCount>,
    /// `majority: 3 of 5`; empty for an imported log, which may lack some of its cluster's servers.
    pub majority: String,
    /// The arrow that the server of the algorithm's line takes.
    pub(crate) highlighted_arrow: Option<RolePair>,
}

impl RolesPanel {
    pub(crate) fn of(
        player: &AnyPlayer,
        shown: &ObservedCluster<'_>,
        pointed_arrow: Option<RolePair>,
    ) -> Self {
        let unknown = player.playback.unknown_values().role;
        let known = shown.servers.iter().filter(|server| !unknown.contains(server.id));
        Self {
            servers: known.map(|server| (server.id, server.role, server.term)).collect(),
            names: ServerNames::of(player),
            selected: player.selected.server(),
            extra_roles: occurring_roles(shown),
            transitions: player.playback.history().transitions().counts(player.playback.record()),
            majority: shown.world.map_or(String::new(), |world| majorities(world, player.language)),
            highlighted_arrow: pointed_arrow,
        }
    }
}

fn occurring_roles(shown: &ObservedCluster<'_>) -> ExtraRoles {
    // The roles of a log are known from its whole length, those of a run from its settings.
    let last_record = if shown.world.is_some() { shown.record } else { u64::MAX };
    let extra_roles = |role, edge| {
        let (count, _) = shown.history.taken_by(edge, last_record);
        count > 0 || shown.servers.iter().any(|server| server.role == role)
    };

    let has_pre_vote = shown.world.is_some_and(|world| world.settings().raft.pre_vote);
    ExtraRoles {
        pre_vote: has_pre_vote || extra_roles(RoleKind::PreCandidate, Edge::StartsPreVote),
        learners: extra_roles(RoleKind::Learner, Edge::BecomesVoter),
    }
}

/// The majority of the cluster, or of each that a forced recovery has left.
fn majorities(world: &World, language: Language) -> String {
    let clusters = separate_clusters(world);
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
