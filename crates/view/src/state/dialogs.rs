//! The open dialog.

/// The dialog to open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DialogKind {
    /// The controls that have no room in a phone's bar.
    Menu,
    /// The lessons.
    Lessons,
    /// The link.
    Share,
    /// A text that the browser refused to copy.
    CopyFallback,
    /// The keys.
    Help,
    /// The branches.
    Branches,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Dialogs {
    pub(crate) open: Option<DialogKind>,
    /// The text that the browser refused to copy.
    pub(crate) refused: String,
    /// The user's lesson that was removed last, and its position, until a dialog opens again.
    pub(crate) dropped: Option<(usize, String)>,
}

impl Dialogs {
    pub(crate) fn open(&mut self, opening: DialogKind) {
        self.open = Some(opening);
        self.dropped = None;
    }

    pub(crate) const fn close(&mut self) {
        self.open = None;
    }

    pub(crate) fn show_refused(&mut self, text: String) {
        self.refused = text;
        self.open = Some(DialogKind::CopyFallback);
    }
}
