//! A write as its client sees it: the first attempt and all retries, each of which can have an entry.

use super::event::{Event, Topic};
use super::rows::Story;
use super::write::{WriteHistory, WriteState};
use alloc::vec::Vec;
use raft::RequestId;

/// The attempts at one write.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attempts<'a> {
    /// The histories of their entries, in the order of the requests.
    pub entries: Vec<WriteHistory<'a>>,
    /// The reply that told the client of its success.
    pub acknowledged: Option<&'a Event>,
    /// True if the client has retried.
    pub is_retried: bool,
}

impl<'a> Attempts<'a> {
    /// The commits of the entries that were applied, and have stayed.
    pub fn applied_commits(&self) -> impl Iterator<Item = &'a Event> {
        let kept = self.entries.iter().filter(|it| it.state() == WriteState::Committed);
        kept.filter(|it| !it.is_skipped).filter_map(|it| it.committed)
    }

    /// The entry that decides the write's fate: one that was applied, a broken promise, or the most hopeful.
    #[must_use]
    pub fn decisive(&self) -> Option<WriteHistory<'a>> {
        self.entries.iter().copied().max_by_key(|it| match it.state() {
            WriteState::Committed if !it.is_skipped => 5,
            WriteState::Lost(_) | WriteState::Superseded(_) if it.acknowledged.is_some() => 4,
            WriteState::Committed => 3,
            WriteState::Appended => 2,
            WriteState::Superseded(_) => 1,
            WriteState::Lost(_) => 0,
        })
    }
}

impl<'a> Story<'a> {
    /// All attempts at the write of which this request is one.
    #[must_use]
    pub fn attempts(self, request: RequestId) -> Attempts<'a> {
        let mut events = self.events_about(Topic::Request(request));
        let first = events.find_map(|(_, event)| event.retry_of()).unwrap_or(request);

        let mut requests = Vec::from([first]);
        for retry in
            self.events_about(Topic::Retries(first)).filter_map(|(_, event)| event.request())
        {
            if !requests.contains(&retry) {
                requests.push(retry);
            }
        }

        let mut events = requests.iter().flat_map(|id| self.events_about(Topic::Request(*id)));
        let reply = events.find(|(_, event)| event.is_acknowledgement());
        Attempts {
            acknowledged: reply.map(|(_, event)| event),
            is_retried: requests.len() > 1,
            entries: requests.into_iter().filter_map(|id| self.write_of(id)).collect(),
        }
    }

    /// The same for the write of an entry. One that no request is known for is its own only attempt.
    #[must_use]
    pub fn attempts_of_write(self, write: WriteHistory<'a>) -> Attempts<'a> {
        match write.appended.and_then(Event::request) {
            Some(request) => self.attempts(request),
            None => Attempts { entries: Vec::from([write]), acknowledged: None, is_retried: false },
        }
    }
}
