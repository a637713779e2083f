//! The released form of the role diagram.

use crate::frame::clock::clock;
use crate::geometry::Occurs;
use crate::panel::roles::RolesPanel;
use playback::Observed;
use raft::{NodeId, Term};
use scenario::{Language, say};
use sim::{Edge, RoleChange, RoleKind};

/// The role diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct Roles {
    /// The role and the term of each server.
    pub servers: Vec<(NodeId, RoleKind, Term)>,
    /// The transitions that are drawn, with their counts.
    pub edges: Vec<EdgeView>,
    /// The roles that can occur besides those of the paper.
    pub occurs: Occurs,
    /// The number of votes for a majority, and the number of voters; both are 0 for an imported log.
    pub majority: (usize, usize),
}

/// One edge of the role diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct EdgeView {
    /// The transition.
    pub edge: Edge,
    /// The number of times it was taken up to this moment.
    pub count: u32,
    /// Set if it was the last to be taken: the term of the server that took it.
    pub lit: Option<Term>,
    /// The server, time and reason of the last transition; empty if there was none.
    pub last: String,
}

impl Roles {
    /// The transitions of Figure 4, a crash from any role, and those of the thesis.
    const EDGES: [Edge; 11] = [
        Edge::StartsUp,
        Edge::StartsElection,
        Edge::NewElection,
        Edge::WinsElection,
        Edge::CandidateStepsDown,
        Edge::LeaderStepsDown,
        Edge::Crashes,
        Edge::StartsPreVote,
        Edge::WinsPreVote,
        Edge::PreVoteEnds,
        Edge::BecomesVoter,
    ];

    pub(super) fn of(panel: &RolesPanel, shown: &Observed<'_>, language: Language) -> Self {
        Self {
            servers: panel.servers.clone(),
            edges: Self::EDGES.map(|edge| edge_view(edge, shown, language)).into(),
            occurs: panel.occurs,
            // A log may lack some of its cluster's servers.
            majority: if shown.world.is_some() { shown.majority } else { (0, 0) },
        }
    }
}

fn edge_view(edge: Edge, shown: &Observed<'_>, language: Language) -> EdgeView {
    let (count, latest) = shown.history.taken_by(edge, shown.record);
    let last_of_any = shown.history.last_taken_by(shown.record);
    EdgeView {
        edge,
        count: count as u32,
        lit: last_of_any.filter(|change| change.edge == Some(edge)).map(|change| change.term),
        last: latest.map(|change| cause(change, language)).unwrap_or_default(),
    }
}

fn cause(change: &RoleChange, language: Language) -> String {
    let clock = clock(change.time);
    say!(language, "edge-taken", server = change.server, term = change.term, clock = clock)
}
