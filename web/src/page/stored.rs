//! The lab's changes to what all tabs share: the saved runs, the progress and the reader's own lessons.

use crate::ports::{self, Work};
use view::Lab;
use view::course_progress::CourseProgress;
use view::msg::Msg;
use view::saved::RunKeeper;

/// The relation of this page to the browser's storage.
#[derive(Default)]
pub(super) struct Stored {
    /// True if a run is stored, and another one is shown.
    pub(super) offers_last_run: bool,
    keeper: RunKeeper,
    /// The progress and the lessons as this tab has read them last.
    course_progress: CourseProgress,
    /// The number of unsaved runs and lessons that the lab knows of.
    reported_unsaved: usize,
}

impl Stored {
    /// Loads the reader's progress, and looks for the opened run among the saved ones.
    pub(super) fn load(lab: &mut Lab) -> Self {
        let mut stored = Self { course_progress: ports::course_progress(), ..Self::default() };
        stored.save_run(lab);
        stored
    }

    /// Stores the shown run if it holds the user's work. Undoing all of that removes it again.
    pub(super) fn save_run(&mut self, lab: &mut Lab) {
        let now = js_sys::Date::now() as u64;
        ports::with_saved_runs(|runs| self.keeper.follow(lab, runs, now));
        ports::set_saved(Work::LongRun, !self.keeper.is_too_long());

        let version = self.keeper.version();
        self.offers_last_run = version.is_none() && !lab.has_work() && ports::has_last_run();
        if version.is_some_and(|version| version.changed_at >= now && version.visit.has_writing()) {
            ports::request_persistence();
        }
    }

    /// Stores the shown run at the end of the page.
    pub(super) fn save_last(&self, lab: &Lab) {
        let now = js_sys::Date::now() as u64;
        ports::with_saved_runs(|runs| self.keeper.follow_last(lab, runs, now));
    }

    /// The message for the lab if the number of unsaved runs and lessons has changed.
    pub(super) fn unsaved_change(&mut self) -> Option<Msg> {
        let others =
            [Work::LongRun, Work::Lessons].into_iter().filter(|work| !ports::is_saved(*work));
        let count = ports::unsaved_versions().len() + others.count();
        if core::mem::replace(&mut self.reported_unsaved, count) == count {
            None
        } else {
            Some(Msg::Unsaved(count))
        }
    }

    /// Merges the progress and the lessons of this tab with those that are stored now.
    pub(super) fn save_course_progress(&mut self, lab: &mut Lab) {
        let merged = lab.merge_course_progress(&self.course_progress, &ports::course_progress());
        ports::save_course_progress(merged);

        // A change that could not be stored is then still this tab's own.
        self.course_progress = ports::course_progress();
        ports::set_saved(Work::Lessons, self.course_progress.has_same_lessons(merged));
    }
}
