//! The run as a link or a scenario, with the code that its servers run.

use super::player::Player;
use super::user_code::{UserCode, needs_reference_server};
use playback::Source;
use scenario::Scenario;
use scenario::link::LinkError;
use sim::Action;

impl<S: Source + ?Sized> Player<S> {
    /// The code that the servers of this run have in the place of ours.
    pub fn code(&self) -> Option<&UserCode> {
        self.world()?.settings().user_servers?;
        self.user_code.as_ref()
    }
}

impl Player {
    /// The link to this moment, as a fragment.
    ///
    /// # Errors
    /// What of it no link can hold.
    pub fn link(&self) -> Result<String, LinkError> {
        let timeline = self.timeline();
        match self.code() {
            Some(code) => code.link(timeline.branch().script(), Some(timeline.world())),
            None => self.playback.link(),
        }
    }

    /// The run as a scenario, with the notes about this branch.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        self.with_code(self.playback.scenario())
    }

    /// The trace of the run up to this moment.
    #[must_use]
    pub fn trace(&self) -> String {
        scenario::trace(&Scenario {
            end: self.timeline().now(),
            ..self.with_code(self.playback.judged_scenario())
        })
    }

    /// The scenario with the code that its servers run, as `raft-player` takes it.
    pub fn with_code(&self, mut scenario: Scenario) -> Scenario {
        if let Some(user_code) = self.code() {
            scenario.program.clone_from(&user_code.code);
        }
        scenario
    }

    /// The reason why an action would come to nothing, though the engine would take it.
    pub(crate) fn unsupported_reason(&self, action: &Action) -> Option<String> {
        if self.code().is_some() && needs_reference_server(action) {
            return Some(scenario::text!(self.language, "user-server-lacks").to_owned());
        }
        // A bare refusal would lose the remedy of an edit.
        if matches!(action, Action::Edit(_)) {
            let refusal = self.timeline().world().allows(action).err()?;
            return Some(scenario::refusal_text(&refusal, self.language));
        }
        scenario::stays_silent(action, self.timeline().world(), self.language)
    }
}
