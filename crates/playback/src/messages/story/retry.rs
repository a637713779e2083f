//! A write with its retries in words.

use super::narrator::Narrator;
use super::write::late_commit;
use crate::clock;
use scenario::{key, text};
use sim::Command;
use sim::story::{Attempts, Entry, Event, Row, Step, WriteState};

impl Narrator<'_> {
    /// The fate of a write with all its attempts, in one sentence. None if no leader has appended it.
    #[must_use]
    pub fn attempts(&self, attempts: &Attempts<'_>) -> Option<String> {
        let language = self.language;
        let decisive = attempts.decisive()?;
        let entry = self.subject(decisive.entry);
        let is_unconfirmed = decisive.unanswered.is_some() && late_commit(&decisive).is_none();
        let is_conditional =
            matches!(decisive.entry.content.command(), Some(Command::CompareAndSet { .. }));
        Some(match attempts.applied_commits().count() {
            1 if attempts.is_retried || is_unconfirmed => self.applied_once(attempts, &entry)?,
            // A forced recovery can lose the attempt that was applied, and keep the one that was skipped.
            0 if decisive.is_skipped && attempts.acknowledged.is_some() => {
                self.applied_once(attempts, &entry)?
            }
            0 if decisive.is_skipped => text!(language, "write-skipped", entry = entry),
            0 | 1 => self.write(&decisive),
            // The second comparison usually fails, because the first has changed the value.
            count if is_conditional => {
                text!(language, "write-compared-again", entry = entry, count = count)
            }
            2 => text!(language, "write-twice", entry = entry),
            count => text!(language, "write-repeatedly", entry = entry, count = count),
        })
    }

    fn applied_once(&self, attempts: &Attempts<'_>, entry: &str) -> Option<String> {
        let language = self.language;
        let progress = match attempts.acknowledged {
            Some(reply) => {
                text!(language, "write-retried", entry = entry, time = clock::brief(reply.time))
            }
            None => {
                let time = clock::brief(attempts.applied_commits().next()?.time);
                text!(language, "write-unconfirmed", entry = entry, time = time)
            }
        };

        let mut others = attempts.entries.iter().filter(|it| it.state() != WriteState::Committed);
        Some(if others.any(|it| it.overwritten.is_some()) {
            text!(language, "write-attempt-overwritten", progress = progress)
        } else if attempts.entries.iter().any(|it| it.is_skipped) {
            text!(language, "write-attempt-skipped", progress = progress)
        } else {
            text!(language, "write-kept", progress = progress)
        })
    }

    /// The commit by which an entry's write has taken effect, in this attempt or another.
    pub(super) fn effect_of<'e>(&'e self, entry: &'e Entry) -> Option<&'e Event> {
        self.story.attempts_of_write(self.story.write(entry)).applied_commits().next()
    }

    /// The row of an entry that was removed, if its write has taken effect all the same.
    pub(super) fn failed_attempt(&self, row: &Row<'_>) -> Option<String> {
        let (Step::Overwrote(entry, _)
        | Step::LostEntry(entry, _)
        | Step::LostInRecovery(entry, _)) = row.event.step()?
        else {
            return None;
        };
        let commit = self.effect_of(entry)?;

        // A message in flight can bring back an entry that no server had any more.
        let has_returned = commit.record > row.event.record
            && matches!(row.event.step(), Some(Step::LostEntry(..)));
        let line = if commit.entry() != Some(entry) {
            key!("story-failed-attempt")
        } else if has_returned {
            key!("story-dropped-copy")
        } else {
            return None;
        };

        let entry = self.entry(entry);
        let servers = self.servers(row.servers);
        let time = clock::brief(commit.time);
        Some(
            self.language
                .format(line, &[("entry", &entry), ("servers", &servers), ("time", &time)]),
        )
    }

    /// The row of an entry that applied its write once more.
    pub(super) fn applied_again(&self, entry: &Entry, record: u64) -> String {
        let story = self.story.up_to(record);
        self.attempts(&story.attempts_of_write(story.write(entry))).unwrap_or_default()
    }
}
