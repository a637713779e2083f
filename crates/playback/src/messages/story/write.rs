//! The history of a write in words, and the writes that a violation is about.

use super::narrator::Narrator;
use crate::clock;
use crate::messages::health::with_and;
use scenario::typography::join;
use scenario::{explain_violation_in, text};
use sim::story::{Content, Entry, Event, Loss, Step, WriteHistory, WriteState};
use sim::{Property, Violation};

impl Narrator<'_> {
    /// The history of one entry in one sentence: how far it got, and when and why that was undone.
    #[must_use]
    pub(crate) fn write(&self, write: &WriteHistory<'_>) -> String {
        let language = self.language;
        match write.state() {
            WriteState::Lost(loss) => {
                let progress = self.progress(write, loss.record);
                let time = clock::brief(loss.time);
                let cause = self.cause(loss);
                text!(language, "write-lost-at", progress = progress, cause = cause, time = time)
            }
            WriteState::Superseded(_) if write.unanswered.is_some() && self.is_standard() => {
                text!(
                    language,
                    "write-doomed",
                    entry = self.subject(write.entry),
                    index = write.entry.index
                )
            }
            WriteState::Superseded(event) => {
                let progress = self.progress(write, u64::MAX);
                let time = clock::brief(event.time);
                let cause = self.cause(event);
                text!(language, "write-superseded", progress = progress, cause = cause, time = time)
            }
            WriteState::Appended | WriteState::Committed => match late_commit(write) {
                Some(end) => {
                    let progress = self.progress(write, u64::MAX);
                    text!(
                        language,
                        "write-late",
                        progress = progress,
                        time = clock::brief(end.time)
                    )
                }
                None => self.kept(write),
            },
        }
    }

    /// The furthest that a write has got, as a sentence: `x = 1 was acknowledged at 0.501.`
    pub(super) fn kept(&self, write: &WriteHistory<'_>) -> String {
        text!(self.language, "write-kept", progress = self.progress(write, u64::MAX))
    }

    /// The history for the row of an event that removed the last copy of an entry. None unless the entry was
    /// committed or acknowledged.
    pub(super) fn lost_promise(&self, loss: &Event) -> Option<String> {
        let write = self.story.up_to(loss.record).write(loss.entry()?);
        if write.lost != Some(loss) || write.committed.or(write.acknowledged).is_none() {
            return None;
        }
        Some(self.loss(loss))
    }

    /// The row of an event that removed the last copy of an entry.
    pub(super) fn loss(&self, loss: &Event) -> String {
        let Some(entry) = loss.entry() else { return String::new() };
        let progress = self.progress(&self.story.write(entry), loss.record);
        text!(self.language, "write-lost", progress = progress, cause = self.cause(loss))
    }

    /// The sentences about a violation in this record: what it is, its cause, and the writes concerned.
    #[must_use]
    pub fn violation(&self, record: u64, violation: &Violation) -> String {
        let mut sentences = vec![match self.world {
            Some(world) => explain_violation_in(world, record, violation, self.language),
            None => scenario::explain_violation(violation, self.language),
        }];
        let then = Self { story: self.story.up_to(record), ..*self };
        sentences.extend(then.violated_histories(record, violation));
        join(sentences)
    }

    /// The history of each of those writes.
    #[must_use]
    pub fn violated_histories(&self, record: u64, violation: &Violation) -> Vec<String> {
        let story = self.story;
        named(story.entries_of(record, violation))
            .map(|entry| self.write(&story.write(entry)))
            .collect()
    }

    /// The sentence that only names those writes, for the stage, which may show no indexes. May be empty.
    #[must_use]
    pub fn violated_writes(&self, record: u64, violation: &Violation) -> String {
        let entries = self.story.entries_of(record, violation);
        if named(entries).next().is_none() {
            return String::new();
        }

        let language = self.language;
        let names = self.entries(entries);
        if entries.len() > 1 {
            text!(language, "violated-entries", entries = names)
        } else if [Property::LinearizableReads, Property::WriteDurability]
            .contains(&violation.property)
        {
            text!(language, "missed-write", entry = names)
        } else {
            text!(language, "violated-entry", entry = names)
        }
    }

    /// `x = 1 and y = 2`.
    pub(super) fn entries(&self, entries: &[Entry]) -> String {
        with_and(entries.iter().map(|entry| self.entry(entry)).collect(), self.language)
    }

    /// The furthest that a write had got by this record: `x = 1 was committed at 0.501`.
    fn progress(&self, write: &WriteHistory<'_>, record: u64) -> String {
        let language = self.language;
        let entry = self.subject(write.entry);
        let time_of = |event: Option<&Event>| {
            event.filter(|event| event.record <= record).map(|event| clock::brief(event.time))
        };

        if let Some(time) = time_of(write.acknowledged) {
            text!(language, "write-acknowledged", entry = entry, time = time)
        } else if let Some(time) = time_of(write.committed) {
            text!(language, "write-committed", entry = entry, time = time)
        } else if let Some(time) = time_of(write.appended) {
            text!(language, "write-appended", entry = entry, time = time)
        } else {
            text!(language, "write-initial", entry = entry)
        }
    }

    /// The clause about an event that has lost or superseded a write.
    fn cause(&self, event: &Event) -> String {
        let language = self.language;
        let server = event.server().map(|id| self.server(id)).unwrap_or_default();
        match (event.step(), event.entry()) {
            (Some(Step::LostEntry(_, Loss::Crash)), _) => {
                text!(language, "loss-crash", server = server)
            }
            (Some(Step::LostEntry(_, Loss::Wipe)), _) => {
                text!(language, "loss-wipe", server = server)
            }
            (Some(Step::LostEntry(_, Loss::Edit)), _) => {
                text!(language, "loss-edit", server = server)
            }
            (Some(Step::LostEntry(_, Loss::Recovery) | Step::LostInRecovery(..)), _) => {
                text!(language, "loss-recovery", server = server)
            }
            (Some(Step::Committed(..) | Step::CommittedByRecovery(_)), Some(other)) => {
                text!(language, "loss-commit", server = server, entry = self.entry(other))
            }
            (_, _) => text!(language, "loss-overwrite", server = server),
        }
    }
}

/// The end of a write's request without a result, if the write was committed after that.
pub(super) fn late_commit<'a>(write: &WriteHistory<'a>) -> Option<&'a Event> {
    let commit = write.committed?;
    write.unanswered.filter(|end| end.record < commit.record)
}

/// The entries about which more is known than their index and term.
fn named(entries: &[Entry]) -> impl Iterator<Item = &Entry> {
    entries.iter().filter(|entry| entry.content != Content::Unknown)
}
