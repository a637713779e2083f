//! Opening a run, and keeping the runs that it replaces.

use crate::state::choice::{Tab, Tool};
use crate::state::intent::Intent;
use crate::state::notice::Notice;
use crate::state::past::{Past, Question, Replaced};
use crate::state::selection::Selection;
use crate::state::staging::Screen;
use crate::state::store::{Store, is_start_impossible};
use crate::tools::exhaustive::state::SearchMsg;
use crate::tools::handler::ToolId;
use crate::tools::scenario::state::Draft;
use crate::tools::table::state::Editor;
use playback::{GREETING_SEED, Opened, Opening, Playback, Remark, Visit};
use raft::NodeId;
use scenario::OpenedRun;
use scenario::Scenario;
use sim::{BranchId, Script, Span, Time};

/// The time before a violation at which its run is shown.
pub(crate) const BEFORE_IT_BREAKS: Time = Time::ms(300);
/// The time for which a run plays on behind the moment at which it broke without a rule.
const AFTER_IT_BROKE: Span = Span::ms(20);

impl Store {
    /// Shows another run in the place of this one.
    pub(crate) fn open_run(&mut self, opening: impl Into<Opening>) {
        let Opened { playback, plays, remark } = Playback::open(opening);
        self.replace(playback);
        self.begin_run(plays);
        self.notices.remark(remark);
    }

    /// Shows a scenario that continues this moment on a new branch; as a new run if no branch can be added.
    pub(crate) fn open_branch(&mut self, scenario: Scenario) {
        self.past.question = Question { entry: self.entry, search: self.search_word() };
        if !self.play.branch_to(&scenario) {
            return self.open_run(Opening::scenario(scenario));
        }
        (self.entry, self.searches.is_open) = (None, false);
        self.rename(self.timeline().current(), scenario.title.read(self.language));
        self.player.pause();
        self.show_notes();
    }

    /// Shows a lesson that the reader chose.
    pub(crate) fn open_chosen(&mut self, lesson: Opening) {
        let screen = self.next_screen();
        self.open_run(lesson);
        self.enter(screen);
    }

    /// The page for a run that was just opened.
    pub(crate) fn begin_run(&mut self, plays: bool) {
        self.show_notes();
        self.name_pair();
        if plays {
            self.player.play();
        }
    }

    pub(crate) fn show_notes(&mut self) {
        self.plan_stage();
        if self.play.lesson().is_some_and(|lesson| !lesson.scenario.notes.is_empty()) {
            self.layout.tab = Tab::Lesson;
        }
    }

    /// Opens a fragment, an address or a text. If that fails, shows a fresh cluster with the
    /// reason.
    pub(crate) fn open_fragment(&mut self, fragment: &str) {
        match scenario::open(fragment.as_bytes()) {
            Ok(OpenedRun { run, shown }) => {
                self.open_run(run);
                self.show_words(&shown);
            }
            Err(error) => {
                self.open_run(Opening::greeting(GREETING_SEED));
                self.notices.show(Notice::NotOpened(error));
            }
        }
    }

    /// The same acts once more, and no rule is off: beside the run that broke, from shortly before that moment
    /// to shortly after it. If they cannot stand side by side, from the beginning.
    pub(crate) fn play_again(&mut self) {
        let steps = self.play.account().map(|account| account.steps.as_slice());
        let broke = steps.and_then(|steps| Some(steps.last()?.record.time));
        let Some((mut play, broke)) = self.play.with_rules_beside().zip(broke) else {
            self.replace(self.play.with_all_rules());
            return self.player.play();
        };
        play.leap_to(Time::ZERO + broke.since(BEFORE_IT_BREAKS));
        self.replace(play);
        self.name_pair();
        self.drawer.tool = Some(Tool::Compare);
        self.player.play_until(broke + AFTER_IT_BROKE);
    }

    pub(crate) fn replace_script(&mut self, script: Script) {
        self.replace(Playback::new(script));
        self.player.play();
    }

    /// Replaces the run by one that stands still. The old one can be restored.
    fn replace(&mut self, play: Playback) {
        let address = core::mem::take(&mut self.address);
        let fresh =
            Self::playing(play, address, self.language, self.theme, self.toolbox.for_another_run());
        let old = core::mem::replace(self, fresh);
        let Past { replaced, deeds, drafts, .. } = old.past;
        self.past = Past { replaced, drafts, deeds: deeds + 1, ..Past::default() };
        self.player.pause();
        self.player.set_speed(old.player.speed());
        self.layout = old.layout.for_another_run();
        (self.embedded, self.learned, self.foreign) = (old.embedded, old.learned, old.foreign);
        (self.drawer, self.find) = (old.drawer, old.find);
        self.searches = old.searches.for_another_run();
        let timeline = old.play.timeline();
        let is_untouched = timeline.branches().len() == 1
            && timeline.branch().script().acts.is_empty()
            && timeline.world().settings().start.is_empty();
        if old.play.lesson().is_some() || old.editor.is_some() || !is_untouched {
            self.past.set_aside(Replaced {
                play: old.play,
                window: old.window,
                editor: old.editor,
            });
        }
    }

