//! The choice of the rows that get a step.

use super::mistake::Mistake;
use crate::messages::story::narrator::Narrator;
use raft::Rule;
use sim::story::{Event, EventKind, Row, SplitVote, Step};
use sim::{Outcome, Time};

/// The maximum number of steps between the introduction and the outcome.
const MAX_STEPS: usize = 10;
/// The maximum number of rows in one step, and of earlier losses that it adds.
const MAX_SENTENCES: usize = 4;

/// The claim of a row to a step, the strongest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Priority {
    /// A violation, or the loss of a committed write.
    Violation,
    /// The loss or return of another write, its repetition, or a stale read.
    Loss,
    /// The way to one of those: the write, the action before it, and the last action and election.
    Cause,
    TurningPoint,
    /// A leader steps down by itself, a vote is split, or a sync blocks a server.
    Leadership,
    Request,
    /// A leader steps down for a higher term, which usually follows from an election.
    Deposition,
    Detail,
}

impl Priority {
    const ALL: [Self; 8] = [
        Self::Violation,
        Self::Loss,
        Self::Cause,
        Self::TurningPoint,
        Self::Leadership,
        Self::Request,
        Self::Deposition,
        Self::Detail,
    ];

    fn of(event: &Event) -> Self {
        match &event.kind {
            EventKind::Violation(..) => Self::Violation,
            EventKind::Action(_) => Self::TurningPoint,
            EventKind::Refused(..) => Self::Detail,
            EventKind::Server(_, _, step) => Self::of_step(step),
        }
    }

    fn of_step(step: &Step) -> Self {
        match step {
            Step::LostInRecovery(..) => Self::Violation,
            Step::Overwrote(_, overwrite) if overwrite.was_committed => Self::Violation,
            Step::Overwrote(..)
            | Step::LostEntry(..)
            | Step::Regained(_)
            | Step::AppliedAgain(_) => Self::Loss,
            Step::Answered(_, it) if matches!(**it, Outcome::Read { is_stale: true, .. }) => {
                Self::Loss
            }
            Step::Won(_) | Step::Stopped(_) => Self::TurningPoint,
            Step::BackedOff(..) | Step::Blocked => Self::Leadership,
            Step::SteppedDown(_) => Self::Deposition,
            Step::Decided(fired, _)
                if matches!(fired.rule(), Rule::LosesQuorum | Rule::RemovedLeaderStepsDown) =>
            {
                Self::Leadership
            }
            Step::Received(_)
            | Step::Answered(..)
            | Step::Appended(..)
            | Step::Committed(..)
            | Step::CommittedByRecovery(_) => Self::Request,
            Step::Campaigned
            | Step::Voted(_)
            | Step::Denied(..)
            | Step::LostElection(_)
            | Step::LostPreVote
            | Step::Skipped(_)
            | Step::AdvancedCommit
            | Step::SavedSnapshot(_)
            | Step::InstalledSnapshot(_)
            | Step::Decided(..) => Self::Detail,
        }
    }
}

/// A row with its claim to a step.
pub(super) struct Ranked<'a> {
    pub(super) row: Row<'a>,
    pub(super) priority: Priority,
    /// The split vote that the row's event completes.
    pub(super) split: Option<SplitVote<'a>>,
}

impl<'a> Narrator<'a> {
    /// All rows, the oldest first. Split votes take the place of their lost elections, at their own moments.
    pub(super) fn ranked_rows(&self) -> Vec<Ranked<'a>> {
        let mut all: Vec<Ranked<'a>> = Vec::new();
        for row in self.rows(usize::MAX).into_iter().rev() {
            let splits = self.split_votes(&row);
            if splits.is_empty() {
                all.push(self.ranked(row));
            }
            for split in splits {
                if let Err(position) =
                    all.binary_search_by_key(&split.position, |it| it.row.position)
                {
                    let row = self.story.row_at(split.position);
                    all.insert(
                        position,
                        Ranked { row, priority: Priority::Leadership, split: Some(split) },
                    );
                }
            }
        }
        all
    }

    pub(super) fn ranked(&self, row: Row<'a>) -> Ranked<'a> {
        let mut priority = Priority::of(row.event);

        // A removed entry is no loss if it is a no-op, or if its write has taken effect all the same.
        if priority == Priority::Loss
            && matches!(
                row.event.step(),
                Some(Step::Overwrote(..) | Step::LostEntry(..) | Step::Regained(_))
            )
        {
            let mut writes = self.entries_in(&row);
            let has_all = writes.len() == row.count;
            writes.retain(|entry| entry.content.command().is_some());
            if has_all && writes.is_empty() {
                priority = Priority::Detail;
            } else if has_all && writes.iter().all(|entry| self.effect_of(entry).is_some()) {
                priority = Priority::Cause;
            }
        }
        Ranked { row, priority, split: None }
    }
}

