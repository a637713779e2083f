//! Several overwritten entries in one sentence.

use super::narrator::Narrator;
use crate::messages::health::with_and;
use raft::NodeSet;
use scenario::typography::join;
use scenario::{key, text};
use sim::story::{Entry, Row, Step};

/// The number of different entries up to which all are named.
const MAX_NAMED: usize = 4;
/// The most entries in a row whose servers are looked up, and the most sentences about different servers.
const MAX_EXAMINED: usize = 256;
const MAX_GROUPS: usize = 3;

/// The entries of a row that the same servers have lost.
struct Group {
    servers: NodeSet,
    /// The positions of their events, from the newest back.
    positions: Vec<usize>,
}

impl Narrator<'_> {
    /// The row of several overwritten entries, and the fate of the writes among them.
    pub(super) fn truncation(&self, row: &Row<'_>, were_committed: bool) -> String {
        let positions = self.story.events_of_row(row, row.count);
        let overwrites = match self.by_servers(&positions) {
            Some(groups) => {
                join(groups.iter().rev().map(|group| self.overwrites(group, were_committed)))
            }
            None => {
                let all = Group { servers: row.servers, positions };
                self.in_total(row, self.overwrites(&all, were_committed))
            }
        };

        let mut writes = self.entries_in(row);
        writes.retain(|entry| entry.content.command().is_some());
        let fate =
            if were_committed { self.lost_writes(row, writes) } else { self.saved_writes(writes) };
        join([overwrites, fate])
    }

    /// The overwrites at these positions, grouped by their servers. None if they are too many to list.
    fn by_servers(&self, positions: &[usize]) -> Option<Vec<Group>> {
        if positions.len() > MAX_EXAMINED {
            return None;
        }

        let mut groups: Vec<Group> = Vec::new();
        for &position in positions {
            let servers = self.story.row_at(position).servers;
            match groups.iter_mut().find(|group| group.servers == servers) {
                Some(group) => group.positions.push(position),
                None => groups.push(Group { servers, positions: vec![position] }),
            }
        }
        if groups.len() <= MAX_GROUPS { Some(groups) } else { None }
    }

    fn overwrites(&self, group: &Group, were_committed: bool) -> String {
        let events = group.positions.iter().filter_map(|position| self.story.event(*position));
        let mut entries: Vec<&Entry> =
            events.clone().take(MAX_NAMED).filter_map(|event| event.entry()).collect();
        let Some(&last) = entries.first() else { return String::new() };
        sim::sort_by_key(&mut entries, |entry| entry.index);

        // Only a faulty server truncates its log without a conflict.
        let has_conflict = events.filter_map(|event| event.step()).any(
            |step| matches!(step, Step::Overwrote(_, overwrite) if overwrite.conflict.is_some()),
        );
        let count = group.positions.len();
        let names = self.distinct_names(&entries);
        let line = match (names.len() == count, were_committed) {
            _ if count == 1 && has_conflict => key!("story-overwritten"),
            _ if count == 1 => key!("story-deleted"),
            _ if !has_conflict => key!("story-deleted-many"),
            (true, false) => key!("story-overwritten-list"),
            (true, true) => key!("story-overwritten-committed-list"),
            (false, false) => key!("story-overwritten-many"),
            (false, true) => key!("story-overwritten-committed"),
        };

        let servers = self.servers(group.servers);
        let entry = if count == 1 { self.subject(last) } else { self.entry(last) };
        self.language.format(
            line,
            &[
                ("servers", &servers),
                ("other", &servers),
                ("count", &count),
                ("entries", &with_and(names, self.language)),
                ("entry", &entry),
            ],
        )
    }

    /// The sentence about the writes whose last copy is gone with this row; empty if there are none.
    fn lost_writes(&self, row: &Row<'_>, mut writes: Vec<&Entry>) -> String {
        let story = self.story.up_to(row.event.record);
        writes.retain(|entry| story.write(entry).lost.is_some());
        if writes.len() > 1 {
            let entries = with_and(self.distinct_names(&writes), self.language);
            return text!(self.language, "story-lost-everywhere", entries = entries);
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
        text!(self.language, "story-committed-anyway", entries = entries)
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
