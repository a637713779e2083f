//! The events of a branch, indexed so that a row costs a search and not a walk.

use super::event::{Event, EventKind, Step, Topic};
use super::lane::RowKind;
use crate::client::request::{ClientOperation, Outcome};
use alloc::vec::Vec;
use litemap::LiteMap;
use raft::{Index, NodeSet, Term};

/// The maximum number of events in a story. Later ones are dropped.
pub const MAX_EVENTS: usize = 200_000;

/// The events of a branch, in order. An event's position identifies it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Events {
    pub(super) all: Vec<Indexed>,
    /// The positions of each lane's events.
    pub(super) lanes: [Vec<usize>; RowKind::ALL.len()],
    /// For each lane, the positions of the events that have replaced one of its own.
    pub(super) replacements: [Vec<usize>; RowKind::ALL.len()],
    /// The indexes at which an entry has been overwritten or lost, in ascending order.
    pub(super) removed_indexes: Vec<Index>,
    /// The positions by each kind of subject.
    subjects: [LiteMap<u64, Vec<usize>>; 5],
    /// For the position of a violation, those of the violations that repeat it.
    repetitions: LiteMap<u64, Vec<usize>>,
}

/// An event with its relations to others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Indexed {
    pub(super) event: Event,
    pub(super) lane: Option<RowKind>,
    /// The position of the event that continues this one, in any chapter.
    pub(super) next: Option<usize>,
    /// The servers of the lane's events in this chapter, up to this one.
    pub(super) servers: NodeSet,
    /// The lowest and the highest term of those events.
    pub(super) terms: (Term, Term),
}

impl Events {
    pub(crate) fn push(&mut self, event: Event) {
        let position = self.all.len();
        if position >= MAX_EVENTS {
            return;
        }
        let last_turn = self.lanes[RowKind::TurningPoint as usize].last();
        let chapter_start = last_turn.map_or(0, |turn| turn + 1);

        if let Some(previous) = self.continued_by(&event) {
            self.all[previous].next = Some(position);
            if let Some(lane) = self.all[previous].lane
                && previous >= chapter_start
            {
                self.replacements[lane as usize].push(position);
            }
        }

        let repeated = self.repeated_by(&event);
        if let Some(first) = repeated {
            self.repetitions.entry(first as u64).or_default().push(position);
        }

        let has_row = repeated.is_none() && !self.is_in_other_row(&event);
        let lane = if has_row { RowKind::of(&event) } else { None };
        let mut servers: NodeSet = event.server().into_iter().collect();
        let mut terms = (event.term(), event.term());
        if let Some(lane) = lane {
            let members = &mut self.lanes[lane as usize];
            if let Some(&last) = members.last()
                && last >= chapter_start
            {
                let last = &self.all[last];
                servers = servers.union(last.servers);
                terms = (terms.0.min(last.terms.0), terms.1.max(last.terms.1));
            }
            members.push(position);
        }

        if let Some(
            Step::Overwrote(entry, _) | Step::LostEntry(entry, _) | Step::LostInRecovery(entry, _),
        ) = event.step()
            && let Err(place) = self.removed_indexes.binary_search(&entry.index)
        {
            self.removed_indexes.insert(place, entry.index);
        }

        let is_overwrite = matches!(event.step(), Some(Step::Overwrote(..)));
        let subjects = [
            event.election().map(Topic::Election),
            event.entry().map(|entry| Topic::Index(entry.index)),
            event.request().map(Topic::Request),
            event.retry_of().map(Topic::Retries),
            if is_overwrite { event.server().map(Topic::Overwrites) } else { None },
        ];
        for (map, key) in subjects.into_iter().flatten().map(slot) {
            self.subjects[map].entry(key).or_default().push(position);
        }
        self.all.push(Indexed { event, lane, next: None, servers, terms });
    }

    /// The events up to this record.
    pub(crate) fn up_to(&self, record: u64) -> Self {
        let mut past = Self::default();
        for indexed in self.all.iter().take_while(|it| it.event.record <= record) {
            past.push(indexed.event.clone());
        }
        past
    }

