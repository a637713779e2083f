//! The player of an imported log, which can move in time and select, but not act.

use crate::state::choice::{MenuTarget, Tab};
use crate::state::msg::PlayerMsg;
use crate::state::msg_class::{MsgClass, MsgKind};
use crate::state::player::{AnyPlayer, Player, PlayerTools};
use crate::state::selection::Selection;
use crate::state::toolbox::ToolId;
use crate::state::versions::Parts;
use playback::{Destination, OpenLog, Source, record_of};
use sim::{Duration, Time};

/// The longest part of a log that the timeline shows at first.
const MAX_INITIAL_WINDOW: Duration = Duration::ms(6_000);

impl Player<OpenLog> {
    /// Shows a log, paused, in the place of this player.
    #[must_use]
    pub fn of_log(log: OpenLog, shown: &AnyPlayer) -> Self {
        let mut player = Self::paused(log, shown.language, shown.toolbox.for_another_run());
        player.take_place_of(shown);
        player.fit_log();
        player
    }

    /// Handles a message, unless it needs a simulator.
    pub fn dispatch(&mut self, msg: PlayerMsg) {
        let class = msg.class();
        if class.kind != MsgKind::View {
            return;
        }

        let before = self.before(class, Some(&msg));
        if class.affects != Parts::NONE {
            self.keep_own_log_columns(before.is_tick());
        }
        if !class.is_background {
            self.pace.is_hovered = false;
        }

        self.handle(msg);
        self.follow_movement(&before);
        self.follow_moment(&before);
        self.raise_versions(&before);
    }

    /// Outdates the panels after the owner has handled a message of this class.
    pub fn follow_owner(&mut self, class: MsgClass) {
        self.versions.raise(class.affects);
    }

    /// Replaces the log by a changed one.
    pub fn change_log(&mut self, change: impl FnOnce(OpenLog) -> OpenLog) {
        let old_time = self.playback.now;
        self.playback = change(self.playback.clone());
        if self.playback.now != old_time {
            self.log_columns.clear();
            self.scroll_window_to_now();
        }
        self.versions.raise(Parts::ALL);
    }

    /// Shows the whole log on the timeline, or of a long one the part around the moment.
    pub fn fit_log(&mut self) {
        let end = self.playback.known_end();
        self.window.fit(end);
        if end.since(Time::ZERO) > MAX_INITIAL_WINDOW {
            let half = Duration(MAX_INITIAL_WINDOW.0 / 2);
            self.window.length = MAX_INITIAL_WINDOW;
            self.window.from = Time(self.playback.now.since(Time::ZERO + half).0);
        }
        self.scroll_window_to_now();
    }

    /// Adds tools, and returns the messages that have waited for them. The caller dispatches those.
    #[must_use]
    pub fn install(&mut self, tools: PlayerTools) -> Vec<PlayerMsg> {
        self.toolbox.extend(tools);
        self.versions.raise(Parts::ALL);
        self.toolbox.take_ready()
    }

    #[allow(clippy::wildcard_enum_match_arm, reason = "the others mean the same as in a run")]
    fn handle(&mut self, msg: PlayerMsg) {
        match msg {
            PlayerMsg::Tick(ms) => self.tick(ms),
            PlayerMsg::PlayOrPause => {
                if !self.pace.is_playing() && self.is_at_end() {
                    self.seek(Time::ZERO);
                }
                self.pace.toggle();
            }
            PlayerMsg::ToEnd => self.seek(self.playback.known_end()),
            PlayerMsg::OpenMenu(MenuTarget::Server(id)) => {
                self.selected.select(Selection::Server(id));
            }
            PlayerMsg::HoverMessage(is_held) => self.pace.is_hovered = is_held,
            PlayerMsg::ToggleCardValues => self.layout.shows_values ^= true,
            PlayerMsg::ShowViolation(position) => self.show_violation(position),
            PlayerMsg::DismissNotice => self.notices.dismiss(),
            PlayerMsg::Story(_) => match self.toolbox.get(ToolId::Story) {
                Some(story) => story.handle_in_log(self, msg),
                None => self.toolbox.wait(ToolId::Story, msg),
            },
            _ => self.handle_view_msg(&msg),
        }
    }

    fn tick(&mut self, ms: f64) {
        self.notices.tick(ms);
        if !self.pace.is_hovered
            && let Some(time) = self.pace.tick(ms, self.playback.now, None)
            && self.playback.play_to(time)
        {
            self.pace.pause();
        }
    }

    fn show_violation(&mut self, position: usize) {
        if let Some(violation) = self.playback.trace.violations().get(position) {
            self.seek_to(Destination::Record(record_of(violation)));
            self.show_panel(Tab::Why);
        }
    }
}
