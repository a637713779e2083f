//! The facts about all commands of the current branch.

use crate::geometry::code_width;
use playback::messages::entry::short;
use sim::internal::initial_commands;
use sim::{ClientOperation, Command, Script};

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
        for (_, command) in initial_commands(&script.settings) {
            writes.add(&command);
        }
        for timed in &script.acts {
            if let Some((_, request)) = timed.act.asks()
                && let ClientOperation::Command(command) = request.wish()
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
