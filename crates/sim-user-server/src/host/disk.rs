//! The persistent state that the simulated disk does not model: the user's own fields, in `disk` and in
//! log entries.
//!
//! Such a field needs no write of its own. A value is durable once all writes up to its event are, and
//! the messages of that event wait for the same writes.

use super::wire::{Commands, name};
use raft::{Index, Node, Term};
use sim::Annotation;
use std::collections::VecDeque;
use std::sync::Arc;

/// The user's own persistent fields.
#[derive(Clone, Debug, Default)]
pub(crate) struct ExtraFields {
    durable: Option<Annotation>,
    /// Later values of the fields, each with the number of writes that it waits for.
    pending: VecDeque<(u64, Annotation)>,
    /// The entries that have fields of their own, ascending.
    entries: Arc<Vec<((Index, Term), Annotation)>>,
}

impl ExtraFields {
    /// Records new values of the fields, which are durable once so many writes are.
    pub(crate) fn write(&mut self, fields: Annotation, after: u64) {
        self.pending.push_back((after, fields));
    }

    /// Records the JSON of the entry at this index and term.
    pub(crate) fn write_entry(&mut self, at: (Index, Term), entry: &str) {
        let entries = Arc::make_mut(&mut self.entries);
        match entries.binary_search_by_key(&at, |(key, _)| *key) {
            Ok(position) => entries[position].1 = entry.into(),
            Err(position) => entries.insert(position, (at, entry.into())),
        }
    }

    /// Records that `done` writes are complete.
    pub(crate) fn sync(&mut self, done: u64) {
        while let Some((_, fields)) = self.pending.pop_front_if(|(after, _)| *after <= done) {
            self.durable = Some(fields);
        }
    }

    /// The state that survives a crash after so many complete writes.
    pub(crate) fn after_crash(&self, done: u64) -> Self {
        let mut surviving = self.clone();
        surviving.sync(done);
        Self { pending: VecDeque::new(), ..surviving }
    }

    /// The contents of the disk as JSON, for a server that starts in the state of this node.
    pub(crate) fn image(&self, node: &Node, commands: &Commands) -> String {
        let mut entries = Vec::new();
        for (index, entry) in node.log().iter_from(Index(1)) {
            let stored = self.entries.binary_search_by_key(&(index, entry.term), |(key, _)| *key);
            let json = match stored {
                Ok(position) => self.entries[position].1.to_string(),
                Err(_) => commands.entry(entry),
            };
            entries.push(json);
        }
        let log = entries.join(",");

        let vote = node.voted_for().map_or("null".to_owned(), |id| format!("\"{}\"", name(id)));
        let term = node.current_term().0;
        let extras = self.durable.as_deref().unwrap_or("null");
        format!(r#"{{"currentTerm":{term},"votedFor":{vote},"log":[{log}],"extras":{extras}}}"#)
    }
}
