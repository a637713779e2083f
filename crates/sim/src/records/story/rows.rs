//! The story up to a moment, in rows.

use super::event::{Entry, Event, EventKind, Step, Topic};
use super::index::{Events, MAX_EVENTS};
use super::lane::RowKind;
use crate::check::violation::Violation;
use alloc::vec::Vec;
use core::ops::Range;
use raft::{Fired, Index, NodeId, NodeSet, Term};

/// The story of a branch up to a moment.
#[derive(Clone, Copy, Debug)]
pub struct Story<'a> {
    events: &'a Events,
    /// The number of events up to the moment.
    end: usize,
}

/// One event, or several of a kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row<'a> {
    /// The position of the first event. That of a folded row may have been replaced.
    pub first: usize,
    /// The position of the last event.
    pub position: usize,
    /// That event.
    pub event: &'a Event,
    /// The number of events.
    pub count: usize,
    /// The servers of the events.
    pub servers: NodeSet,
    /// The lowest and the highest term of the events.
    pub terms: (Term, Term),
    /// The positions of the row's chapter.
    chapter: Range<usize>,
}

impl<'a> Story<'a> {
    /// The story up to this record.
    pub(crate) fn new(events: &'a Events, record: u64) -> Self {
        Self { events, end: events.all.partition_point(|it| it.event.record <= record) }
    }

    /// The story up to an earlier record.
    #[must_use]
    pub fn up_to(self, record: u64) -> Self {
        Self { end: Self::new(self.events, record).end.min(self.end), ..self }
    }

    /// True if later events are missing, because there are [`MAX_EVENTS`].
    #[must_use]
    pub const fn is_truncated(self) -> bool {
        self.end == MAX_EVENTS
    }

