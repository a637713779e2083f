//! The cluster at a moment, as the stage shows it.

use super::columns::Order;
use super::flights::Flight;
use super::lane::{Lane, column};
use super::logs::{self, EntryView};
use crate::panel::{Motion, MovingMessage};
use crate::state::stage_size::StageSize;
use playback::Playback;
use raft::{Index, NodeId, Term};
use sim::quorum::votes_needed;
use sim::{Duration, Edge, MessageKind, RoleKind, Time, World};

/// The picture at a moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Stage {
    /// The size.
    pub size: StageSize,
    /// The servers, each in a column.
    pub servers: Vec<StageServer>,
    /// The messages in flight.
    pub flights: Vec<Flight>,
    /// The borders of a cut network, each by the number of columns left of it.
    pub cuts: Vec<usize>,
    /// The change of a role that was just made.
    pub last_transition: Option<Edge>,
    /// The number of votes that a leader needs.
    pub needed: usize,
    /// The number of voters.
    pub voters: usize,
    /// The index in the first row, if indexes are shown.
    pub first: Option<Index>,
}

/// A server.
#[derive(Clone, Debug, PartialEq)]
pub struct StageServer {
    /// The server.
    pub id: NodeId,
    /// The role.
    pub role: RoleKind,
    /// The height at which it stands.
    pub lane: Lane,
    /// The term.
    pub term: Term,
    /// The share of its election timeout that has passed.
    pub timeout_progress: Option<f32>,
    /// The number of votes of a candidate.
    pub votes: usize,
    /// The last entries, the oldest first.
    pub log: Vec<EntryView>,
    /// The row of its log from which the leader sends, if the text speaks of that.
    pub next_row: Option<usize>,
    /// The ring around it.
    pub ring: Option<RingKind>,
    /// The phrases below it.
    pub notes: Vec<String>,
}

/// The meaning of a ring around a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RingKind {
    /// A click on it answers the question.
    Clickable,
    /// The server is a right answer.
    Right,
    /// The server made the mistake.
    Faulty,
}

impl Stage {
    /// The cluster of a run at its moment, on the smallest stage.
    #[must_use]
    pub fn of(playback: &Playback) -> Self {
        Self::planned(playback, StageSize::small(0))
    }

    /// The same on a stage of at least this size.
    #[must_use]
    pub(crate) fn planned(playback: &Playback, plan: StageSize) -> Self {
        Self::ordered(playback, plan, Order::ByNumber)
    }

    pub(super) fn ordered(playback: &Playback, plan: StageSize, order: Order) -> Self {
        let world = playback.timeline().world();
        let plan = StageSize { columns: plan.columns.max(world.servers().len()), ..plan };
        let shown = playback.observed();
        let motion = Motion::of_run(world);
        let first = if plan.has_indexes { Some(logs::first_index(world, plan)) } else { None };
        let server = |observed: &playback::ObservedServer| {
            let node = world.server(observed.id).map(sim::Server::node);
            let timer = motion.timers.iter().find(|(id, _)| *id == observed.id);
            StageServer {
                id: observed.id,
                role: observed.role,
                lane: Lane::of(observed.role),
                term: observed.term,
                timeout_progress: if !matches!(observed.role, RoleKind::Leader | RoleKind::Learner)
                {
                    timer.map(|(_, over)| *over)
                } else {
                    None
                },
                votes: votes(observed),
                log: node.map(|node| logs::shown(world, node, plan, first)).unwrap_or_default(),
                next_row: None,
                ring: None,
                notes: Vec::new(),
            }
        };

        let (needed, voters) = hardest_election(world, &shown.servers).unwrap_or(shown.majority);
        let (ids, cuts) = order.arrange(world);
        let servers =
            ids.iter().filter_map(|id| shown.servers.iter().find(|observed| observed.id == *id));
        let mut stage = Self {
            size: plan,
            servers: servers.map(server).collect(),
            flights: Vec::new(),
            cuts,
            last_transition: taken(playback),
            needed,
            voters,
            first,
        };
        // A border with only crashed servers on one side divides nobody.
        let is_up = |it: &StageServer| it.lane != Lane::Down;
        let divides = |(left, right): (&[StageServer], &[StageServer])| {
            left.iter().any(is_up) && right.iter().any(is_up)
        };
        if world.groups().is_empty() {
            stage.cuts.retain(|cut| stage.servers.split_at_checked(*cut).is_some_and(divides));
        }
        // Answers to heartbeats say nothing, and neither do messages to a crashed server.
        let has_change = |id: NodeId| {
            stage.servers.iter().any(|it| it.id == id && it.log.iter().any(|entry| !entry.is_safe))
        };
        let described = motion
            .messages
            .iter()
            .filter(|it| it.kind != MessageKind::Acknowledgement || has_change(it.id.from))
            .filter(|it| stage.servers.iter().any(|to| to.id == it.id.to && is_up(to)));
        stage.flights = described.filter_map(|moving| stage.flight(moving)).collect();
        stage
    }

