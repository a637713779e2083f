//! The write that a turn of a task removes from logs.

use raft::{Entry, Index, Log, NodeSet, Payload};
use sim::{Command, EntryContent, World};

/// A client's write that some logs no longer have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostWrite {
    pub(crate) command: Command,
    /// The servers that have lost it.
    pub(crate) servers: NodeSet,
}

impl LostWrite {
    /// The first write that a running server has lost between two moments.
    pub fn between(before: &World, after: &World) -> Option<Self> {
        let mut first: Option<Self> = None;
        for (old, new) in before.servers().iter().zip(after.servers()) {
            if new.running().is_none() {
                continue;
            }

            for command in lost_commands(old.node().log(), new.node().log()) {
                let write = first.get_or_insert_with(|| Self {
                    command: command.clone(),
                    servers: NodeSet::EMPTY,
                });
                if write.command == command {
                    write.servers.insert(new.node().id());
                }
            }
        }
        first
    }
}

/// The commands of the old log that the new one has at no index.
fn lost_commands(old: &Log, new: &Log) -> Vec<Command> {
    let mut lost = Vec::new();
    for (index, entry) in old.iter_from(Index(1)) {
        // An entry that is missing below the end of the log was compacted, not lost.
        let is_replaced = new.entry(index).is_some_and(|other| other.payload != entry.payload);
        let is_truncated = index > new.last_index();
        if !is_replaced && !is_truncated {
            continue;
        }

        // The log may still show an equal command at another index, as after a retry.
        if let Some(command) = command_of(entry)
            && !has_command(new, &command)
        {
            lost.push(command);
        }
    }
    lost
}

fn has_command(log: &Log, command: &Command) -> bool {
    log.iter_from(Index(1)).any(|(_, entry)| command_of(entry).as_ref() == Some(command))
}

fn command_of(entry: &Entry) -> Option<Command> {
    let Payload::Command(bytes) = &entry.payload else { return None };
    EntryContent::decode(bytes)?.command().cloned()
}
