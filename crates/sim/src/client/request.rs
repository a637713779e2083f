//! Requests of clients, with their outcomes.

use crate::machine::command::{Command, Keys};
use crate::machine::response::Response;
use crate::machine::session::Serial;
use crate::machine::watch::WatchState;
use crate::time::Time;
use alloc::boxed::Box;
use alloc::collections::VecDeque;
use alloc::string::String;
use core::fmt;
use litemap::LiteMap;
use raft::{Change, Chunked, Index, LogPosition, NodeId, RequestId, StableHash};

/// A client, from C1 on. Requests that name no client come from C1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ClientId(u8);

impl ClientId {
    /// The client of requests that name none.
    pub const FIRST: Self = Self(1);
    /// The greatest number of a client.
    pub const MAX: u8 = 16;

    /// The client of this number, from 1 to [`ClientId::MAX`].
    #[must_use]
    pub const fn new(number: u8) -> Option<Self> {
        if number == 0 || Self::MAX < number { None } else { Some(Self(number)) }
    }

    /// The number.
    #[must_use]
    pub const fn number(self) -> u8 {
        self.0
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "C{}", self.0)
    }
}

/// The server that a client addresses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// Of the servers that are up and believe that they lead, the one of the latest term.
    Leader,
    /// A certain server.
    Server(NodeId),
}

/// The methods of serving a read without a log entry (thesis §6.4).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadMethod {
    /// The leader confirms that it still leads; a follower asks the leader how far it must be.
    ReadIndex,
    /// The leader trusts its clock while it has a lease; without one as by read index.
    Lease,
    /// The server answers at once from its own state, which may be stale.
    Local,
}

impl ReadMethod {
    /// All of them.
    pub const ALL: [Self; 3] = [Self::ReadIndex, Self::Lease, Self::Local];
    /// The names, in the same order.
    pub(crate) const IDS: &'static [&'static str] = &["read-index", "lease", "local"];

    /// The name in scenarios.
    #[must_use]
    pub const fn id(self) -> &'static str {
        Self::IDS[self as usize]
    }
}

/// The content of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ClientOperation {
    /// A client: that this goes through the log.
    Command(Command),
    /// A client: the value of this key, and not through the log.
    Read(String, ReadMethod),
    /// A request for notifications of every change of this key, or of [several](Keys).
    Watch(String),
    /// A client: a session, before the first request that needs one (thesis §6.3).
    Session,
    /// An operator's change of the configuration (thesis §4).
    Change(Change),
}

impl ClientOperation {
    /// The keys that a watch is about.
    pub(crate) fn watches(&self) -> Option<Keys<'_>> {
        match self {
            Self::Watch(key) => Some(Keys::of(key)),
            Self::Command(_) | Self::Read(..) | Self::Session | Self::Change(_) => None,
        }
    }
}

/// The end of a request, as its client sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The command was committed and applied.
    Acknowledged {
        /// The index of its entry.
        index: Index,
        /// The store's response.
        response: Response,
    },
    /// The read was answered.
    Read {
        /// The index whose effect the read certainly saw.
        as_of: Index,
        /// The store's response.
        response: Response,
        /// True if a later entry was acknowledged before the read was sent.
        is_stale: bool,
    },
    /// The request was refused, and certainly had no effect.
    Failed {
        /// The leader, as far as the server knew.
        leader: Option<NodeId>,
    },
    /// The leader would not, as a rule says, and it certainly had no effect.
    Refused,
    /// The server crashed or lost its leadership: the request may have an effect, or none.
    Unknown,
    /// The watch ended: its server stopped, or its client cancelled it.
    Closed(Box<WatchState>),
}

impl StableHash for Outcome {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        match self {
            Self::Acknowledged { index, response } => {
                (0_u8, *index).words(sink);
                response.words(sink);
            }
            Self::Failed { leader } => (1_u8, *leader).words(sink),
            Self::Unknown => 2_u8.words(sink),
            Self::Refused => 3_u8.words(sink),
            Self::Closed(watched) => {
                5_u8.words(sink);
                watched.words(sink);
            }
            Self::Read { as_of, response, is_stale } => {
                (4_u8, *as_of).words(sink);
                is_stale.words(sink);
                response.words(sink);
            }
        }
    }
}

/// The state of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RequestStatus {
    /// The client waits.
    Pending,
    /// A watch that receives changes.
    Watching(Box<WatchState>),
    /// The request ended.
    Completed {
        /// The time.
        at: Time,
        /// The outcome.
        outcome: Outcome,
    },
}

/// One request, from the client's side.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientRequest {
    /// The number, in the order of requests.
    pub id: RequestId,
    /// The client.
    pub client: ClientId,
    /// The request that this one repeats, if its client asks again.
    pub retry_of: Option<RequestId>,
    /// The request's number in its session, once that is open.
    pub serial: Option<Serial>,
    /// The position in the log at which a leader appended it.
    pub entry: Option<LogPosition>,
    /// The time at which it was sent.
    pub sent_at: Time,
    /// The numbers of the records in which it was sent and ended; 0 if it did not end. They also say
    /// what came first within a microsecond.
    pub records: (u64, u64),
    /// The server that the client meant to ask.
    pub target: Target,
    /// The server that it reached.
    pub server: NodeId,
    /// The operation that the client requests.
    pub operation: ClientOperation,
    /// The highest index that was acknowledged to any client when the request was sent.
    pub acknowledged_index: Index,
    /// The status: pending, watching, or settled with an outcome.
    pub status: RequestStatus,
}

