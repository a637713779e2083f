//! The story of a violation: the few rows that led to it.
//!
//! The rows about entries and elections come from the story's events, so a user server has them too. The faults and
//! the steps at which a disabled rule mattered come from the causal chain.

use super::narrator::Narrator;
use crate::clock;
use crate::messages::violation::{StepKind, StepView};
use crate::playback::Playback;
use raft::{Index, NodeId, Term};
use scenario::Language;
use scenario::typography::join;
use sim::story::{Event, EventKind, Step, Story, Topic};
use sim::{Action, CausalChain, Property, ServerAction, Violation, WorldInput};

/// The most rows, apart from forced recoveries and edits. Beyond that the oldest are left out, but no essential one.
const MAX_ROWS: usize = 8;
/// The number of indexes before a violation of Log Matching among which the difference is sought.
const MAX_INDEXES_BACK: u64 = 100;

/// The rows that led to the violation which is being explained, in order. `steps` are those of its causal chain.
#[must_use]
pub fn causes(playback: &Playback, steps: &[StepView], language: Language) -> Vec<StepView> {
    let Some(chain) = playback.causal_chain() else { return steps.to_vec() };
    let narrator = Narrator::until(playback, chain.record, language);

    let mut rows = Vec::new();
    for (step, view) in chain.steps.iter().zip(steps) {
        // The steps without a rule are faults, edits, reads and the violation.
        let is_action = step.rule.is_none() && !is_timeout(step, chain);
        if step.is_essential || is_action || step.passes_on_wrongly() {
            let mut view = view.clone();
            let is_repair = step.record.action().is_some_and(|action| !crate::is_harmful(action));
            if view.kind == StepKind::Fault && is_repair {
                view.kind = StepKind::Rule;
            }
            let is_worded = step.is_fault() && step.skipped_rule.is_none();
            rows.push(Cause { view, is_essential: step.is_essential, is_worded });
        }
    }

    let last = last_event(narrator.story, chain);
    for position in last.into_iter().chain(relevant_events(narrator.story, &chain.violation)) {
        let row = narrator.story.row_at(position);
        let event = row.event;
        let is_essential = is_essential(event, &chain.violation);
        let headline = narrator.sentence(&row);

        let position = rows.partition_point(|it| it.view.record < event.record);
        match rows.get_mut(position).filter(|it| it.view.record == event.record) {
            Some(known) => {
                known.is_essential |= is_essential;
                if !known.is_worded {
                    let skipped_rule =
                        known.view.skipped_rule.as_ref().filter(|it| it.names_mistake);
                    let mistake = skipped_rule.map_or("", |skipped_rule| &skipped_rule.sentence);
                    known.view.headline = join([mistake, &headline]);
                    known.is_worded = true;
                }
            }
            None => {
                let view = view_of(event, headline, playback);
                rows.insert(position, Cause { view, is_essential, is_worded: true });
            }
        }
    }

    if let Some(last) = rows.last_mut()
        && let Some(write) = harmed_write(&narrator, chain)
    {
        last.view.headline = join([&last.view.headline, &write]);
    }

    let departures = chain.steps.iter().filter(|step| step.is_outside_raft()).count();
    while rows.len() > MAX_ROWS + departures.saturating_sub(1)
        && let Some(oldest) = rows.iter().position(|row| !row.is_essential)
    {
        rows.remove(oldest);
    }
    (1..).zip(rows).map(|(number, row)| StepView { number, ..row.view }).collect()
}

/// A row, for one record.
struct Cause {
    view: StepView,
    is_essential: bool,
    /// True if it has its final sentence: that of a fault, or of the record's first event in the story.
    is_worded: bool,
}

/// The sentence about the write that a read misses or an action destroys, which their own rows do not name.
fn harmed_write(narrator: &Narrator<'_>, chain: &CausalChain) -> Option<String> {
    let story = narrator.story;
    let entries = story.entries_of(chain.record, &chain.violation);
    let mut writes = entries.iter().map(|entry| story.write(entry));
    let write =
        writes.find(|it| it.acknowledged.is_some_and(|event| event.record < chain.record))?;

    let is_action = chain.steps.last()?.record.action().is_some();
    if chain.violation.property == Property::LinearizableReads {
        Some(narrator.kept(&write))
    } else if chain.violation.property == Property::WriteDurability && is_action {
        Some(narrator.write(&write))
    } else {
        None
    }
}

/// True for a timeout before the violation. The election that it starts has a row if it matters.
fn is_timeout(step: &sim::Step, chain: &CausalChain) -> bool {
    let is_timeout = matches!(
        step.record.action(),
        Some(Action::Server(ServerAction::ElectionTimeout(_) | ServerAction::HeartbeatTimeout(_)))
    );
    is_timeout && step.record.number < chain.record
}

