//! Several overwritten entries in one sentence.

use super::narrator::Narrator;
use crate::messages::health::with_and;
use scenario::internal::typography::join;
use scenario::{key, say};
use sim::internal::story::{Entry, Event, Row, Step};

/// The number of different entries up to which all are named.
const MAX_NAMED: usize = 4;

impl Narrator<'_> {
    /// The row of several overwritten entries, and the fate of the writes among them.
    pub(super) fn truncation(&self, row: &Row<'_>, last: &Entry, were_committed: bool) -> String {
        let mut entries = self.entries_in(row);
        let names = self.distinct_names(&entries);
        let names_all = row.count <= MAX_NAMED && names.len() == row.count;
        let line = match (names_all, were_committed) {
            _ if !self.has_conflict(row) => key!("story-deleted-many"),
            (true, false) => key!("story-overwritten-list"),
            (true, true) => key!("story-overwritten-committed-list"),
            (false, false) => key!("story-overwritten-many"),
            (false, true) => key!("story-overwritten-committed"),
        };
        let sentence = self.language.say_of(
            line,
            &[
                ("servers", &self.servers(row.servers)),
                ("count", &row.count),
                ("entries", &with_and(names, self.language)),
                ("entry", &self.entry(last)),
            ],
        );

        entries.retain(|entry| entry.content.command().is_some());
        let fate = if were_committed {
            self.lost_writes(row, entries)
        } else {
            self.saved_writes(entries)
        };
        join([sentence, fate])
    }

    /// True if another entry has replaced one of this row. Only a faulty server truncates its log without that.
    fn has_conflict(&self, row: &Row<'_>) -> bool {
        self.story.members(row, row.count).into_iter().any(|position| {
            let step = self.story.event(position).and_then(Event::step);
            matches!(step, Some(Step::Overwrote(_, overwrite)) if overwrite.conflict.is_some())
        })
    }

    /// The sentence about the writes whose last copy is gone with this row; empty if there are none.
    fn lost_writes(&self, row: &Row<'_>, mut writes: Vec<&Entry>) -> String {
        let story = self.story.up_to(row.event.record);
        writes.retain(|entry| story.write(entry).lost.is_some());
        if writes.len() > 1 {
            let entries = with_and(self.distinct_names(&writes), self.language);
            return say!(self.language, "story-lost-everywhere", entries = entries);
        }

        let loss = writes.first().and_then(|entry| story.write(entry).lost);
        loss.map(|event| self.loss(event)).unwrap_or_default()
    }

    /// The sentence about the writes that took effect by another attempt; empty if there are none.
    fn saved_writes(&self, mut writes: Vec<&Entry>) -> String {
        writes.retain(|entry| self.effect_of(entry).is_some());
        if writes.is_empty() {
            return String::new();
        }

        let entries = with_and(self.distinct_names(&writes), self.language);
        say!(self.language, "story-committed-anyway", entries = entries)
    }

    fn distinct_names(&self, entries: &[&Entry]) -> Vec<String> {
        let mut names = Vec::new();
        for name in entries.iter().map(|entry| self.entry(entry)) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }
}