    /// The event at this position, if it has happened.
    #[must_use]
    pub fn event(self, position: usize) -> Option<&'a Event> {
        self.events.all[..self.end].get(position).map(|it| &it.event)
    }

    /// The events of a subject with their positions, in order.
    pub fn events_about(
        self,
        subject: Topic,
    ) -> impl DoubleEndedIterator<Item = (usize, &'a Event)> {
        let positions = within(self.events.about(subject), &(0..self.end));
        positions.iter().map(|position| (*position, &self.events.all[*position].event))
    }

    /// The newest rows, at most `max`, from the newest back.
    #[must_use]
    pub fn rows(self, max: usize) -> Vec<Row<'a>> {
        let mut rows = Vec::new();
        let mut end = self.end;
        while end > 0 && rows.len() < max {
            let chapter = self.chapter_of(end - 1);
            end = chapter.start;

            let first = rows.len();
            for lane in self.lanes_in(&chapter) {
                for row in self.rows_of(lane, &chapter) {
                    let newer =
                        rows[first..].partition_point(|it: &Row| it.position > row.position);
                    rows.insert(first + newer, row);
                }
            }
        }
        rows.truncate(max);
        rows
    }

    /// The row that tells the event at this position.
    #[must_use]
    pub fn row_of(self, position: usize) -> Option<Row<'a>> {
        let single = self.row_at(self.last_state(position)?);
        let lane = self.events.all[single.position].lane?;
        let mut rows = self.rows_of(lane, &single.chapter).into_iter();
        rows.find(|row| row.count > 1 || row.position == single.position)
    }

    /// The position of the last event in its chapter that continues this one, or else of this one.
    #[must_use]
    pub fn last_state(self, mut position: usize) -> Option<usize> {
        self.event(position)?;
        let chapter = self.chapter_of(position);
        while let Some(next) = self.events.all[position].next
            && next < chapter.end
        {
            position = next;
        }
        Some(position)
    }

    /// The event at this position, as a row of its own.
    ///
    /// # Panics
    /// If the story has no such event.
    #[must_use]
    pub fn row_at(self, position: usize) -> Row<'a> {
        self.single_in(position, self.chapter_of(position))
    }

    /// The positions of a row's newest events, at most `max`, from the newest back.
    #[must_use]
    pub fn events_of_row(self, row: &Row<'_>, max: usize) -> Vec<usize> {
        match self.events.all[row.position].lane {
            Some(lane) if row.count > 1 => self.current(lane, &row.chapter, max.min(row.count)),
            Some(_) | None => Vec::from([row.position]),
        }
    }

    /// The last overwrite at this index of a server's log: its position and the old entry.
    #[must_use]
    pub fn overwrite_at(self, server: NodeId, index: Index) -> Option<(usize, &'a Entry)> {
        let (position, event) = self.events_about(Topic::Index(index)).rfind(|(_, event)| {
            event.server() == Some(server) && matches!(event.step(), Some(Step::Overwrote(..)))
        })?;
        Some((position, event.entry()?))
    }

    /// The first and the last index that a server's latest deletion removed, with the position of its first event.
    #[must_use]
    pub fn last_deletion(self, server: NodeId) -> Option<(usize, Index, Index)> {
        let positions = within(self.events.about(Topic::Overwrites(server)), &(0..self.end));
        let last = self.event(*positions.last()?)?;
        let earlier =
            positions.partition_point(|it| self.events.all[*it].event.record < last.record);
        let first = positions[earlier];
        Some((first, self.event(first)?.entry()?.index, last.entry()?.index))
    }

    /// The positions of a record's events.
    #[must_use]
    pub fn positions_in(self, record: u64) -> Range<usize> {
        self.up_to(record.saturating_sub(1)).end..self.up_to(record).end
    }

    /// The entries that a violation in this record is about.
    #[must_use]
    pub fn entries_of(self, record: u64, violation: &Violation) -> &'a [Entry] {
        for position in self.positions_in(record) {
            if let EventKind::Violation(it, entries) = &self.events.all[position].event.kind
                && it == violation
            {
                return entries;
            }
        }
        &[]
    }

    /// The violations that repeat the one at this position, and have no row of their own.
    pub fn repetitions(self, position: usize) -> impl Iterator<Item = &'a Event> {
        let positions = within(self.events.repetitions_of(position), &(0..self.end));
        positions.iter().map(|position| &self.events.all[*position].event)
    }

    /// True if a client has retried some request.
    pub(crate) const fn has_retries(self) -> bool {
        !self.events.lanes[RowKind::Retry as usize].is_empty()
    }

    /// The indexes at which an entry has been overwritten or lost, in ascending order.
    pub(crate) fn removed_indexes(self) -> &'a [Index] {
        &self.events.removed_indexes
    }

    /// The entries of the writes that leaders have committed, in order.
    pub(crate) fn committed_writes(self) -> impl DoubleEndedIterator<Item = &'a Entry> {
        let positions = within(&self.events.lanes[RowKind::Commit as usize], &(0..self.end));
        positions.iter().filter_map(|position| self.events.all[*position].event.entry())
    }

    /// The decisions, and the events in which a leader stepped down, in order.
    pub(crate) fn decisions(self) -> impl DoubleEndedIterator<Item = &'a Event> {
        let positions = within(&self.events.lanes[RowKind::Decision as usize], &(0..self.end));
        positions.iter().map(|position| &self.events.all[*position].event)
    }

    /// True if this is among the latest decisions. Some are repeated with every heartbeat.
    pub(crate) fn is_recent_decision(self, server: NodeId, fired: &Fired) -> bool {
        self.decisions().rev().take(RowKind::Decision.max_rows()).any(|event| {
            event.server() == Some(server)
                && matches!(event.step(), Some(Step::Decided(it, _)) if it == fired)
        })
    }

    /// The positions of the chapter with this position. A turning point is the last of its chapter.
    fn chapter_of(self, position: usize) -> Range<usize> {
        let turns = &self.events.lanes[RowKind::TurningPoint as usize];
        let (earlier, later) = turns.split_at(turns.partition_point(|turn| *turn < position));
        let start = earlier.last().map_or(0, |turn| turn + 1);
        let end = later.first().map_or(self.end, |turn| self.end.min(turn + 1));
        start..end
    }

    /// The lanes that may have events in a chapter. A short one is read faster than they are searched.
    fn lanes_in(self, chapter: &Range<usize>) -> impl Iterator<Item = RowKind> {
        const SHORT: usize = 32;
        let events = &self.events.all[chapter.clone()];
        let lanes = RowKind::ALL.into_iter();
        lanes.filter(|lane| events.len() > SHORT || events.iter().any(|it| it.lane == Some(*lane)))
    }

    fn rows_of(self, lane: RowKind, chapter: &Range<usize>) -> Vec<Row<'a>> {
        let members = within(&self.events.lanes[lane as usize], chapter);
        let count = members.len() - within(&self.events.replacements[lane as usize], chapter).len();

        // A leader that cannot commit has a row for each append, which would all say the same.
        let is_one_server =
            members.last().is_some_and(|last| self.events.all[*last].servers.len() == 1);
        let max_rows = if lane == RowKind::Append && is_one_server { 1 } else { lane.max_rows() };
        let folds = count > max_rows;

        let mut rows = Vec::new();
        for position in self.current(lane, chapter, if folds { 1 } else { count }) {
            let indexed = &self.events.all[position];
            // An election is told once, by its outcome, even if that is in a later chapter.
            if lane == RowKind::Campaign && indexed.next.is_some_and(|next| next < self.end) {
                continue;
            }

            let mut row = self.single_in(position, chapter.clone());
            if folds {
                row = Row {
                    first: members[0],
                    count,
                    servers: indexed.servers,
                    terms: indexed.terms,
                    ..row
                };
            }
            rows.push(row);
        }
        rows
    }

    /// The newest `count` events of a lane that no other of the chapter replaces.
    fn current(self, lane: RowKind, chapter: &Range<usize>, count: usize) -> Vec<usize> {
        let members = within(&self.events.lanes[lane as usize], chapter).iter().rev().copied();
        members
            .filter(|position| self.events.all[*position].next.is_none_or(|it| it >= chapter.end))
            .take(count)
            .collect()
    }

    fn single_in(self, position: usize, chapter: Range<usize>) -> Row<'a> {
        let event = &self.events.all[position].event;
        let mut servers: NodeSet = event.server().into_iter().collect();

        // An overwrite also stands for those of the same entry that it replaces.
        if let Some(Step::Overwrote(entry, _)) = event.step() {
            let same_index = self.events.about(Topic::Index(entry.index));
            for earlier in within(same_index, &(chapter.start..position)) {
                let earlier = &self.events.all[*earlier].event;
                if let Some(server) = earlier.server()
                    && matches!(earlier.step(), Some(Step::Overwrote(it, _)) if it == entry)
                {
                    servers.insert(server);
                }
            }
        }
        Row {
            first: position,
            position,
            event,
            count: 1,
            servers,
            terms: (event.term(), event.term()),
            chapter,
        }
    }
}

/// The part of ascending positions that is in a range.
fn within<'a>(positions: &'a [usize], range: &Range<usize>) -> &'a [usize] {
    let start = positions.partition_point(|position| *position < range.start);
    let end = positions.partition_point(|position| *position < range.end);
    &positions[start..end]
}
