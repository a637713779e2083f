//! The run as a link or a scenario, including a table of logs that is being edited.

use super::lab::Lab;
use playback::Playback;
use scenario::Scenario;
use scenario::link::LinkError;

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

    /// The run that starts from the edited table, if the log editor is open.
    pub(crate) fn edited_run(&self) -> Option<Playback> {
        Some(self.editor.as_ref()?.run(&self.player))
    }
}
