//! The lab while an imported log is shown. That has a player of its own, which the run's never sees.

use crate::state::effect::Effect;
use crate::state::lab::Lab;
use crate::state::msg::Msg;
use view_player::PlayerMsg;
use view_player::choice::Tool;

impl Lab {
    /// Handles a message that needs no run.
    pub(super) fn handle_beside_log(&mut self, msg: Msg, effects: &mut Vec<Effect>) {
        let class = msg.class();
        #[allow(clippy::wildcard_enum_match_arm, reason = "`handle_msg` has the exhaustive match")]
        match msg {
            Msg::Player(PlayerMsg::DismissNotice) if self.dismiss_unsaved() => {}
            Msg::Player(msg) => self.pass_to_log(msg),
            msg => {
                self.handle_msg(msg, effects);
                if let Some(log) = &mut self.log {
                    log.player.follow_owner(class);
                }
            }
        }
    }

    fn pass_to_log(&mut self, msg: PlayerMsg) {
        let Some(log) = &mut self.log else { return };
        // The drawer would cover the explanation.
        if matches!(msg, PlayerMsg::ShowViolation(_)) {
            self.drawer.tool = None;
        }

        log.player.dispatch(msg);
        // The dialogs and the tools speak the language of the run's player.
        self.player.language = log.player.language;
    }

    /// Returns to the run.
    pub(crate) fn close_log(&mut self) {
        if let Some(log) = self.log.take() {
            self.player.take_place_of(&log.player);
            self.drawer.tool.take_if(|tool| *tool == Tool::Import);
            self.player.scroll_window_to_now();
        }
    }

    /// Pauses the run, and closes what was open about it.
    pub(crate) fn leave_run(&mut self) {
        self.walkthrough = None;
        self.player.pace.pause();
        self.player.selected.clear();
        self.player.notices.dismiss();
    }
}
