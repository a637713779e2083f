//! Playing a second run beside the one that is shown.

use crate::panel::Names;
use crate::state::choice::Tool;
use crate::state::notice::Notice;
use crate::state::store::Store;
use playback::RunNotice;
use scenario::Comparison;

impl Store {
    /// Plays a second run beside this one.
    pub(crate) fn start_comparison(&mut self, comparison: Comparison) {
        self.player.pause();
        let now = self.play.now();
        if let Err(error) = self.play.compare(comparison) {
            self.notices.show(Notice::Run(RunNotice::ActionFailed(error)));
            return;
        }
        self.name_pair();
        self.past.revision += 1;
        self.show_pair_tool();
        // Until the runs differ, the comparison has nothing to show.
        if let Some(difference) = self.play.find_difference()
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
        if let Some(id) = self.play.take_unnamed()
            && let Some(names) = Names::of(&self.play, self.language)
        {
            self.play.rename(id, names.whole(1));
        }
    }

    /// Closes the notice, or else the warning about the comparison.
    pub(crate) fn dismiss_notice(&mut self) {
        if self.notices.shown.take().is_some() {
            return;
        }
        if self.past.unsaved > self.past.dismissed_unsaved {
            self.past.dismissed_unsaved = self.past.unsaved;
        } else {
            self.notices.dismissed_warning = crate::panel::pair::warning(&self.play, self.language);
        }
    }

    /// Shows the other run.
    pub(crate) fn swap_pair(&mut self) {
        if self.play.pair().is_some() {
            self.play.swap_pair();
            self.play.forget_explanation();
            self.selected.clear();
        }
    }

    /// The result of `see` as if the other run were shown; none without another one.
    pub fn with_other_run<T>(&mut self, see: impl FnOnce(&Self) -> T) -> Option<T> {
        self.play.pair()?;
        // The explanation belongs to the shown run.
        let explanation = self.play.take_explanation();
        self.play.swap_pair();
        let seen = see(self);
        self.play.swap_pair();
        self.play.restore_explanation(explanation);
        Some(seen)
    }

    /// Goes to the first difference, which the drawer explains.
    pub(crate) fn seek_difference(&mut self) {
        if let Some(at) = self.play.find_difference() {
            self.seek(at);
        }
        // Without a difference, the panel says so.
        if self.play.pair().is_some() {
            self.show_pair_tool();
        }
    }
}
