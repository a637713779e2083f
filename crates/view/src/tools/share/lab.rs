//! The player's side of Share: a figure in an address, and a share link in a frame.

use crate::state::lab::Lab;
use sim::Time;
use view_player::stage::Screen;

impl Lab {
    /// True if a step of the course or of the lesson view is shown.
    pub(crate) fn is_at_step(&self) -> bool {
        let is_in_course =
            self.player.playback.lesson().is_some_and(|lesson| lesson.name.is_some());
        self.player.playback.is_at_note() && (is_in_course || self.screen() != Screen::Lab)
    }

    /// The default start of a range up to this moment. That of a step has only what happened since the previous one.
    pub(crate) fn range_start(&self) -> Time {
        match self.player.playback.lesson() {
            Some(lesson) if self.is_at_step() && lesson.note_index > 0 => {
                self.player.start_after(lesson.scenario.notes[lesson.note_index - 1].moment.at)
            }
            Some(_) | None => self.player.first_action_start(),
        }
    }
}
