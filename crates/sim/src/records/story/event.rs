//! The events of a story.

use super::defeat::ElectionLoss;
use crate::action::Action;
use crate::check::violation::Violation;
use crate::client::request::{ClientOperation, Outcome};
use crate::cluster::edit::PastEdit;
use crate::cluster::refusal::Refusal;
use crate::machine::command::Command;
use crate::machine::state::EntryContent;
use crate::records::mark::Mark;
use crate::records::record::Record;
use crate::time::{Duration, Time};
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::{Configuration, Fired, Index, NodeId, NodeSet, Payload, RequestId, Term};

/// Something that happened. A record has any number of events, and most have none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event {
    /// The record.
    pub record: u64,
    /// The time.
    pub time: Time,
    /// The content.
    pub kind: EventKind,
}

/// The content of an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EventKind {
    /// An action, or a random fault.
    Action(Arc<Performed>),
    /// An action of the script that was impossible.
    Refused(Arc<Action>, Refusal),
    /// A step of a server in a term. That is 0 if an imported log does not state it.
    Server(NodeId, Term, Step),
    /// A violation, with the entries at its index that it is about.
    Violation(Violation, Vec<Entry>),
}

/// An action that was performed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Performed {
    /// The action.
    pub action: Action,
    /// True for a random fault.
    pub is_random: bool,
    /// True if other events tell it: a request, a snapshot, or a delivery or timeout in manual mode.
    pub is_implied: bool,
    /// Its record, unless it is implied or comes from an imported log.
    pub record: Option<Arc<Record>>,
    /// The edit with its old value, if the action is one.
    pub edit: Option<PastEdit>,
    /// True if links had settings of their own before it, and have none after it.
    pub resets_links: bool,
}

/// A step of a server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Became a candidate.
    Campaigned,
    /// Voted for this other server.
    Voted(NodeId),
    /// Denied this candidate its vote, by this rule. The event has the candidate's term, and its
    /// configuration unless faults kept it from a majority anyway.
    Denied(NodeId, Fired, Option<Configuration>),
    /// Became the leader.
    Won(Votes),
    /// Stopped being a candidate of the event's term, without winning.
    LostElection(ElectionLoss),
    /// Timed out as a pre-candidate.
    LostPreVote,
    /// Stopped leading. If a message told it of the event's term, this is its sender.
    SteppedDown(Option<Sender>),
    /// Received a request.
    Received(Arc<Request>),
    /// Ended a request.
    Answered(Arc<Request>, Arc<Outcome>),
    /// Appended a new entry as the leader, for this request.
    Appended(Entry, Option<RequestId>),
    /// Raised its commit index as the leader.
    AdvancedCommit,
    /// Was the first leader to commit an entry. These servers had it on disk, if that is known.
    Committed(Entry, NodeSet),
    /// Did not apply the entry that it has just committed: its session had done that before, or has expired.
    Skipped(Entry),
    /// Applied a write for which another attempt had been applied already.
    AppliedAgain(Entry),
    /// Replaced or deleted an entry.
    Overwrote(Entry, Overwrite),
    /// Lost the last copy of an entry, other than by an overwrite.
    LostEntry(Entry, Loss),
    /// Regains a lost entry: from a delayed message, an overwrite that a crash undid, or a disk that a forced
    /// recovery left behind.
    Regained(Entry),
    /// Was recovered by force without this committed entry, which these running servers still had.
    LostInRecovery(Entry, NodeSet),
    /// Was recovered by force with this entry, which no leader had committed.
    CommittedByRecovery(Entry),
    /// Saved a snapshot up to this index.
    SavedSnapshot(Index),
    /// Installed the leader's snapshot up to this index.
    InstalledSnapshot(Index),
    /// Decided by a rule that changes the course of a run, and that no other step shows.
    Decided(Fired, Arc<Record>),
    /// Heard from this follower again, but sends it no entries for so long.
    BackedOff(NodeId, Duration),
    /// Blocked on a long sync.
    Blocked,
    /// Stopped, because its program threw an exception in this record.
    Stopped(Arc<Record>),
}

/// The sender of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sender {
    /// The server.
    pub id: NodeId,
    /// True if the message was edited, so that the server may have said something else.
    pub is_edited: bool,
}

/// The way in which a server lost an entry without another taking its place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Loss {
    /// The server crashed before the entry was on its disk.
    Crash,
    /// Its disk was wiped.
    Wipe,
    /// An edit shortened its log.
    Edit,
    /// A forced recovery dropped the entry, which the server did not know to be committed.
    Recovery,
}

/// A request of a client or an operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// The number.
    pub id: RequestId,
    /// The content.
    pub operation: ClientOperation,
    /// The first attempt, if this is a retry.
    pub retry_of: Option<RequestId>,
}

/// A log entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The index.
    pub index: Index,
    /// The term in which it was first appended. Paxos gives it later ones.
    pub term: Term,
    /// The content.
    pub content: Content,
}

