//! The role diagram, live.

use super::clock::clock;
use crate::geometry::Occurs;
use playback::Observed;
use raft::{NodeId, NodeSet, Term};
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

    pub(super) fn of(shown: &Observed<'_>, unknown: NodeSet, language: Language) -> Self {
        let history = shown.history;
        let here = shown.record;
        let last = history.last_taken_by(here);
        let view = |edge: Edge| {
            let (count, latest) = history.taken_by(edge, here);
            EdgeView {
                edge,
                count: count as u32,
                lit: last.filter(|change| change.edge == Some(edge)).map(|change| change.term),
                last: latest.map(|change| cause(change, language)).unwrap_or_default(),
            }
        };
        // The roles of a log are known from its whole length, those of a run from its settings.
        let known = if shown.world.is_some() { here } else { u64::MAX };
        let occurs = |role, edge| {
            shown.servers.iter().any(|server| server.standing == role)
                || 0 < history.taken_by(edge, known).0
        };
        let has_pre_vote = shown.world.is_some_and(|world| world.settings().raft.pre_vote);
        Self {
            servers: shown
                .servers
                .iter()
                .filter(|it| !unknown.contains(it.id))
                .map(|it| (it.id, it.standing, it.term))
                .collect(),
            edges: Self::EDGES.into_iter().map(view).collect(),
            occurs: Occurs {
                pre_vote: has_pre_vote || occurs(RoleKind::PreCandidate, Edge::StartsPreVote),
                learners: occurs(RoleKind::Learner, Edge::BecomesVoter),
            },
            // A log may lack some of its cluster's servers.
            majority: if shown.world.is_some() { shown.majority } else { (0, 0) },
        }
    }
}

fn cause(change: &RoleChange, language: Language) -> String {
    let clock = clock(change.time);
    say!(language, "edge-taken", server = change.server, term = change.term, clock = clock)
}
