//! A figure that its reader operates: the turns of a task, and a fault in a recording.

use crate::state::embed::{EmbedOptions, EmbedState};
use crate::state::figure::FigureMsg;
use crate::state::lost_write::LostWrite;
use crate::state::msg::Msg;
use crate::state::player::Speed;
use crate::state::store::Store;
use scenario::Attempt;
use sim::Duration;

/// The number of election timeouts that play after a reader's action: enough for an election with split votes.
const TIMEOUTS_AFTER_ACTION: u64 = 4;

impl Store {
    /// The task of an embed with buttons, at the end of its current turn.
    #[must_use]
    pub fn attempt(&self) -> Option<&Attempt> {
        self.embedded.as_ref()?.attempt.as_deref()
    }

    /// The task to which the next click applies. After a win that is its start, and none until the turn has played out.
    pub(crate) fn clickable_attempt(&self) -> Option<&Attempt> {
        let attempt = self.attempt()?;
        if attempt.won_after.is_none() {
            return Some(attempt);
        }
        if self.playback.now() < attempt.world().now() {
            return None;
        }
        self.embedded.as_ref()?.first_attempt.as_deref()
    }

    /// The number of times that actions were added to this run.
    #[must_use]
    pub const fn action_count(&self) -> usize {
        self.action_count
    }

    /// The message that follows a reader's input, given the [`Store::action_count`] before it. A host's input has none.
    #[must_use]
    pub fn follow_up(&self, earlier_actions: usize) -> Option<Msg> {
        let has_end = self.embedded.as_ref()?.embed.end.is_some();
        if has_end && self.action_count > earlier_actions {
            Some(Msg::Figure(FigureMsg::PlayOn))
        } else {
            None
        }
    }

    pub(super) fn handle_figure_msg(&mut self, msg: FigureMsg) {
        match msg {
            FigureMsg::Click(position) => self.click(position),
            FigureMsg::PlayOn => self.play_on(),
            FigureMsg::Skip => self.skip_to_end(),
            FigureMsg::StartAgain => self.reopen_figure(),
        }
    }

    /// Sets up the task, if the embedded run has buttons.
    pub(super) fn begin_task(&mut self) {
        if let Some((embedded, lesson)) = self.embedded.as_mut().zip(self.playback.lesson()) {
            embedded.attempt = Attempt::start(&lesson.scenario).map(Box::new);
            embedded.first_attempt = embedded.attempt.clone();
            embedded.follow_task();
        }
    }

    /// Completes the current turn, and starts that of this button.
    fn click(&mut self, position: usize) {
        let Some(mut attempt) = self.clickable_attempt().cloned() else { return };
        let Some(actions) = attempt.click(position) else { return };
        let follows_win = self.attempt().is_some_and(|it| it.won_after.is_some());
        if follows_win {
            self.reopen_figure();
        }

        self.skip_to_end();
        let lost_write = LostWrite::between(self.timeline().world(), attempt.world());
        self.playback.act(actions);

        if let Some(embedded) = &mut self.embedded {
            embedded.is_stuck = attempt.is_dead_end();
            embedded.has_restarted = follows_win;
            embedded.lost_write = lost_write;
            embedded.attempt = Some(Box::new(attempt));
            embedded.acted_at = Some(self.playback.now());
            embedded.follow_task();
        }
        self.player.play();
    }

    /// Moves the end past the consequence of the reader's action, and plays there.
    fn play_on(&mut self) {
        let now = self.playback.now();
        let timeout = self.timeline().world().settings().longest_timeout();
        let Some(EmbedState { embed, acted_at, fitted, .. }) = &mut self.embedded else { return };
        *acted_at = Some(now);
        embed.loops = false;

        // In manual mode, nothing follows by itself.
        if self.playback.is_manual() {
            embed.end = embed.end.max(Some(now));
            return;
        }

        embed.end = Some(now + Duration(TIMEOUTS_AFTER_ACTION * timeout.0));
        embed.speed = Some(Speed::Fit);
        *fitted = None;
        self.player.choose_speed(Speed::Fit);
        self.player.play();
    }

    fn skip_to_end(&mut self) {
        if let Some(end) = self.embedded.as_ref().and_then(|it| it.embed.end) {
            self.seek(end);
            self.playback.finish_seek();
        }
    }

    fn reopen_figure(&mut self) {
        let Some(embedded) = &mut self.embedded else { return };
        let fragment = embedded.fragment.clone();
        let written = EmbedOptions { at: None, autoplay: false, ..embedded.author_options.clone() };
        *embedded = EmbedState::new(written, &fragment);

        self.player = Default::default();
        self.open_fragment(&fragment);
        self.begin();
    }
}
