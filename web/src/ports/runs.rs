//! The saved runs in the browser's storage.

use super::storage::{load, load_json, save_json, storage};
use super::unsaved::{Work, set_saved};
use std::cell::RefCell;
use view::RecentRun;
use wasm_bindgen::JsCast;

const RECENT_RUNS: &str = "raft-playground.runs";
/// The one run that earlier releases store. It moves into the recent runs at their next change.
const LAST_RUN: &str = "raft-playground.run";

/// The fragment of the address that opens the latest run. `continue/ID` opens an earlier one.
pub(crate) const CONTINUE: &str = "continue";

thread_local! {
    /// The runs that could not be stored, the latest first. They last as long as the tab.
    static UNSAVED: RefCell<Vec<RecentRun>> = const { RefCell::new(Vec::new()) };
}

/// True if a run is stored. The first screen has no code to read it.
pub(crate) fn has_last_run() -> bool {
    load(RECENT_RUNS).is_some_and(|list| list.starts_with("[{"))
        || load_json(LAST_RUN).is_some_and(|value| value.is_object())
}

/// The runs that the user has changed in any tab, the latest first. Those that this tab could not store are included.
pub(crate) fn recent_runs() -> Vec<RecentRun> {
    let mut runs = UNSAVED.with_borrow(Vec::clone);
    let unsaved = unsaved_runs();
    runs.extend(stored_runs().into_iter().filter(|run| !unsaved.contains(&run.id)));
    runs
}

/// The ids of the runs that this tab could not store.
pub(crate) fn unsaved_runs() -> Vec<u64> {
    UNSAVED.with_borrow(|runs| runs.iter().map(|run| run.id).collect())
}

/// Keeps the runs for the next visit. In a full storage, the runs that consist of clicks make room.
pub(crate) fn save_recent_runs(mut runs: Vec<RecentRun>) {
    let mut is_saved = write(&runs);
    if !is_saved {
        let mut fewer = runs.clone();
        RecentRun::make_room(&mut fewer);
        is_saved = write(&fewer);
    }

    if is_saved {
        runs.clear();
    } else {
        // The stored versions stay, but a deletion must take effect in order to make room.
        let mut stored = stored_runs();
        stored.retain(|old| runs.iter().any(|run| run.id == old.id || run.has_same_work(old)));
        write(&stored);
        runs.retain(|run| !stored.iter().any(|old| old.has_same_work(run)));
    }

    set_saved(Work::Runs, runs.is_empty());
    UNSAVED.set(runs);
}

fn stored_runs() -> Vec<RecentRun> {
    let mut runs: Vec<RecentRun> = Vec::new();
    if let Some(list) = load_json(RECENT_RUNS).and_then(|it| it.dyn_into::<js_sys::Array>().ok()) {
        runs.extend(list.iter().filter_map(|run| serde_wasm_bindgen::from_value(run).ok()));
    }

    if let Some(visit) = load_json(LAST_RUN).and_then(|it| serde_wasm_bindgen::from_value(it).ok())
    {
        let id = runs.iter().map(|run| run.id + 1).max().unwrap_or_default();
        runs.insert(0, RecentRun { id, changed_at: 0, visit });
    }
    runs
}

/// Replaces the stored runs. True if that worked.
fn write(runs: &[RecentRun]) -> bool {
    let is_written =
        serde_wasm_bindgen::to_value(runs).is_ok_and(|value| save_json(RECENT_RUNS, &value));
    if is_written && let Some(storage) = storage() {
        drop(storage.remove_item(LAST_RUN));
    }
    is_written
}
