//! The versions of all runs in a storage that may be full or disabled.

use super::version::{Version, is_copy};
use playback::Visit;
use std::cmp::Reverse;

/// The number of runs without writing that are listed. One more is stored, which returns if the newest is undone.
const LISTED_CLICKS: usize = 5;

/// The place of a version in the storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key {
    /// The id of the run.
    pub run: u64,
    /// The id of the version.
    pub version: u64,
    /// True if the version consists of clicks. The key says so, so that making room reads nothing else.
    pub is_clicks: bool,
}

/// The browser's storage, as far as it holds versions.
pub trait Storage {
    /// The keys of all versions.
    fn keys(&self) -> Vec<Key>;
    /// The version under a key; none if it is absent or damaged.
    fn read(&self, key: Key) -> Option<Version>;
    /// Stores a version. True if that worked; otherwise the key keeps its value.
    fn write(&mut self, key: Key, version: &Version) -> bool;
    /// Removes a version, if it is there.
    fn remove(&mut self, key: Key);
}

/// The saved runs, as one tab sees them.
#[derive(Debug, Default)]
pub struct SavedRuns<S> {
    storage: S,
    /// The versions that could not be stored. They last as long as the tab.
    unsaved: Vec<Version>,
}

impl<S: Storage> SavedRuns<S> {
    /// The runs in a storage.
    pub const fn new(storage: S) -> Self {
        Self { storage, unsaved: Vec::new() }
    }

    /// The versions that could not be stored.
    pub fn unsaved(&self) -> &[Version] {
        &self.unsaved
    }

    /// One version of a run.
    pub fn get(&self, run: u64, id: u64) -> Option<Version> {
        if let Some(version) = self.unsaved.iter().find(|it| (it.run, it.id) == (run, id)) {
            return Some(version.clone());
        }
        keys_of(run, id).into_iter().find_map(|key| self.storage.read(key))
    }

    /// The versions of a run, the latest first.
    pub fn versions(&self, run: u64) -> Vec<Version> {
        self.read_all(|other| other == run)
    }

    /// All versions, the latest first.
    pub fn all(&self) -> Vec<Version> {
        self.read_all(|_| true)
    }

    /// The runs of the list, each as its versions. Both have the latest first.
    pub fn list(&self) -> Vec<Vec<Version>> {
        let mut runs = by_run(self.all());
        let mut clicks = 0;
        runs.retain(|versions| {
            if versions.iter().any(|version| version.visit.has_writing()) {
                return true;
            }
            clicks += 1;
            clicks <= LISTED_CLICKS
        });
        runs
    }

    fn read_all(&self, is_wanted: impl Fn(u64) -> bool) -> Vec<Version> {
        let mut versions: Vec<Version> =
            self.unsaved.iter().filter(|version| is_wanted(version.run)).cloned().collect();
        for key in self.storage.keys() {
            let is_outdated =
                self.unsaved.iter().any(|it| (it.run, it.id) == (key.run, key.version));
            if is_wanted(key.run) && !is_outdated {
                versions.extend(self.storage.read(key));
            }
        }

        versions.sort_by_key(|version| Reverse((version.changed_at, version.id)));
        versions
    }

    /// The version of a run that has the same work as a visit.
    pub(super) fn find(&self, run: u64, visit: &Visit) -> Option<Version> {
        self.versions(run).into_iter().find(|version| is_copy(&version.visit, visit))
    }

    /// Deletes the other versions of a run that equal this one, provided that it is stored.
    pub(super) fn remove_copies(&mut self, version: &Version) {
        if self.unsaved.contains(version) {
            return;
        }
        for other in self.versions(version.run) {
            if other.id != version.id && is_copy(&other.visit, &version.visit) {
                self.remove(&other);
            }
        }
    }

    /// The first id from `start` on that no version of this run has.
    pub(super) fn free_id(&self, run: u64, start: u64) -> u64 {
        let mut id = start;
        while self.get(run, id).is_some() {
            id += 1;
        }
        id
    }

    /// Adds a version from elsewhere, and replaces nothing. True if its run did not have that work yet.
    pub fn merge(&mut self, mut version: Version) -> bool {
        if self.find(version.run, &version.visit).is_some() {
            return false;
        }
        version.id = self.free_id(version.run, version.id);
        version.visit.run = Some(version.run);
        if !self.write(&version) {
            self.unsaved.push(version);
        }
        true
    }

