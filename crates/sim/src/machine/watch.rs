//! Changes of a store, and a watching client's knowledge of them.

use crate::machine::command::{Command, Keys};
use crate::machine::key_values::KeyValues;
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::{Index, StableHash};

/// A change reported to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WatchEvent {
    /// The entry that made it; after a snapshot the last that the snapshot covers.
    pub index: Index,
    /// The key.
    pub key: Arc<str>,
    /// The new value; none if the key was removed.
    pub value: Option<Arc<str>>,
}

impl StableHash for WatchEvent {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        (self.index, self.value.is_some()).words(sink);
        self.key.as_bytes().words(sink);
        if let Some(value) = &self.value {
            value.as_bytes().words(sink);
        }
    }
}

/// The knowledge of a client that watches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WatchState {
    /// The index that its server had applied when the watch began.
    pub since: Index,
    /// The number of reported changes.
    pub changes: u64,
    /// The last one.
    pub last: Option<WatchEvent>,
}

impl StableHash for WatchState {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        (self.since, self.changes).words(sink);
        if let Some(last) = &self.last {
            last.words(sink);
        }
    }
}

/// The values of some keys.
pub(crate) struct WatchedValues(Vec<(Arc<str>, Option<Arc<str>>)>);

impl WatchedValues {
    /// For those that this command may change.
    pub(crate) fn of_command(store: &KeyValues, command: &Command) -> Self {
        let one = |key: &str| Self(alloc::vec![(key.into(), store.get(key))]);
        match command {
            Command::Put { key, .. }
            | Command::Append { key, .. }
            | Command::CompareAndSet { key, .. } => one(key),
            Command::Delete { key } => Self::of_all(store, Keys::of(key)),
            Command::Get { .. } | Command::Push { .. } | Command::Query { .. } => Self(Vec::new()),
        }
    }

    fn of_all(store: &KeyValues, keys: Keys<'_>) -> Self {
        let held = store.iter().filter(|(key, _)| keys.contains(key));
        Self(held.map(|(key, value)| (key.into(), Some(value.into()))).collect())
    }

    /// Adds the keys whose values differ in `store` to `all`.
    pub(crate) fn changed(self, store: &KeyValues, index: Index, all: &mut Vec<WatchEvent>) {
        for (key, before) in self.0 {
            let value = store.get(&key);
            if value != before {
                all.push(WatchEvent { index, key, value });
            }
        }
    }
}

/// All that these two have otherwise.
pub(crate) fn differences(before: &KeyValues, after: &KeyValues, index: Index) -> Vec<WatchEvent> {
    let every = Keys::Prefix("");
    let mut all = Vec::new();
    WatchedValues::of_all(before, every).changed(after, index, &mut all);
    let new = WatchedValues::of_all(after, every)
        .0
        .into_iter()
        .filter(|(key, _)| before.get(key).is_none());
    all.extend(new.map(|(key, value)| WatchEvent { index, key, value }));
    all
}
