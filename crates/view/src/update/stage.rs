//! Lessons and embedded runs on the stage.

use crate::stage::wanted_write;
use crate::state::choice::{Place, Tab, Tool};
use crate::state::effect::Effect;
use crate::state::msg::{Msg, Press};
use crate::state::notice::Notice;
use crate::state::plan::{Outlook, Plan, shows};
use crate::state::staging::Screen;
use crate::state::store::Store;
use playback::Lesson;
use raft::NodeId;
use scenario::{Choice, GlossaryTerm, Note};
use sim::{Action, ClientAction, Command, RoleKind, ServerAction, Target};

impl Store {
    /// The place in which the run is shown.
    #[must_use]
    pub const fn screen(&self) -> Screen {
        self.staging.screen
    }

    /// The size of the stage; none if the run is not shown on one.
    #[must_use]
    pub const fn stage_plan(&self) -> Option<Plan> {
        self.staging.plan
    }

    /// The note whose picture this embed sets in motion, with its lesson.
    pub(crate) fn figure_note(&self) -> Option<(&Lesson, &Note)> {
        self.embedded.as_ref()?;
        let lesson = self.play.lesson()?;
        Some((lesson, lesson.scenario.notes.get(self.staging.figure?)?))
    }

    /// Counts ahead how large the stage must be for the run that was opened.
    pub(crate) fn plan_stage(&mut self) {
        self.staging.presents_draft = false;

        // The player of a step's picture has the stage of the lesson view.
        let embedded = if self.figure_note().is_some() { None } else { self.embedded.as_ref() };
        match embedded {
            Some(embedded) if embedded.embed.has_stage() => {
                self.staging.plan = match self.play.lesson() {
                    // The plan of a task does not depend on the clicks so far.
                    Some(lesson) if embedded.attempt.is_some() => Plan::of(&lesson.scenario),
                    Some(_) | None => Plan::of(&self.scenario()),
                };
            }
            Some(_) => self.staging.plan = None,
            None if self.story.pace.is_some() => {
                // Deleted entries can lie beyond the end of every final log.
                let highest = self.step_focuses.iter().flat_map(|focus| focus.indexes()).max();
                self.staging.plan = Plan::of(&self.scenario())
                    .map(|plan| plan.with_index(highest.unwrap_or_default()));
                self.staging.has_candidate_lane = true;
            }
            None => {
                let outlook = self.play.lesson().and_then(|it| Outlook::of_lesson(&it.scenario));
                self.staging.plan = outlook.map(|it| it.plan);
                self.staging.has_candidate_lane = outlook.is_some_and(|it| it.has_candidate_lane);
            }
        }
    }

    /// True if the stage can show the open lesson as it is now.
    pub(crate) fn fits_stage(&self) -> bool {
        let Some(lesson) = self.play.lesson() else { return false };
        let own_comparison = lesson.scenario.teaching.comparison;
        let has_other_comparison =
            self.play.pair().is_some_and(|pair| Some(pair.comparison) != own_comparison);
        // Next plays the lesson's own manual steps. Others are chosen in the lab.
        let needs_pending_list = self.play.is_manual() && self.play.lesson_is_left();
        self.staging.plan.is_some()
            && self.editor.is_none()
            && self.embedded.is_none()
            && !lesson.is_closed
            && !has_other_comparison
            && !needs_pending_list
            && (self.story.pace.is_some() || shows(self.timeline().world()))
    }

    /// The screen for the next lesson: the stage, unless the reader left a lesson of the course for the lab.
    pub(crate) fn next_screen(&self) -> Screen {
        let is_in_course = self.play.lesson().is_some_and(|lesson| lesson.name.is_some());
        let is_chosen = is_in_course || self.staging.screen != Screen::Lab;
        if self.fits_stage() && is_chosen { self.staging.screen } else { Screen::Stage }
    }

    /// Goes to this screen, if the lesson fits there.
    pub(crate) fn enter(&mut self, screen: Screen) {
        self.staging.screen = if self.fits_stage() { screen } else { Screen::Lab };
        if self.staging.screen != Screen::Lab {
            self.drawer.tool = None;
            self.composing = None;
            self.layout.tab = Some(Tab::Lesson);
            self.selected.clear();
        }
    }