/// The content of an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    /// The payload of a simulated entry.
    Payload(Payload),
    /// A command as an imported log writes it.
    Text(Arc<str>),
    /// An initial entry without a command, or one whose command an imported log omits.
    Unknown,
}

/// The votes that a new leader has counted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Votes {
    /// The other servers that they came from, if those are known.
    pub from: NodeSet,
    /// Of those, the ones whose reply was edited, so that they may have said the opposite.
    pub edited: NodeSet,
}

/// The circumstances of an overwrite.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Overwrite {
    /// The leader whose log replaced the entry, if that is known.
    pub leader: Option<NodeId>,
    /// The first index at which that log has another entry; none if the server only truncated.
    pub conflict: Option<Index>,
    /// The number of servers that had the entry just before, and of all servers, if they are known.
    pub copies: Option<(u8, u8)>,
    /// True if the entry was committed, which violates safety.
    pub was_committed: bool,
    /// True if no other server has the entry.
    pub was_last_copy: bool,
}

/// A thing whose events belong together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    /// The election of a term.
    Election(Term),
    /// The entries at an index.
    Index(Index),
    /// A request.
    Request(RequestId),
    /// The retries of a first attempt.
    Retries(RequestId),
    /// The overwrites in a server's log.
    Overwrites(NodeId),
}

impl Event {
    /// The step, if a server took one.
    #[must_use]
    pub const fn step(&self) -> Option<&Step> {
        if let EventKind::Server(_, _, step) = &self.kind { Some(step) } else { None }
    }

    /// The server that took a step, if one did.
    #[must_use]
    pub const fn server(&self) -> Option<NodeId> {
        if let EventKind::Server(server, ..) = self.kind { Some(server) } else { None }
    }

    /// The term of the step, or 0.
    #[must_use]
    pub const fn term(&self) -> Term {
        if let EventKind::Server(_, term, _) = self.kind { term } else { Term(0) }
    }

    /// The entry that the event is about.
    #[must_use]
    pub fn entry(&self) -> Option<&Entry> {
        let (Step::Appended(entry, _)
        | Step::Committed(entry, _)
        | Step::Overwrote(entry, _)
        | Step::LostEntry(entry, _)
        | Step::Regained(entry)
        | Step::Skipped(entry)
        | Step::AppliedAgain(entry)
        | Step::LostInRecovery(entry, _)
        | Step::CommittedByRecovery(entry)) = self.step()?
        else {
            return None;
        };
        Some(entry)
    }

    /// The request that the event is about.
    #[must_use]
    pub fn request(&self) -> Option<RequestId> {
        match self.step() {
            Some(Step::Received(request) | Step::Answered(request, _)) => Some(request.id),
            Some(Step::Appended(_, request)) => *request,
            Some(_) | None => None,
        }
    }

    /// True for the reply that a command has succeeded.
    pub(super) fn is_acknowledgement(&self) -> bool {
        let Some(Step::Answered(_, outcome)) = self.step() else { return false };
        matches!(&**outcome, Outcome::Acknowledged { response, .. } if !response.is_failure())
    }

    /// The first attempt of the request that the event receives or ends, if that is a retry.
    #[must_use]
    pub fn retry_of(&self) -> Option<RequestId> {
        let (Step::Received(request) | Step::Answered(request, _)) = self.step()? else {
            return None;
        };
        request.retry_of
    }

    /// The term whose election the event is part of.
    #[must_use]
    pub fn election(&self) -> Option<Term> {
        let is_part = matches!(
            self.step()?,
            Step::Campaigned
                | Step::Voted(_)
                | Step::Denied(..)
                | Step::Won(_)
                | Step::LostElection(_)
        );
        if is_part && self.term() > Term(0) { Some(self.term()) } else { None }
    }

    /// The reason, if the event is a lost election.
    #[must_use]
    pub const fn election_loss(&self) -> Option<ElectionLoss> {
        if let Some(Step::LostElection(defeat)) = self.step() { Some(*defeat) } else { None }
    }

    /// The event's mark on the timeline.
    pub(crate) fn mark(&self) -> Option<Mark> {
        match &self.kind {
            EventKind::Action(action) if action.is_random => {
                Some(Mark::RandomFault(action.action.clone()))
            }
            EventKind::Action(action) => Some(Mark::Action(action.action.clone())),
            EventKind::Server(server, term, Step::Won(_)) => Some(Mark::Election(*server, *term)),
            EventKind::Server(server, _, Step::AdvancedCommit) => Some(Mark::Commit(*server)),
            EventKind::Violation(violation, _) => Some(Mark::Violation(violation.property)),
            EventKind::Server(..) | EventKind::Refused(..) => None,
        }
    }
}

impl Content {
    /// The command of a simulated entry.
    #[must_use]
    pub fn command(&self) -> Option<Command> {
        let Self::Payload(Payload::Command(bytes)) = self else { return None };
        EntryContent::decode(bytes)?.command().cloned()
    }
}
