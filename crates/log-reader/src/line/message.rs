//! Messages between servers, as lines report them.

use crate::line::names::{NameId, Names, Roster};
use crate::text::field::is_spelling_of;
use crate::text::scan::Value;
use crate::text::stamp::{Timestamp, Unit};
use alloc::collections::VecDeque;
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::{NodeId, Term};
use sim::{Duration, Flight, MessageId, MessageKind, Time};

/// A message that a line reports.
#[derive(Clone, Debug)]
pub(crate) struct Message {
    /// The index of the report that has its time.
    pub(crate) report: u32,
    from: NameId,
    to: NameId,
    kind: MessageKind,
    /// The sender's term, if the message or its line says it.
    term: Option<Term>,
    delivery: Delivery,
}

/// The message's delivery, as the line reports it.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Delivery {
    /// Sent; another line may report the arrival.
    Sent,
    /// Sent, and arrived or lost at this time.
    Ends { at: Timestamp, arrives: bool },
    /// Arrived.
    Received,
}

/// The names of each kind, without capitals, `-` and `_`. A response has another name if it refuses.
const KINDS: &[(&str, MessageKind, MessageKind)] = &[
    ("requestvoteresponse", MessageKind::Vote, MessageKind::VoteDenial),
    ("requestvotereply", MessageKind::Vote, MessageKind::VoteDenial),
    ("msgvoteresp", MessageKind::Vote, MessageKind::VoteDenial),
    ("requestvoterequest", MessageKind::VoteRequest, MessageKind::VoteRequest),
    ("requestvote", MessageKind::VoteRequest, MessageKind::VoteRequest),
    ("msgvote", MessageKind::VoteRequest, MessageKind::VoteRequest),
    ("appendentriesresponse", MessageKind::Acknowledgement, MessageKind::Rejection),
    ("appendentriesreply", MessageKind::Acknowledgement, MessageKind::Rejection),
    ("msgappresp", MessageKind::Acknowledgement, MessageKind::Rejection),
    ("msgheartbeatresp", MessageKind::Acknowledgement, MessageKind::Rejection),
    ("appendentriesrequest", MessageKind::Entries, MessageKind::Entries),
    ("appendentries", MessageKind::Entries, MessageKind::Entries),
    ("msgapp", MessageKind::Entries, MessageKind::Entries),
    ("msgheartbeat", MessageKind::Heartbeat, MessageKind::Heartbeat),
    ("msgprevoteresp", MessageKind::PreVote, MessageKind::PreVoteDenial),
    ("msgprevote", MessageKind::PreVoteRequest, MessageKind::PreVoteRequest),
    ("installsnapshot", MessageKind::Snapshot, MessageKind::Snapshot),
    ("msgsnap", MessageKind::Snapshot, MessageKind::Snapshot),
    ("msgtimeoutnow", MessageKind::TimeoutNow, MessageKind::TimeoutNow),
];

/// The kind of a message, by our name for it or by another program's.
fn kind_named(name: &str, refuses: bool) -> Option<MessageKind> {
    if let Some(kind) = MessageKind::ALL.into_iter().find(|kind| kind.id() == name) {
        return Some(kind);
    }

    let (_, granted, refused) = KINDS.iter().find(|(known, ..)| is_spelling_of(name, known))?;
    Some(if refuses { *refused } else { *granted })
}

impl Message {
    /// Reads `{"to":2,"kind":"entries","term":1}`, as a line about `server` has it.
    pub(crate) fn read(
        value: Value<'_>,
        server: NameId,
        report: u32,
        server_term: Option<Term>,
        is_sent: bool,
        names: &mut Names,
    ) -> Option<Self> {
        let mut other = None;
        let mut refuses = false;
        let mut arrives = true;
        let mut name = None;
        let mut term = None;
        let mut ends = None;

        for (key, value) in value.members()? {
            let is = |known: &str| key.eq_ignore_ascii_case(known);
            if is(if is_sent { "to" } else { "from" }) {
                other = Some(value.text());
            } else if is("id") {
                // `S1->S2 #3`, as our own traces name a message.
                let (from, to) = value.text().split_once("->").unwrap_or_default();
                let to = to.split(' ').next().unwrap_or_default();
                let far_end = if is_sent { to } else { from };
                if other.is_none() && !far_end.is_empty() {
                    other = Some(far_end);
                }
            } else if is("kind") || is("type") {
                name = Some(value.text());
            } else if is("term") {
                term = value.number().map(Term);
            } else if is("reject") {
                refuses = value.is_true();
            } else if is("success") || is("granted") || is("voteGranted") {
                refuses = !value.is_true();
            } else if is("arrives") {
                arrives = value.is_true();
            } else if is("endsAt") {
                let end = Timestamp::read(value.text());
                ends = end.map(|end| end.counted_in(Some(Unit::Milliseconds)));
            }
        }

        let other = names.intern(other.filter(|name| !Names::is_nobody(name))?);
        let (from, to) = if is_sent { (server, other) } else { (other, server) };
        let delivery = match ends {
            _ if !is_sent => Delivery::Received,
            Some(at) => Delivery::Ends { at, arrives },
            None => Delivery::Sent,
        };
        Some(Self {
            report,
            from,
            to,
            kind: kind_named(name?, refuses)?,
            term: term.or(server_term),
            delivery,
        })
    }

    /// The servers at both ends.
    pub(crate) fn ends(&self) -> [NameId; 2] {
        [self.from, self.to]
    }
}

/// The messages whose sending and end are both known, in the order of sending. `messages` are in the order
/// of time.
pub(crate) fn flights(
    messages: &[(Time, &Message)],
    roster: &Roster,
    convert: impl Fn(Timestamp) -> Option<Time>,
) -> Vec<Flight> {
    let mut flights: Vec<Flight> = Vec::new();
    let mut counts: LiteMap<(NodeId, NodeId), u32> = LiteMap::new();
    // The positions of the messages in flight, by link and kind.
    let mut waiting: LiteMap<(NodeId, NodeId, MessageKind), VecDeque<usize>> = LiteMap::new();

    for &(now, message) in messages {
        let ends = roster.id(message.from).zip(roster.id(message.to));
        let Some((from, to)) = ends else { continue };
        if message.delivery == Delivery::Received {
            let queue = waiting.get_mut(&(from, to, message.kind));
            if let Some(oldest) = queue.and_then(VecDeque::pop_front) {
                flights[oldest].ended_at = now;
                flights[oldest].arrives_at = now;
                flights[oldest].arrived = true;
            }
            continue;
        }

        let number = counts.entry((from, to)).or_default();
        *number += 1;
        let (ended_at, arrived) = match message.delivery {
            Delivery::Ends { at, arrives } => (convert(at).unwrap_or(now).max(now), arrives),
            Delivery::Sent | Delivery::Received => {
                waiting.entry((from, to, message.kind)).or_default().push_back(flights.len());
                (Time::NEVER, false)
            }
        };

        // A lost message is taken to vanish halfway, so it would have needed the same time again to arrive.
        let remaining = if arrived { 0 } else { ended_at.since(now).0.min(u64::MAX / 4) };
        flights.push(Flight {
            id: MessageId { from, to, number: *number },
            record: 0,
            term: message.term.unwrap_or_default(),
            kind: message.kind,
            sent_at: now,
            arrives_at: ended_at + Duration(remaining),
            ended_at,
            arrived,
            bytes: 0,
        });
    }

    // A message that no later line mentions has no known end.
    flights.retain(|flight| flight.ended_at != Time::NEVER);
    flights
}
