//! The run as a link or a scenario, including a table of logs that is being edited.

use super::lab::Lab;
use crate::tools::table::state::Editor;
use playback::{OpenRequest, Playback};
use scenario::link::LinkError;
use scenario::{Moment, Scenario};
use sim::{Script, Settings, Sites};
use view_player::words::Language;

impl Lab {
    /// The link to this moment, as a fragment.
    ///
    /// # Errors
    /// What of it no link can hold.
    pub fn link(&self) -> Result<String, LinkError> {
        match self.edited_run() {
            Some(run) => run.link(),
            None => self.player.link(),
        }
    }

    /// The run as a scenario, with the notes about this branch.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        match self.edited_run() {
            Some(run) => run.scenario(),
            None => self.player.scenario(),
        }
    }

    /// The run that starts from the edited logs in manual mode, with the current settings.
    pub(crate) fn edited_script(&self) -> Option<Script> {
        let Editor { start, servers, .. } = **self.editor.as_ref()?;
        let mut settings =
            Settings { start, servers, manual: true, ..*self.player.timeline().world().settings() };
        settings.revision = Settings::REVISION;
        settings.raft.paxos = false;
        if settings.sites.servers() != settings.all_servers() {
            // A preset or a pasted table is another cluster.
            settings.sites = Sites::default();
        }
        Some(Script { settings, ..Script::default() })
    }

    /// That run, with the table's note.
    pub(crate) fn edited_run(&self) -> Option<Playback> {
        let script = self.edited_script()?;
        let note = &self.editor.as_ref()?.note;
        if note.trim().is_empty() {
            return Some(Playback::new(script));
        }
        let mut scenario = Scenario { script, ..Scenario::default() };
        scenario.add_note(
            Moment::default(),
            Language::ENGLISH,
            &note.split_whitespace().collect::<Vec<_>>().join(" "),
        );
        Some(Playback::open(OpenRequest::scenario(scenario)).playback)
    }
}
