//! The run that starts from the edited table.

use super::state::Editor;
use playback::{OpenRequest, Playback};
use scenario::{Language, Moment, Scenario};
use sim::{Script, Settings, Sites};
use view_player::Player;

impl Editor {
    /// The run that starts from the edited logs in manual mode, with the current settings.
    pub(crate) fn script(&self, player: &Player) -> Script {
        let Editor { start, servers, .. } = *self;
        let mut settings =
            Settings { start, servers, manual: true, ..*player.timeline().world().settings() };
        settings.revision = Settings::REVISION;
        settings.raft.paxos = false;
        if settings.sites.servers() != settings.all_servers() {
            // A preset or a pasted table is another cluster.
            settings.sites = Sites::default();
        }
        Script { settings, ..Script::default() }
    }

    /// That run, with the table's note.
    pub(crate) fn run(&self, player: &Player) -> Playback {
        let script = self.script(player);
        let note = &self.note;
        if note.trim().is_empty() {
            return Playback::new(script);
        }
        let mut scenario = Scenario { script, ..Scenario::default() };
        scenario.add_note(
            Moment::default(),
            Language::ENGLISH,
            &note.split_whitespace().collect::<Vec<_>>().join(" "),
        );
        Playback::open(OpenRequest::scenario(scenario)).playback
    }
}
