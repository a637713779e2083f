//! The one path by which a figure changes: guard, handler, follow-up.

use super::state::Frame;
use crate::msg::FigureMsg;
use view_player::choice::{Panel, Tab};
use view_player::stage::StageClick;
use view_player::{Change, MsgClass, Player, PlayerMsg};

impl Frame {
    /// Handles a message to the figure that this frame makes of the player.
    pub fn dispatch(&mut self, player: &mut Player, msg: FigureMsg) {
        let Some(msg) = self.admit(player, msg) else { return };

        let own = if let FigureMsg::Player(msg) = &msg { Some(msg) } else { None };
        let before = player.begin(msg.class(), own);
        if !before.is_spent {
            self.handle(player, msg);
        }
        let change = player.finish(before);
        self.follow(player, change);
    }

    /// Updates what depends on the run and its moment.
    pub fn follow(&mut self, player: &mut Player, change: Change) {
        if change.has_other_run {
            // The default panels depend on the run.
            self.apply_options(player);
        }
        if change.has_other_run || change.has_paused_elsewhere {
            self.update_link(player);
        }
    }

    /// Turns a click on the stage or a link into its message, and drops what the options do not allow.
    fn admit(&self, player: &mut Player, msg: FigureMsg) -> Option<FigureMsg> {
        // Without a run it shows nothing but the reason, until it opens another.
        let needs_run = !matches!(msg, FigureMsg::Open(_) | FigureMsg::SetOption(..));
        if needs_run && player.notices.open_error().is_some() {
            return None;
        }

        #[allow(clippy::wildcard_enum_match_arm, reason = "the other messages are no clicks")]
        let msg = match msg {
            FigureMsg::Player(msg) => player.resolve_click(msg).into(),
            FigureMsg::ClickStage(click) => self.stage_click_msg(player, click)?.into(),
            msg => msg,
        };
        if self.accepts(&msg) { Some(msg) } else { None }
    }

    fn stage_click_msg(&self, player: &mut Player, click: StageClick) -> Option<PlayerMsg> {
        match click {
            StageClick::Button => Some(PlayerMsg::PlayOrPause),
            StageClick::Server(id) if !self.options.is_readonly => player.crash_or_restart(id),
            StageClick::Answer(position) => Some(PlayerMsg::Answer(position)),
            StageClick::Server(_) | StageClick::AfterColumn(_) => None,
        }
    }

    /// True if the message's panel is shown, and the options allow its effect.
    pub(crate) fn accepts(&self, msg: &FigureMsg) -> bool {
        let has_console = self.options.panels.contains(&Panel::Tab(Tab::Client));
        let needs_console = matches!(msg, FigureMsg::Player(PlayerMsg::FocusConsole));
        (has_console || !needs_console) && self.allows(msg.class())
    }

    /// True unless a message of this class needs the whole lab, or would change a read-only run.
    #[must_use]
    pub const fn allows(&self, class: MsgClass) -> bool {
        let is_change = class.changes_run() || class.prepares_action;
        !class.is_lab_only && !(self.options.is_readonly && is_change)
    }

    fn handle(&mut self, player: &mut Player, msg: FigureMsg) {
        match msg {
            FigureMsg::Player(msg) => player.handle(msg),
            FigureMsg::Click(position) => self.click(player, position),
            FigureMsg::PlayOn => self.play_on(player),
            FigureMsg::Skip => self.skip_to_end(player),
            FigureMsg::StartAgain => self.start_again(player),
            FigureMsg::Open(fragment) => self.open(player, &fragment),
            FigureMsg::SetOption(name, value) => self.set_option(player, &name, value.as_deref()),
            FigureMsg::Resume(progress) => self.resume(player, &progress),
            FigureMsg::ReduceMotion => self.reduce_motion(player),
            // `admit` has replaced it.
            FigureMsg::ClickStage(_) => {}
        }
    }
}
