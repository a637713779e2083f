//! Undo and Redo. `history.rs` records the changes that they restore.

use crate::state::notice::Notice;
use crate::state::store::Store;
use crate::state::undo_history::Change;
use playback::{Playback, RunNotice, SavedView};

impl Store {
    /// Restores the state before the last change.
    pub(crate) fn undo(&mut self) {
        if let Some(editor) = &mut self.editor
            && !editor.undo.is_empty()
        {
            return editor.undo();
        }
        match self.undo_history.changes.pop() {
            Some(change) => self.restore_change(change),
            None => self.undo_actions(),
        }
    }

    /// Restores the state before the last Undo.
    pub(crate) fn redo(&mut self) {
        if let Some(editor) = &mut self.editor
            && !editor.redo.is_empty()
        {
            return editor.redo();
        }
        if let Some(change) = self.undo_history.undone.pop() {
            self.restore_change(change);
        }
    }

    /// True if Redo would change something.
    pub(crate) fn can_redo(&self) -> bool {
        let has_edit = self.editor.as_ref().is_some_and(|editor| !editor.redo.is_empty());
        self.playback.log().is_none() && (has_edit || !self.undo_history.undone.is_empty())
    }

    /// The open tool and unsaved texts stay.
    fn restore_change(&mut self, Change { label, mut visit, has_work, run }: Change) {
        let Some(playback) = run.map(|it| *it).or_else(|| Playback::reloaded(&visit)) else {
            return;
        };

        let draft = self.scenario.draft.clone().filter(|it| !it.is_applied);
        let current = self.saved_view();
        let is_suggested = current.input == self.writes.suggestion();
        visit.note = self.note.take();
        visit.is_on_stage &= current.tool.is_none();
        visit.view = visit.view.map(|old| SavedView {
            tab: old.tab,
            selection: old.selection,
            window: old.window,
            trial_origin: old.trial_origin,
            bracket: old.bracket,
            received: old.received,
            story_left_at: old.story_left_at,
            dialog: None,
            ..current
        });

        self.restore(&visit, playback);
        self.undo_history.label = label;
        self.undo_history.has_work = has_work;
        self.scenario.draft = draft;
        if is_suggested {
            self.console.input = self.writes.suggestion();
        }
    }

    /// Undoes an action that a visit has kept without the state before it.
    fn undo_actions(&mut self) {
        match self.playback.undo_actions() {
            Ok(false) => {}
            Ok(true) => {
                self.player.pause();
                self.undo_history.revision += 1;
            }
            Err(error) => self.notices.show(Notice::Run(RunNotice::ActionFailed(error))),
        }
    }
}
