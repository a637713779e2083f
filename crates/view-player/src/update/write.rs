//! The Write button, and the command that the Client panel suggests.

use crate::state::player::Player;
use crate::state::writes::{NextWrite, Writes};
use raft::NodeId;
use sim::{ClientAction, Target};

impl Player {
    /// The command that Write sends, unless an imported log is shown.
    pub(crate) fn next_write(&self) -> Option<NextWrite> {
        let command = format!("{}={}", Writes::KEY, self.writes.next_value);
        Some(NextWrite::new(command, self.timeline().world()))
    }

    /// Sends a fresh value to this server, or else to the newest leader.
    pub(super) fn write(&mut self, server: Option<NodeId>) {
        let target = server.map_or(Target::Leader, Target::Server);
        let value = self.writes.next_value.to_string();
        self.act(ClientAction::Put(Writes::KEY.into(), value, target));
        self.layout.opened_stack = None;
    }

    /// True if the run is paused right at a client's request, which gets nowhere until the run plays.
    pub(crate) fn request_awaits_play(&self) -> bool {
        let action = self.timeline().world().record().action();
        let is_request = action.is_some_and(|action| action.client_request().is_some());
        let is_paused = !self.is_moving() && !self.playback.is_manual();
        is_request && is_paused && !self.playback.is_at_note()
    }

    /// True if the Client panel has the command that it suggests, and none that the user has typed.
    #[must_use]
    pub fn has_suggested_input(&self) -> bool {
        self.console.input == self.writes.suggestion()
    }

    /// Follows a change of the script. A command that the user has typed stays.
    pub(super) fn update_writes(&mut self) {
        let is_suggested = self.has_suggested_input();
        self.writes = Writes::of(self.timeline().branch().script());
        if is_suggested {
            self.console.input = self.writes.suggestion();
        }
    }
}
