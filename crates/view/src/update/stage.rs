//! Lessons and embedded runs on the stage.

use crate::stage::wanted_write;
use crate::state::choice::{FocusTarget, Tab, Tool};
use crate::state::effect::Effect;
use crate::state::msg::{Msg, StageClick};
use crate::state::notice::Notice;
use crate::state::stage::Screen;
use crate::state::stage_size::{StageNeeds, StageSize, shows};
use crate::state::store::Store;
use playback::Lesson;
use raft::NodeId;
use scenario::{Choice, GlossaryTerm, Note};
use sim::{Action, ClientAction, Command, RoleKind, ServerAction, Target};

impl Store {
    /// The place in which the run is shown.
    #[must_use]
    pub const fn screen(&self) -> Screen {
        self.stage.screen
    }

    /// The size of the stage; none if the run is not shown on one.
    #[must_use]
    pub const fn stage_size(&self) -> Option<StageSize> {
        self.stage.size
    }

    /// The note whose picture this embed sets in motion, with its lesson.
    pub(crate) fn figure_note(&self) -> Option<(&Lesson, &Note)> {
        self.embedded.as_ref()?;
        let lesson = self.playback.lesson()?;
        Some((lesson, lesson.scenario.notes.get(self.stage.figure?)?))
    }

    /// Counts ahead how large the stage must be for the run that was opened.
    pub(crate) fn plan_stage(&mut self) {
        self.stage.presents_draft = false;

        // The player of a step's picture has the stage of the lesson view.
        let embedded = if self.figure_note().is_some() { None } else { self.embedded.as_ref() };
        match embedded {
            Some(embedded) if embedded.embed.has_stage() => {
                self.stage.size = match self.playback.lesson() {
                    // The plan of a task does not depend on the clicks so far.
                    Some(lesson) if embedded.attempt.is_some() => StageSize::of(&lesson.scenario),
                    Some(_) | None => StageSize::of(&self.scenario()),
                };
            }
            Some(_) => self.stage.size = None,
            None if self.story.pace.is_some() => {
                // Deleted entries can lie beyond the end of every final log.
                let highest = self.step_focuses.iter().flat_map(|focus| focus.indexes()).max();
                self.stage.size = StageSize::of(&self.scenario())
                    .map(|plan| plan.with_index(highest.unwrap_or_default()));
                self.stage.has_candidate_lane = true;
            }
            None => {
                let needs =
                    self.playback.lesson().and_then(|it| StageNeeds::of_lesson(&it.scenario));
                self.stage.size = needs.map(|it| it.size);
                self.stage.has_candidate_lane = needs.is_some_and(|it| it.has_candidate_lane);
            }
        }
    }

    /// True if the stage can show the open lesson as it is now.
    pub(crate) fn fits_stage(&self) -> bool {
        let Some(lesson) = self.playback.lesson() else { return false };
        let user_comparison = lesson.scenario.lesson.comparison;
        let has_other_comparison =
            self.playback.pair().is_some_and(|pair| Some(pair.comparison) != user_comparison);
        // Next plays the lesson's own manual steps. Others are chosen in the lab.
        let needs_pending_list = self.playback.is_manual() && self.playback.lesson_is_left();
        self.stage.size.is_some()
            && self.editor.is_none()
            && self.embedded.is_none()
            && !lesson.is_closed
            && !has_other_comparison
            && !needs_pending_list
            && (self.story.pace.is_some() || shows(self.timeline().world()))
    }

    /// The screen for the next lesson: the stage, unless the reader left a lesson of the course for the lab.
    pub(crate) fn next_screen(&self) -> Screen {
        let is_in_course = self.playback.lesson().is_some_and(|lesson| lesson.name.is_some());
        let is_chosen = is_in_course || self.stage.screen != Screen::Lab;
        if self.fits_stage() && is_chosen { self.stage.screen } else { Screen::Stage }
    }

    /// Goes to this screen, if the lesson fits there.
    pub(crate) fn enter(&mut self, screen: Screen) {
        self.stage.screen = if self.fits_stage() { screen } else { Screen::Lab };
        if self.stage.screen != Screen::Lab {
            self.drawer.tool = None;
            self.group_draft = None;
            self.layout.tab = Some(Tab::Lesson);
            self.selected.clear();
        }
    }

    /// Goes to the lab when something is open that only that has.
    pub(crate) fn leave_stage_if_needed(&mut self) {
        let needs_lab = self.drawer.tool.is_some()
            || self.group_draft.is_some()
            || self.note.is_some()
            || self.editor.is_some()
            || self.selected.selection.is_some()
            || self.tab() != Tab::Lesson;
        if self.stage.screen != Screen::Lab && (needs_lab || !self.fits_stage()) {
            self.stage.screen = Screen::Lab;
        }
    }