/// The position of the event that tells the violation's record best: a client's answer or a second execution for the
/// properties about those, or the violation itself for a completed write, which only makes an earlier step durable.
fn last_event(story: Story<'_>, chain: &CausalChain) -> Option<usize> {
    let last = &chain.steps.last()?.record;
    let is_write = matches!(last.input, WorldInput::Event(sim::Event::Sync(..)));
    let property = chain.violation.property;

    story.positions_in(chain.record).find(|position| match &story.row_at(*position).event.kind {
        EventKind::Server(_, _, Step::Answered(..)) => property == Property::LinearizableReads,
        EventKind::Server(_, _, Step::AppliedAgain(_)) => property == Property::ExactlyOnce,
        EventKind::Violation(violation, _) => {
            is_write && *violation == chain.violation && !decides(story, chain.record)
        }
        EventKind::Server(..) | EventKind::Action(_) | EventKind::Refused(..) => false,
    })
}

/// True if a server wins or commits in this record.
fn decides(story: Story<'_>, record: u64) -> bool {
    let mut steps = story.positions_in(record).filter_map(|position| story.event(position)?.step());
    steps.any(|step| matches!(step, Step::Won(_) | Step::Committed(..)))
}

/// True for a commit, and for the votes and wins that a violation about an election consists of.
fn is_essential(event: &Event, violation: &Violation) -> bool {
    if matches!(event.step(), Some(Step::Committed(..))) {
        return true;
    }
    if violation.property == Property::OneVotePerTerm && is_vote(event) {
        return event.server() == Some(violation.server);
    }
    is_about_votes(violation)
}

fn is_about_votes(violation: &Violation) -> bool {
    matches!(violation.property, Property::ElectionSafety | Property::OneVotePerTerm)
}

fn view_of(event: &Event, headline: String, playback: &Playback) -> StepView {
    StepView {
        number: 0,
        record: event.record,
        at: event.time,
        time: clock::brief(event.time),
        server: event.server(),
        term: event.term(),
        kind: StepKind::Rule,
        headline,
        section: "",
        skipped_rule: None,
        line: None,
        is_here: playback.record() == event.record,
    }
}

/// The positions of the events about the violation's index, the wins of the leaders involved, and double votes.
fn relevant_events(story: Story<'_>, violation: &Violation) -> Vec<usize> {
    let mut about_index = entry_events(story, violation.index);
    if violation.property == Property::LogMatching {
        about_index.extend(rival_entries_before(story, violation.index));
    }

    let mut terms = vec![violation.term];
    for event in about_index.iter().filter_map(|position| story.event(*position)) {
        let is_commit = matches!(event.step(), Some(Step::Committed(..)));
        let committed_in = is_commit.then_some(event.term());
        for term in event.entry().map(|entry| entry.term).into_iter().chain(committed_in) {
            if !terms.contains(&term) {
                terms.push(term);
            }
        }
    }

    let mut positions = Vec::new();
    for term in terms {
        for (position, event) in story.events_about(Topic::Election(term)) {
            let is_win = matches!(event.step(), Some(Step::Won(_)));
            let is_contradicted = is_about_votes(violation)
                && is_vote(event)
                && event.server().is_some_and(|voter| {
                    is_forgetful(voter, violation) || votes_twice(story, voter, term)
                });
            if is_win || is_contradicted {
                positions.push(position);
            }
        }
    }

    // A win comes first, because it stands for the no-op that its record appends.
    positions.extend(about_index);
    positions
}

/// The positions of the events that created, committed or removed an entry at this index.
fn entry_events(story: Story<'_>, index: Index) -> Vec<usize> {
    let mut positions: Vec<usize> = Vec::new();
    for (position, event) in story.events_about(Topic::Index(index)) {
        // A commit stands for the append before it, and an overwrite names the servers of the earlier ones.
        let previous = positions.last().and_then(|last| story.event(*last));
        let continues = previous.is_some_and(|previous| {
            let steps = previous.step().zip(event.step());
            previous.entry() == event.entry()
                && matches!(
                    steps,
                    Some(
                        (Step::Appended(..), Step::Committed(..))
                            | (Step::Overwrote(..), Step::Overwrote(..))
                    )
                )
        });
        if continues {
            positions.pop();
        }
        if event.entry().is_some() {
            positions.push(position);
        }
    }
    positions
}

/// The positions of the events about the nearest earlier index that has had entries from two terms.
fn rival_entries_before(story: Story<'_>, index: Index) -> Vec<usize> {
    for earlier in (index.0.saturating_sub(MAX_INDEXES_BACK)..index.0).rev() {
        let positions = entry_events(story, Index(earlier));
        let mut entries = positions.iter().filter_map(|position| story.event(*position)?.entry());
        if entries.next().is_some_and(|first| entries.any(|other| other.term != first.term)) {
            return positions;
        }
    }
    Vec::new()
}

/// True for a vote, which a candidate gives to itself.
fn is_vote(event: &Event) -> bool {
    matches!(event.step(), Some(Step::Voted(_) | Step::Campaigned))
}

/// True if the violation is that this server has changed or forgotten its vote.
fn is_forgetful(voter: NodeId, violation: &Violation) -> bool {
    violation.property == Property::OneVotePerTerm && violation.server == voter
}

fn votes_twice(story: Story<'_>, voter: NodeId, term: Term) -> bool {
    let events = story.events_about(Topic::Election(term)).map(|(_, event)| event);
    events.filter(|event| event.server() == Some(voter) && is_vote(event)).count() > 1
}
