//! The fate of each message of a run, and the request that each response answers.
//!
//! The history knows only whether a message left the network at its receiver, not whether that server
//! was running. So the run is replayed.

use raft::{Message, NodeId};
use sim::{EditTarget, Flight, MessageId, MessageKind, Run, Script, Time, World};
use std::collections::BTreeMap;

/// The number of requests on a link among which a delayed response looks for its own.
const MAX_RECENT_REQUESTS: usize = 256;

/// A message that was sent.
pub(super) struct Sent {
    pub(super) flight: Flight,
    /// The end of the message; none while it is in flight or waits for a frozen server.
    pub(super) ending: Option<Ending>,
    /// The position of the request that this message answers.
    pub(super) request: Option<usize>,
    /// True if its sender crashed while it was in flight.
    pub(super) has_sender_crashed: bool,
    /// True if it was edited. `flight` then has its new type and term.
    pub(super) is_edited: bool,
    is_answered: bool,
}

/// The delivery or the loss of a message.
#[derive(Clone, Copy)]
pub(super) struct Ending {
    pub(super) record: u64,
    pub(super) time: Time,
    /// True if its receiver handled it.
    pub(super) is_delivered: bool,
}

/// A kind of request, with its responses.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rpc {
    Vote,
    PreVote,
    /// AppendEntries and InstallSnapshot, whose last chunk is acknowledged like entries.
    Replication,
    ReadIndex,
    TimeoutNow,
}

enum Direction {
    Request(Rpc),
    Response(Rpc),
}

const fn direction(kind: MessageKind) -> Direction {
    match kind {
        MessageKind::VoteRequest => Direction::Request(Rpc::Vote),
        MessageKind::Vote | MessageKind::VoteDenial => Direction::Response(Rpc::Vote),
        MessageKind::PreVoteRequest => Direction::Request(Rpc::PreVote),
        MessageKind::PreVote | MessageKind::PreVoteDenial => Direction::Response(Rpc::PreVote),
        MessageKind::Entries | MessageKind::Heartbeat | MessageKind::Snapshot => {
            Direction::Request(Rpc::Replication)
        }
        MessageKind::Acknowledgement | MessageKind::Rejection | MessageKind::SnapshotProgress => {
            Direction::Response(Rpc::Replication)
        }
        MessageKind::ReadIndexRequest => Direction::Request(Rpc::ReadIndex),
        MessageKind::ReadIndex => Direction::Response(Rpc::ReadIndex),
        MessageKind::TimeoutNow => Direction::Request(Rpc::TimeoutNow),
    }
}

/// The messages that were sent before `until`, in that order, and the world at that time.
pub(super) fn replay(script: &Script, until: Time) -> (Vec<Sent>, World) {
    let mut run = Run::new(script);
    let mut traffic = Traffic::default();
    while run.step(script, until).is_some_and(|record| record.time < until) {
        traffic.observe(run.world());
    }
    (traffic.messages, run.world().clone())
}

fn is_edited(world: &World, id: MessageId) -> bool {
    world.edits_of(EditTarget::Message(id)).next().is_some()
}

/// The messages so far. The other fields hold positions in `messages`.
#[derive(Default)]
struct Traffic {
    messages: Vec<Sent>,
    in_flight: Vec<usize>,
    /// The delivered requests, by sender and receiver. Of consecutive heartbeats, the last is kept.
    requests: BTreeMap<(NodeId, NodeId, Rpc), Vec<usize>>,
}

impl Traffic {
    /// Takes in the last record of this world.
    fn observe(&mut self, world: &World) {
        let record = world.record();
        let remaining: BTreeMap<MessageId, &Message> =
            world.messages().map(|flight| (flight.id, &flight.message)).collect();
        for position in std::mem::take(&mut self.in_flight) {
            let message = &mut self.messages[position];
            let id = message.flight.id;
            message.has_sender_crashed |=
                world.server(id.from).is_none_or(|sender| sender.running().is_none());
            if let Some(current) = remaining.get(&id) {
                message.flight.kind = (&current.body).into();
                message.flight.term = current.term;
                message.is_edited = is_edited(world, id);
                self.in_flight.push(position);
                continue;
            }

            let is_delivered =
                record.consequences.message.is_some() && record.consequences.server == Some(id.to);
            message.ending =
                Some(Ending { record: record.number, time: record.time, is_delivered });
            if is_delivered {
                self.remember_request(position);
            }
        }

        for &flight in &record.consequences.sent {
            let request = self.request_of(&flight, record.number);
            if let Some(request) = request {
                self.messages[request].is_answered = true;
            }
            self.in_flight.push(self.messages.len());
            self.messages.push(Sent {
                flight,
                ending: None,
                request,
                has_sender_crashed: false,
                is_edited: is_edited(world, flight.id),
                is_answered: false,
            });
        }
    }

    fn remember_request(&mut self, position: usize) {
        let flight = self.messages[position].flight;
        let Direction::Request(rpc) = direction(flight.kind) else { return };

        let requests = self.requests.entry((flight.id.from, flight.id.to, rpc)).or_default();
        requests.pop_if(|last| self.messages[*last].flight.kind == MessageKind::Heartbeat);
        requests.push(position);
    }

    /// The request that a message answers, if it is a response that was sent in this record.
    fn request_of(&self, response: &Flight, record: u64) -> Option<usize> {
        let Direction::Response(rpc) = direction(response.kind) else { return None };
        let requests = self.requests.get(&(response.id.to, response.id.from, rpc))?;

        // A response that is not sent at once has waited for the disk, which a heartbeat seldom needs.
        let recent = requests.iter().copied().rev().take(MAX_RECENT_REQUESTS);
        recent.max_by_key(|&position| {
            let request = &self.messages[position];
            let has_just_arrived = request.ending.is_some_and(|ending| ending.record == record);
            let is_same_term = request.flight.term == response.term;
            let needs_disk = request.flight.kind != MessageKind::Heartbeat;
            (has_just_arrived, is_same_term, needs_disk, !request.is_answered, position)
        })
    }
}
