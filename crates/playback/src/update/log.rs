//! The log of another cluster in the place of the run.

use crate::playback::Playback;
use crate::state::log::OpenLog;

impl Playback {
    /// Shows a log in the place of the run, which comes back when the log is closed.
    pub fn open_log(&mut self, log: OpenLog) {
        self.log = Some(log);
    }

    /// Back to the run.
    pub fn close_log(&mut self) {
        self.log = None;
    }

    /// Changes what was typed about the log, or reads it again.
    pub fn change_log(&mut self, change: impl FnOnce(OpenLog) -> OpenLog) {
        self.log = self.log.take().map(change);
    }
}
