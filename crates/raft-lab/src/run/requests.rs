//! The rows of the summary about requests and their results. A request includes its retries.

use super::text::row;
use playback::clock;
use playback::messages::{Narrator, with_and};
use raft::Configuration;
use scenario::{Language, text};
use sim::story::WriteState;
use sim::{
    ClientOperation, ClientRequest, Command, Outcome, Property, RequestStatus, Response, World,
};
use std::collections::BTreeMap;

/// The maximum number of rows for each kind of request.
const MAX_ROWS: usize = 10;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Write,
    Read,
    Watch,
    Change,
}

impl Kind {
    /// None for the registration of a session, which no user asks for.
    const fn of(operation: &ClientOperation) -> Option<Self> {
        match operation {
            ClientOperation::Command(Command::Get { .. } | Command::Query { .. })
            | ClientOperation::Read(..) => Some(Self::Read),
            ClientOperation::Command(_) => Some(Self::Write),
            ClientOperation::Watch(_) => Some(Self::Watch),
            ClientOperation::Change(_) => Some(Self::Change),
            ClientOperation::Session => None,
        }
    }

    /// `2 writes`.
    fn counted(self, count: usize) -> String {
        let (one, many) = match self {
            Self::Write => ("write", "writes"),
            Self::Read => ("read", "reads"),
            Self::Watch => ("watch", "watches"),
            Self::Change => ("membership change", "membership changes"),
        };
        format!("{count} {}", if count == 1 { one } else { many })
    }
}

/// The result that a client has. Of several attempts, the first in this order counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Status {
    Succeeded,
    /// The joint configuration of a membership change is committed, but not the new one.
    Unfinished,
    Stale,
    NoEffect,
    /// A retry had no effect, which says nothing about the attempts before it.
    FailedRetry,
    Pending,
    Unanswered,
    Rejected,
    Closed,
}

impl Status {
    fn of(request: &ClientRequest, world: &World) -> Self {
        let RequestStatus::Completed { outcome, .. } = &request.status else {
            return Self::Pending;
        };
        match outcome {
            Outcome::Acknowledged { response, .. } if response.is_failure() => {
                if request.retry_of.is_some() { Self::FailedRetry } else { Self::NoEffect }
            }
            Outcome::Acknowledged { .. } if unfinished_joint(request, world).is_some() => {
                Self::Unfinished
            }
            Outcome::Acknowledged { .. } | Outcome::Read { .. } if is_stale(request, world) => {
                Self::Stale
            }
            Outcome::Read { is_stale: true, .. } => Self::Stale,
            Outcome::Acknowledged { .. } | Outcome::Read { .. } => Self::Succeeded,
            Outcome::Failed { .. } | Outcome::Refused => Self::Rejected,
            Outcome::Unknown => Self::Unanswered,
            Outcome::Closed(_) => Self::Closed,
        }
    }

    const fn verb(self, count: usize) -> &'static str {
        match (self, count) {
            (Self::Succeeded, _) => "succeeded",
            (Self::Unfinished, 1) => "is unfinished",
            (Self::Unfinished, _) => "are unfinished",
            (Self::Stale, 1) => "was stale",
            (Self::Stale, _) => "were stale",
            (Self::NoEffect, _) => "failed",
            (Self::FailedRetry, _) => "failed in a retry",
            (Self::Pending, 1) => "is pending",
            (Self::Pending, _) => "are pending",
            (Self::Unanswered, _) => "got no reply",
            (Self::Rejected, 1) => "was rejected",
            (Self::Rejected, _) => "were rejected",
            (Self::Closed, _) => "ended",
        }
    }
}

/// The joint configuration that a request has committed, if no later configuration is committed yet.
fn unfinished_joint(request: &ClientRequest, world: &World) -> Option<Configuration> {
    let RequestStatus::Completed { outcome: Outcome::Acknowledged { index, .. }, .. } =
        request.status
    else {
        return None;
    };
    let &(latest, configuration) = world.committed_configurations().last()?;
    let is_own = latest == index && Kind::of(&request.operation) == Some(Kind::Change);
    if is_own && configuration.is_joint() { Some(configuration) } else { None }
}

/// True for a read whose reply has violated a property. Its index may be current, and its state wrong.
fn is_stale(request: &ClientRequest, world: &World) -> bool {
    let mut violations =
        world.violations().iter().filter(|(record, _)| *record == request.records.1);
    Kind::of(&request.operation) == Some(Kind::Read)
        && violations.any(|(_, it)| it.property == Property::LinearizableReads)
}

/// The deciding attempt of each request, in the order of the first attempts.
fn deciding_attempts(world: &World) -> Vec<(Kind, &ClientRequest)> {
    let mut deciding = BTreeMap::new();
    for attempt in world.completed_from(0).chain(world.pending()) {
        let best = deciding.entry(attempt.retry_of.unwrap_or(attempt.id).0).or_insert(attempt);
        if Status::of(attempt, world) < Status::of(best, world) {
            *best = attempt;
        }
    }
    deciding
        .into_values()
        .filter_map(|request| Some((Kind::of(&request.operation)?, request)))
        .collect()
}