    /// Goes to the lab when something is open that only that has.
    pub(crate) fn leave_stage_if_needed(&mut self) {
        let needs_lab = self.drawer.tool.is_some()
            || self.composing.is_some()
            || self.note.is_some()
            || self.editor.is_some()
            || self.selected.what.is_some()
            || self.tab() != Tab::Lesson;
        if self.staging.screen != Screen::Lab && (needs_lab || !self.fits_stage()) {
            self.staging.screen = Screen::Lab;
        }
    }

    pub(crate) fn show_screen(&mut self, screen: Screen) -> Vec<Effect> {
        if core::mem::take(&mut self.staging.presents_draft) && screen != Screen::Present {
            self.staging.presents_lab = false;
            self.enter(Screen::Lab);
            self.drawer.tool = Some(Tool::Text);
            return vec![Effect::Follow, Effect::Focus(Place::Drawer)];
        }
        self.enter(screen);
        self.staging.presents_lab = screen == Screen::Present && self.staging.screen == Screen::Lab;
        if self.staging.presents_lab {
            self.drawer.tool = None;
            self.show_panel(Tab::Lesson);
        }
        vec![Effect::Follow, Effect::Focus(Place::Lesson)]
    }

    /// Explains a word: on the stage in the place of the note, until the next press.
    pub(crate) fn explain(&mut self, word: GlossaryTerm) {
        let lesson = if self.staging.screen != Screen::Lab { self.play.lesson() } else { None };
        match lesson.map(|lesson| (word, lesson.note_index)) {
            Some(asked) => {
                self.staging.word = Some(asked).filter(|it| Some(*it) != self.staging.word)
            }
            None => self.notices.show(Notice::Word(word)),
        }
    }

    /// The message that a click stands for.
    pub(crate) fn press(&mut self, press: Press) -> Option<Msg> {
        match press {
            Press::Button if self.embedded.is_some() => Some(Msg::PlayOrPause),
            Press::Button => {
                let (key, value) = wanted_write(&self.play)?;
                Some(
                    self.act_and_play(
                        ClientAction::from_operation(Target::Leader, Command::Put { key, value })
                            .into(),
                    ),
                )
            }
            Press::Server(id) => self.press_server(id),
            Press::Between(_) => None,
            Press::Answer(place) => Some(Msg::Answer(place)),
        }
    }

    fn press_server(&mut self, id: NodeId) -> Option<Msg> {
        if let Some(question) = self.play.open_question()
            && self.embedded.is_none()
        {
            let place =
                self.play.answers_now(question).iter().position(|it| *it == Choice::Server(id))?;
            return Some(Msg::Answer(place));
        }
        if !self.takes_faults() {
            return None;
        }
        let server = self.timeline().world().server(id)?;
        let is_down = server.role() == RoleKind::Down;
        Some(self.act_and_play(
            if is_down { ServerAction::Restart(id) } else { ServerAction::Crash(id) }.into(),
        ))
    }

    /// True if a click on a server crashes it or brings it back.
    pub(crate) fn takes_faults(&self) -> bool {
        match &self.embedded {
            Some(embedded) => !embedded.embed.is_readonly,
            None => {
                self.play.lesson().is_some_and(|it| it.goal().is_some() && it.goal_faults.is_none())
            }
        }
    }

    /// Performs an action, and plays what follows: the stage has no timeline on which to do that.
    fn act_and_play(&mut self, action: Action) -> Msg {
        self.player.play();
        Msg::Act(action)
    }

    /// Plays the current step again. A step that changes to the other run plays that from the first difference.
    pub(crate) fn replay(&mut self) {
        let Some(lesson) = self.play.lesson() else { return };
        let place = lesson.note_index;
        let Some(before) = place.checked_sub(1) else { return };
        let changes_run = lesson.is_second_run_at(before) != lesson.is_second_run_at(place);
        let notice = self.play.go_to_note(before).or_else(|| self.play.finish_seek());
        self.notices.remark(notice);
        if changes_run {
            let notice = self.play.show_run_of(place);
            self.notices.remark(notice);
            if let Some(difference) = self.play.find_difference()
                && difference < self.play.now()
            {
                self.seek(difference);
                self.play.finish_seek();
            }
        }
        self.next_note();
    }

    /// The message for a presenter's remote; none at the first attempt to pass an open question.
    pub(crate) fn advance(&mut self) -> Option<Msg> {
        let asks =
            self.play.open_question().and(self.play.lesson()).map(|lesson| lesson.note_index);
        if asks.is_some() && core::mem::replace(&mut self.staging.waited_at, asks) != asks {
            return None;
        }
        Some(Msg::NextNote)
    }
}
