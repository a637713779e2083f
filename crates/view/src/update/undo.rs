//! Undo and Redo. `history.rs` records the changes that they reverse.

use crate::state::lab::Lab;
use crate::state::lab_state::{ChangeLabel, LabState, Place, Step};
use crate::state::undo_history::Change;
use playback::Playback;
use raft::NodeId;
use sim::{Branch, Script};
use std::rc::Rc;
use view_player::choice::Tool;
use view_player::stage::Screen;

impl Lab {
    /// Restores the state before the last change.
    pub(crate) fn undo(&mut self) {
        if let Some(change) = self.undo_history.changes.pop() {
            let opposite = self.reverse(change);
            self.undo_history.push_undone(opposite);
        }
    }

    /// Restores the state before the last Undo.
    pub(crate) fn redo(&mut self) {
        if let Some(change) = self.undo_history.undone.pop() {
            let opposite = self.reverse(change);
            self.undo_history.push(opposite);
        }
    }

    /// True if Redo would change something.
    pub(crate) fn can_redo(&self) -> bool {
        !self.undo_history.undone.is_empty()
    }

    /// Returns to the state of a change, and gives the step that leads back here.
    fn reverse(&mut self, Change { step, played }: Change) -> Rc<Step> {
        let present = Rc::new(self.lab_state());
        let opposite = Step::new(step.label.clone(), present.clone());
        let state = &*step.state;

        if let (Some(editor), Some(earlier)) = (&mut self.editor, state.editor())
            && present.run.has_same_run(&state.run)
            && !present.run.has_other_pins(&state.run)
        {
            editor.return_to(earlier);
            return opposite;
        }

        let screen = self.screen();
        let line = self.player.algorithm_choice();
        let was_manual = self.player.playback.is_manual();
        let had_notes = self.player.shows_note();
        self.return_to_state(state, Rc::unwrap_or_clone(played));

        // A draft that the run has followed goes with its run, and Redo brings it back.
        self.scenario
            .draft
            .take_if(|draft| draft.is_applied && Some(&draft.text) != state.text.as_ref());
        if let Some(line) = line {
            self.player.choose_in_algorithm(line);
        }

        let mut place = state.place.clone();
        if !is_switch(&step.label, present.run.script(), state.run.script()) {
            place.screen = screen;
            place.selection = present.place.selection;
            if self.player.shows_note() == had_notes {
                place.tab = present.place.tab;
            }
            if self.player.playback.is_manual() == was_manual {
                place.window = present.place.window;
            }
            if self.drawer.tool != Some(Tool::Find) {
                place.queried_entry = None;
                place.search = None;
            }
        }
        self.return_to_place(&place);
        opposite
    }

    /// Shows the run of a state, and keeps the user's input. `played` may have its branches, as may the shown run.
    pub(super) fn return_to_state(&mut self, state: &LabState, mut played: Vec<Branch>) {
        let console = self.player.console.clone();
        let was_suggested = self.player.has_suggested_input();
        let settings = core::mem::take(&mut self.settings);
        let draft = self.scenario.draft.take();
        let note = self.note.take();
        let difference = self.compare.draft.take();

        let shown = core::mem::replace(&mut self.player.playback, Playback::new(Script::default()));
        played.extend(shown.into_timeline().into_branches());
        self.replace(state.run.restore(&mut played));
        self.undo_history.replaced = Rc::new(played);
        self.settings = settings;
        self.scenario.draft = draft;
        self.note = note;
        self.compare.draft = difference;
        self.player.console.reads = console.reads;
        self.player.console.target =
            console.target.filter(|id| self.player.timeline().world().server(*id).is_some());
        if !was_suggested {
            self.player.console.type_in(console.input);
        }

        self.work.resume(state.identity);
        self.scenario.user_text.clone_from(&state.text);
        self.editor = state.table.as_ref().map(|table| table.editor.clone());
        self.compare.trials.origin.clone_from(&state.trial_origin);
        self.player.bracket = state.bracket;
        self.received = state.story_end;
        self.player.story.left_at = state.story_left_at;
        self.player.show_notes();
    }

    /// Looks at this part of the run. An open tool stays open.
    pub(super) fn return_to_place(&mut self, place: &Place) {
        let Place { screen, tab, selection, window, queried_entry, search } = place;
        self.return_to_question(*queried_entry, search.as_ref());
        if *screen != Screen::Lab && self.drawer.tool.is_none() {
            self.enter(*screen);
        }
        self.player.selected.selection =
            selection.filter(|it| it.is_in(self.player.timeline().world()));
        if let Some(tab) = *tab
            && tab != self.player.tab()
        {
            self.player.layout.tab = Some(tab);
        }

        self.player.scroll_window_to_now();
        if let Some(window) = window {
            self.player.window = *window;
        }
    }

    /// Asks about this entry and resumes this search, in the tool that they need.
    pub(super) fn return_to_question(
        &mut self,
        entry: Option<(NodeId, usize)>,
        search: Option<&String>,
    ) {
        self.player.queried_entry = entry;
        if let Some(word) = search
            && search != self.search_option().as_ref()
        {
            self.resume_search(word, false);
        }
        if entry.is_some() || search.is_some() {
            self.drawer.tool = Some(Tool::Find);
        }
    }
}

/// True if a change leads to another run. The steps of an older visit have no such label.
fn is_switch(label: &ChangeLabel, one: &Script, other: &Script) -> bool {
    matches!(label, ChangeLabel::Run | ChangeLabel::Answer)
        || one.seed != other.seed
        || one.settings != other.settings
}
