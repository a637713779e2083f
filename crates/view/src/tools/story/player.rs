//! The player's side of Watch what happened: when it is offered, and which messages it takes.

use super::state::{Moment, StoryMsg};
use crate::state::effect::Effect;
use crate::state::msg::Msg;
use crate::state::msg_class::MsgKind;
use crate::state::store::Store;
use crate::state::tool_id::ToolId;
use sim::{BranchId, MarkKind};

impl Store {
    /// The store that is on the screen: that of the walkthrough while it is open.
    #[must_use]
    pub fn on_screen(&self) -> &Self {
        self.walkthrough.as_deref().unwrap_or(self)
    }

    /// True if the run has actions or random faults to tell, and no notes that tell them.
    pub(crate) fn has_walkthrough(&self) -> bool {
        let has_notes = self.playback.lesson().is_some_and(|it| !it.scenario.notes.is_empty());
        let has_actions = !self.timeline().branch().script().actions.is_empty()
            || self.playback.history().mark_of(MarkKind::Fault, 0).is_some();
        let is_simulated = self.playback.log().is_none() && self.editor.is_none();
        has_actions
            && !has_notes
            && is_simulated
            && self.embedded.is_none()
            && self.code().is_none()
    }

    /// True if the walkthrough is the page's main offer.
    pub(crate) fn offers_walkthrough(&self) -> bool {
        self.story.received.is_some()
            && self.timeline().current() == BranchId::default()
            && !self.playback.is_seeking()
            && self.has_walkthrough()
    }

    /// The moment up to which the story is told: this one, or the run's end if the story is still to come.
    pub(crate) fn story_end(&self) -> Moment {
        let (time, record) = self.playback.destination();
        // Actions at the very start only set the run up.
        let first = self
            .timeline()
            .branch()
            .script()
            .actions
            .iter()
            .find(|action| action.at > sim::Time::ZERO);
        if record == 0 || first.is_some_and(|action| time < action.at) {
            Moment { time: self.playback.last_moment(), record: u64::MAX }
        } else {
            Moment { time, record }
        }
    }

    /// Prepares a run that an address has opened: remembers its moment, and brings its actions into view.
    pub(crate) fn receive(&mut self) {
        self.story.received = Some(self.story_end());

        let (now, _) = self.playback.destination();
        let actions = &self.playback.timeline().branch().script().actions;
        let is_course = self.playback.lesson().is_some_and(|lesson| lesson.name.is_some());
        let Some((first, last)) = actions.first().zip(actions.last()) else { return };
        if is_course || self.player.is_playing() {
            return;
        }

        self.window.show(now);
        if first.at < self.window.from || self.window.to() < last.at {
            self.window.fit(now.max(last.at));
        }
    }

    /// Gives the open walkthrough its messages, and closes it for others. Returns what is left for the run.
    pub(crate) fn filter_for_walkthrough(
        &mut self,
        msg: Msg,
        effects: &mut Vec<Effect>,
    ) -> Option<Msg> {
        let Some(inner) = &mut self.walkthrough else { return Some(msg) };
        let class = msg.class();

        #[allow(clippy::wildcard_enum_match_arm, reason = "the class decides about the others")]
        let own = match msg {
            Msg::StepForward => Msg::NextNote,
            Msg::StepBack => Msg::PreviousNote,
            Msg::ExplainTerm(_)
            | Msg::ReplayStep
            | Msg::Tick(_)
            | Msg::PlayOrPause
            | Msg::NextNote
            | Msg::PreviousNote
            | Msg::DismissNotice
            | Msg::SetLanguage(_) => msg,
            Msg::SetLogWidth(_) | Msg::SetTheme(_) => {
                inner.dispatch(msg.clone());
                return Some(msg);
            }
            Msg::SetScreen(_) => return None,
            _ if class.is_background => return Some(msg),
            _ => {
                // An action was meant for the moment on the screen, which is not that of the run.
                self.walkthrough = None;
                let is_dropped = class.kind == MsgKind::Changes || matches!(msg, Msg::CloseLesson);
                return if is_dropped { None } else { Some(msg) };
            }
        };
        effects.extend(self.delegate(ToolId::Story, own));
        None
    }

    /// The step of the open walkthrough, for a visit.
    pub(crate) fn walkthrough_step(&self) -> Option<usize> {
        Some(self.walkthrough.as_ref()?.playback.lesson()?.note_index)
    }

    pub(crate) fn resume_walkthrough(&mut self, step: Option<usize>) {
        if let Some(step) = step {
            self.delegate(ToolId::Story, Msg::Story(StoryMsg::ResumeWatching(step)));
        }
    }
}
