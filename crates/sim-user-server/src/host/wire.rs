//! Messages and entries as a server in JavaScript reads them.

use raft::{AppendResult, Body, Entry, Message, NodeId, Payload};
use sim::{Command, EntryContent};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

/// The commands seen so far: the text that a user server sees, such as `x = 1`, and the client's bytes.
#[derive(Debug, Default)]
pub(crate) struct Commands(Mutex<BTreeMap<String, Arc<[u8]>>>);

impl Commands {
    /// Returns the text of a command, and remembers its bytes.
    pub(crate) fn text(&self, bytes: &Arc<[u8]>) -> String {
        let text = match EntryContent::decode(bytes) {
            Some(EntryContent::Command(command)) => describe(&command),
            Some(EntryContent::InSession(serial, command)) => {
                format!("{} {serial:?}", describe(&command))
            }
            Some(EntryContent::Session(max)) => format!("session of {max}"),
            None => format!("{bytes:?}"),
        };

        // A report has one value in each line.
        let text = text.replace(char::is_control, " ");
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        known.entry(text.clone()).or_insert_with(|| Arc::clone(bytes));
        text
    }

    /// The bytes of a text that [`Commands::text`] gave.
    pub(crate) fn bytes(&self, text: &str) -> Option<Arc<[u8]>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).get(text).cloned()
    }

    pub(crate) fn clear(&self) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clear();
    }

    /// The text of a command as JSON.
    pub(crate) fn quoted(&self, bytes: &Arc<[u8]>) -> String {
        quoted(&self.text(bytes))
    }

    /// An entry as JSON. One without a command has only its term.
    pub(crate) fn entry(&self, entry: &Entry) -> String {
        let term = entry.term.0;
        match &entry.payload {
            Payload::Command(bytes) => {
                format!(r#"{{"command":{},"term":{term}}}"#, self.quoted(bytes))
            }
            Payload::Noop | Payload::Configuration(_) => format!(r#"{{"term":{term}}}"#),
        }
    }

    /// The message as JSON: the sender's own note, or the equivalent for a message from the built-in Raft.
    pub(crate) fn message(&self, message: &Message, note: Option<&str>) -> Option<String> {
        if let Some(note) = note {
            return Some(note.to_owned());
        }

        let term = message.term.0;
        let text = match &message.body {
            Body::RequestVoteRequest { last, .. } => {
                let index = last.index.0;
                let entry_term = last.term.0;
                format!(r#"{{"term":{term},"lastLogIndex":{index},"lastLogTerm":{entry_term}}}"#)
            }
            Body::AppendEntriesRequest { previous, entries, leader_commit, .. } => {
                let entries: Vec<String> =
                    entries.as_slice().iter().map(|entry| self.entry(entry)).collect();
                let index = previous.index.0;
                let entry_term = previous.term.0;
                let entries = entries.join(",");
                let commit = leader_commit.0;
                format!(
                    r#"{{"term":{term},"prevLogIndex":{index},"prevLogTerm":{entry_term},"entries":[{entries}],"leaderCommit":{commit}}}"#
                )
            }
            // A handler takes a reply and then its request. The built-in Raft does not return the request, so it is
            // rebuilt from the reply.
            Body::RequestVoteResponse { granted } => {
                format!(r#"{{"term":{term},"voteGranted":{granted}}},{{"term":{term}}}"#)
            }
            Body::AppendEntriesResponse { result: verdict, .. } => {
                let (success, index) = match verdict {
                    AppendResult::Success { match_index } => (true, match_index.0),
                    AppendResult::Rejected { previous, .. } => (false, previous.0),
                };
                let request = format!(r#"{{"term":{term},"prevLogIndex":{index},"entries":[]}}"#);
                format!(r#"{{"term":{term},"success":{success}}},{request}"#)
            }
            Body::PreVoteRequest { .. }
            | Body::PreVoteResponse { .. }
            | Body::InstallSnapshotRequest { .. }
            | Body::InstallSnapshotResponse { .. }
            | Body::ReadIndexRequest { .. }
            | Body::ReadIndexResponse { .. }
            | Body::TimeoutNow
            | Body::PaxosVoteRequest { .. }
            | Body::PaxosVoteResponse { .. } => return None,
        };
        Some(text)
    }
}

/// The text of a command. A put is written as `x = 1`.
fn describe(command: &Command) -> String {
    if let Command::Put { key, value } = command {
        return format!("{key} = {value}");
    }
    command.to_string()
}

/// The name of a server in JavaScript: `S3`.
pub(crate) fn name(id: NodeId) -> String {
    format!("S{}", id.number())
}

/// A text as JSON.
pub(crate) fn quoted(text: &str) -> String {
    let text = text.replace(char::is_control, " ");
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}
