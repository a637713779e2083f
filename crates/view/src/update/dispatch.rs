//! The one path by which the lab changes: guard, handler, follow-up.

use crate::state::effect::Effect;
use crate::state::lab::Lab;
use crate::state::lab_state::ChangeLabel;
use crate::state::msg::Msg;
use crate::tools::course::state::CourseMsg;
use crate::tools::settings::state::SettingsMsg;
use view_player::choice::{FocusTarget, Tool};
use view_player::{Change, MsgKind};

/// The element that gets the focus after a message.
const fn focus_after(msg: &Msg) -> Option<FocusTarget> {
    #[allow(clippy::wildcard_enum_match_arm, reason = "most messages leave the focus alone")]
    match msg {
        Msg::Player(msg) => msg.focus(),
        Msg::OpenLesson(_) | Msg::Course(CourseMsg::Resume(_) | CourseMsg::OpenUserLesson(_)) => {
            Some(FocusTarget::Lesson)
        }
        Msg::OpenTool(_) | Msg::Settings(SettingsMsg::ShowRule(_)) => Some(FocusTarget::Drawer),
        _ => None,
    }
}

impl Lab {
    /// Handles a message, and returns what the browser must do.
    pub fn dispatch(&mut self, msg: impl Into<Msg>) -> Vec<Effect> {
        let screen = self.screen();
        let followed_log = self.follows_log();
        let mut effects = Vec::new();
        if let Some(msg) = self.admit(msg.into()) {
            self.handle_and_follow_up(msg, &mut effects);
        }
        self.update_surroundings();

        if self.screen() != screen {
            effects.push(Effect::AdaptToScreen(self.screen()));
        }
        if self.follows_log() != followed_log {
            effects.push(Effect::FollowLog(self.follows_log()));
        }
        effects.extend(self.notify_tools());
        effects
    }

    /// Turns a click on the stage or a link into its message, and drops what an imported log does not allow. A message
    /// that opens another run closes that log first.
    fn admit(&mut self, msg: Msg) -> Option<Msg> {
        if self.log.is_some() {
            match msg.class().kind {
                MsgKind::View => return Some(msg),
                MsgKind::Run | MsgKind::Changes => return None,
                MsgKind::Opens | MsgKind::Address => self.close_log(),
            }
        }

        #[allow(clippy::wildcard_enum_match_arm, reason = "the other messages are no clicks")]
        match msg {
            Msg::ClickStage(click) => self.player.lesson_click_msg(click).map(Msg::from),
            Msg::Advance => self.advance(),
            Msg::Player(msg) => Some(self.player.resolve_click(msg).into()),
            msg => Some(msg),
        }
    }

    /// Runs the handler between the two halves of the player's own path.
    fn handle_on_run(&mut self, msg: Msg, effects: &mut Vec<Effect>) -> Change {
        let draft = self.draft_at_risk(&msg);
        let own = if let Msg::Player(msg) = &msg { Some(msg) } else { None };
        let before = self.player.begin(msg.class(), own);
        if !before.is_spent
            && let Some(msg) = self.filter_for_walkthrough(msg, effects)
        {
            self.handle_msg(msg, effects);
        }
        if let Some(draft) = draft {
            self.keep_draft(draft);
        }
        self.player.finish(before)
    }

    /// Runs the handler, and updates everything that depends on its result.
    pub(crate) fn handle_and_follow_up(&mut self, msg: Msg, effects: &mut Vec<Effect>) -> Change {
        let class = msg.class();
        let undo_checkpoint = self.checkpoint(&msg);
        let old_entry = self.player.queried_entry;
        let old_preferences = (self.player.language, self.theme);
        let focus = focus_after(&msg);

        let change = if self.log.is_some() {
            self.handle_beside_log(msg, effects);
            Change::default()
        } else {
            self.handle_on_run(msg, effects)
        };

        let actions = core::mem::take(&mut self.player.journal.actions);
        if !actions.is_empty() {
            self.received = None;
            self.undo_history.label = ChangeLabel::Actions(actions);
        }
        self.leave_stage_if_needed();

        // The question about a log entry is about one event. It closes at another, unless this message has just asked it.
        let is_question_outdated = change.has_other_event
            && self.player.queried_entry == old_entry
            && class.kind != MsgKind::Address;
        if is_question_outdated || self.drawer.tool != Some(Tool::Find) {
            self.player.forget_queried_entry();
        }

        if let Some(step) = undo_checkpoint.and_then(|checkpoint| self.record_change(checkpoint)) {
            effects.push(step);
        } else if change.has_paused_elsewhere || class.edits_draft {
            // The address is updated, without a new step in the history.
            effects.push(Effect::UpdateAddress);
        }
        if (self.player.language, self.theme) != old_preferences {
            effects.push(Effect::SavePreferences(self.player.language, self.theme));
        }
        if let Some(lesson) = self.player.playback.lesson() {
            self.course_progress.follow(lesson);
        }
        if core::mem::take(&mut self.course_progress.is_new) {
            effects.push(Effect::SaveProgress(self.course_progress.clone()));
        }
        effects.extend(focus.map(Effect::Focus));
        change
    }
}
