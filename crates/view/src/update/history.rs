//! The one comparison after each message, which decides what Undo reverses and where Back leads.
//!
//! Invariants (`tests/suite/history.rs`): Undo reverses exactly the last change, and Redo repeats it. Back closes
//! the view that was opened last, and a reload changes nothing.

use crate::state::dialogs::DialogKind;
use crate::state::effect::Effect;
use crate::state::lab::Lab;
use crate::state::lab_state::{ChangeLabel, PendingVisit, Step};
use crate::state::msg::Msg;
use crate::state::undo_history::{HistoryStep, OpenView, TypedField};
use crate::state::work::Edit;
use crate::tools::scenario::state::ScenarioMsg;
use crate::tools::share::state::ShareMsg;
use crate::tools::table::state::Editor;
use sim::Settings;
use view_player::MsgKind;
use view_player::choice::Tool;
use view_player::stage::Screen;

/// The state before a message that may change the run or open a view.
pub(crate) struct Checkpoint {
    visit: PendingVisit,
    revision: u64,
    views: Vec<OpenView>,
    tool: Option<Tool>,
    edited_lesson: Option<String>,
    cause: Cause,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Cause {
    User,
    /// The run follows the text in a field.
    Typing(TypedField),
    /// Undo or Redo, which move their steps themselves.
    Undo,
    /// The browser has moved to another entry of its history.
    Navigation,
    Reload,
}

impl Lab {
    /// The state before this message; none if it only moves in time or looks.
    pub(crate) fn checkpoint(&mut self, msg: &Msg) -> Option<Checkpoint> {
        #[allow(clippy::wildcard_enum_match_arm, reason = "`Msg::class` has the exhaustive match")]
        let (cause, edit) = match msg {
            _ if !msg.may_add_step() => return None,
            Msg::Undo | Msg::Redo => (Cause::Undo, Edit::Undo),
            Msg::Reload(_) => (Cause::Reload, Edit::Open),
            Msg::Scenario(ScenarioMsg::SeekToLine(_)) => {
                (Cause::Typing(TypedField::Scenario), Edit::Follow)
            }
            Msg::Share(ShareMsg::Title(_)) => (Cause::Typing(TypedField::Title), Edit::Other),
            Msg::OpenDialog(DialogKind::Share)
            | Msg::CopyLink
            | Msg::Scenario(ScenarioMsg::Save | ScenarioMsg::CopyText) => {
                (Cause::User, Edit::Share)
            }
            _ if msg.class().kind == MsgKind::Address => (Cause::Navigation, Edit::Open),
            _ => (Cause::User, Edit::Other),
        };
        // The handler may know better.
        self.work.edit = edit;

        Some(Checkpoint {
            visit: self.pending_visit(),
            revision: self.player.revision,
            views: self.open_views(),
            tool: self.drawer.tool,
            edited_lesson: self.course_progress.edited.clone(),
            cause,
        })
    }

    /// Records what a message has done: a change for Undo, and a step for the browser's history.
    pub(crate) fn record_change(&mut self, before: Checkpoint) -> Option<Effect> {
        let Checkpoint { visit, revision, views, tool, edited_lesson, cause } = before;
        let label = core::mem::take(&mut self.undo_history.label);
        let run = self.player.playback.state();
        let old_editor = visit.state.editor();
        let has_left_table = old_editor.is_some_and(Editor::is_edited) && self.editor.is_none();
        let has_other_table =
            old_editor.zip(self.editor.as_deref()).is_some_and(|(old, new)| !old.has_table_of(new));
        let is_changed = self.player.revision != revision
            || !visit.state.run.has_same_run(&run)
            || has_left_table;

        if is_changed && !matches!(self.work.edit, Edit::Open | Edit::Undo) {
            self.work.identity.has_work = self.is_work(&label);
            self.work.behind_draft = None;
        }
        // An own lesson is replaced only by the next version of its own run.
        if self.work.identity.run != visit.identity.run {
            self.course_progress.edited.take_if(|text| Some(&*text) == edited_lesson.as_ref());
        }

        // All typing in one field between two other changes is one step.
        let typing = if let Cause::Typing(field) = cause { Some(field) } else { None };
        let continues_typing = typing.is_some() && typing == self.undo_history.typing;
        if is_changed || has_other_table || visit.state.run.has_other_pins(&run) {
            self.undo_history.typing = typing;
            if !continues_typing && !matches!(cause, Cause::Undo | Cause::Reload) {
                self.undo_history.undone.clear();
                self.undo_history.push(Step::new(label, visit.state.clone()));
            }
        }
        self.undo_history.replaced = Default::default();

        if is_changed && !matches!(cause, Cause::Typing(TypedField::Scenario) | Cause::Reload) {
            self.outdate_draft();
        }

        // The browser's current entry may have been added only to open a view. That is forgotten once another view
        // has opened or closed beside it.
        let entry_view = self.undo_history.entry_view;
        let other_views = views.iter().filter(|view| Some(**view) != entry_view);
        if !other_views.eq(&self.undo_history.earlier_views) {
            self.undo_history.entry_view = None;
        }
        if matches!(cause, Cause::Navigation | Cause::Reload) {
            // An entry whose view was closed equals the one before it, so Back goes one further.
            let was_closed =
                self.undo_history.entry_view.take().is_some_and(|view| !views.contains(&view));
            if was_closed && !is_changed {
                return Some(Effect::History(HistoryStep::Back));
            }
            return None;
        }

        let step = self.history_step(views, tool, is_changed, continues_typing)?;
        if step == HistoryStep::Push {
            self.undo_history.left = Some(Box::new(visit));
        }
        Some(Effect::History(step))
    }

