//! Moving in an imported log, and leaving it.

use crate::state::choice::{Tab, Tool};
use crate::state::store::Store;
use playback::{Destination, record_of};

impl Store {
    /// Explains the violated property at this place of the list.
    pub(crate) fn show_violation(&mut self, position: usize) {
        let violated =
            self.playback.log().and_then(|log| log.trace.violations().get(position)).map(record_of);
        if let Some(record) = violated {
            self.seek_to(Destination::Record(record));
            self.drawer.tool = None;
            self.show_panel(Tab::Why);
        }
    }

    /// Back to the run.
    pub(crate) fn close_log(&mut self) {
        if self.playback.log().is_some() {
            self.import.follows = None;
            self.import.reading = None;
            self.playback.close_log();
            self.leave_run();
            self.drawer.tool = self.drawer.tool.filter(|tool| *tool != Tool::Import);
            self.scroll_window_to_now();
        }
    }

    /// Nothing of what was looked at is there any more.
    pub(crate) fn leave_run(&mut self) {
        self.player.pause();
        self.selected.clear();
        self.layout = self.layout.for_another_run();
    }
}
