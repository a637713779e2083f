//! The history of one write. It is read from the story's events, which a search does not record.

use super::event::{Entry, Event, Step, Subject};
use super::rows::Story;
use crate::client::request::Outcome;

/// The first event of each kind about one entry, up to the story's moment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WriteHistory<'a> {
    /// The append; none for an initial entry.
    pub appended: Option<&'a Event>,
    /// The commit, by a leader or by a forced recovery.
    pub committed: Option<&'a Event>,
    /// The reply that told its client of the commit.
    pub acknowledged: Option<&'a Event>,
    /// The crash that took its only copy, or the forced recovery that left it out.
    pub lost: Option<&'a Event>,
}

impl<'a> Story<'a> {
    /// The history of this entry.
    #[must_use]
    pub fn write(self, entry: &Entry) -> WriteHistory<'a> {
        let mut write = WriteHistory::default();
        for (_, event) in self.about(Subject::Index(entry.index)) {
            let first = match event.step() {
                Some(Step::Appended(..)) => &mut write.appended,
                Some(Step::Committed(..) | Step::CommittedByRecovery(_)) => &mut write.committed,
                Some(Step::LostEntry(_) | Step::LostInRecovery(..)) => &mut write.lost,
                Some(_) | None => continue,
            };
            if event.entry() == Some(entry) {
                first.get_or_insert(event);
            }
        }

        if let Some(request) = write.appended.and_then(Event::request) {
            let mut events = self.about(Subject::Request(request)).map(|(_, event)| event);
            write.acknowledged = events.find(|event| is_acknowledgement(event));
        }
        write
    }

    /// True if a leader has committed this entry.
    #[must_use]
    pub fn is_committed(self, entry: &Entry) -> bool {
        let mut events = self.about(Subject::Index(entry.index));
        events.any(|(_, event)| matches!(event.step(), Some(Step::Committed(it, _)) if it == entry))
    }
}

fn is_acknowledgement(event: &Event) -> bool {
    let Some(Step::Answered(_, outcome)) = event.step() else { return false };
    matches!(&**outcome, Outcome::Acknowledged { response, .. } if !response.is_failure())
}