/// The times of the steps, in order. Among equally important rows, the later ones explain more of the outcome.
pub(super) fn step_times(rows: &[Ranked<'_>], mistakes: &[Mistake], end: Time) -> Vec<Time> {
    let mut times = vec![Time::ZERO];
    times.extend(mistakes.iter().map(|mistake| mistake.time));
    times.push(end);
    times.dedup();

    let priorities = priorities(rows);
    let mut causes = Vec::new();
    for priority in Priority::ALL {
        let mut positions: Vec<usize> =
            (0..rows.len()).rev().filter(|position| priorities[*position] == priority).collect();
        if priority == Priority::Violation {
            // Later violations often follow from the first.
            positions.reverse();
        }
        if priority <= Priority::Loss {
            causes.extend(
                positions.iter().take(MAX_STEPS).flat_map(|position| causes_of(rows, *position)),
            );
        } else if priority == Priority::Cause {
            positions.append(&mut causes);
        }

        for position in positions {
            // A single rule's decision means nothing to a reader who does not know the rule.
            if priority == Priority::Detail
                && matches!(rows[position].row.event.step(), Some(Step::Decided(..)))
            {
                continue;
            }

            let time = rows[position].row.event.time;
            if let Err(position) = times.binary_search(&time)
                && times.len() < MAX_STEPS + 2
            {
                times.insert(position, time);
            }
        }
    }
    times
}

/// The priority of each row. Of the changes of leadership between two actions, only the first and the last of each
/// kind keep theirs.
fn priorities(rows: &[Ranked<'_>]) -> Vec<Priority> {
    let mut priorities: Vec<Priority> = rows.iter().map(|it| it.priority).collect();
    for kind in [Priority::TurningPoint, Priority::Leadership] {
        let positions = (0..rows.len()).filter(|position| {
            rows[*position].priority == kind || is_action(rows[*position].row.event)
        });
        for three in positions.collect::<Vec<_>>().windows(3) {
            if !three.iter().any(|position| is_action(rows[*position].row.event)) {
                priorities[three[1]] = Priority::Detail;
            }
        }
    }
    priorities
}

/// The places of the rows that lead to the loss at this place.
fn causes_of(rows: &[Ranked<'_>], position: usize) -> impl Iterator<Item = usize> {
    let earlier = &rows[..position];
    let entry = rows[position].row.event.entry();
    let action_before = |end: usize| rows[..end].iter().rposition(|it| is_action(it.row.event));

    let write = earlier.iter().position(|it| entry.is_some() && it.row.event.entry() == entry);
    let election = earlier.iter().rposition(|it| matches!(it.row.event.step(), Some(Step::Won(_))));
    [write, write.and_then(action_before), action_before(position), election].into_iter().flatten()
}

/// The rows down to this priority, in order: those that one step has room for, and the others.
pub(super) fn most_important<'r>(
    rows: impl Iterator<Item = &'r Ranked<'r>>,
    lowest: Priority,
) -> (Vec<&'r Ranked<'r>>, Vec<&'r Ranked<'r>>) {
    let mut included: Vec<&Ranked<'_>> = Vec::new();
    let mut omitted = Vec::new();
    for row in rows.filter(|row| row.priority <= lowest) {
        included.push(row);
        if included.len() <= MAX_SENTENCES {
            continue;
        }

        let weakest = (0..included.len()).max_by_key(|position| included[*position].priority);
        if let Some(position) = weakest {
            omitted.push(included.remove(position));
        }
    }
    (included, omitted)
}

/// The violation that stands for those among simultaneous rows: one that a client sees, or else the first.
pub(super) fn telling_violation<'r>(rows: &'r [Ranked<'r>]) -> Option<&'r Ranked<'r>> {
    let harm = rows.iter().find(|it| {
        matches!(it.row.event.kind, EventKind::Violation(violation, _) if violation.property.harms_client())
    });
    harm.or_else(|| rows.iter().find(|it| matches!(it.row.event.kind, EventKind::Violation(..))))
}

pub(super) const fn is_action(event: &Event) -> bool {
    matches!(event.kind, EventKind::Action(_))
}
