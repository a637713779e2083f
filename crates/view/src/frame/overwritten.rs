//! The traces of overwritten entries, in the log table and at their requests.

use super::client::{Client, RequestState};
use super::logs::Logs;
use crate::geometry::folds::LogColumn;
use crate::state::choice::Tool;
use crate::state::store::Store;
use playback::internal::Narrator;
use raft::{Index, NodeId, RequestId};

/// An entry that a cell of the log table had before.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct OverwrittenCell {
    /// The server.
    pub(crate) server: NodeId,
    /// The index.
    pub(crate) index: Index,
    /// The old command; empty if it had none.
    pub(crate) label: String,
    /// The event that a click explains; none if the click asks about the new entry instead.
    pub(crate) event: Option<usize>,
}

/// The overwritten entries in the visible part of the logs.
pub(super) fn overwritten_cells(
    store: &Store,
    logs: &Logs,
    columns: &[LogColumn],
) -> Vec<OverwrittenCell> {
    let narrator = Narrator::of(&store.play, store.language);
    let mut cells = Vec::new();
    for row in &logs.rows {
        for (cell, column) in row.cells.iter().zip(columns).filter(|(_, column)| !column.is_stack())
        {
            let index = Index(column.first);
            let Some((position, old)) = narrator.story.overwrite_at(row.id, index) else {
                continue;
            };

            // A crash, or a later leader, can bring the old entry back.
            let is_back = cell.as_ref().is_some_and(|cell| cell.term == old.term);
            if is_back || row.snapshot.is_some_and(|last| index <= last.index) {
                continue;
            }

            let is_asking = cell.is_some() && store.drawer.tool == Some(Tool::Find);
            cells.push(OverwrittenCell {
                server: row.id,
                index,
                label: Narrator::label(old),
                event: if is_asking { None } else { Some(position) },
            });
        }
    }
    cells
}

/// The listed requests whose entries were overwritten, each with the position of that event.
pub(crate) fn overwritten_requests(store: &Store, client: &Client) -> Vec<(RequestId, usize)> {
    let story = Narrator::of(&store.play, store.language).story;
    let ended = client.requests.iter().filter(|request| request.state != RequestState::Pending);
    ended
        .filter_map(|request| Some((request.id, story.write_of(request.id)?.overwritten?)))
        .collect()
}
