//! The entries that a message carries.

use playback::messages::entry;
use raft::{Body, Index, Message, Term};
use sim::World;

/// The most entries that are shown of one message. Its `entries` field has their number.
const MAX_ENTRIES: usize = 6;

/// An entry in a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CarriedEntry {
    /// The index.
    pub index: Index,
    /// The term.
    pub term: Term,
    /// The command.
    pub label: String,
    /// True if the entries after this one are left out.
    pub has_more: bool,
}

/// The first entries of an AppendEntries request.
pub(crate) fn carried(world: &World, message: &Message) -> Vec<CarriedEntry> {
    let Body::AppendEntriesRequest { previous, entries, .. } = &message.body else {
        return Vec::new();
    };
    let Some(sender) = world.server(message.from) else { return Vec::new() };

    let indexes = (previous.index.next().0..).map(Index).take(MAX_ENTRIES);
    let carried = indexes.zip(entries.as_slice()).map(|(index, it)| {
        let label = entry::label(sender.node(), index, &it.payload, entry::short);
        let is_last_shown = index.0 - previous.index.0 == MAX_ENTRIES as u64;
        CarriedEntry {
            index,
            term: it.term,
            label,
            has_more: is_last_shown && entries.len() > MAX_ENTRIES,
        }
    });
    carried.collect()
}
