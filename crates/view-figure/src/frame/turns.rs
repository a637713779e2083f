//! A figure that its reader operates: the turns of a task, and a fault in a recording.

use super::state::Frame;
use crate::embed::EmbedOptions;
use crate::msg::{FigureMsg, Progress};
use sim::Duration;
use view_player::{EmbedMoment, LostWrite, Pace, Player, Speed};

/// The number of election timeouts that play after a reader's action: enough for an election with split votes.
const TIMEOUTS_AFTER_ACTION: u64 = 4;

impl Frame {
    /// The message that follows a reader's input, given the player's count of actions before it. A host's input has
    /// none.
    #[must_use]
    pub fn follow_up(&self, player: &Player, earlier_actions: usize) -> Option<FigureMsg> {
        let has_acted = player.action_count > earlier_actions;
        if has_acted && self.options.end.is_some() { Some(FigureMsg::PlayOn) } else { None }
    }

    /// Completes the current turn, and starts that of this button.
    pub(super) fn click(&mut self, player: &mut Player, position: usize) {
        let Some(mut attempt) = self.clickable_attempt(player).cloned() else { return };
        let Some(actions) = attempt.click(position) else { return };

        let follows_win = self.attempt().is_some_and(|attempt| attempt.won_after.is_some());
        if follows_win {
            self.start_again(player);
        }
        self.skip_to_end(player);

        let lost_write = LostWrite::between(player.timeline().world(), attempt.world());
        player.playback.act(actions);
        if let Some(task) = &mut self.task {
            task.is_stuck = attempt.is_dead_end();
            task.has_restarted = follows_win;
            task.lost_write = lost_write;
            task.attempt = attempt;
        }
        self.acted_at = Some(player.playback.now());
        self.apply_options(player);
        player.pace.play();
    }

    /// Moves the end past the consequence of the reader's action, and plays there.
    pub(super) fn play_on(&mut self, player: &mut Player) {
        let now = player.playback.now();
        self.acted_at = Some(now);

        // In manual mode, nothing follows by itself.
        if player.playback.is_manual() {
            self.moved_end = self.options.end().max(Some(now));
            return self.apply_options(player);
        }

        let timeout = player.timeline().world().settings().longest_timeout();
        self.moved_end = Some(now + Duration(TIMEOUTS_AFTER_ACTION * timeout.0));
        self.apply_options(player);
        player.clip.get_or_insert_default().fitted = None;
        player.pace.choose_speed(Speed::Fit);
        player.pace.play();
    }

    pub(super) fn skip_to_end(&self, player: &mut Player) {
        if let Some(end) = self.options.end {
            player.seek_at_once(end);
        }
    }

    /// The reader's changes since the run was opened. A task has none, because it starts again.
    #[must_use]
    pub fn progress(&self, player: &Player) -> Option<Progress> {
        if self.task.is_some() || player.notices.open_error().is_some() {
            return None;
        }

        let is_changed = player.revision != self.opened.revision;
        let (time, record) = player.playback.destination();
        Some(Progress {
            link: if is_changed { self.link.clone() } else { String::new() },
            moment: EmbedMoment { time, record: Some(record) },
            acted_at: self.acted_at,
            moved_end: self.moved_end,
            is_at_outcome: player.is_at_outcome(),
        })
    }

    /// Continues where another frame with the same run has stopped.
    pub(super) fn resume(&mut self, player: &mut Player, progress: &Progress) {
        if !progress.link.is_empty() {
            player.open_fragment(&progress.link);
        }
        player.pace.pause();
        player.go_to(progress.moment);
        player.playback.finish_seek();

        let outcome = (player.playback.now(), player.timeline().branch().script().actions.len());
        player.clip.get_or_insert_default().outcome =
            if progress.is_at_outcome { Some(outcome) } else { None };
        self.acted_at = progress.acted_at;
        self.moved_end = progress.moved_end;
        self.apply_options(player);

        if let Some(speed) = self.options.speed {
            player.pace.choose_speed(speed);
        }
        player.plan_stage();
    }

    /// Returns to the run as its author wrote it.
    pub(super) fn start_again(&mut self, player: &mut Player) {
        let options = EmbedOptions { autoplay: false, ..self.author_options.clone() };
        let fragment = core::mem::take(&mut self.fragment);
        *self = Self::new(core::mem::take(&mut self.address), &fragment, options);

        player.pace = Pace::default();
        player.open_fragment(&fragment);
        self.begin(player);
    }
}
