//! The stage: cluster, roles and logs as one picture. The roles are the room in which the servers stand;
//! each keeps its column, and its log stands below.
//!
//! All places are shares of the picture, so that it fits every size without being measured.

use crate::frame::Motion;
use crate::saved::is_safe;
use playback::Playback;
use raft::{Entry, Index, Node, NodeId, Payload, Term};
use sim::{Asked, Command, Edge, MessageId, MessageKind, Span, Standing, Time, World};

/// The picture at a moment.
#[derive(Clone, Debug, PartialEq)]
pub struct Stage {
    /// The servers, each in a column.
    pub servers: Vec<Actor>,
    /// The messages on their way.
    pub flights: Vec<Flight>,
    /// The number of columns left of a cut network.
    pub cut: Option<usize>,
    /// The change of a role that was just made.
    pub taken: Option<Edge>,
    /// The number of votes that a leader needs.
    pub needed: usize,
}

/// A server.
#[derive(Clone, Debug, PartialEq)]
pub struct Actor {
    /// The server.
    pub id: NodeId,
    /// The role, by which it stands higher or lower.
    pub lane: Lane,
    /// The term.
    pub term: Term,
    /// The share of its election timeout that has passed.
    pub waited: Option<f32>,
    /// The number of votes of a candidate.
    pub votes: usize,
    /// The last entries that clients wrote, the oldest first.
    pub log: Vec<Saved>,
}

/// The height at which a server stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lane {
    /// On top.
    Leader,
    /// In the middle.
    Candidate,
    /// Below.
    Follower,
    /// Fallen out of the diagram, onto its log.
    Down,
}

/// An entry that a client wrote.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Saved {
    /// `x = 1`.
    pub text: String,
    /// The term.
    pub term: Term,
    /// True if it is committed, whoever knows that.
    pub is_safe: bool,
}

/// A message on its way.
#[derive(Clone, Debug, PartialEq)]
pub struct Flight {
    /// The message.
    pub id: MessageId,
    /// The kind.
    pub kind: MessageKind,
    /// The sender's term.
    pub term: Term,
    /// The places of sender and receiver, in percent from the left and from the top.
    pub ends: [(f32, f32); 2],
    /// The share of its way that it has travelled.
    pub way: f32,
    /// True if it ends halfway.
    pub is_doomed: bool,
}

/// The number of entries that are shown of each log.
pub const ROWS: usize = 3;

impl Lane {
    /// The middle of the lane, in percent from the top.
    #[must_use]
    pub const fn height(self) -> f32 {
        match self {
            Self::Leader => 12.0,
            Self::Candidate => 39.25,
            Self::Follower => 65.0,
            Self::Down => 77.5,
        }
    }

    const fn of(standing: Standing) -> Self {
        match standing {
            Standing::Leader => Self::Leader,
            Standing::Candidate | Standing::PreCandidate => Self::Candidate,
            Standing::Follower | Standing::Learner => Self::Follower,
            Standing::Down => Self::Down,
        }
    }
}

impl Stage {
    /// The cluster of a run at its moment.
    #[must_use]
    pub fn of(play: &Playback) -> Self {
        let world = play.timeline().world();
        let (shown, motion) = (play.shown(), Motion::of_run(world));
        let actor = |seen: &playback::Seen| {
            let node = world.server(seen.id).map(sim::Server::node);
            let timer = motion.timers.iter().find(|(id, _)| *id == seen.id);
            Actor {
                id: seen.id,
                lane: Lane::of(seen.standing),
                term: seen.term,
                waited: timer.map(|(_, over)| *over),
                votes: seen.votes.len(),
                log: node.map(|node| written(world, node)).unwrap_or_default(),
            }
        };
        let servers: Vec<Actor> = shown.servers.iter().map(actor).collect();
        let flights = flights(&servers, &motion);
        let cut = cut(world);
        let taken = taken(play);
        Self { servers, flights, cut, taken, needed: shown.majority.0 }
    }

    /// The leader, or of two the newer one.
    #[must_use]
    pub fn leader(&self) -> Option<&Actor> {
        let leaders = self.servers.iter().filter(|it| it.lane == Lane::Leader);
        leaders.max_by_key(|it| it.term)
    }

    /// The middle of a column, in percent from the left.
    #[must_use]
    pub fn column(place: usize, of: usize) -> f32 {
        (place as f32 + 0.5) * 100.0 / of.max(1) as f32
    }
}

