//! A second run beside the one that is shown.

use crate::panel::pair::{RunNames, warning};
use crate::state::player::Player;

impl Player {
    /// The branch with the difference is named after it, until the user names it.
    pub fn name_pair(&mut self) {
        if let Some(id) = self.playback.take_unnamed()
            && let Some(names) = RunNames::of(&self.playback, self.language)
        {
            self.playback.rename(id, names.full(1));
        }
    }

    /// Shows the other run.
    pub fn swap_pair(&mut self) {
        if self.playback.pair().is_some() {
            self.playback.swap_pair();
            self.playback.forget_explanation();
            self.selected.clear();
        }
    }

    /// Closes the notice, or else the warning about the comparison.
    pub(crate) fn dismiss_notice(&mut self) {
        if self.notices.shown.take().is_none() {
            self.notices.dismissed_warning = warning(&self.playback, self.language);
        }
    }

    /// Goes to the first difference.
    pub(crate) fn seek_difference(&mut self) {
        if let Some(at) = self.playback.find_difference() {
            self.seek(at);
        }
    }
}
