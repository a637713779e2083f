//! Undo, Back and reload. All three restore a [`Visit`], and one comparison after each message decides what they do.
//!
//! Invariants (`tests/suite/history.rs`): Undo reverses exactly the last change, and Redo repeats it. Back closes
//! the view that was opened last, and a reload changes nothing.

use crate::state::choice::{DialogKind, Tab, Tool};
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::msg_class::MsgKind;
use crate::state::selection::Selection;
use crate::state::stage::Screen;
use crate::state::store::Store;
use crate::state::undo_history::{Change, ChangeLabel, HistoryStep, OpenView, TypedField};
use crate::state::window::Window;
use crate::tools::scenario::state::{Draft, ScenarioMsg};
use crate::tools::share::state::ShareMsg;
use crate::tools::story::state::Moment;
use crate::tools::table::state::Editor;
use playback::failover::Bracket;
use playback::{Playback, SavedView, Visit};
use raft::NodeId;
use scenario::Pin;
use scenario::limits::MAX_BYTES;
use sim::{BranchId, Duration, Settings, Time};

/// The maximum size of the changes that survive a reload. Browsers limit the size of a history entry.
const MAX_SAVED_BYTES: usize = 50_000;

/// The dialogs that a visit keeps, by name.
const DIALOGS: [(DialogKind, &str); 5] = [
    (DialogKind::Lessons, "lessons"),
    (DialogKind::Share, "share"),
    (DialogKind::Help, "help"),
    (DialogKind::Branches, "branches"),
    (DialogKind::Menu, "menu"),
];

/// The state before a message that may change the run or open a view.
pub(crate) struct Checkpoint {
    change: Change,
    revision: u64,
    views: Vec<OpenView>,
    tool: Option<Tool>,
    has_edited_table: bool,
    cause: Cause,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Cause {
    User,
    /// The run follows the text in a field.
    Typing(TypedField),
    Undo,
    Redo,
    /// The browser has moved to another entry of its history.
    Navigation,
    Reload,
}

impl Store {
    /// The state before this message; none if it only moves in time or looks.
    pub(crate) fn checkpoint(&self, msg: &Msg) -> Option<Checkpoint> {
        #[allow(clippy::wildcard_enum_match_arm, reason = "`Msg::class` has the exhaustive match")]
        let cause = match msg {
            _ if !msg.may_add_step() => return None,
            Msg::Undo => Cause::Undo,
            Msg::Redo => Cause::Redo,
            Msg::Reload(_) => Cause::Reload,
            Msg::Scenario(ScenarioMsg::SeekToLine(_)) => Cause::Typing(TypedField::Scenario),
            Msg::Share(ShareMsg::Title(_)) => Cause::Typing(TypedField::Title),
            _ if msg.class().kind == MsgKind::Address => Cause::Navigation,
            _ => Cause::User,
        };
        let visit = self.snapshot();
        let needs_run = !visit.is_complete() && msg.class().kind != MsgKind::View;
        let run = needs_run.then(|| Box::new(self.playback.clone()));
        Some(Checkpoint {
            change: Change {
                label: ChangeLabel::Other,
                visit,
                has_work: self.undo_history.has_work,
                run,
            },
            revision: self.undo_history.revision,
            views: self.open_views(),
            tool: self.drawer.tool,
            has_edited_table: self.editor.as_ref().is_some_and(|editor| editor.is_edited()),
            cause,
        })
    }

