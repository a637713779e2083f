//! The identity of the user's work. A run keeps it through all its edits, and no other run ever gets it.

/// The saved run to which a state of the lab belongs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Identity {
    pub(crate) run: u64,
    /// True if the user has changed the run, and not only opened it.
    pub(crate) has_work: bool,
}

/// The meaning of a message for the saved runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Edit {
    /// Shows a run as it was before: a link, a lesson, a reload or Back.
    Open,
    /// Changes the draft of a scenario or of a table by a key.
    Type,
    /// Puts another draft in the place of the whole one, such as an example for a table.
    Replace,
    /// Lets the run follow the draft.
    Follow,
    /// Runs the draft, or brings a finished one from a file or the clipboard.
    Confirm,
    /// Shares, copies or downloads what is shown.
    Share,
    /// Undo or Redo.
    Undo,
    /// Anything else, such as an action or a note.
    #[default]
    Other,
}

/// The work that the lab shows.
#[derive(Clone, Debug, Default)]
pub(crate) struct Work {
    pub(crate) identity: Identity,
    /// The identity of the shown run, while a new text that has not replaced it yet has the one above.
    pub(crate) behind_draft: Option<Identity>,
    /// The meaning of the last message, until it is saved.
    pub(crate) edit: Edit,
    /// The texts that were replaced as a whole, with their runs. The editor's own Undo brings them back.
    replaced_texts: Vec<(u64, String)>,
    last_id: u64,
}

impl Work {
    /// Work whose ids follow this number.
    pub(crate) fn after(last_id: u64) -> Self {
        let mut work = Self { last_id, ..Self::default() };
        work.start();
        work
    }

    /// The identity of a run that nobody has changed yet.
    pub(crate) const fn new_identity(&mut self) -> Identity {
        self.last_id += 1;
        Identity { run: self.last_id, has_work: false }
    }

    /// Starts another run.
    pub(crate) const fn start(&mut self) {
        let identity = self.new_identity();
        self.resume(identity);
    }

    /// Returns to a run.
    pub(crate) const fn resume(&mut self, identity: Identity) {
        self.identity = identity;
        self.behind_draft = None;
    }

    /// Starts another run for a text that replaces the `old` one, unless this very text was replaced before and
    /// now comes back whole. A typed start, such as one letter, always gets a new run, since it would overwrite a draft.
    pub(crate) fn replace_text(&mut self, old: String, new: &str, edit: Edit) {
        self.edit = edit;
        self.behind_draft.get_or_insert(self.identity);
        self.replaced_texts.retain(|(_, text)| *text != old);
        self.replaced_texts.push((self.identity.run, old));

        let earlier =
            self.replaced_texts.iter().find(|(_, text)| text == new && !text.trim().is_empty());
        self.identity = match earlier {
            Some(&(run, _)) if edit != Edit::Type => Identity { run, has_work: false },
            Some(_) | None => self.new_identity(),
        };
    }

    /// The identity of the run on screen, whatever the draft beside it is.
    pub(crate) fn of_shown_run(&self) -> Identity {
        self.behind_draft.unwrap_or(self.identity)
    }
}
