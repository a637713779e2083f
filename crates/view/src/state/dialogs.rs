//! The open dialog, and the state of the one for sharing.

use crate::state::choice::{Opening, Shared};
use crate::state::film::Film;
use playback::Playback;

/// The open dialog, and the state of the one for sharing.
#[derive(Clone, Debug, Default)]
pub(crate) struct Dialogs {
    pub(crate) open: Option<Opening>,
    pub(crate) shared: Shared,
    pub(crate) copied: bool,
    /// True if a lesson is shared at the moment that is shown, and not from its beginning.
    pub(crate) is_here: bool,
    /// True if the shared link opens in the lab; none for the current screen.
    pub(crate) in_lab: Option<bool>,
    /// The choices for a moving picture, once one was asked for.
    pub(crate) film: Option<Film>,
    /// The text that the browser refused to copy.
    pub(crate) refused: String,
    /// The lesson that was taken off the list since the dialog opened, and its place there.
    pub(crate) dropped: Option<(usize, String)>,
}

impl Dialogs {
    pub(crate) fn open(&mut self, opening: Opening) {
        (self.open, self.copied, self.is_here) = (Some(opening), false, false);
        (self.film, self.in_lab) = (None, None);
        self.dropped = None;
    }

    pub(crate) const fn close(&mut self) {
        self.open = None;
    }

    /// Chooses a form; a moving picture shows what was before this moment.
    pub(crate) fn share_as(&mut self, shared: Shared, play: &Playback) {
        (self.shared, self.copied) = (shared, false);
        if shared == Shared::Moving {
            self.film.get_or_insert_with(|| Film::of(play));
        }
    }

    pub(crate) fn share_from_start(&mut self, is_so: bool) {
        (self.is_here, self.copied) = (!is_so, false);
    }

    /// Shows a text that the browser refused to copy, so that the reader can.
    pub(crate) fn show_refused(&mut self, text: String) {
        (self.refused, self.open) = (text, Some(Opening::Text));
    }
}