/// All requests. Those that ended are shared between copies of the world.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Requests {
    count: u64,
    /// By identifier. The oldest usually ends first, which a deque does without moving the others.
    open: VecDeque<ClientRequest>,
    completed: Chunked<ClientRequest>,
    /// The number of acknowledged commands.
    acknowledged: u64,
    /// The number of active watches.
    pub(crate) watching: u64,
    /// Of those that were asked again, the last time.
    latest_retries: LiteMap<RequestId, RequestId>,
}

impl Requests {
    pub(crate) fn add(&mut self, made: impl FnOnce(RequestId) -> ClientRequest) -> RequestId {
        self.count += 1;
        let id = RequestId(self.count);
        self.open.push_back(made(id));
        id
    }

    /// The key that this read, if it is open, asks for.
    pub(crate) fn key(&self, id: RequestId) -> Option<&str> {
        match &self.get_pending(id)?.operation {
            ClientOperation::Read(key, _) => Some(key),
            ClientOperation::Command(_)
            | ClientOperation::Watch(_)
            | ClientOperation::Change(_)
            | ClientOperation::Session => None,
        }
    }

    /// The highest index that was acknowledged to any client when this open request was sent.
    pub(crate) fn last_acknowledged(&self, id: RequestId) -> Index {
        self.get_pending(id).map_or(Index::ZERO, |request| request.acknowledged_index)
    }

    /// The request with this identifier, if it is open.
    pub(crate) fn get_pending(&self, id: RequestId) -> Option<&ClientRequest> {
        self.open.get(self.position_of(id)?)
    }

    pub(crate) fn get_pending_mut(&mut self, id: RequestId) -> Option<&mut ClientRequest> {
        let position = self.position_of(id)?;
        self.open.get_mut(position)
    }

    fn position_of(&self, id: RequestId) -> Option<usize> {
        self.open.binary_search_by_key(&id, |request| request.id).ok()
    }

    /// The request with this identifier, open or not. Ended ones are in the order of their ends,
    /// and are searched from the last one on, because callers ask for recent ones.
    pub(crate) fn find(&self, id: RequestId) -> Option<&ClientRequest> {
        if id.0 == 0 || self.count < id.0 {
            return None;
        }
        let mut completed =
            (0..self.completed.len()).rev().filter_map(|position| self.completed.get(position));
        self.get_pending(id).or_else(|| completed.find(|request| request.id == id))
    }

    /// `id` is the same asked once more as `first`.
    pub(crate) fn record_retry(&mut self, first: RequestId, id: RequestId) {
        self.latest_retries.insert(first, id);
    }

    /// The request that asks for the same and was made last.
    pub(crate) fn last_of(&self, request: &ClientRequest) -> RequestId {
        let first = request.retry_of.unwrap_or(request.id);
        self.latest_retries.get(&first).copied().unwrap_or(first)
    }

    /// The request as it ended, if it was still open.
    pub(crate) fn complete(
        &mut self,
        id: RequestId,
        (at, record): (Time, u64),
        outcome: Outcome,
    ) -> Option<&ClientRequest> {
        let position = self.position_of(id)?;
        let mut request = self.open.remove(position)?;
        self.watching -= u64::from(matches!(request.status, RequestStatus::Watching(_)));
        if let (ClientOperation::Command(_), Outcome::Acknowledged { .. }) =
            (&request.operation, &outcome)
        {
            self.acknowledged += 1;
        }
        request.status = RequestStatus::Completed { at, outcome };
        request.records.1 = record;
        self.completed.push(request);
        debug_assert_eq!(self.count, (self.open.len() + self.completed.len()) as u64);
        self.completed.get(self.completed.len() - 1)
    }

    pub(crate) fn watches(&self) -> impl Iterator<Item = &ClientRequest> {
        self.open.iter().filter(|request| matches!(request.status, RequestStatus::Watching(_)))
    }

    pub(crate) fn watched_mut(&mut self) -> impl Iterator<Item = &mut ClientRequest> {
        self.open.iter_mut().filter(|request| matches!(request.status, RequestStatus::Watching(_)))
    }

    pub(crate) fn pending_at(&self, server: NodeId) -> impl Iterator<Item = (ClientId, RequestId)> {
        self.open.iter().filter(move |open| open.server == server).map(|it| (it.client, it.id))
    }

    pub(crate) fn pending(&self) -> impl Iterator<Item = &ClientRequest> {
        self.open.iter()
    }

    pub(crate) fn open_count(&self) -> usize {
        self.open.len()
    }

    /// The number of requests that ended before `time`.
    pub(crate) fn completed_before(&self, time: Time) -> usize {
        let completed = |request: &ClientRequest| matches!(request.status, RequestStatus::Completed { at, .. } if at < time);
        self.completed.partition_point(completed)
    }

    /// The number of acknowledged commands.
    pub(crate) const fn acknowledged(&self) -> u64 {
        self.acknowledged
    }

    pub(crate) fn completed(&self) -> &Chunked<ClientRequest> {
        &self.completed
    }
}