    pub(crate) fn show_screen(&mut self, screen: Screen) -> Vec<Effect> {
        if core::mem::take(&mut self.stage.presents_draft) && screen != Screen::Present {
            self.stage.presents_lab = false;
            self.enter(Screen::Lab);
            self.drawer.tool = Some(Tool::Scenario);
            return vec![Effect::UpdateAddress, Effect::Focus(FocusTarget::Drawer)];
        }
        self.enter(screen);
        self.stage.presents_lab = screen == Screen::Present && self.stage.screen == Screen::Lab;
        if self.stage.presents_lab {
            self.drawer.tool = None;
            self.show_panel(Tab::Lesson);
        }
        vec![Effect::UpdateAddress, Effect::Focus(FocusTarget::Lesson)]
    }

    /// Explains a word: on the stage in the place of the note, until the next press.
    pub(crate) fn explain(&mut self, word: GlossaryTerm) {
        let lesson = if self.stage.screen != Screen::Lab { self.playback.lesson() } else { None };
        match lesson.map(|lesson| (word, lesson.note_index)) {
            Some(asked) => self.stage.word = Some(asked).filter(|it| Some(*it) != self.stage.word),
            None => self.notices.show(Notice::Word(word)),
        }
    }

    /// The message that a click stands for.
    pub(crate) fn stage_click_msg(&mut self, click: StageClick) -> Option<Msg> {
        match click {
            StageClick::Button if self.embedded.is_some() => Some(Msg::PlayOrPause),
            StageClick::Button => {
                let (key, value) = wanted_write(&self.playback)?;
                Some(
                    self.act_and_play(
                        ClientAction::from_operation(Target::Leader, Command::Put { key, value })
                            .into(),
                    ),
                )
            }
            StageClick::Server(id) => self.server_click_msg(id),
            StageClick::AfterColumn(_) => None,
            StageClick::Answer(position) => Some(Msg::Answer(position)),
        }
    }

    fn server_click_msg(&mut self, id: NodeId) -> Option<Msg> {
        if let Some(question) = self.playback.open_question()
            && self.embedded.is_none()
        {
            let position = self
                .playback
                .answers_now(question)
                .iter()
                .position(|it| *it == Choice::Server(id))?;
            return Some(Msg::Answer(position));
        }
        if !self.click_injects_fault() {
            return None;
        }
        let server = self.timeline().world().server(id)?;
        let is_down = server.role() == RoleKind::Down;
        Some(self.act_and_play(
            if is_down { ServerAction::Restart(id) } else { ServerAction::Crash(id) }.into(),
        ))
    }

    /// True if a click on a server crashes it or brings it back.
    pub(crate) fn click_injects_fault(&self) -> bool {
        match &self.embedded {
            Some(embedded) => !embedded.embed.is_readonly,
            None => self
                .playback
                .lesson()
                .is_some_and(|it| it.goal().is_some() && it.goal_faults.is_none()),
        }
    }

    /// Performs an action, and plays what follows: the stage has no timeline on which to do that.
    fn act_and_play(&mut self, action: Action) -> Msg {
        self.player.play();
        Msg::Act(action)
    }

    /// Plays the current step again. A step that changes to the other run plays that from the first difference.
    pub(crate) fn replay(&mut self) {
        let Some(lesson) = self.playback.lesson() else { return };
        let position = lesson.note_index;
        let Some(before) = position.checked_sub(1) else { return };
        let changes_run = lesson.is_second_run_at(before) != lesson.is_second_run_at(position);
        let notice = self.playback.go_to_note(before).or_else(|| self.playback.finish_seek());
        self.notices.show_notice(notice);
        if changes_run {
            let notice = self.playback.show_run_of(position);
            self.notices.show_notice(notice);
            if let Some(difference) = self.playback.find_difference()
                && difference < self.playback.now()
            {
                self.seek(difference);
                self.playback.finish_seek();
            }
        }
        self.next_note();
    }

    /// The message for a presenter's remote; none at the first attempt to pass an open question.
    pub(crate) fn advance(&mut self) -> Option<Msg> {
        let asks = self
            .playback
            .open_question()
            .and(self.playback.lesson())
            .map(|lesson| lesson.note_index);
        if asks.is_some() && core::mem::replace(&mut self.stage.waited_at, asks) != asks {
            return None;
        }
        Some(Msg::NextNote)
    }
}
