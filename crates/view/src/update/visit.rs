//! The lab as a [`Visit`], which Back, a reload and the saved runs restore.

use crate::state::dialogs::DialogKind;
use crate::state::lab::Lab;
use crate::state::lab_state::{ChangeLabel, LabState, PendingVisit, Place, Step, Table};
use crate::state::undo_history::{Change, MAX_CHANGES};
use crate::tools::scenario::state::Draft;
use crate::tools::table::state::Editor;
use playback::{Address, Opened, SavedView, Visit};
use raft::NodeId;
use scenario::limits::MAX_BYTES;
use std::rc::Rc;
use view_player::choice::Tool;
use view_player::stage::Screen;
use view_player::tools::AlgorithmState;
use view_player::tools::Moment;

/// The dialogs that a visit keeps, by name.
const DIALOGS: [(DialogKind, &str); 5] = [
    (DialogKind::Lessons, "lessons"),
    (DialogKind::Share, "share"),
    (DialogKind::Help, "help"),
    (DialogKind::Branches, "branches"),
    (DialogKind::Menu, "menu"),
];

impl Lab {
    /// The address of this moment, and the state to keep beside it.
    #[must_use]
    pub fn visit(&self) -> Visit {
        self.pending_visit().encode()
    }

    /// The visit for the entry that the last [`HistoryStep::Push`](crate::HistoryStep::Push) leaves.
    pub fn take_previous_visit(&mut self) -> Option<Visit> {
        Some(self.undo_history.left.take()?.encode())
    }

    pub(super) fn pending_visit(&self) -> PendingVisit {
        let panels = SavedView {
            tool: self.drawer.tool.map(|tool| tool.id().into()),
            is_wide: self.drawer.is_wide,
            dialog: DIALOGS.iter().find(|it| Some(it.0) == self.dialogs.open).map(|it| it.1.into()),
            speed: self.player.pace.speed(),
            input: self.player.console.input.clone(),
            trials: self.compare.trials.words.clone(),
            algorithm: self.player.algorithm_choice(),
            walkthrough: self.walkthrough.as_ref().and_then(|walkthrough| walkthrough.step()),
            ..SavedView::default()
        };
        // A longer text is no scenario but a file that was opened by mistake, and would fill the storage.
        let old_drafts = self.scenario.old_drafts.iter().filter(|text| text.len() <= MAX_BYTES);

        PendingVisit {
            state: Rc::new(self.lab_state()),
            address: self.moment_address(),
            identity: self.work.identity,
            panels,
            draft: self.scenario.draft.as_ref().map(|draft| draft.text.clone()),
            old_drafts: old_drafts.cloned().collect(),
            note: self.note.clone(),
            steps: self.undo_history.changes.iter().map(|change| change.step.clone()).collect(),
        }
    }

    /// The address that the browser shows for this moment.
    pub(super) fn moment_address(&self) -> Address {
        if self.player.code().is_some() {
            return Address::Fragment(self.shared_link().unwrap_or_default());
        }
        match self.step_address() {
            Some(fragment) => Address::Fragment(fragment),
            None => self.player.playback.address(),
        }
    }

    pub(super) fn lab_state(&self) -> LabState {
        let table = self.editor.as_ref().map(|editor| Table {
            editor: editor.clone(),
            saved: self.saved_table(editor),
            saved_known: editor.known_link(),
        });

        LabState {
            run: self.player.playback.state(),
            identity: self.work.of_shown_run(),
            text: self.scenario.user_text.clone(),
            table,
            trial_origin: self.compare.trials.origin.clone(),
            bracket: self.player.bracket,
            story_end: self.received,
            story_left_at: self.player.story.left_at,
            place: Place {
                screen: if self.screen() == Screen::Lab { Screen::Lab } else { Screen::Stage },
                tab: Some(self.player.tab()),
                selection: self.player.selected.selection,
                window: Some(self.player.window),
                queried_entry: self.player.queried_entry,
                search: self.search_option(),
            },
        }
    }

    /// The table as a link, and on further lines the text in the field for pasting.
    fn saved_table(&self, editor: &Editor) -> Option<String> {
        let link = self.link().ok()?;
        Some(editor.text.iter().fold(link, |link, text| format!("{link}\n{text}")))
    }

    /// Restores a visit. True if it is shown; otherwise nothing has changed.
    pub fn return_to(&mut self, visit: &Visit) -> bool {
        let Some(state) = LabState::of_visit(visit, self.work.new_identity()) else { return false };
        self.return_to_state(&state, Vec::new());
        self.player.algorithm = AlgorithmState::default();
        self.restore_drafts(visit);
        self.restore_views(visit);
        self.return_to_place(&state.place);

        let Some(view) = &visit.view else { return true };
        // A visit does not record `speed=auto`, which setting the same speed would end.
        if view.speed != self.player.pace.speed() {
            self.player.pace.set_speed(view.speed);
        }
        self.player.console.type_in(view.input.clone());
        if let Some(name) = &view.algorithm {
            self.player.choose_in_algorithm(name.clone());
        }
        true
    }

