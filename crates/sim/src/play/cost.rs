//! The cost of one request from its start to its answer, counted in the records of the run.
//!
//! What it shared with others is counted in full: the cost is what would be seen on the way and at the
//! disks, and how many went together is said beside it.

use crate::client::request::{ClientOperation, ClientRequest, RequestStatus};
use crate::network::message::InFlight;
use crate::play::timeline::Timeline;
use crate::play::world::World;
use crate::records::record::Record;
use crate::server::state::Server;
use raft::{AppendResult, Body, Fired, LogPosition, NodeId, NodeSet, RequestId, Round};

/// The cost of one request until it ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RequestCost {
    /// The messages that carried it or acknowledged it; of a read those that confirmed it.
    pub messages: u32,
    /// The size of these messages.
    pub bytes: u64,
    /// The writes of disks that made it durable.
    pub disk_writes: u32,
    /// The largest number of entries in one message with the request's own, including it.
    pub batch_size: u64,
}

/// The mark by which a request is recognized in messages.
enum RequestTrail {
    /// The entry of the request, with the servers that have it on disk and those that acknowledged
    /// it.
    Entry { at: LogPosition, holders: NodeSet, acknowledged: NodeSet },
    /// The request itself, until a leader confirms it in a round.
    Read { id: RequestId, leader: Option<NodeId>, round: Option<Round> },
}

impl RequestTrail {
    /// The mark of a request; none if it was refused or changed no log.
    fn of(request: &ClientRequest) -> Option<Self> {
        let has = NodeSet::EMPTY;
        let acknowledged = NodeSet::EMPTY;
        match (&request.operation, request.entry) {
            (ClientOperation::Command(_) | ClientOperation::Session, Some(at)) => {
                Some(Self::Entry { at, holders: has, acknowledged })
            }
            (ClientOperation::Read(..), _) => {
                Some(Self::Read { id: request.id, leader: None, round: None })
            }
            (
                ClientOperation::Command(_)
                | ClientOperation::Session
                | ClientOperation::Watch(_)
                | ClientOperation::Change(_),
                _,
            ) => None,
        }
    }

    /// Follows a read to the leader that confirms it.
    fn follow(&mut self, record: &Record) {
        let Self::Read { id, leader: asked, round } = self else { return };
        let consequences = &record.consequences;
        let comes = consequences.request == Some(*id)
            || consequences.message.as_ref().is_some_and(|message| {
                matches!(message.body, Body::ReadIndexRequest { id: other } if other == *id)
            });
        if comes {
            *asked = consequences.server;
        }
        if asked.is_some() && *asked == consequences.server && round.is_none() {
            *round = consequences.rules.iter().find_map(|fired| {
                let Fired::ConfirmsLeadership { round, .. } = fired else { return None };
                Some(*round)
            });
        }
    }

    /// The number of entries in a message that carries the request; none if it does not.
    fn entry_count(&mut self, flight: &InFlight) -> Option<u64> {
        match (self, &flight.message.body) {
            (Self::Entry { at, .. }, Body::AppendEntriesRequest { previous, entries, .. }) => {
                let last = previous.index.0 + entries.len() as u64;
                let position = at.index.0.checked_sub(previous.index.0 + 1)?;
                let entry = entries.as_slice().get(position as usize)?;
                (at.index.0 <= last && entry.term == at.term).then_some(entries.len() as u64)
            }
            (
                Self::Entry { at, acknowledged, .. },
                Body::AppendEntriesResponse {
                    result: AppendResult::Success { match_index }, ..
                },
            ) => {
                let is_first = at.index <= *match_index && !acknowledged.contains(flight.id.from);
                if is_first {
                    acknowledged.insert(flight.id.from);
                }
                is_first.then_some(0)
            }
            (
                Self::Read { id, .. },
                Body::ReadIndexRequest { id: other } | Body::ReadIndexResponse { id: other, .. },
            ) => (id == other).then_some(0),
            (
                Self::Read { round: Some(round), leader: asked, .. },
                Body::AppendEntriesRequest { round: other, .. }
                | Body::AppendEntriesResponse { round: other, .. },
            ) => {
                let leader =
                    [flight.id.from, flight.id.to].into_iter().any(|id| Some(id) == *asked);
                (leader && round == other).then_some(0)
            }
            _ => None,
        }
    }

    /// The number of disks that have the entry since the last call.
    fn written(&mut self, world: &World) -> u32 {
        let Self::Entry { at, holders: has, .. } = self else { return 0 };
        let durable = |server: &&Server| {
            let log = &server.disk().durable().log;
            at.index <= log.compacted().index || log.contains(at.index, at.term)
        };
        let all: NodeSet =
            world.servers().iter().filter(durable).map(|it| it.node().id()).collect();
        let new = all.without(*has);
        *has = all;
        new.len() as u32
    }
}

impl Timeline {
    /// The maximum number of records that are replayed to count a cost.
    pub(crate) const MAX_COUNTED: usize = 20_000;

    /// The cost of an ended request. None if it left no trail, or took more than
    /// [`Timeline::MAX_COUNTED`] records.
    #[must_use]
    pub fn request_cost(&self, request: &ClientRequest) -> Option<RequestCost> {
        let RequestStatus::Completed { at, .. } = request.status else { return None };
        let mut trail = RequestTrail::of(request)?;
        let mut run = self.run_at_keyframe_before(request.sent_at);
        let mut spent = RequestCost::default();
        let mut left = Self::MAX_COUNTED;
        loop {
            let record = run.step(self.branch().script(), at)?.clone();
            if record.time < request.sent_at {
                continue;
            }
            left = left.checked_sub(1)?;
            trail.follow(&record);
            for flight in record.consequences.sent.iter().filter(|it| it.id.as_copy().is_none()) {
                let message = run.world().message(flight.id);
                if let Some(entries) = message.and_then(|message| trail.entry_count(message)) {
                    spent.messages += 1;
                    spent.bytes += u64::from(flight.bytes);
                    spent.batch_size = spent.batch_size.max(entries);
                }
            }
            spent.disk_writes += trail.written(run.world());
            if record.consequences.completed.iter().any(|(id, _)| *id == request.id) {
                return Some(spent);
            }
        }
    }
}