    /// Stops the run from following the draft, because it has changed in another way.
    pub(crate) fn outdate_draft(&mut self) {
        // A draft that the run has followed lives on as the run's text, which gets the change too.
        let written = self.scenario.user_text.as_ref();
        self.scenario.draft.take_if(|draft| draft.is_applied && written == Some(&draft.text));
        if let Some(draft) = &mut self.scenario.draft {
            draft.is_applied = false;
            draft.is_outdated = true;
        }
    }

    /// True if a change leaves a run of the user's own. A link, a lesson, a trial and a new cluster can be opened
    /// again, so they are not among the recent runs.
    fn is_work(&self, label: &ChangeLabel) -> bool {
        let script = self.player.timeline().branch().script();
        let is_empty = script.actions.is_empty()
            && script.settings == Settings::default()
            && self.player.timeline().branches().len() == 1
            && self.player.playback.lesson().is_none()
            && self.scenario.user_text.is_none();
        let is_course = self.player.playback.lesson().is_some_and(|lesson| lesson.name.is_some())
            && (self.screen() != Screen::Lab
                || !matches!(label, ChangeLabel::Actions(_))
                    && !self.player.playback.lesson_is_left());
        let is_trial = self.compare.trials.origin.is_some() && matches!(label, ChangeLabel::Run);
        !is_empty && !is_course && !is_trial
    }

    /// True if a later visit should offer to continue this run. The exercises keep user code themselves.
    #[must_use]
    pub fn has_work(&self) -> bool {
        self.work.identity.has_work && self.player.code().is_none()
    }

    /// The step in the browser's history after a user's message. `old_views` and `old_tool` were open before it.
    fn history_step(
        &mut self,
        old_views: Vec<OpenView>,
        old_tool: Option<Tool>,
        is_changed: bool,
        continues_typing: bool,
    ) -> Option<HistoryStep> {
        let views = self.open_views();
        // An imported log has no address, so its views add no entry.
        let opened = match self.log {
            Some(_) => None,
            None => views.iter().copied().find(|view| !old_views.contains(view)),
        };
        if !is_changed && opened.is_none() {
            if views != old_views || old_tool != self.drawer.tool {
                return Some(HistoryStep::Replace);
            }
            return None;
        }
        // Once its view is closed, an entry equals the one before it, and can be reused. If a tool or the log editor
        // closes by changing the run, its entry is worth a return.
        let reuses_entry = self.undo_history.entry_view.is_some_and(|view| {
            let was_closed = !old_views.contains(&view);
            let closes_now = !views.contains(&view);
            was_closed || closes_now && (view == OpenView::Dialog || !is_changed)
        });
        self.undo_history.entry_view = if is_changed { None } else { opened };
        if !reuses_entry {
            self.undo_history.earlier_views = old_views;
        }
        if reuses_entry || continues_typing {
            Some(HistoryStep::Replace)
        } else {
            Some(HistoryStep::Push)
        }
    }

    fn open_views(&self) -> Vec<OpenView> {
        let mut views = Vec::new();
        if self.dialogs.open.is_some() {
            views.push(OpenView::Dialog);
        }
        if self.drawer.tool.is_some() {
            views.push(OpenView::Drawer);
        }
        if self.editor.is_some() {
            views.push(OpenView::LogEditor);
        }
        if self.walkthrough.is_some() {
            views.push(OpenView::Walkthrough);
        }
        if self.screen() == Screen::Lab && self.fits_stage() {
            views.push(OpenView::Lab);
        }
        views
    }
}
