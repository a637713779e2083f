//! The state behind Undo and the browser's Back.

use super::lab_state::{ChangeLabel, PendingVisit, Step};
use sim::Branch;
use std::rc::Rc;

/// The maximum number of changes that can be undone.
pub(crate) const MAX_CHANGES: usize = 100;
/// The number of the latest changes that keep what was played, in each direction.
const MAX_PLAYED: usize = 8;

/// The state behind Undo and the browser's Back.
#[derive(Clone, Debug, Default)]
pub(crate) struct UndoHistory {
    /// The changes that can be undone, oldest first.
    pub(crate) changes: Vec<Change>,
    /// The changes that can be redone, each as the state after it, the next one last.
    pub(crate) undone: Vec<Change>,
    /// The description of the change that the current message makes.
    pub(crate) label: ChangeLabel,
    /// The branches that the current message has replaced.
    pub(crate) replaced: Rc<Vec<Branch>>,
    /// The state before the last [`HistoryStep::Push`], until the page has written it into the entry that it leaves.
    pub(crate) left: Option<Box<PendingVisit>>,
    /// The view whose opening added the current entry to the browser's history, if that is all that the entry adds.
    pub(crate) entry_view: Option<OpenView>,
    /// The views that are open in the entry before that one.
    pub(crate) earlier_views: Vec<OpenView>,
    /// The field in which the last change was typed, if it was. Further typing there extends that change.
    pub(crate) typing: Option<TypedField>,
    /// The number of runs and lessons that the browser could not store.
    pub(crate) unsaved: usize,
    /// That number when the user last closed the notice about them.
    pub(crate) dismissed_unsaved: usize,
}

/// A field whose text changes the run while it is typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TypedField {
    Scenario,
    /// The title in Share.
    Title,
}

impl UndoHistory {
    /// True if more could not be stored than the user has dismissed.
    pub(crate) const fn has_new_unsaved(&self) -> bool {
        self.unsaved > self.dismissed_unsaved
    }

    /// Adds a change that Undo reverses. It gets the branches that have just been replaced.
    pub(crate) fn push(&mut self, step: Rc<Step>) {
        push(&mut self.changes, Change { step, played: core::mem::take(&mut self.replaced) });
    }

    /// The same for Redo.
    pub(crate) fn push_undone(&mut self, step: Rc<Step>) {
        push(&mut self.undone, Change { step, played: core::mem::take(&mut self.replaced) });
    }
}

/// Adds a change, and drops what is beyond the limits.
fn push(changes: &mut Vec<Change>, change: Change) {
    changes.push(change);
    if changes.len() > MAX_CHANGES {
        changes.remove(0);
    }
    if let Some(older) = changes.iter_mut().rev().nth(MAX_PLAYED) {
        older.played = Rc::default();
    }
}

/// A change that can be reversed.
#[derive(Clone, Debug)]
pub(crate) struct Change {
    pub(crate) step: Rc<Step>,
    /// The branches that it has replaced, which need no replay when it is reversed.
    pub(crate) played: Rc<Vec<Branch>>,
}

/// A view that Back closes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OpenView {
    Dialog,
    Drawer,
    LogEditor,
    Walkthrough,
    /// The lab, in the place of the lesson view.
    Lab,
}

/// A step in the browser's history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistoryStep {
    /// Adds an entry, because the run has changed or a view was opened.
    Push,
    /// Overwrites the current entry, because a view was closed, or because it adds nothing to the one before.
    Replace,
    /// Goes back once more, because the last step back changed nothing.
    Back,
}