/// The entries that clients wrote, as far as they are shown.
fn written(world: &World, node: &Node) -> Vec<Saved> {
    let entries = node.log().iter_from(Index(1));
    let all = entries.filter_map(|(index, entry)| {
        let text = text(entry)?;
        Some(Saved { text, term: entry.term, is_safe: is_safe(world, index, entry.term) })
    });
    let mut all: Vec<Saved> = all.collect();
    all.drain(..all.len().saturating_sub(ROWS));
    all
}

/// `x = 1`; none for what no client wrote.
fn text(entry: &Entry) -> Option<String> {
    let Payload::Command(bytes) = &entry.payload else { return None };
    match Asked::decode(bytes)? {
        Asked::Command(Command::Put { key, value }) => Some(format!("{key} = {value}")),
        Asked::Command(other) => Some(other.to_string()),
        Asked::InSession(..) | Asked::Session(_) => None,
    }
}

/// The last value that was saved under a key.
#[must_use]
pub fn saved(play: &Playback, key: &str) -> Option<String> {
    let world = play.timeline().world();
    let last = |server: &sim::Server| {
        let entries = server.node().log().iter_from(Index(1));
        let mut found = None;
        for (index, entry) in entries {
            if let Some(value) = value(entry, key).filter(|_| is_safe(world, index, entry.term)) {
                found = Some((index, value));
            }
        }
        found
    };
    let newest = world.servers().iter().filter_map(last).max_by_key(|(index, _)| *index);
    newest.map(|(_, value)| value)
}

/// True if this server has a value under a key in its log, saved or not.
#[must_use]
pub fn has(node: &Node, key: &str, wanted: &str) -> bool {
    let mut entries = node.log().iter_from(Index(1));
    entries.any(|(_, entry)| value(entry, key).as_deref() == Some(wanted))
}

fn value(entry: &Entry, of: &str) -> Option<String> {
    let Payload::Command(bytes) = &entry.payload else { return None };
    match Asked::decode(bytes)? {
        Asked::Command(Command::Put { key, value }) if key == of => Some(value),
        Asked::Command(_) | Asked::InSession(..) | Asked::Session(_) => None,
    }
}

fn flights(servers: &[Actor], motion: &Motion) -> Vec<Flight> {
    let is_open = servers.iter().any(|it| it.log.iter().any(|entry| !entry.is_safe));
    let place = |id: NodeId| servers.iter().position(|it| it.id == id);
    let shown = motion.messages.iter().filter(|it| {
        // Answers to heartbeats say nothing.
        it.kind != MessageKind::Acknowledgement || is_open
    });
    let flight = |moving: &crate::frame::Moving| {
        let (from, to) = (place(moving.id.from)?, place(moving.id.to)?);
        // A message keeps the way on which it was sent, also when its sender falls.
        let of_leader = [MessageKind::Heartbeat, MessageKind::Entries, MessageKind::Snapshot];
        let begins = if of_leader.contains(&moving.kind) {
            Lane::Leader
        } else if moving.kind == MessageKind::VoteRequest {
            Lane::Candidate
        } else {
            servers.get(from)?.lane
        };
        let ends = servers.get(to)?.lane;
        let x = |place: usize| Stage::column(place, servers.len());
        Some(Flight {
            id: moving.id,
            kind: moving.kind,
            term: moving.term,
            ends: [(x(from), begins.height()), (x(to), ends.height())],
            way: moving.way,
            is_doomed: moving.is_doomed,
        })
    };
    shown.filter_map(flight).collect()
}

/// The number of columns left of the cut, if the groups are neighbours.
fn cut(world: &World) -> Option<usize> {
    let [left, right] = world.groups() else { return None };
    let (left, right) =
        if left.iter().min() < right.iter().min() { (left, right) } else { (right, left) };
    (left.iter().max() < right.iter().min()).then_some(left.len())
}

/// The change of a role within the last moment.
fn taken(play: &Playback) -> Option<Edge> {
    const JUST_NOW: Span = Span::ms(60);
    let (record, now) = (play.record(), play.now());
    let changes = play.history().changes();
    let last = changes.iter().rfind(|change| change.record <= record)?;
    last.edge.filter(|_| now.since(last.time) <= JUST_NOW && Time::ZERO < last.time)
}
