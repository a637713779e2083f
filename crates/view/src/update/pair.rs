//! Playing a second run beside the one that is shown.

use crate::state::lab::Lab;
use playback::RunNotice;
use scenario::Comparison;
use view_player::Notice;
use view_player::choice::Tool;

impl Lab {
    /// Plays a second run beside this one.
    pub(crate) fn start_comparison(&mut self, comparison: Comparison) {
        self.player.pace.pause();
        let now = self.player.playback.now();
        if let Err(error) = self.player.playback.compare(comparison) {
            self.player.notices.show(Notice::Run(RunNotice::ActionFailed(error)));
            return;
        }
        self.player.name_pair();
        self.player.revision += 1;
        self.show_pair_tool();
        // Until the runs differ, the comparison has nothing to show.
        if let Some(difference) = self.player.playback.find_difference()
            && now < difference
        {
            self.player.seek(difference);
        }
    }

    /// Opens the Compare tool with the two runs, also if it showed many.
    pub(crate) fn show_pair_tool(&mut self) {
        self.drawer.tool = Some(Tool::Compare);
        self.compare.trials.words.clear();
    }
}
