//! The write that a turn of a task removes from logs.

use raft::{Entry, Index, NodeSet, Payload};
use sim::{Asked, Command, World};

/// A client's write that some logs no longer have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LostWrite {
    pub(crate) command: Command,
    /// The servers that have lost it.
    pub(crate) servers: NodeSet,
}

impl LostWrite {
    /// The first write that a running server has lost between two moments.
    pub(crate) fn between(before: &World, after: &World) -> Option<Self> {
        let mut lost = None;
        for (old, new) in before.servers().iter().zip(after.servers()) {
            if new.running().is_none() {
                continue;
            }

            let new_log = new.node().log();
            for (index, entry) in old.node().log().iter_from(Index(1)) {
                // An entry that is missing below the end of the log was compacted, not lost.
                let is_replaced =
                    new_log.entry(index).is_some_and(|other| other.payload != entry.payload);
                let is_truncated = index > new_log.last_index();
                if !is_replaced && !is_truncated {
                    continue;
                }
                let Some(command) = command_of(entry) else { continue };

                let first = lost.get_or_insert_with(|| Self {
                    command: command.clone(),
                    servers: NodeSet::EMPTY,
                });
                if first.command == command {
                    first.servers.insert(new.node().id());
                }
            }
        }
        lost
    }
}

fn command_of(entry: &Entry) -> Option<Command> {
    let Payload::Command(bytes) = &entry.payload else { return None };
    Asked::decode(bytes)?.command().cloned()
}
