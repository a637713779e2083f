//! The Write button, and the command that the Client panel suggests.

use crate::state::store::Store;
use crate::state::writes::Writes;
use sim::{ClientAct, RoleKind, Target};

impl Store {
    /// The command that Write sends, if the page offers it.
    pub(crate) fn next_write(&self) -> Option<String> {
        if self.embedded.is_some() || self.play.log().is_some() {
            return None;
        }
        Some(format!("{}={}", Writes::KEY, self.writes.next_value))
    }

    /// Sends a fresh value to the selected leader, or else to the newest, and lets the run play.
    pub(super) fn write(&mut self) {
        let world = self.timeline().world();
        let target = match self.selected.server().and_then(|id| world.server(id)) {
            Some(server) if server.standing() == RoleKind::Leader => {
                Target::Server(server.node().id())
            }
            Some(_) | None => Target::Leader,
        };

        let value = self.writes.next_value.to_string();
        self.act(ClientAct::Put(Writes::KEY.into(), value, target));
        self.layout.opened_stack = None;
        if !self.play.is_manual() {
            self.player.play();
        }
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
