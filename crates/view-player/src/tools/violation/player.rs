//! The player's side of a violation's explanation: whether it is open, and who names the property.

use crate::panel::ViolationSummary;
use crate::state::player::Player;
use crate::state::surroundings::HeadlineRoom;
use playback::Playback;
use playback::Source;
use scenario::text;

impl<S: Source + ?Sized> Player<S> {
    /// True if the lab's headline names that violation. Beside a note or a second run it has no room for that.
    pub(crate) fn has_violation_in_headline(&self) -> bool {
        let Some(playback) = self.playback.run() else { return false };
        playback.causal_chain().is_some()
            && self.surroundings.headline == HeadlineRoom::Panel
            && playback.pair().is_none()
            && !self.shows_note()
    }

    /// True if the lesson's panel is open.
    pub fn shows_note(&self) -> bool {
        let lesson = self.playback.run().and_then(Playback::lesson);
        lesson.is_some_and(|it| !it.is_closed && !it.scenario.notes.is_empty())
    }

    /// The label of the button that replays the run on correct Raft; none if it ran on that.
    pub(crate) fn replay_label(&self, violation: &ViolationSummary) -> Option<&'static str> {
        if !violation.can_replay {
            return None;
        }
        Some(match self.playback.run()?.edit_count() {
            0 => text!(self.language, "violation-again"),
            1 => text!(self.language, "violation-without-edit"),
            _ => text!(self.language, "violation-without-edits"),
        })
    }
}