    /// Handles Back and Forward. An entry of the same run only opens and closes views; the moment stays.
    pub(crate) fn navigate(&mut self, visit: &Visit) {
        if visit.view.is_some()
            && visit.is_restorable()
            && visit.has_same_run(&self.player.playback.visit())
        {
            self.restore_views(visit);
            if visit.is_on_stage != (self.screen() != Screen::Lab) {
                self.enter(if visit.is_on_stage { Screen::Stage } else { Screen::Lab });
            }
        } else if !self.return_to(visit) {
            self.open_fragment(&visit.fragment);
        }
    }

    /// Restores a visit with the changes that it can undo, or opens its address if that is not possible.
    pub(crate) fn reload(&mut self, visit: &Visit) {
        if !self.return_to(visit) {
            return self.open_fragment(&visit.fragment);
        }
        if visit.is_playing {
            self.player.pace.play();
        }

        let steps = self.steps_of(visit).into_iter().rev();
        self.undo_history.changes =
            steps.map(|step| Change { step, played: Rc::default() }).collect();
        self.undo_history.undone.clear();
    }

    /// The steps that the shown visit can undo, the latest first.
    fn steps_of(&mut self, visit: &Visit) -> Vec<Rc<Step>> {
        let mut steps = Vec::new();
        let mut identity = self.work.identity;
        let mut servers = self.player.timeline().branch().script().all_servers();
        for (texts, before) in visit.undo.iter().rev() {
            // In a visit without ids, only an action is known to stay within its run.
            if texts.is_empty() {
                identity = self.work.new_identity();
            }
            let Some(state) = LabState::of_visit(before, identity) else { return steps };

            let actions = texts.iter().filter_map(|it| scenario::parse_action(it, servers).ok());
            let label = match before.opened {
                Some(Opened::Answer) => ChangeLabel::Answer,
                Some(Opened::Run) => ChangeLabel::Run,
                None => label_of(actions.collect()),
            };
            identity = state.identity;
            servers = state.run.script().all_servers();
            steps.push(Step::new(label, Rc::new(state)));
        }

        let oldest = visit.undo.first().map_or(visit, |(_, before)| before);
        let counted = oldest.counted_steps(MAX_CHANGES.saturating_sub(steps.len()));
        for (actions, run) in counted.into_iter().rev() {
            let Some(state) = LabState::of_visit(oldest, identity) else { break };
            steps.push(Step::new(label_of(actions), Rc::new(LabState { run, ..state })));
        }
        steps
    }

    /// Shows the texts that a visit has not run or saved.
    fn restore_drafts(&mut self, visit: &Visit) {
        self.note.clone_from(&visit.note);
        for text in visit.old_drafts.iter().rev() {
            if !self.scenario.old_drafts.contains(text) {
                self.scenario.old_drafts.insert(0, text.clone());
            }
        }

        self.scenario.draft = None;
        let Some(text) = &visit.draft else { return };
        self.scenario.old_drafts.retain(|old| old != text);
        let parsed = scenario::parse(text);
        let script = self.player.timeline().branch().script();
        let is_applied =
            parsed.as_ref().is_ok_and(|it| it.script.is_same_but_for_corrections(script));
        // A valid text would have been followed. An invalid one may lack any of the actions.
        let is_outdated = !is_applied && (parsed.is_ok() || !script.actions.is_empty());
        self.scenario.draft = Some(Draft { is_applied, is_outdated, ..Draft::new(text.clone()) });
        self.drawer.tool = Some(Tool::Scenario);
    }

    /// Opens the views of a visit, and closes all others.
    fn restore_views(&mut self, visit: &Visit) {
        if self.editor.is_none() || visit.table.is_none() {
            self.editor = Editor::restored(visit);
        }
        if let Some(view) = &visit.view {
            let mut tools = Tool::IN_BAR.iter().copied().chain([Tool::Import]);
            self.drawer.tool = tools.find(|tool| Some(tool.id()) == view.tool());
        }
        let entry = visit.entry.and_then(|(id, index)| Some((NodeId::new(id)?, index)));
        self.return_to_question(entry, visit.search.as_ref());

        let Some(view) = &visit.view else { return };
        self.drawer.is_wide = view.is_wide;
        self.resume_trials(view.trials.clone());
        self.dialogs.open =
            DIALOGS.iter().find(|it| Some(it.1) == view.dialog.as_deref()).map(|it| it.0);
        self.received = view.received.map(Moment::restored);
        self.resume_walkthrough(view.walkthrough);
    }
}

fn label_of(actions: Vec<sim::Action>) -> ChangeLabel {
    if actions.is_empty() { ChangeLabel::Other } else { ChangeLabel::Actions(actions) }
}
