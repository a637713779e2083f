//! A lesson on the page: next and back at the reader's pace.

use crate::state::lab::Lab;
use playback::OpenRequest;

impl Lab {
    pub(crate) fn open_lesson(&mut self, name: &str) {
        if let Some(lesson) = OpenRequest::lesson(name, 0) {
            self.open_chosen(lesson);
        }
    }

    /// Returns to the moment of the goal, without the actions that came after it.
    pub(crate) fn start_again(&mut self) {
        if let Some(before) = self.player.playback.before_goal() {
            let identity = self.work.identity;
            self.open_chosen(before);
            self.work.resume(identity);
        }
    }
}
