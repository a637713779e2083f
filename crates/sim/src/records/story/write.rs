//! The history of one entry. It is read from the story's events, which a search does not record.

use super::event::{Entry, Event, Step, Topic};
use super::rows::Story;
use crate::client::request::Outcome;
use alloc::vec::Vec;
use raft::{Index, RequestId};

/// The events about one entry, up to the story's moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WriteHistory<'a> {
    /// The entry.
    pub entry: &'a Entry,
    /// The append; none for an initial entry.
    pub appended: Option<&'a Event>,
    /// The first commit, by a leader or by a forced recovery.
    pub committed: Option<&'a Event>,
    /// True if its session kept it from being applied.
    pub is_skipped: bool,
    /// The reply that told its client of the commit.
    pub acknowledged: Option<&'a Event>,
    /// The end of its request without a result.
    pub unanswered: Option<&'a Event>,
    /// The position of the last overwrite of a copy, unless the entry was committed afterwards.
    pub overwritten: Option<usize>,
    /// The forced recovery that left it out, or else the commit of another entry in its place.
    pub superseded: Option<&'a Event>,
    /// The event that removed its last copy, unless one has returned. After a forced recovery, only
    /// running servers count.
    pub lost: Option<&'a Event>,
}

/// The present state of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteState<'a> {
    /// The entry is in some log, and not committed.
    Appended,
    /// The entry is committed.
    Committed,
    /// Some server still has the entry, but since this event a history continues without it.
    Superseded(&'a Event),
    /// No server has had the entry since this event.
    Lost(&'a Event),
}

impl<'a> WriteHistory<'a> {
    /// The state after all its events.
    #[must_use]
    pub const fn state(&self) -> WriteState<'a> {
        match (self.lost, self.superseded, self.committed) {
            (Some(loss), _, _) => WriteState::Lost(loss),
            (None, Some(event), _) => WriteState::Superseded(event),
            (None, None, Some(_)) => WriteState::Committed,
            (None, None, None) => WriteState::Appended,
        }
    }

    /// Takes in the next event about the entry's index.
    fn follow(&mut self, position: usize, event: &'a Event) {
        let Some(step) = event.step() else { return };
        let is_commit = matches!(step, Step::Committed(..) | Step::CommittedByRecovery(_));
        if event.entry() != Some(self.entry) {
            if is_commit {
                self.superseded.get_or_insert(event);
            }
            return;
        }

        if is_commit {
            self.committed.get_or_insert(event);
            self.overwritten = None;
            self.superseded = None;
            self.lost = None;
        } else if let Step::Appended(..) = step {
            self.appended.get_or_insert(event);
        } else if let Step::Overwrote(_, overwrite) = step {
            self.overwritten = Some(position);
            if overwrite.was_last_copy {
                self.lost.get_or_insert(event);
            }
        } else if let Step::LostEntry(..) = step {
            self.lost.get_or_insert(event);
        } else if let Step::LostInRecovery(_, holders) = step {
            self.superseded = Some(event);
            if holders.is_empty() {
                self.lost.get_or_insert(event);
            }
        } else if let Step::Skipped(_) = step {
            self.is_skipped = true;
        } else if let Step::Regained(_) = step {
            self.lost = None;
        }
    }
}

impl<'a> Story<'a> {
    /// The history of this entry.
    #[must_use]
    pub fn write(self, entry: &'a Entry) -> WriteHistory<'a> {
        let mut write = WriteHistory {
            entry,
            appended: None,
            committed: None,
            is_skipped: false,
            acknowledged: None,
            unanswered: None,
            overwritten: None,
            superseded: None,
            lost: None,
        };
        for (position, event) in self.events_about(Topic::Index(entry.index)) {
            write.follow(position, event);
        }

        let Some(request) = write.appended.and_then(Event::request) else { return write };
        for (_, event) in self.events_about(Topic::Request(request)) {
            let Some(Step::Answered(_, outcome)) = event.step() else { continue };
            if event.is_acknowledgement() {
                write.acknowledged = Some(event);
            } else if **outcome == Outcome::Unknown {
                write.unanswered = Some(event);
            }
        }
        write
    }

    /// The history of the entry that a leader appended for this request, if one did.
    #[must_use]
    pub fn write_of(self, request: RequestId) -> Option<WriteHistory<'a>> {
        let entry =
            self.events_about(Topic::Request(request)).find_map(|(_, event)| event.entry())?;
        Some(self.write(entry))
    }

    /// The histories of all entries at an index that have an event, in the order of their first ones.
    #[must_use]
    pub fn writes_at(self, index: Index) -> Vec<WriteHistory<'a>> {
        let mut writes: Vec<WriteHistory<'a>> = Vec::new();
        for entry in self.events_about(Topic::Index(index)).filter_map(|(_, event)| event.entry()) {
            if writes.iter().all(|write| write.entry != entry) {
                writes.push(self.write(entry));
            }
        }
        writes
    }

    /// True if a leader has committed this entry.
    #[must_use]
    pub fn is_committed(self, entry: &Entry) -> bool {
        let mut events = self.events_about(Topic::Index(entry.index));
        events.any(|(_, event)| matches!(event.step(), Some(Step::Committed(it, _)) if it == entry))
    }
}
