//! The plan of the stage, and the meaning of a click on it.

use crate::stage::wanted_write;
use crate::state::msg::{PlayerMsg, StageClick};
use crate::state::player::Player;
use crate::state::stage::StageSubject;
use crate::state::stage_size::{StageNeeds, StageSize, shows};
use raft::NodeId;
use scenario::Choice;
use sim::{Action, ClientAction, Command, RoleKind, ServerAction, Target};

impl Player {
    /// Counts ahead how large the stage must be for its subject.
    pub fn plan_stage(&mut self) {
        // A step's picture has the stage of the lesson view.
        let subject =
            if self.figure_note().is_some() { &StageSubject::Lesson } else { &self.stage.subject };
        let lesson = self.playback.lesson();

        match subject {
            StageSubject::Lesson => {
                let needs = lesson.and_then(|lesson| StageNeeds::of_lesson(&lesson.scenario));
                self.stage.size = needs.map(|needs| needs.size);
                self.stage.has_candidate_lane = needs.is_some_and(|needs| needs.has_candidate_lane);
            }
            StageSubject::Walkthrough(steps) => {
                // Deleted entries can lie beyond the end of every final log.
                let highest = steps.iter().flat_map(|focus| focus.indexes()).max();
                let size = StageSize::of(&self.scenario());
                self.stage.size = size.map(|size| size.with_index(highest.unwrap_or_default()));
                self.stage.has_candidate_lane = true;
            }
            // The plan of a task does not depend on the clicks so far.
            StageSubject::Task(_) if let Some(lesson) = lesson => {
                self.stage.size = StageSize::of(&lesson.scenario);
            }
            StageSubject::Task(_) | StageSubject::Run => {
                self.stage.size = StageSize::of(&self.scenario())
            }
            StageSubject::Nothing => self.stage.size = None,
        }
    }

    /// True if the stage can show the open lesson as it is now.
    #[must_use]
    pub fn fits_stage(&self) -> bool {
        let Some(lesson) = self.playback.lesson() else { return false };
        let user_comparison = lesson.scenario.lesson.comparison;
        let has_other_comparison =
            self.playback.pair().is_some_and(|pair| Some(pair.comparison) != user_comparison);
        // Next plays the lesson's own manual steps. Others are chosen in the lab.
        let needs_pending_list = self.playback.is_manual() && self.playback.lesson_is_left();

        self.stage.size.is_some()
            && !lesson.is_closed
            && !has_other_comparison
            && !needs_pending_list
            && (self.stage.is_walkthrough() || shows(self.timeline().world()))
    }

    /// The message that a click on a lesson's stage stands for.
    pub fn lesson_click_msg(&mut self, click: StageClick) -> Option<PlayerMsg> {
        match click {
            StageClick::Button => {
                let (key, value) = wanted_write(&self.playback)?;
                let put = ClientAction::from_operation(Target::Leader, Command::Put { key, value });
                Some(self.act_and_play(put.into()))
            }
            StageClick::Server(id) => match self.playback.open_question() {
                Some(question) => {
                    let answers = self.playback.answers_now(question);
                    let position =
                        answers.iter().position(|answer| *answer == Choice::Server(id))?;
                    Some(PlayerMsg::Answer(position))
                }
                None if self.goal_allows_faults() => self.crash_or_restart(id),
                None => None,
            },
            StageClick::AfterColumn(_) => None,
            StageClick::Answer(position) => Some(PlayerMsg::Answer(position)),
        }
    }

    /// The message that crashes a server or brings it back. The run then plays.
    pub fn crash_or_restart(&mut self, id: NodeId) -> Option<PlayerMsg> {
        let is_down = self.timeline().world().server(id)?.role() == RoleKind::Down;
        let action = if is_down { ServerAction::Restart(id) } else { ServerAction::Crash(id) };
        Some(self.act_and_play(action.into()))
    }

    /// Plays what follows an action, because the stage has no timeline on which to do that.
    fn act_and_play(&mut self, action: Action) -> PlayerMsg {
        self.pace.play();
        PlayerMsg::Act(action)
    }
}
