//! The traces of overwritten entries, in the log table and at their requests.

use super::conflicts::term_at;
use crate::geometry::logs::LogColumn;
use crate::panel::client::requests::{RequestState, RequestView};
use crate::state::player::AnyPlayer;
use playback::ObservedServer;
use playback::messages::Narrator;
use raft::{Index, NodeId, RequestId};
use sim::story::{Step, Topic};

/// The entries that a server has deleted in one step.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Deletion {
    pub(crate) server: NodeId,
    pub(crate) indexes: LogColumn,
    /// The position of its first event in the story.
    first_event: usize,
}

/// A deleted entry below its column.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct DeletedEntry {
    /// The position of the column.
    pub(crate) column: usize,
    /// The command, or else the term.
    pub(crate) label: String,
    /// The number of deleted entries in the column, of which this is the first.
    pub(crate) count: u64,
    /// The position of the event that a click explains.
    pub(crate) event: usize,
}

impl Deletion {
    /// A server's latest deletion, until it receives an entry that was written after it.
    pub(crate) fn of(player: &AnyPlayer, server: &ObservedServer) -> Option<Self> {
        let story = Narrator::of(&player.playback, player.language).story;
        let (first_event, first, last) = story.last_deletion(server.id)?;
        let record = story.event(first_event)?.record;

        let last_term = term_at(player, server.id, server.last.0);
        let has_newer_entry = story.events_about(Topic::Index(server.last)).any(|(_, event)| {
            event.record > record
                && matches!(event.step(), Some(Step::Appended(entry, _)) if Some(entry.term) == last_term)
        });
        if has_newer_entry {
            return None;
        }

        let indexes = LogColumn { first: first.0, last: last.0 };
        Some(Self { server: server.id, indexes, first_event })
    }

    /// The first deleted entry of each column, and the first beyond the table.
    pub(crate) fn entries(self, player: &AnyPlayer, columns: &[LogColumn]) -> Vec<DeletedEntry> {
        let story = Narrator::of(&player.playback, player.language).story;
        let end = columns.last().map_or(0, |column| column.last);
        let beyond = LogColumn { first: end.saturating_add(1), last: u64::MAX };

        let mut entries = Vec::new();
        for (position, column) in columns.iter().chain([&beyond]).enumerate() {
            let first = column.first.max(self.indexes.first);
            let last = column.last.min(self.indexes.last);
            let Some((event, old)) = story.overwrite_at(self.server, Index(first)) else {
                continue;
            };

            // A crash, or a later leader, can bring the old entry back.
            let is_back = term_at(player, self.server, first) == Some(old.term);
            if first > last || event < self.first_event || is_back {
                continue;
            }

            let mut label = Narrator::label(old);
            if label.is_empty() {
                label = old.term.to_string();
            }
            entries.push(DeletedEntry { column: position, label, count: last - first + 1, event });
        }
        entries
    }
}

/// The listed requests whose entries were overwritten, each with the position of that event.
pub(crate) fn overwritten_requests(
    player: &AnyPlayer,
    requests: &[RequestView],
) -> Vec<(RequestId, usize)> {
    let story = Narrator::of(&player.playback, player.language).story;
    let ended = requests.iter().filter(|request| request.state != RequestState::Pending);
    ended
        .filter_map(|request| Some((request.id, story.write_of(request.id)?.overwritten?)))
        .collect()
}
