//! The reason of a row: why it happened, by which rule, and in which steps.

use super::narrator::Narrator;
use crate::clock;
use raft::{Fired, RequestId, Rule};
use scenario::typography::join;
use scenario::{rows, text};
use sim::story::{Entry, Event, EventKind, Loss, Overwrite, Row, Step, Topic};
use sim::{Action, ClientOperation, Outcome, ReadMethod, Record, SettingAction, SettingValue};

/// The maximum number of steps in a reason. Earlier ones are left out.
const MAX_STEPS: usize = 60;

/// The contents of an open row.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RowReason {
    /// The record of the event that is explained.
    pub record: u64,
    /// The paragraphs, each with the rule that it states.
    pub paragraphs: Vec<(String, Option<Rule>)>,
    /// The events that belong to the row, in order.
    pub steps: Vec<RowStep>,
    /// True if there are earlier ones.
    pub has_more: bool,
}

/// An event within a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowStep {
    /// The record.
    pub record: u64,
    /// The time: `1.409`.
    pub time: String,
    /// The sentence.
    pub sentence: String,
}

impl Narrator<'_> {
    /// The reason of a row. Of several folded events, it explains the one at this position.
    #[must_use]
    pub fn reason(&self, row: &Row<'_>, position: usize) -> RowReason {
        let chosen = self.story.row_at(self.story.last_state(position).unwrap_or(row.position));
        let mut paragraphs = self.paragraphs(chosen.event);

        if let EventKind::Violation(..) = chosen.event.kind {
            paragraphs.extend(self.repetitions(chosen.position));
        }

        // A lost election ends with the next timeout, when its votes can no longer be seen.
        let splits = self.split_votes(row);
        let record = splits.first().map_or(chosen.event, |split| split.event).record;
        if !splits.is_empty() {
            paragraphs = splits.iter().map(|split| (self.split_vote(split), None)).collect();
            paragraphs
                .push((text!(self.language, "story-why-split").to_owned(), Some(Rule::SplitVote)));
        }

        let mut positions = self.related(chosen.event);
        if row.count > 1 && chosen.event.election().is_some() {
            positions = self.elections(row);
        }
        let mut count = positions.len();
        if row.count > 1 && chosen.event.election().is_none() {
            paragraphs.insert(0, (self.sentence(&chosen), None));
            positions = self.story.events_of_row(row, MAX_STEPS);
            positions.reverse();
            count = row.count;
        }

        let mut steps = Vec::new();
        for position in &positions[positions.len().saturating_sub(MAX_STEPS)..] {
            let mut step = self.story.row_at(*position);
            if row.count == 1 {
                // Each server's overwrite is a step of its own.
                step.servers = step.event.server().into_iter().collect();
            }
            let Event { record, time, .. } = *step.event;
            steps.push(RowStep {
                record,
                time: clock::brief(time),
                sentence: self.sentence(&step),
            });
        }
        RowReason { record, paragraphs, has_more: count > steps.len(), steps }
    }

    /// The reason, without a full stop, why the membership change with this number was rejected.
    #[must_use]
    pub fn rejection(&self, request: RequestId) -> Option<String> {
        let (position, answer) = self.story.events_about(Topic::Request(request)).next_back()?;
        let earlier = (0..position).rev().map_while(|position| self.story.event(position));
        earlier.take_while(|event| event.record == answer.record).find_map(|event| {
            let Step::Decided(_, record) = event.step()? else { return None };
            scenario::rejection_in(record, self.language)
        })
    }

    /// The time, the leader and the reason of the overwrite at this position, as one text.
    #[must_use]
    pub fn overwrite(&self, position: usize) -> Option<String> {
        let event = self.story.event(position)?;
        let Step::Overwrote(entry, overwrite) = event.step()? else { return None };

        let sentence = self.sentence(&self.story.row_at(position));
        let time = clock::brief(event.time);
        let when = text!(self.language, "story-at", time = time, sentence = sentence);
        Some(join([when, self.why_overwritten(entry, overwrite)]))
    }

    /// The sentences about the violations that repeat the one at this position.
    fn repetitions(&self, position: usize) -> Vec<(String, Option<Rule>)> {
        let mut paragraphs = Vec::new();
        for event in self.story.repetitions(position).take(MAX_STEPS) {
            let EventKind::Violation(violation, _) = &event.kind else { continue };
            let time = clock::brief(event.time);
            let sentence = scenario::explain_violation(violation, self.language);
            paragraphs
                .push((text!(self.language, "story-at", time = time, sentence = sentence), None));
        }
        paragraphs
    }

    /// The positions of the events of the last elections in a folded row.
    fn elections(&self, row: &Row<'_>) -> Vec<usize> {
        let mut positions = Vec::new();
        for member in self.story.events_of_row(row, MAX_STEPS) {
            for position in self.related(self.story.row_at(member).event) {
                insert(&mut positions, position);
            }
        }
        positions
    }

    /// The positions of the events about the same election, entry or request.
    fn related(&self, event: &Event) -> Vec<usize> {
        if let Some(term) = event.election() {
            return self.story.events_about(Topic::Election(term)).map(|it| it.0).collect();
        }

        let mut positions = Vec::new();
        let mut request = event.request();
        if let Some(entry) = event.entry() {
            for (position, other) in self.story.events_about(Topic::Index(entry.index)) {
                if other.entry() == Some(entry) {
                    positions.push(position);
                    request = request.or(other.request());
                }
            }
        }
        if let Some(request) = request {
            for (position, _) in self.story.events_about(Topic::Request(request)) {
                insert(&mut positions, position);
            }
        }
        positions
    }

    pub(super) fn paragraphs(&self, event: &Event) -> Vec<(String, Option<Rule>)> {
        let language = self.language;
        let mut paragraphs = Vec::new();
        match &event.kind {
            EventKind::Action(action) => {
                if let Action::Setting(SettingAction::Set((_, SettingValue::Rules(off)))) =
                    &action.action
                {
                    for rule in off.iter() {
                        let instead = language.part(rows!("off"), rule.id(), 0);
                        paragraphs.push((
                            text!(language, "story-why-off", rule = rule.id(), instead = instead),
                            Some(rule),
                        ));
                    }
                }
                if let Some(record) = &action.record {
                    let sentence = scenario::headline(record, language);
                    if record.consequences.rules.is_empty() && sentence != self.action(action) {
                        paragraphs.push((sentence, None));
                    }
                    let rules = record.consequences.rules.iter().take(MAX_STEPS);
                    paragraphs.extend(rules.map(|fired| self.rule(record, fired)));
                }
            }
            EventKind::Refused(..) => {}
            // An imported log's violation has an explanation with the lines that prove it.
            EventKind::Violation(..) if self.log.is_some() => {}
            EventKind::Violation(violation, _) => {
                paragraphs.push((self.violation(event.record, violation), None));
            }
            EventKind::Server(_, _, step) => paragraphs.extend(self.why(step)),
        }

        if let Some(log) = self.log
            && let Some(moment) = log.trace.state_at_record(event.record)
        {
            const MAX_LETTERS: usize = 400;
            paragraphs
                .push((log.trace.line(moment.line).chars().take(MAX_LETTERS).collect(), None));
        }
        paragraphs
    }

    /// The reason of a step. It states Raft's rule apart from the facts, because a modified Raft or a
    /// user server may not have followed it.
    fn why(&self, step: &Step) -> Option<(String, Option<Rule>)> {
        let language = self.language;
        let (text, rule) = match step {
            Step::Decided(fired, record) => return Some(self.rule(record, fired)),
            Step::Blocked => return Some((text!(language, "story-why-blocked").to_owned(), None)),
            Step::BackedOff(..) => {
                return Some((text!(language, "story-why-backed-off").to_owned(), None));
            }
            Step::Stopped(record) => {
                return Some((record.consequences.program_error.as_ref()?.message.clone(), None));
            }
            Step::Overwrote(entry, overwrite) => {
                return Some((self.why_overwritten(entry, overwrite), Some(Rule::DeletesConflict)));
            }
            Step::Committed(entry, holders) if !holders.is_empty() => {
                let servers = self.servers(*holders);
                let fact = text!(language, "story-holders", index = entry.index, servers = servers);
                let commit = self.story.write(entry).committed;
                if commit.is_some_and(|event| event.term() > entry.term) {
                    let rule = text!(language, "story-why-old-commit");
                    return Some((join([&fact, rule]), Some(Rule::OldTermNotCounted)));
                }
                return Some((
                    join([&fact, text!(language, "story-why-commit")]),
                    Some(Rule::Commits),
                ));
            }
            Step::Received(request) if request.retry_of.is_some() => {
                (text!(language, "story-why-retry"), Rule::RepeatsResponse)
            }
            Step::Answered(request, _)
                if matches!(request.operation, ClientOperation::Read(_, ReadMethod::Local)) =>
            {
                return Some((text!(language, "story-why-local").to_owned(), None));
            }
            Step::Answered(_, outcome) => {
                let Outcome::Failed { leader: Some(leader) } = **outcome else { return None };
                let text = text!(language, "story-why-rejected", leader = leader);
                return Some((text, Some(Rule::RejectsClient)));
            }
            Step::Won(votes) if !votes.from.is_empty() => {
                let fact = text!(language, "story-first-votes", servers = self.servers(votes.from));
                return Some((
                    join([text!(language, "story-why-election"), &fact]),
                    Some(Rule::WinsElection),
                ));
            }
            Step::Campaigned | Step::Won(_) | Step::LostElection(_) => {
                (text!(language, "story-why-election"), Rule::WinsElection)
            }
            Step::AppliedAgain(_) => (text!(language, "story-why-again"), Rule::RepeatsResponse),
            Step::LostPreVote => (text!(language, "story-why-pre-vote"), Rule::RequestsPreVotes),
            Step::SteppedDown(Some(_)) => {
                (text!(language, "story-why-deposed"), Rule::RevertsToFollower)
            }
            Step::Appended(..) | Step::Committed(..) | Step::LostEntry(_, Loss::Crash) => {
                (text!(language, "story-why-commit"), Rule::Commits)
            }
            Step::LostEntry(_, Loss::Recovery)
            | Step::LostInRecovery(..)
            | Step::CommittedByRecovery(_) => {
                return Some((text!(language, "story-why-recovery").to_owned(), None));
            }
            Step::SavedSnapshot(_) => (text!(language, "story-why-saved"), Rule::SavesSnapshot),
            Step::InstalledSnapshot(_) => {
                (text!(language, "story-why-installed"), Rule::SendsSnapshot)
            }
            Step::Voted(_)
            | Step::Denied(..)
            | Step::SteppedDown(None)
            | Step::Received(_)
            | Step::LostEntry(_, Loss::Wipe | Loss::Edit)
            | Step::Skipped(_)
            | Step::Regained(_)
            | Step::AdvancedCommit => return None,
        };
        Some((text.to_owned(), Some(rule)))
    }

    fn rule(&self, record: &Record, fired: &Fired) -> (String, Option<Rule>) {
        let explained = scenario::explain_in(record, fired, self.language);
        let mut text = format!("{} → {}", explained.reason, explained.consequence);
        if let Some(server) = record.consequences.server {
            text = format!("{server}: {text}");
        }
        let rule = if let Fired::SkipsDisabledRule { rule } = fired { *rule } else { fired.rule() };
        (text, Some(rule))
    }

    fn why_overwritten(&self, entry: &Entry, overwrite: &Overwrite) -> String {
        let language = self.language;

        // The first overwrite of an entry saw all its copies.
        let copies = self.story.events_about(Topic::Index(entry.index)).find_map(|(_, event)| {
            let Step::Overwrote(other, first) = event.step()? else { return None };
            if other == entry { first.copies } else { None }
        });
        let state = match copies {
            _ if overwrite.was_committed => text!(language, "story-was-committed").to_owned(),
            Some((count, of)) => text!(language, "story-copies", count = count, of = of),
            None => String::new(),
        };

        join([state, self.conflict(entry, overwrite)])
    }

    /// The conflict that led to an overwrite.
    pub(super) fn conflict(&self, entry: &Entry, overwrite: &Overwrite) -> String {
        let language = self.language;
        let cause = match (overwrite.leader, overwrite.conflict) {
            (Some(leader), Some(index)) => {
                text!(language, "story-conflict", leader = leader, index = index)
            }
            (Some(leader), None) => text!(language, "story-truncated", leader = leader),
            (None, Some(index)) => text!(language, "story-replaced", index = index),
            (None, None) => String::new(),
        };
        let is_later = overwrite.conflict.is_some_and(|index| index < entry.index);
        join([cause.as_str(), if is_later { text!(language, "story-after-conflict") } else { "" }])
    }
}

/// Adds a position to an ascending list, unless it is there.
fn insert(positions: &mut Vec<usize>, position: usize) {
    if let Err(place) = positions.binary_search(&position) {
        positions.insert(place, position);
    }
}
