//! The kinds of rows. Events of one kind can fold into one row, so each outcome has its own kind.

use super::event::{Content, Event, EventKind, Step};
use crate::client::request::{ClientOperation, Outcome};
use crate::machine::command::Command;
use raft::Payload;

/// A kind of row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum RowKind {
    /// An event that ends a chapter: an action, a won election, a membership change or a violation.
    TurningPoint,
    Campaign,
    LostElection,
    LostPreVote,
    Request,
    Retry,
    Read,
    StaleRead,
    /// A command that was committed but changed nothing, such as a failed compare-and-set.
    NoEffect,
    Rejected,
    Unanswered,
    ImpossibleAction,
    Append,
    Commit,
    AppliedAgain,
    Overwrite,
    CommittedOverwrite,
    LostEntry,
    Regained,
    LostInRecovery,
    CommittedByRecovery,
    SavedSnapshot,
    InstalledSnapshot,
    Blocked,
    BackOff,
    Decision,
}

impl RowKind {
    pub(super) const ALL: [Self; 26] = [
        Self::TurningPoint,
        Self::Campaign,
        Self::LostElection,
        Self::LostPreVote,
        Self::Request,
        Self::Retry,
        Self::Read,
        Self::StaleRead,
        Self::NoEffect,
        Self::Rejected,
        Self::Unanswered,
        Self::ImpossibleAction,
        Self::Append,
        Self::Commit,
        Self::AppliedAgain,
        Self::Overwrite,
        Self::CommittedOverwrite,
        Self::LostEntry,
        Self::Regained,
        Self::LostInRecovery,
        Self::CommittedByRecovery,
        Self::SavedSnapshot,
        Self::InstalledSnapshot,
        Self::Blocked,
        Self::BackOff,
        Self::Decision,
    ];

    /// The lane of an event; none if it is only a step in the reason of a row.
    pub(super) fn of(event: &Event) -> Option<Self> {
        match &event.kind {
            EventKind::Action(action) if action.is_implied => None,
            EventKind::Action(_) | EventKind::Violation(..) => Some(Self::TurningPoint),
            EventKind::Refused(..) => Some(Self::ImpossibleAction),
            EventKind::Server(_, _, step) => Self::of_step(step),
        }
    }

    fn of_step(step: &Step) -> Option<Self> {
        match step {
            Step::Won(_) | Step::Stopped(_) => Some(Self::TurningPoint),
            Step::Blocked => Some(Self::Blocked),
            Step::Campaigned => Some(Self::Campaign),
            Step::LostElection(_) => Some(Self::LostElection),
            Step::LostPreVote => Some(Self::LostPreVote),
            Step::Received(request) if request.retry_of.is_some() => Some(Self::Retry),
            Step::Received(_) => Some(Self::Request),
            Step::Answered(request, outcome) => Self::of_answer(&request.operation, outcome),
            Step::Appended(entry, _) if is_bookkeeping(&entry.content) => None,
            Step::Appended(..) => Some(Self::Append),
            Step::Committed(entry, _) => Self::of_commit(&entry.content),
            Step::Overwrote(_, overwrite) if overwrite.was_committed => {
                Some(Self::CommittedOverwrite)
            }
            Step::Overwrote(..) => Some(Self::Overwrite),
            Step::LostEntry(entry, _) | Step::Regained(entry) if is_bookkeeping(&entry.content) => {
                None
            }
            Step::LostEntry(..) => Some(Self::LostEntry),
            Step::Regained(_) => Some(Self::Regained),
            Step::LostInRecovery(..) => Some(Self::LostInRecovery),
            Step::CommittedByRecovery(entry)
                if Self::of_commit(&entry.content) == Some(Self::Commit) =>
            {
                Some(Self::CommittedByRecovery)
            }
            Step::SavedSnapshot(_) => Some(Self::SavedSnapshot),
            Step::InstalledSnapshot(_) => Some(Self::InstalledSnapshot),
            Step::BackedOff(..) => Some(Self::BackOff),
            Step::SteppedDown(_) | Step::Decided(..) => Some(Self::Decision),
            Step::AppliedAgain(entry) if Self::of_commit(&entry.content).is_some() => {
                Some(Self::AppliedAgain)
            }
            Step::Voted(_)
            | Step::Skipped(_)
            | Step::AppliedAgain(_)
            | Step::Denied(..)
            | Step::AdvancedCommit
            | Step::CommittedByRecovery(_) => None,
        }
    }

    fn of_answer(operation: &ClientOperation, outcome: &Outcome) -> Option<Self> {
        let reads = matches!(operation, ClientOperation::Command(command) if is_read(command));
        match outcome {
            Outcome::Read { is_stale: true, .. } => Some(Self::StaleRead),
            Outcome::Read { .. } => Some(Self::Read),
            Outcome::Acknowledged { .. } if reads => Some(Self::Read),
            Outcome::Acknowledged { response, .. } if response.is_failure() => Some(Self::NoEffect),
            Outcome::Acknowledged { .. } | Outcome::Closed(_) => None,
            Outcome::Failed { .. } | Outcome::Refused => Some(Self::Rejected),
            Outcome::Unknown => Some(Self::Unanswered),
        }
    }

    fn of_commit(content: &Content) -> Option<Self> {
        if matches!(content, Content::Payload(Payload::Configuration(_))) {
            return Some(Self::TurningPoint);
        }

        // A read through the log is told by its answer.
        if is_bookkeeping(content) || content.command().is_some_and(|command| is_read(&command)) {
            return None;
        }
        Some(Self::Commit)
    }

    /// The number of events in a chapter above which they share one row.
    pub(super) fn max_rows(self) -> usize {
        if matches!(
            self,
            Self::LostElection | Self::LostPreVote | Self::Overwrite | Self::CommittedOverwrite
        ) {
            1
        } else if matches!(self, Self::Campaign | Self::Decision) {
            // Every server can have one at the same time, and they differ too much to be summed up.
            50
        } else {
            4
        }
    }
}

/// True for a leader's no-op and for the registration of a session.
fn is_bookkeeping(content: &Content) -> bool {
    match content {
        Content::Payload(Payload::Noop) => true,
        Content::Payload(Payload::Command(_)) => content.command().is_none(),
        Content::Payload(Payload::Configuration(_)) | Content::Text(_) | Content::Unknown => false,
    }
}

const fn is_read(command: &Command) -> bool {
    matches!(command, Command::Get { .. } | Command::Query { .. })
}
