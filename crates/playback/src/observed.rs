//! The state of a cluster at a moment, as plain values that every kind of run has.

use crate::playback::Playback;
use crate::state::log::{OpenLog, record_of};
use log_reader::{Field, StateAt};
use raft::{Index, NodeId, NodeSet, Role, Term};
use sim::quorum::{VoterCount, VoterGroup, votes_needed};
use sim::{History, Property, RoleKind, Server, Time, Violation, World};

/// A cluster at a moment.
#[derive(Clone, Debug)]
pub struct ObservedCluster<'a> {
    /// The servers, ascending.
    pub servers: Vec<ObservedServer>,
    /// The number of votes for a majority, and the number of voters. In joint consensus, these are
    /// the fewest votes that make both majorities, and the voters of either configuration.
    pub majority: (usize, usize),
    /// The events up to the farthest moment that is known.
    pub history: &'a History,
    /// The last record up to the moment.
    pub record: u64,
    /// The time.
    pub now: Time,
    /// The properties that can be judged.
    pub checked_properties: &'a [Property],
    /// The parts that only an engine knows: messages, disks, clocks, settings.
    pub world: Option<&'a World>,
    log: Option<&'a OpenLog>,
}

/// A server, as far as every kind of run knows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ObservedServer {
    /// The server.
    pub id: NodeId,
    /// The role, or that it is down.
    pub role: RoleKind,
    /// `currentTerm`.
    pub term: Term,
    /// `votedFor`.
    pub voted_for: Option<NodeId>,
    /// A candidate's votes so far.
    pub votes: NodeSet,
    /// `commitIndex`.
    pub commit: Index,
    /// `lastApplied`.
    pub applied: Index,
    /// The index of the last entry in its log.
    pub last: Index,
}

impl ObservedCluster<'_> {
    /// The first time that a property was violated: the record, and how.
    #[must_use]
    pub fn first_violation(&self, property: Property) -> Option<(u64, &Violation)> {
        if let Some(log) = self.log {
            let mut violations = log.trace.violations().iter();
            let violation =
                violations.find(|violation| violation.violation.property == property)?;
            return Some((record_of(violation), &violation.violation));
        }
        let mut violations = self.world?.violations().iter();
        let (record, violation) = violations.find(|(_, it)| it.property == property)?;
        Some((*record, violation))
    }
}

impl Playback {
    /// The cluster at this moment.
    #[must_use]
    pub fn observed(&self) -> ObservedCluster<'_> {
        let world = self.timeline.world();
        let configuration = world.configuration().0;
        let voters = configuration.voters.union(configuration.outgoing);
        ObservedCluster {
            servers: world.servers().iter().map(observed_server).collect(),
            majority: (votes_needed(&configuration, NodeSet::EMPTY), voters.len()),
            history: self.timeline.branch().history(),
            record: self.timeline.record(),
            now: self.timeline.now(),
            checked_properties: Property::ALL,
            world: Some(world),
            log: None,
        }
    }
}

fn observed_server(server: &Server) -> ObservedServer {
    let node = server.node();
    ObservedServer {
        id: node.id(),
        role: if server.is_stopped() { RoleKind::Down } else { server.role() },
        term: node.current_term(),
        voted_for: node.voted_for(),
        votes: match node.role() {
            Role::PreCandidate(candidate) => candidate.tally.votes,
            Role::Candidate(candidate) => candidate.tally.votes,
            Role::Follower(_) | Role::Leader(_) => NodeSet::EMPTY,
        },
        commit: node.commit_index(),
        applied: node.last_applied(),
        last: node.log().last_index(),
    }
}

/// The servers of an imported log whose values no line states at this moment. [`ObservedServer`] has defaults for them, and
/// `Down` for an unknown role.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct UnknownValues {
    /// The servers without a role.
    pub role: NodeSet,
    /// The servers without a term.
    pub term: NodeSet,
    /// The servers without a commit index.
    pub commit: NodeSet,
    /// The servers without an applied index.
    pub applied: NodeSet,
}

impl UnknownValues {
    /// The gaps at the moment that is shown.
    pub(crate) fn of(log: &OpenLog) -> Self {
        let ids = || log.trace.servers().iter().map(|(id, _)| *id);
        let without =
            |field| ids().filter(|id| !log.trace.is_stated(*id, field, log.record)).collect();
        Self {
            role: ids().filter(|id| is_unknown(log, *id)).collect(),
            term: without(Field::Term),
            commit: without(Field::Commit),
            applied: without(Field::Applied),
        }
    }
}

/// True if a server has stated nothing about its state so far, or is gone after its last line.
fn is_unknown(log: &OpenLog, id: NodeId) -> bool {
    let trace = &log.trace;
    let has_ended = trace.states(id).last().is_some_and(|it| it.record <= log.record);
    let is_gone = has_ended && trace.unknown_since(id).is_some_and(|since| since <= log.now);
    let fields = [Field::Role, Field::Term, Field::Vote, Field::Commit, Field::Applied, Field::Log];
    is_gone || !fields.into_iter().any(|it| trace.is_stated(id, it, log.record))
}

pub(crate) fn of_log(log: &OpenLog) -> ObservedCluster<'_> {
    let servers = log.trace.servers();
    let moments: Vec<&StateAt> =
        servers.iter().filter_map(|(id, _)| log.trace.state(*id, log.record)).collect();
    let votes_for = |id: NodeId, term: Term| -> NodeSet {
        let votes = moments.iter().filter(|it| it.state.vote == Some(id) && it.state.term == term);
        votes.map(|moment| moment.server).collect()
    };
    let server = |&&StateAt { server: id, state, .. }: &&StateAt| {
        let asks = matches!(state.role, RoleKind::Candidate | RoleKind::PreCandidate);
        ObservedServer {
            id,
            role: if is_unknown(log, id) { RoleKind::Down } else { state.role },
            term: state.term,
            voted_for: state.vote,
            votes: if asks { votes_for(id, state.term) } else { NodeSet::EMPTY },
            commit: state.commit,
            applied: state.applied,
            last: state.last,
        }
    };
    ObservedCluster {
        servers: moments.iter().map(server).collect(),
        majority: (VoterCount::majority(servers.len(), VoterGroup::Servers).count, servers.len()),
        history: log.trace.history(),
        record: log.record,
        now: log.now,
        checked_properties: log.trace.checked_properties(),
        world: None,
        log: Some(log),
    }
}
