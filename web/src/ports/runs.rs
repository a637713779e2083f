//! The saved runs in the browser's storage.

use super::storage::{keys, load, load_json, remove, save_json};
use super::unsaved::{Work, set_saved};
use std::cell::RefCell;
use view::saved::{Key, ListedRun, SavedRuns, Storage, Version};

/// The start of a version's key, which goes on with the ids of its run and of itself.
const VERSION: &str = "raft-playground.saved.";
/// The end of that key if the version consists of clicks.
const CLICKS: &str = ".clicks";
/// The list of all runs, and the one last run, as earlier releases store them.
const RUN_LIST: &str = "raft-playground.runs";
const LAST_RUN: &str = "raft-playground.run";

/// The fragment of the address that opens the latest run. `continue/RUN` opens another, and
/// `continue/RUN/VERSION` one of its versions.
pub(crate) const CONTINUE: &str = "continue";

thread_local! {
    static RUNS: RefCell<SavedRuns<LocalStorage>> =
        const { RefCell::new(SavedRuns::new(LocalStorage)) };
}

/// The browser's storage, with a key for each version.
pub(crate) struct LocalStorage;

impl Storage for LocalStorage {
    fn keys(&self) -> Vec<Key> {
        keys().filter_map(|name| key_of(&name)).collect()
    }

    fn read(&self, key: Key) -> Option<Version> {
        serde_wasm_bindgen::from_value(load_json(&name_of(key))?).ok()
    }

    fn write(&mut self, key: Key, version: &Version) -> bool {
        serde_wasm_bindgen::to_value(version).is_ok_and(|value| save_json(&name_of(key), &value))
    }

    fn remove(&mut self, key: Key) {
        remove(&name_of(key));
    }
}

fn name_of(Key { run, version, is_clicks }: Key) -> String {
    format!("{VERSION}{run}.{version}{}", if is_clicks { CLICKS } else { "" })
}

fn key_of(name: &str) -> Option<Key> {
    let ids = name.strip_prefix(VERSION)?;
    let (run, version) = ids.trim_end_matches(CLICKS).split_once('.')?;
    let is_clicks = ids.ends_with(CLICKS);
    Some(Key { run: run.parse().ok()?, version: version.parse().ok()?, is_clicks })
}

/// True if a run is stored. The first screen has no code to read it.
pub(crate) fn has_last_run() -> bool {
    keys().any(|name| name.starts_with(VERSION))
        || load(RUN_LIST).is_some_and(|list| list != "[]")
        || load(LAST_RUN).is_some()
}

/// The ids of each run and version that this tab could not store.
pub(crate) fn unsaved_versions() -> Vec<(u64, u64)> {
    RUNS.with_borrow(|runs| {
        runs.unsaved().iter().map(|version| (version.run, version.id)).collect()
    })
}

/// Reads or changes the runs of all tabs. Those that this tab could not store are included.
pub(crate) fn with_saved_runs<T>(work: impl FnOnce(&mut SavedRuns<LocalStorage>) -> T) -> T {
    RUNS.with_borrow_mut(|runs| {
        migrate(runs);
        let result = work(runs);

        // The user may have made room since the last failure.
        runs.retry();
        set_saved(Work::Runs, runs.unsaved().is_empty());
        result
    })
}

/// Gives the runs of an earlier release their own keys. An open tab of that release may write them at any time.
fn migrate(runs: &mut SavedRuns<LocalStorage>) {
    let mut listed: Vec<ListedRun> = Vec::new();
    if let Some(visit) = load_json(LAST_RUN).and_then(|it| serde_wasm_bindgen::from_value(it).ok())
    {
        listed.push(ListedRun { id: 0, changed_at: 0, visit });
    }
    if let Some(list) = load_json(RUN_LIST).filter(wasm_bindgen::JsValue::is_array) {
        let list = js_sys::Array::from(&list);
        listed.extend(list.iter().filter_map(|run| serde_wasm_bindgen::from_value(run).ok()));
    }

    for version in listed.into_iter().flat_map(ListedRun::into_versions) {
        runs.merge(version);
    }
    // A storage that has no room for both forms takes the rest once these are gone.
    remove(LAST_RUN);
    remove(RUN_LIST);
}
