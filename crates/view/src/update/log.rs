//! Moving in an imported log, and leaving it.

use crate::state::lab::Lab;
use view_player::choice::Tool;

impl Lab {
    /// Back to the run.
    pub(crate) fn close_log(&mut self) {
        if self.player.playback.log().is_some() {
            self.import.follows = None;
            self.import.reading = None;
            self.player.playback.close_log();
            self.leave_run();
            self.drawer.tool = self.drawer.tool.filter(|tool| *tool != Tool::Import);
            self.player.scroll_window_to_now();
        }
    }

    /// Nothing of what was looked at is there any more.
    pub(crate) fn leave_run(&mut self) {
        self.player.pace.pause();
        self.player.selected.clear();
        self.player.layout = self.player.layout.for_another_run();
    }
}
