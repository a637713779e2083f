//! The lab's changes to what all tabs share: the recent runs, the progress and the reader's own lessons.

use crate::ports::{self, Work};
use view::RunKeeper;
use view::course_progress::CourseProgress;
use view::msg::Msg;
use view::store::Store;

/// The relation of this page to the browser's storage.
#[derive(Default)]
pub(super) struct Stored {
    /// True if a run is stored, and another one is shown.
    pub(super) offers_last_run: bool,
    keeper: RunKeeper,
    /// The progress and the lessons as this tab has read them last.
    course_progress: CourseProgress,
    /// The number of unsaved runs and lessons that the store knows of.
    reported_unsaved: usize,
}

impl Stored {
    /// Loads the reader's progress, and saves the run that has just been opened if it holds the user's work.
    pub(super) fn load_and_save_run(store: &Store) -> Self {
        let mut stored = Self { course_progress: ports::course_progress(), ..Self::default() };
        stored.save_run(store, false);
        stored
    }

    /// Stores the shown run if it holds the user's work. Undoing all of that removes it again.
    pub(super) fn save_run(&mut self, store: &Store, is_undo: bool) {
        let mut runs = ports::recent_runs();
        let is_changed = self.keeper.follow(store, is_undo, &mut runs, js_sys::Date::now() as u64);
        ports::set_saved(Work::LongRun, !self.keeper.is_too_long());

        self.offers_last_run = !store.has_work()
            && runs.first().is_some_and(|last| !last.visit.has_same_run(&store.playback().visit()));

        // An earlier failure is retried, because the user may have made room.
        if is_changed || !ports::is_saved(Work::Runs) {
            ports::save_recent_runs(runs);
        }
    }

    /// The message for the store if the number of unsaved runs and lessons has changed.
    pub(super) fn unsaved_change(&mut self) -> Option<Msg> {
        let others =
            [Work::LongRun, Work::Lessons].into_iter().filter(|work| !ports::is_saved(*work));
        let count = ports::unsaved_runs().len() + others.count();
        if core::mem::replace(&mut self.reported_unsaved, count) == count {
            None
        } else {
            Some(Msg::Unsaved(count))
        }
    }

    /// Merges the progress and the lessons of this tab with those that are stored now.
    pub(super) fn save_course_progress(&mut self, store: &mut Store) {
        let merged = store.merge_course_progress(&self.course_progress, &ports::course_progress());
        ports::save_course_progress(merged);

        // A change that could not be stored is then still this tab's own.
        self.course_progress = ports::course_progress();
        ports::set_saved(Work::Lessons, self.course_progress.has_same_lessons(merged));
    }
}
