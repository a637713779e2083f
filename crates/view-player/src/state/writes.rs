//! The facts about all commands of the current branch.

use crate::geometry::code_width;
use playback::messages::entry::short;
use raft::{NodeId, NodeSet};
use sim::{ClientOperation, Command, RoleKind, Script, World};

/// The offer of the Write button.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NextWrite {
    /// The command, such as `x=3`.
    pub command: String,
    /// The newest leader, to which a request "to leader" goes.
    pub leader: Option<NodeId>,
    /// The other servers that still lead.
    pub stale: NodeSet,
}

impl NextWrite {
    pub(crate) fn new(command: String, world: &World) -> Self {
        let leader = world.leader();
        let leaders = world.servers().iter().filter(|it| it.role() == RoleKind::Leader);
        let stale = leaders.map(|it| it.node().id()).filter(|id| Some(*id) != leader).collect();
        Self { command, leader, stale }
    }

    /// The newest leader, if "the leader" would be ambiguous.
    #[must_use]
    pub fn named_leader(&self) -> Option<NodeId> {
        if self.stale.is_empty() { None } else { self.leader }
    }
}

/// The facts about all commands of a script, including those after the shown moment.
#[derive(Clone, Debug)]
pub(crate) struct Writes {
    /// The widest command, as a cell shows it; empty if there is none.
    pub(crate) longest_command: String,
    /// One more than the highest number that is written to [`Writes::KEY`].
    pub(crate) next_value: u64,
}

impl Writes {
    /// The key that Write sets.
    pub(crate) const KEY: &str = "x";

    pub(crate) fn of(script: &Script) -> Self {
        let mut writes = Self { longest_command: String::new(), next_value: 1 };
        for (_, command) in script.settings.initial_commands() {
            writes.add(&command);
        }
        for timed in &script.actions {
            if let Some((_, request)) = timed.action.client_request()
                && let ClientOperation::Command(command) = request.operation()
            {
                writes.add(&command);
            }
        }
        writes
    }

    fn add(&mut self, command: &Command) {
        let label = short(command);
        if code_width(&label, 1.0) > code_width(&self.longest_command, 1.0) {
            self.longest_command = label;
        }

        if let Command::Put { key, value } | Command::CompareAndSet { key, value, .. } = command
            && key == Self::KEY
            && let Ok(number) = value.parse::<u64>()
        {
            self.next_value = self.next_value.max(number.wrapping_add(1));
        }
    }

    /// The next write as a command of the Client panel.
    pub(crate) fn suggestion(&self) -> String {
        format!("put {} {}", Self::KEY, self.next_value)
    }
}