    /// Undoes the last act, returns from an answer to its question, or restores the run that this one replaced.
    pub(crate) fn undo(&mut self) {
        if let Some(editor) = &mut self.editor {
            return editor.undo();
        }
        let returns = self.play.returns_to_question();
        match self.play.take_back() {
            Ok(true) => {
                self.player.pause();
                self.past.deeds += 1;
                if returns {
                    let Question { entry, search } = core::mem::take(&mut self.past.question);
                    self.entry = entry;
                    self.delegate(ToolId::Exhaustive, Intent::Exhaustive(SearchMsg::Open));
                    search.iter().for_each(|it| self.resume_search(it, false));
                }
            }
            Ok(false) => self.restore(),
            Err(error) => self.notices.show(Notice::Run(Remark::NotActed(error))),
        }
    }

    fn restore(&mut self) {
        let Some(Replaced { play, window, editor }) = self.past.replaced.pop() else { return };
        (self.play, self.window) = (play, window);
        (self.is_start_impossible, self.editor) = (is_start_impossible(&self.play), editor);
        self.plan_stage();
        self.selected.clear();
        self.composing = None;
        (self.layout.logs_from, self.layout.shows_steps) = (None, self.play.is_manual());
        self.notices.dismiss();
        self.layout.tab = if self.play.lesson().is_some() { Tab::Lesson } else { Tab::Why };
        self.player.pause();
        self.play.leave_passage();
        self.past.deeds += 1;
    }

    pub(crate) fn rename(&mut self, id: BranchId, name: &str) {
        self.play.rename(id, name.chars().take(Self::LONGEST_NAME).collect());
        self.past.deeds += 1;
    }

    /// The most letters that the name of a branch has.
    const LONGEST_NAME: usize = 40;

    /// The address of this moment, and the state to keep beside it.
    #[must_use]
    pub fn visit(&self) -> Visit {
        let mut visit = self.play.visit();
        visit.selected = self.selected.server().map(NodeId::number);
        if self.code().is_some() {
            visit.fragment = self.shared_link().unwrap_or_default();
        }
        visit.draft = self.scenario.draft.as_ref().map(|it| it.text.clone());
        // Browsers limit the size of a history entry, and the current draft matters more.
        visit.old_drafts =
            self.past.drafts.iter().filter(|it| it.len() <= 100_000).cloned().collect();
        visit.note.clone_from(&self.note);
        visit.table = self.editor.as_deref().and_then(|it| self.kept_table(it));
        visit.entry = self.entry.map(|(id, index)| (id.number(), index));
        visit.search = self.search_word();
        visit.is_on_stage = self.screen() != Screen::Lab;
        visit
    }

    /// The table as a link, and on further lines the text in the field for pasting.
    fn kept_table(&self, editor: &Editor) -> Option<String> {
        let link = self.link().ok()?;
        Some(editor.text.iter().fold(link, |link, text| format!("{link}\n{text}")))
    }

    /// Restores a visit. False, without a change, if that is not possible. True if it is shown.
    pub fn return_to(&mut self, visit: &Visit) -> bool {
        self.come_back(visit, Playback::returned(visit))
    }

    fn come_back(&mut self, visit: &Visit, play: Option<Playback>) -> bool {
        let Some(play) = play else { return false };
        // Back is an undo of its own, and a reload undoes nothing.
        let replaced = core::mem::take(&mut self.past.replaced);
        let left = self.past.left.take();
        self.replace(play);
        self.past.left = left.or_else(|| self.past.replaced.pop());
        self.past.replaced = replaced;
        self.show_notes();
        self.note.clone_from(&visit.note);
        self.entry = visit.entry.and_then(|(id, index)| Some((NodeId::new(id)?, index)));
        if let Some(word) = &visit.search {
            self.resume_search(word, false);
        }
        self.editor = visit.table.as_deref().and_then(Editor::restored);
        if self.past.drafts.is_empty() {
            self.past.drafts.clone_from(&visit.old_drafts);
        }
        if let Some(text) = &visit.draft {
            self.past.drafts.retain(|it| it != text);
            self.scenario.draft = Some(Draft::new(text.clone(), String::new()));
            self.drawer.tool = Some(Tool::Text);
        }
        self.selected.what = visit.selected.and_then(NodeId::new).map(Selection::Server);
        if visit.is_on_stage && visit.draft.is_none() {
            self.enter(Screen::Stage);
        }
        self.window_shows_now();
        true
    }

    /// Restores a visit, or opens its address if that is not possible. Only a reloaded page can undo
    /// what was done before.
    pub(crate) fn open_visit(&mut self, visit: &Visit, is_reload: bool) {
        let play = if is_reload { Playback::reloaded(visit) } else { Playback::returned(visit) };
        if !self.come_back(visit, play) {
            self.open_fragment(&visit.fragment);
        }
    }
}