/// True if a client has read or written.
pub(super) fn has_clients(world: &World) -> bool {
    deciding_attempts(world).iter().any(|(kind, _)| matches!(kind, Kind::Read | Kind::Write))
}

/// `2 writes and 1 read succeeded; 1 write is pending`, or `none`.
pub(super) fn counts(world: &World) -> String {
    let mut counts: BTreeMap<Status, BTreeMap<Kind, usize>> = BTreeMap::new();
    for (kind, request) in deciding_attempts(world) {
        *counts.entry(Status::of(request, world)).or_default().entry(kind).or_default() += 1;
    }
    if counts.is_empty() {
        return "none".to_owned();
    }

    let clauses = counts.iter().map(|(status, kinds)| {
        let subjects = kinds.iter().map(|(kind, count)| kind.counted(*count)).collect();
        format!("{} {}", with_and(subjects, Language::ENGLISH), status.verb(kinds.values().sum()))
    });
    clauses.collect::<Vec<_>>().join("; ")
}

/// A row for each read, and for each completed write or change that did not simply succeed.
pub(super) fn results(world: &World, narrator: &Narrator<'_>, language: Language) -> String {
    let requests = deciding_attempts(world);
    let mut text = String::new();
    for (kind, label) in [(Kind::Write, "write"), (Kind::Read, "read"), (Kind::Change, "change")] {
        let own = requests.iter().filter(|(it, _)| *it == kind);
        let mut results: Vec<_> =
            own.filter_map(|(_, request)| result(kind, request, world, narrator)).collect();

        // The sort is stable, and keeps the alarming results from being omitted.
        results.sort_by_key(|result| !result.is_alarming);
        for result in results.iter().take(MAX_ROWS) {
            text += &row(label, &result.sentence);
        }
        if results.len() > MAX_ROWS {
            text += &row(label, text!(language, "fault-more", count = results.len() - MAX_ROWS));
        }
    }
    text
}

struct NotableResult {
    sentence: String,
    /// True for a stale read, a failed retry, an unfinished change, and a write that was applied twice, or undone after its acknowledgement.
    is_alarming: bool,
}

fn result(
    kind: Kind,
    request: &ClientRequest,
    world: &World,
    narrator: &Narrator<'_>,
) -> Option<NotableResult> {
    let status = Status::of(request, world);
    let attempts = narrator.story.attempts(request.id);
    let effects = attempts.applied_commits().count();
    let decisive = attempts.decisive().filter(|write| write.state() != WriteState::Appended);

    if kind == Kind::Write && decisive.is_some() && status != Status::FailedRetry {
        let is_alarming = effects > 1 || effects == 0 && status == Status::Succeeded;
        let is_retried = attempts.is_retried && status == Status::Succeeded;
        if is_alarming || is_retried || status == Status::Unanswered {
            return Some(NotableResult { sentence: narrator.attempts(&attempts)?, is_alarming });
        }
    }

    let RequestStatus::Completed { outcome, .. } = &request.status else { return None };
    if status == Status::Succeeded && kind != Kind::Read {
        return None;
    }

    if let Some(joint) = unfinished_joint(request, world) {
        let sentence = format!(
            "the change to the voters {} is unfinished: only the joint membership is committed, \
             which also needs a majority of {}.",
            joint.voters, joint.outgoing
        );
        return Some(NotableResult { sentence, is_alarming: true });
    }

    let mut sentence = format!(
        "{} at {} {}",
        narrator.request(&request.operation),
        request.server,
        reply(outcome)
    );
    let earlier_effect = attempts
        .applied_commits()
        .find(|commit| commit.entry().map(|it| it.index) != request.entry.map(|it| it.index));
    if status == Status::Stale {
        sentence += ", which was stale";
    } else if let (Status::FailedRetry, Some(commit)) = (status, earlier_effect) {
        sentence += &format!(
            ". That was a retry, and an earlier attempt was applied at {}",
            clock::brief(commit.time)
        );
    } else if let Some(reason) = narrator.rejection(request.id) {
        sentence += &format!(": {reason}");
    } else if status == Status::Unanswered && kind != Kind::Read && !attempts.entries.is_empty() {
        sentence += if effects > 0 { ", but was committed" } else { ", and is not committed" };
    }
    Some(NotableResult {
        sentence: sentence + ".",
        is_alarming: matches!(status, Status::Stale | Status::FailedRetry),
    })
}

fn reply(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Acknowledged { response, .. } if response.is_failure() => {
            format!("failed: {}", response_text(response))
        }
        Outcome::Acknowledged { response, .. } | Outcome::Read { response, .. } => {
            format!("returned {}", response_text(response))
        }
        Outcome::Failed { leader: Some(leader) } => {
            format!("was rejected, and pointed to {leader}")
        }
        Outcome::Failed { leader: None } | Outcome::Refused => "was rejected".to_owned(),
        Outcome::Unknown | Outcome::Closed(_) => "got no reply".to_owned(),
    }
}

pub(super) fn response_text(response: &Response) -> String {
    if *response == Response::Value(None) {
        return "no value".to_owned();
    }
    if *response == Response::Compared(false) {
        return "the key did not have the expected value".to_owned();
    }
    scenario::response_text(response)
}
