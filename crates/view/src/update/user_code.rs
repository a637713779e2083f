//! The lab with user code.

use crate::state::choice::Theme;
use crate::state::msg::Msg;
use crate::state::store::{Store, Toolbox};
use crate::state::user_code::{UserCode, needs_reference_server};
use crate::text::words::Language;
use crate::tools::list::ToolSet;
use playback::Playback;
use scenario::Scenario;
use sim::{Action, Duration};

impl Store {
    /// Shows a run of user code, paused at its moment.
    #[must_use]
    pub fn showing_user_code(
        address: &str,
        playback: Playback,
        user_code: UserCode,
        language: Language,
        theme: Theme,
    ) -> Self {
        Self::user_code_with(
            address,
            (playback, user_code),
            language,
            theme,
            ToolSet::all().toolbox,
        )
    }

    /// The same with only these tools.
    #[must_use]
    pub fn user_code_with(
        address: &str,
        (playback, user_code): (Playback, UserCode),
        language: Language,
        theme: Theme,
        tools: Toolbox,
    ) -> Self {
        let mut store = Self::with_playback(playback, address.to_owned(), language, theme, tools);
        store.user_code = Some(user_code);
        store.player.pause();
        store.dispatch(Msg::Fit);
        // Most failures come within the first election, which the usual window would squeeze.
        let twice = Duration(2 * store.playback.now().0).max(Duration::ms(300));
        store.window.length = store.window.length.min(twice);
        store
    }

    /// The code that the servers of this run have in the place of ours.
    pub(crate) fn code(&self) -> Option<&UserCode> {
        if self.timeline().world().settings().user_servers.is_some() {
            self.user_code.as_ref()
        } else {
            None
        }
    }

    /// The scenario with the code that its servers run, as `raft-lab` takes it.
    pub(crate) fn with_code(&self, mut scenario: Scenario) -> Scenario {
        if let Some(user_code) = self.code() {
            scenario.program.clone_from(&user_code.code);
        }
        scenario
    }

    /// A typed scenario with the engine of this run, if its program is the one that runs here.
    pub(crate) fn with_engine(&self, mut scenario: Scenario) -> Scenario {
        if self.code().is_some_and(|it| it.code.trim() == scenario.program.trim()) {
            scenario.script.settings.user_servers = self.timeline().world().settings().user_servers;
            scenario.program.clear();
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
