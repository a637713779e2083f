//! The lab's side of a walkthrough: when it is offered, and which messages it takes.

use crate::state::effect::Effect;
use crate::state::lab::Lab;
use crate::state::msg::Msg;
use crate::state::tool_id::ToolId;
use crate::tools::walkthrough::state::WalkthroughMsg;
use sim::{BranchId, MarkKind};
use view_player::tools::Moment;
use view_player::{MsgKind, PlayerMsg};

impl Lab {
    /// True if the run has actions or random faults to tell, and no notes that tell them.
    pub(crate) fn has_walkthrough(&self) -> bool {
        let has_notes =
            self.player.playback.lesson().is_some_and(|it| !it.scenario.notes.is_empty());
        let has_actions = !self.player.timeline().branch().script().actions.is_empty()
            || self.player.playback.history().mark_of(MarkKind::Fault, 0).is_some();
        let is_simulated = self.log.is_none() && self.editor.is_none();
        has_actions && !has_notes && is_simulated && self.player.code().is_none()
    }

    /// True if the walkthrough is the page's main offer.
    pub(crate) fn offers_walkthrough(&self) -> bool {
        self.received.is_some()
            && self.player.timeline().current() == BranchId::default()
            && !self.player.playback.is_seeking()
            && self.has_walkthrough()
    }

    /// The moment up to which the story is told: this one, or the run's end if the story is still to come.
    pub(crate) fn story_end(&self) -> Moment {
        let (time, record) = self.player.playback.destination();
        // Actions at the very start only set the run up.
        let first = self
            .player
            .timeline()
            .branch()
            .script()
            .actions
            .iter()
            .find(|action| action.at > sim::Time::ZERO);
        if record == 0 || first.is_some_and(|action| time < action.at) {
            Moment { time: self.player.playback.last_moment(), record: u64::MAX }
        } else {
            Moment { time, record }
        }
    }

    /// The moment up to which a walkthrough tells the story now; none if the run has none.
    pub(crate) fn walkthrough_end(&self) -> Option<Moment> {
        if !self.has_walkthrough() {
            return None;
        }
        let received = if self.dialogs.open.is_some() { None } else { self.received };
        Some(received.unwrap_or_else(|| self.story_end()))
    }

    pub(crate) fn resume_walkthrough(&mut self, step: Option<usize>) {
        if let Some(step) = step {
            self.delegate(
                ToolId::Walkthrough,
                Msg::Walkthrough(WalkthroughMsg::ResumeWatching(step)),
            );
        }
    }

    /// Notes that the run comes from somebody else, so that its walkthrough is offered.
    pub(crate) fn receive(&mut self) {
        self.received = Some(self.story_end());
        self.player.show_all_actions();
    }

    /// Passes a message to an open walkthrough. Returns it if it is for the lab, which may close the walkthrough.
    #[allow(clippy::wildcard_enum_match_arm, reason = "the class decides about the others")]
    pub(crate) fn filter_for_walkthrough(
        &mut self,
        msg: Msg,
        effects: &mut Vec<Effect>,
    ) -> Option<Msg> {
        let Some(walkthrough) = &mut self.walkthrough else { return Some(msg) };

        let class = msg.class();
        let own = match msg {
            Msg::Player(PlayerMsg::StepForward) => PlayerMsg::NextNote,
            Msg::Player(PlayerMsg::StepBack) => PlayerMsg::PreviousNote,
            Msg::Player(
                own @ (PlayerMsg::ExplainTerm(_)
                | PlayerMsg::ReplayStep
                | PlayerMsg::Tick(_)
                | PlayerMsg::PlayOrPause
                | PlayerMsg::NextNote
                | PlayerMsg::PreviousNote
                | PlayerMsg::DismissNotice
                | PlayerMsg::SetLanguage(_)),
            ) => own,
            Msg::Player(PlayerMsg::SetLogWidth(width)) => {
                walkthrough.player.dispatch(PlayerMsg::SetLogWidth(width));
                return Some(msg);
            }
            Msg::SetTheme(_) => return Some(msg),
            Msg::SetScreen(_) => return None,
            _ if class.is_background => return Some(msg),
            _ => {
                // An action was meant for the moment on the screen, which is not that of the run.
                self.walkthrough = None;
                let closes = matches!(msg, Msg::Player(PlayerMsg::CloseLesson));
                return if closes || class.kind == MsgKind::Changes { None } else { Some(msg) };
            }
        };
        effects.extend(self.delegate(ToolId::Walkthrough, Msg::Player(own)));
        None
    }
}