    /// Stores a version in the place of the one with its ids. If the storage is full, it makes room.
    pub fn put(&mut self, version: Version) {
        let unsaved =
            self.unsaved.iter().position(|it| (it.run, it.id) == (version.run, version.id));
        if let Some(position) = unsaved {
            self.unsaved.remove(position);
        }

        // Making room reads every run, and would fail again.
        let is_stored = self.write(&version) || unsaved.is_none() && self.write_with_room(&version);
        if !is_stored {
            self.unsaved.push(version);
        }
    }

    /// Tries again to store what is unsaved, because the user may have made room.
    pub fn retry(&mut self) {
        for version in core::mem::take(&mut self.unsaved) {
            if !self.write(&version) {
                self.unsaved.push(version);
            }
        }
    }

    /// Deletes a version.
    pub fn remove(&mut self, version: &Version) {
        self.unsaved.retain(|it| (it.run, it.id) != (version.run, version.id));
        for key in keys_of(version.run, version.id) {
            self.storage.remove(key);
        }
    }

    /// Deletes the oldest runs that consist of clicks, and the oldest versions of the others of that kind.
    pub(super) fn limit_clicks(&mut self) {
        for (position, versions) in self.click_runs().into_iter().enumerate() {
            let kept = if position <= LISTED_CLICKS { LISTED_CLICKS } else { 0 };
            for version in versions.iter().skip(kept) {
                self.remove(version);
            }
        }
    }

    /// The stored runs of which no version has writing, each as its versions. Both have the latest first.
    fn click_runs(&self) -> Vec<Vec<Version>> {
        let keys = self.storage.keys();
        let has_writing = |run: u64| {
            keys.iter().any(|key| key.run == run && !key.is_clicks)
                || self.unsaved.iter().any(|version| version.run == run)
        };
        let clicks = keys.iter().filter(|key| key.is_clicks && !has_writing(key.run));

        let mut versions: Vec<Version> = clicks.filter_map(|key| self.storage.read(*key)).collect();
        versions.sort_by_key(|version| Reverse((version.changed_at, version.id)));
        by_run(versions)
    }

    /// Stores a version, if need be without its steps of Undo. True if that worked.
    fn write(&mut self, version: &Version) -> bool {
        let is_clicks = !version.visit.has_writing();
        let key = Key { run: version.run, version: version.id, is_clicks };
        let is_written =
            self.storage.write(key, version) || self.storage.write(key, &without_undo(version));
        if is_written {
            self.storage.remove(Key { is_clicks: !is_clicks, ..key });
        }
        is_written
    }

    /// Gives up the steps of Undo of all runs for a version, and then the runs that consist of clicks, if that
    /// suffices. True if it is stored.
    fn write_with_room(&mut self, version: &Version) -> bool {
        for key in self.storage.keys() {
            if let Some(other) = self.storage.read(key)
                && !other.visit.undo.is_empty()
            {
                self.storage.write(key, &without_undo(&other));
            }
        }
        if self.write(version) {
            return true;
        }

        let clicks = self.click_runs().concat();
        for other in &clicks {
            self.remove(other);
        }
        if self.write(version) {
            return true;
        }

        for other in clicks {
            if !self.write(&other) && (other.run, other.id) != (version.run, version.id) {
                self.unsaved.push(other);
            }
        }
        false
    }
}

/// The two keys of which a version has one.
fn keys_of(run: u64, version: u64) -> [Key; 2] {
    [false, true].map(|is_clicks| Key { run, version, is_clicks })
}

pub(super) fn without_undo(version: &Version) -> Version {
    let mut version = version.clone();
    version.visit.undo.clear();
    version
}

/// Groups versions by their runs, in the order of their first appearance.
fn by_run(versions: Vec<Version>) -> Vec<Vec<Version>> {
    let mut runs: Vec<Vec<Version>> = Vec::new();
    for version in versions {
        match runs.iter_mut().find(|run| run[0].run == version.run) {
            Some(run) => run.push(version),
            None => runs.push(vec![version]),
        }
    }
    runs
}
