//! The Write button, and the command that the Client panel suggests.

use crate::state::store::Store;
use crate::state::writes::{NextWrite, Writes};
use raft::NodeId;
use sim::{ClientAction, Target};

impl Store {
    /// The command that Write sends, if the page offers it.
    pub(crate) fn next_write(&self) -> Option<NextWrite> {
        if self.embedded.is_some() || self.playback.log().is_some() {
            return None;
        }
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

    /// True if the lab is paused right at a client's request, which gets nowhere until the run plays.
    pub(crate) fn request_awaits_play(&self) -> bool {
        let action = self.timeline().world().record().action();
        let is_request = action.is_some_and(|action| action.client_request().is_some());
        let is_paused_lab =
            !self.is_moving() && !self.playback.is_manual() && self.embedded.is_none();
        is_request && is_paused_lab && !self.playback.is_at_note()
    }

    /// Follows a change of the script. A command that the user has typed stays.
    pub(super) fn update_writes(&mut self) {
        let is_suggested = self.console.input == self.writes.suggestion();
        self.writes = Writes::of(self.timeline().branch().script());
        if is_suggested {
            self.console.input = self.writes.suggestion();
        }
    }
}
