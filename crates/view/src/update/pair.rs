//! Playing a second run beside the one that is shown.

use crate::panel::RunNames;
use crate::state::choice::Tool;
use crate::state::notice::Notice;
use crate::state::store::Store;
use playback::RunNotice;
use scenario::Comparison;

impl Store {
    /// Plays a second run beside this one.
    pub(crate) fn start_comparison(&mut self, comparison: Comparison) {
        self.player.pause();
        let now = self.playback.now();
        if let Err(error) = self.playback.compare(comparison) {
            self.notices.show(Notice::Run(RunNotice::ActionFailed(error)));
            return;
        }
        self.name_pair();
        self.undo_history.revision += 1;
        self.show_pair_tool();
        // Until the runs differ, the comparison has nothing to show.
        if let Some(difference) = self.playback.find_difference()
            && now < difference
        {
            self.seek(difference);
        }
    }

    /// Opens the Compare tool with the two runs, also if it showed many.
    pub(crate) fn show_pair_tool(&mut self) {
        self.drawer.tool = Some(Tool::Compare);
        self.compare.trials.words.clear();
    }

    /// The branch with the difference is named after it, until the user names it.
    pub(crate) fn name_pair(&mut self) {
        if let Some(id) = self.playback.take_unnamed()
            && let Some(names) = RunNames::of(&self.playback, self.language)
        {
            self.playback.rename(id, names.full(1));
        }
    }

    /// Closes the notice, or else the warning about the comparison.
    pub(crate) fn dismiss_notice(&mut self) {
        if self.notices.shown.take().is_some() {
            return;
        }
        if self.undo_history.unsaved > self.undo_history.dismissed_unsaved {
            self.undo_history.dismissed_unsaved = self.undo_history.unsaved;
        } else {
            self.notices.dismissed_warning =
                crate::panel::pair::warning(&self.playback, self.language);
        }
    }

    /// Shows the other run.
    pub(crate) fn swap_pair(&mut self) {
        if self.playback.pair().is_some() {
            self.playback.swap_pair();
            self.playback.forget_explanation();
            self.selected.clear();
        }
    }

    /// The result of `see` as if the other run were shown; none without another one.
    pub fn with_other_run<T>(&mut self, see: impl FnOnce(&Self) -> T) -> Option<T> {
        self.playback.pair()?;
        // The explanation belongs to the shown run.
        let explanation = self.playback.take_explanation();
        self.playback.swap_pair();
        let seen = see(self);
        self.playback.swap_pair();
        self.playback.restore_explanation(explanation);
        Some(seen)
    }

    /// Goes to the first difference, which the drawer explains.
    pub(crate) fn seek_difference(&mut self) {
        if let Some(at) = self.playback.find_difference() {
            self.seek(at);
        }
        // Without a difference, the panel says so.
        if self.playback.pair().is_some() {
            self.show_pair_tool();
        }
    }
}