    /// Records what a message has done: a change for Undo, and a step for the browser's history.
    pub(crate) fn record_change(&mut self, before: Checkpoint) -> Option<Effect> {
        let Checkpoint { mut change, revision, views, tool, has_edited_table, cause } = before;
        let now = self.playback.visit();
        let has_left_table = has_edited_table && self.editor.is_none();
        let is_changed = self.undo_history.revision != revision
            || !change.visit.has_same_run(&now)
            || has_left_table;
        // All typing in one field between two other changes is one step.
        let typing = if let Cause::Typing(field) = cause { Some(field) } else { None };
        let continues_typing = typing.is_some() && typing == self.undo_history.typing;
        change.label = core::mem::take(&mut self.undo_history.label);
        if matches!(change.label, ChangeLabel::Run | ChangeLabel::Answer) {
            self.undo_history.run_number += 1;
        }
        if is_changed && !matches!(cause, Cause::Undo | Cause::Redo) {
            self.undo_history.has_work = self.is_work(cause, &change.label);
        }
        if cause == Cause::Undo && self.undo_history.has_work {
            // A reload forgets that the run was work. An action or a note on top of work is work too.
            change.has_work |= matches!(change.label, ChangeLabel::Actions(_))
                || change.visit.has_same_actions(&now);
        }
        if is_changed || change.visit.has_other_pins(&now) {
            self.undo_history.typing = typing;
            match cause {
                Cause::Reload => {}
                Cause::Typing(_) if continues_typing => {}
                Cause::Undo => self.undo_history.undone.push(change),
                Cause::Redo => self.undo_history.push(change),
                Cause::User | Cause::Typing(_) | Cause::Navigation => {
                    self.undo_history.undone.clear();
                    self.undo_history.push(change);
                }
            }
        }
        let outdates_draft =
            is_changed && !matches!(cause, Cause::Typing(TypedField::Scenario) | Cause::Reload);
        if outdates_draft {
            // A draft that the run has followed lives on as the run's text, which gets the change too.
            let written = self.scenario.user_text.as_ref();
            self.scenario.draft.take_if(|draft| draft.is_applied && written == Some(&draft.text));
            if let Some(draft) = &mut self.scenario.draft {
                draft.is_applied = false;
                draft.is_outdated = true;
            }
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
        self.history_step(views, tool, is_changed, continues_typing)
    }

    /// True if a change leaves a run of the user's own. A link, a lesson, a trial and a new cluster can be opened
    /// again, so they are not among the recent runs.
    fn is_work(&self, cause: Cause, label: &ChangeLabel) -> bool {
        let script = self.timeline().branch().script();
        let is_empty = script.actions.is_empty()
            && script.settings == Settings::default()
            && self.timeline().branches().len() == 1
            && self.playback.lesson().is_none()
            && self.scenario.user_text.is_none();
        let is_course = self.playback.lesson().is_some_and(|lesson| lesson.name.is_some())
            && (self.screen() != Screen::Lab
                || !matches!(label, ChangeLabel::Actions(_)) && !self.playback.lesson_is_left());
        let is_trial = self.compare.trials.origin.is_some() && matches!(label, ChangeLabel::Run);
        !matches!(cause, Cause::Navigation | Cause::Reload) && !is_empty && !is_course && !is_trial
    }

    /// True if a later visit should offer to continue this run. The exercises keep user code themselves.
    #[must_use]
    pub fn has_work(&self) -> bool {
        self.undo_history.has_work && self.embedded.is_none() && self.code().is_none()
    }

    /// The step in the browser's history after a user's message. `old_views` and `old_tool` were open before it.
    fn history_step(
        &mut self,
        old_views: Vec<OpenView>,
        old_tool: Option<Tool>,
        is_changed: bool,
        continues_typing: bool,
    ) -> Option<Effect> {
        let views = self.open_views();
        // An imported log has no address, so its views add no entry.
        let opened = match self.playback.log() {
            Some(_) => None,
            None => views.iter().copied().find(|view| !old_views.contains(view)),
        };
        if !is_changed && opened.is_none() {
            if views != old_views || old_tool != self.drawer.tool {
                return Some(Effect::History(HistoryStep::Replace(false)));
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
            Some(Effect::History(HistoryStep::Replace(is_changed)))
        } else {
            Some(Effect::History(HistoryStep::Push))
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

    /// The address of this moment, and the state to keep beside it.
    #[must_use]
    pub fn visit(&self) -> Visit {
        let mut visit = self.snapshot();
        visit.draft = self.scenario.draft.as_ref().map(|it| it.text.clone());
        // A longer text is no scenario but a file that was opened by mistake, and would fill the storage.
        visit.old_drafts =
            self.undo_history.drafts.iter().filter(|it| it.len() <= MAX_BYTES).cloned().collect();
        visit.note.clone_from(&self.note);
        let mut bytes = 0;
        let fitting = self.undo_history.changes.iter().rev().take_while(|it| {
            bytes += it.visit.bytes();
            it.run.is_none() && bytes <= MAX_SAVED_BYTES
        });
        let saved = |it: &Change| {
            let actions =
                if let ChangeLabel::Actions(actions) = &it.label { &actions[..] } else { &[] };
            (actions.iter().map(scenario::action_text).collect(), it.visit.clone())
        };
        visit.undo = fitting.map(saved).collect();
        visit.undo.reverse();
        visit
    }

    /// The run and the panels, without unsaved texts.
    fn snapshot(&self) -> Visit {
        let mut visit = self.playback.visit();
        visit.text.clone_from(&self.scenario.user_text);
        visit.selected = self.selected.server().map(NodeId::number);
        if self.code().is_some() {
            visit.fragment = self.shared_link().unwrap_or_default();
        } else if let Some(address) = self.step_address() {
            visit.fragment = address;
        }
        visit.table = self.editor.as_deref().and_then(|it| self.saved_table(it));
        visit.entry = self.queried_entry.map(|(id, index)| (id.number(), index));
        visit.search = self.search_option();
        visit.is_on_stage = self.screen() != Screen::Lab;
        visit.view = Some(self.saved_view());
        visit
    }

    pub(super) fn saved_view(&self) -> SavedView {
        let selection = match self.selected.selection {
            Some(Selection::Link(one, other)) => Some(format!("{one}-{other}")),
            Some(Selection::Site(position)) => Some(format!("site.{}", position + 1)),
            Some(Selection::Message(id)) => Some(Pin::Message(id).option()),
            Some(Selection::Server(_)) | None => None,
        };
        // A visit has the run behind an imported log, which the log's window would hide.
        let window = match self.playback.log() {
            Some(_) => (0, 0),
            None => (self.window.from.0, self.window.length.0),
        };
        SavedView {
            tool: self.drawer.tool.map(|it| it.id().into()),
            is_wide: self.drawer.is_wide,
            dialog: DIALOGS.iter().find(|it| Some(it.0) == self.dialogs.open).map(|it| it.1.into()),
            tab: self.tab().id().into(),
            selection,
            speed: self.player.speed(),
            window,
            input: self.console.input.clone(),
            trials: self.compare.trials.words.clone(),
            trial_origin: self.compare.trials.origin.clone(),
            bracket: self.compare.trials.bracket.map(Bracket::word),
            received: self.story.received.map(Moment::saved),
            story_left_at: self.story.left_at.map(|(branch, moment)| (branch.0, moment.saved())),
            algorithm: self.algorithm_choice(),
            walkthrough: self.walkthrough_step(),
            ..SavedView::default()
        }
    }

    /// The table as a link, and on further lines the text in the field for pasting.
    fn saved_table(&self, editor: &Editor) -> Option<String> {
        let link = self.link().ok()?;
        Some(editor.text.iter().fold(link, |link, text| format!("{link}\n{text}")))
    }

    /// Restores a visit. False, without a change, if that is not possible. True if it is shown.
    pub fn return_to(&mut self, visit: &Visit) -> bool {
        Playback::from_visit(visit).map(|playback| self.restore(visit, playback)).is_some()
    }

    /// Handles Back and Forward. An entry of the same run only opens and closes views; the moment stays.
    pub(crate) fn navigate(&mut self, visit: &Visit) {
        if self.playback.log().is_none()
            && visit.view.is_some()
            && visit.is_complete()
            && visit.has_same_run(&self.playback.visit())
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
        let Some(playback) = Playback::reloaded(visit) else {
            return self.open_fragment(&visit.fragment);
        };
        self.restore(visit, playback);
        if visit.is_playing {
            self.player.play();
        }
        let servers = self.timeline().world().all_servers();
        let change = |(actions, visit): &(Vec<String>, Visit)| {
            let actions: Vec<_> =
                actions.iter().filter_map(|it| scenario::parse_action(it, servers).ok()).collect();
            Change {
                label: if actions.is_empty() {
                    ChangeLabel::Other
                } else {
                    ChangeLabel::Actions(actions)
                },
                visit: visit.clone(),
                has_work: true,
                run: None,
            }
        };
        self.undo_history.changes = visit.undo.iter().map(change).collect();
    }

    pub(super) fn restore(&mut self, visit: &Visit, playback: Playback) {
        self.replace(playback);
        self.show_notes();
        self.note.clone_from(&visit.note);
        self.scenario.user_text.clone_from(&visit.text);
        for text in visit.old_drafts.iter().rev() {
            if !self.undo_history.drafts.contains(text) {
                self.undo_history.drafts.insert(0, text.clone());
            }
        }
        if let Some(text) = &visit.draft {
            self.undo_history.drafts.retain(|it| it != text);
            let parsed = scenario::parse(text);
            let script = self.timeline().branch().script();
            let is_applied =
                parsed.as_ref().is_ok_and(|it| it.script.is_same_but_for_revision(script));
            // A valid text would have been followed. An invalid one may lack any of the actions.
            let is_outdated = !is_applied && (parsed.is_ok() || !script.actions.is_empty());
            self.scenario.draft =
                Some(Draft { is_applied, is_outdated, ..Draft::new(text.clone()) });
            self.drawer.tool = Some(Tool::Scenario);
        }
        self.selected.selection = visit.selected.and_then(NodeId::new).map(Selection::Server);
        self.restore_views(visit);
        if visit.is_on_stage && self.drawer.tool.is_none() {
            self.enter(Screen::Stage);
        }
        self.scroll_window_to_now();
        let Some(view) = &visit.view else { return };
        if self.tab().id() != view.tab {
            self.layout.tab =
                Tab::ALL.iter().copied().find(|it| it.id() == view.tab).or(self.layout.tab);
        }
        // A visit does not record `speed=auto`, which setting the same speed would end.
        if view.speed != self.player.speed() {
            self.player.set_speed(view.speed);
        }
        if let (from, length @ 1..) = view.window {
            self.window = Window { from: Time(from), length: Duration(length) };
        }
        self.console.type_in(view.input.clone());
        if let Some(name) = &view.algorithm {
            self.choose_in_algorithm(name.clone());
        }
        self.story.left_at =
            view.story_left_at.map(|(branch, moment)| (BranchId(branch), Moment::restored(moment)));
        self.compare.trials.origin.clone_from(&view.trial_origin);
        self.compare.trials.bracket = view.bracket.as_deref().and_then(Bracket::from_word);
        if let Some(word) = &view.selection {
            self.selected.selection =
                match Pin::of_option(word, self.timeline().world().all_servers()) {
                    Some(Pin::Message(id)) => Some(Selection::Message(id)),
                    Some(_) | None => self.named(word),
                };
        }
    }

    /// Opens the views of a visit, and closes all others.
    fn restore_views(&mut self, visit: &Visit) {
        self.queried_entry = visit.entry.and_then(|(id, index)| Some((NodeId::new(id)?, index)));
        if let Some(word) = visit.search.as_ref()
            && visit.search != self.search_option()
        {
            self.resume_search(word, false);
        }
        if self.editor.is_none() || visit.table.is_none() {
            self.editor = visit.table.as_deref().and_then(Editor::restored);
        }
        // A question needs its tool.
        let asks = visit.entry.is_some() || visit.search.is_some();
        let of_question = asks.then_some(Tool::Find);
        self.drawer.tool = of_question.or(self.drawer.tool);
        let Some(view) = &visit.view else { return };
        let mut tools = Tool::IN_BAR.iter().copied().chain([Tool::Import]);
        self.drawer.tool = of_question.or(tools.find(|it| Some(it.id()) == view.tool()));
        self.drawer.is_wide = view.is_wide;
        self.resume_trials(view.trials.clone());
        self.dialogs.open =
            DIALOGS.iter().find(|it| Some(it.1) == view.dialog.as_deref()).map(|it| it.0);
        self.story.received = view.received.map(Moment::restored);
        self.resume_walkthrough(view.walkthrough);
    }
}