    /// The positions of a subject's events.
    pub(super) fn about(&self, subject: Topic) -> &[usize] {
        let (map, key) = slot(subject);
        self.subjects[map].get(&key).map_or(&[], Vec::as_slice)
    }

    /// The positions of the violations that repeat the one at this position.
    pub(super) fn repetitions_of(&self, position: usize) -> &[usize] {
        self.repetitions.get(&(position as u64)).map_or(&[], Vec::as_slice)
    }

    /// The position of a violation of the same property by the same entries, among the recent
    /// turning points. Each server that applies a wrong entry violates safety again.
    fn repeated_by(&self, event: &Event) -> Option<usize> {
        const MAX_SEARCHED: usize = 64;
        let EventKind::Violation(new, new_entries) = &event.kind else { return None };

        for &position in self.lanes[RowKind::TurningPoint as usize].iter().rev().take(MAX_SEARCHED)
        {
            let EventKind::Violation(old, entries) = &self.all[position].event.kind else {
                continue;
            };
            let is_same_subject = if entries.is_empty() {
                old == new
            } else {
                entries.len() == new_entries.len()
                    && entries.iter().all(|it| new_entries.contains(it))
            };
            if old.property == new.property && is_same_subject {
                return Some(position);
            }
        }
        None
    }

    /// The position of the earlier event that this one continues.
    fn continued_by(&self, event: &Event) -> Option<usize> {
        let subject = match (event.request(), event.entry()) {
            (Some(request), _) => Topic::Request(request),
            (None, Some(entry)) => Topic::Index(entry.index),
            (None, None) => Topic::Election(event.election()?),
        };
        self.about(subject).iter().copied().rfind(|position| {
            let earlier = &self.all[*position];
            earlier.next.is_none() && continues(event, &earlier.event)
        })
    }

    /// True if the event belongs to another row: a lost election to that of the term's winner, an unknown
    /// outcome to that of its cause in the same record, and a rejection to that of its reason.
    fn is_in_other_row(&self, event: &Event) -> bool {
        let previous = self.all.last().map(|it| &it.event).filter(|it| it.record == event.record);
        let subject = match event.step() {
            Some(Step::LostElection(_)) => Topic::Election(event.term()),
            Some(Step::Answered(request, outcome)) if **outcome == Outcome::Unknown => {
                if previous.is_none() {
                    return false;
                }
                Topic::Request(request.id)
            }
            Some(Step::Answered(request, outcome)) if **outcome == Outcome::Refused => {
                return matches!(request.operation, ClientOperation::Change(_))
                    && matches!(previous.and_then(Event::step), Some(Step::Decided(..)));
            }
            Some(_) | None => return false,
        };

        // A term may have been won long before a server that was down campaigns for it.
        let earlier = self.about(subject).iter().rev().map(|position| &self.all[*position].event);
        earlier
            .take_while(|it| {
                !(matches!(it.step(), Some(Step::Campaigned)) && it.server() == event.server())
            })
            .any(|it| matches!(it.step(), Some(Step::Won(_) | Step::Appended(..))))
    }
}

/// True if an event is the next state of an earlier one with the same subject.
fn continues(event: &Event, earlier: &Event) -> bool {
    match (earlier.step(), event.step()) {
        (Some(Step::Campaigned), Some(Step::Won(_) | Step::LostElection(_))) => {
            earlier.server() == event.server()
        }
        (Some(Step::Received(request)), Some(Step::Appended(..))) => request.retry_of.is_none(),
        (Some(Step::Received(_)), Some(Step::Answered(..))) => RowKind::of(event).is_some(),
        (Some(Step::Appended(old, _)), Some(Step::Committed(new, _)))
        | (Some(Step::Overwrote(old, _)), Some(Step::Overwrote(new, _))) => old == new,
        (_, _) => false,
    }
}

/// The map of a subject, and its key there.
const fn slot(subject: Topic) -> (usize, u64) {
    match subject {
        Topic::Retries(first) => (4, first.0),
        Topic::Overwrites(server) => (3, server.number() as u64),
        Topic::Election(term) => (0, term.0),
        Topic::Index(index) => (1, index.0),
        Topic::Request(request) => (2, request.0),
    }
}