    /// A message on this stage; none if its sender or its receiver is not there.
    #[must_use]
    pub fn flight(&self, moving: &MovingMessage) -> Option<Flight> {
        let lane = |id: NodeId| self.servers.iter().find(|it| it.id == id).map(|it| it.lane);
        let lanes = [lane(moving.id.from)?, lane(moving.id.to)?];
        let ends = [moving.id.from, moving.id.to].map(|id| self.column_of(id));
        Some(Flight::of(moving, ends, lanes, self.size.columns, &self.cuts))
    }

    /// The column of a server, from 0. One that has not joined yet has that of its number.
    #[must_use]
    pub fn column_of(&self, id: NodeId) -> usize {
        let position = self.servers.iter().position(|server| server.id == id);
        position.unwrap_or(usize::from(id.number()) - 1)
    }

    /// True if a border lies between two servers.
    pub(super) fn divides(&self, one: NodeId, other: NodeId) -> bool {
        self.cuts.iter().any(|cut| (self.column_of(one) < *cut) != (self.column_of(other) < *cut))
    }

    /// The servers that believe that they lead.
    pub fn leaders(&self) -> impl Iterator<Item = &StageServer> {
        self.servers.iter().filter(|it| it.lane == Lane::Leader)
    }

    /// The leader, or of two the newer one.
    #[must_use]
    pub fn leader(&self) -> Option<&StageServer> {
        self.leaders().max_by_key(|it| it.term)
    }

    /// The middle of a column, in percent from the left.
    #[must_use]
    pub fn column(position: usize, of: usize) -> f32 {
        column(position, of)
    }
}

impl StageServer {
    /// The phrases below it, as one line; may be empty.
    #[must_use]
    pub fn note(&self) -> String {
        self.notes.join(" · ")
    }

    /// The number of its column, from 0, in the order of the servers' numbers.
    #[must_use]
    pub fn column(&self) -> usize {
        usize::from(self.id.number()) - 1
    }
}

/// The most votes that a candidate needs by its own configuration, and that one's number of voters.
fn hardest_election(world: &World, servers: &[playback::ObservedServer]) -> Option<(usize, usize)> {
    let candidates = servers.iter().filter(|server| Lane::of(server.role) == Lane::Candidate);
    let elections = candidates.filter_map(|server| {
        let configuration = world.server(server.id)?.node().configuration().0;
        let voters = configuration.voters.union(configuration.outgoing).union(server.votes);
        Some((votes_needed(configuration, server.votes), voters.len()))
    });
    elections.max()
}

/// The votes of a candidate. Its own is among them, also while that is on its way to the disk.
pub fn votes(server: &playback::ObservedServer) -> usize {
    let is_writing = server.role == RoleKind::Candidate && server.voted_for == Some(server.id);
    server.votes.len().max(usize::from(is_writing))
}

/// The change of a role within the last moment.
fn taken(playback: &Playback) -> Option<Edge> {
    const JUST_NOW: Duration = Duration::ms(60);
    let record = playback.record();
    let now = playback.now();
    let changes = playback.history().changes();
    let past = changes.iter().rev().skip_while(|it| record < it.record);
    let recent = past.take_while(|it| now.since(it.time) <= JUST_NOW && Time::ZERO < it.time);
    let mut edges = recent.filter_map(|it| it.edge);
    // The rivals of a winner step down right after it, and the win is the news.
    let last = edges.next()?;
    let has_won = last == Edge::CandidateStepsDown && edges.any(|it| it == Edge::WinsElection);
    Some(if has_won { Edge::WinsElection } else { last })
}
