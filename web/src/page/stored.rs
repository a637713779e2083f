//! The lab's changes to what all tabs share: the recent runs, the progress and the reader's own lessons.

use crate::ports;
use view::internal::RunKeeper;
use view::learned::Learned;
use view::store::Store;

/// The relation of this page to the browser's storage.
#[derive(Default)]
pub(super) struct Stored {
    /// True if a run is stored, and another one is shown.
    pub(super) offers_last_run: bool,
    keeper: RunKeeper,
    /// The progress and the lessons as this tab has read them last.
    learned: Learned,
}

impl Stored {
    /// Loads the reader's progress, and saves the run that has just been opened if it holds the user's work.
    pub(super) fn load_and_save_run(store: &Store) -> Self {
        let mut stored = Self { learned: ports::learned(), ..Self::default() };
        stored.save_run(store, false);
        stored
    }

    /// Stores the shown run if it holds the user's work. Undoing all of that removes it again.
    pub(super) fn save_run(&mut self, store: &Store, is_undo: bool) {
        let mut runs = ports::recent_runs();
        if self.keeper.follow(store, is_undo, &mut runs, js_sys::Date::now() as u64) {
            ports::keep_recent_runs(&runs);
        }

        self.offers_last_run = !store.has_work()
            && runs.first().is_some_and(|last| !last.visit.has_same_run(&store.playback().visit()));
    }

    /// Merges the progress and the lessons of this tab with those that are stored now.
    pub(super) fn save_learned(&mut self, store: &mut Store) {
        ports::save_learned(store.merge_learned(&self.learned, &ports::learned()));
        // A change that could not be stored is then still this tab's own.
        self.learned = ports::learned();
    }
}
