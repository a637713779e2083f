//! The replicated state machine: a key-value store with client sessions. The rules about sessions
//! are here, because they belong to the state machine and not to the log (thesis §6.3).

use crate::bytes::{read_varint, write_varint};
use crate::machine::command::Command;
use crate::machine::journal::Journal;
use crate::machine::key_values::KeyValues;
use crate::machine::response::Response;
use crate::machine::session::{RequestProgress, Serial, Sessions};
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::{Fired, Index, Rule, RuleSet};

/// The content of an entry for the state machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EntryContent {
    /// To execute this.
    Command(Command),
    /// To execute this, unless that was done for this request before.
    InSession(Serial, Command),
    /// Registers a client, and keeps at most this many sessions.
    Session(u32),
}

impl EntryContent {
    /// As the bytes that go through the log.
    #[must_use]
    pub(crate) fn encode(&self) -> Arc<[u8]> {
        let mut bytes = Vec::new();
        match self {
            Self::Command(command) => return command.encode(),
            Self::InSession(serial, command) => {
                bytes.push(b'S');
                serial.encode_to(&mut bytes);
                bytes.extend_from_slice(&command.encode());
            }
            Self::Session(max) => {
                bytes.push(b'R');
                write_varint(&mut bytes, u64::from(*max));
            }
        }
        bytes.into()
    }

    /// Back from these bytes.
    #[must_use]
    pub fn decode(bytes: &[u8]) -> Option<Self> {
        let (kind, mut rest) = bytes.split_first()?;
        match kind {
            b'S' => {
                let serial = Serial::decode_from(&mut rest)?;
                Some(Self::InSession(serial, Command::decode(rest)?))
            }
            b'R' => Some(Self::Session(u32::try_from(read_varint(&mut rest)?).ok()?)),
            _ => Command::decode(bytes).map(Self::Command),
        }
    }

    /// The command to execute.
    #[must_use]
    pub const fn command(&self) -> Option<&Command> {
        match self {
            Self::Command(command) | Self::InSession(_, command) => Some(command),
            Self::Session(_) => None,
        }
    }

    /// True if both are attempts of one request of a session. Diverged clusters can give two sessions one number.
    pub(crate) fn is_attempt_of(&self, other: &Self) -> bool {
        let (Some(ours), Some(theirs)) = (self.serial(), other.serial()) else { return false };
        ours.session == theirs.session
            && ours.number == theirs.number
            && self.command() == other.command()
    }

    /// The number of the request in its session.
    #[must_use]
    pub const fn serial(&self) -> Option<Serial> {
        match self {
            Self::InSession(serial, _) => Some(*serial),
            Self::Command(_) | Self::Session(_) => None,
        }
    }
}

/// One server's copy of the state machine.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StateMachine {
    store: KeyValues,
    sessions: Sessions<Response>,
}

/// The end of the keys in a snapshot. No key is this short.
const NO_KEY: u8 = 0;
/// Begins the lines of a snapshot: no entry at this index opened a session.
const NO_SESSION: u8 = 0;

/// The result of an applied entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Applied {
    /// The response to the client.
    pub response: Response,
    /// True if the command was executed; false if it had been executed before.
    pub executed: bool,
}

impl StateMachine {
    /// Applies a committed entry, and reports the rules that decided. Rules that are off do not.
    pub fn apply(
        &mut self,
        index: Index,
        content: &EntryContent,
        off: RuleSet,
        fired: &mut Vec<Fired>,
    ) -> Applied {
        match content {
            EntryContent::Command(command) => {
                Applied { response: self.store.apply(command), executed: true }
            }
            EntryContent::Session(max) => {
                fired.push(Fired::OpensSession { session: index });
                for session in self.sessions.open(index, *max) {
                    fired.push(Fired::ExpiresSession { session, max: *max });
                }
                Applied { response: Response::Done, executed: true }
            }
            EntryContent::InSession(serial, command) => {
                self.apply_once(index, *serial, command, off, fired)
            }
        }
    }

    fn apply_once(
        &mut self,
        index: Index,
        serial: Serial,
        command: &Command,
        off: RuleSet,
        fired: &mut Vec<Fired>,
    ) -> Applied {
        let Serial { session, number, .. } = serial;
        let objection = match self.sessions.look_up(serial, index) {
            RequestProgress::New => None,
            RequestProgress::Executed(done_at, response) => {
                let repeats = Fired::RepeatsResponse { session, serial: number, done_at };
                Some((repeats, response))
            }
            RequestProgress::Unknown => {
                Some((Fired::UnknownSession { session, serial: number }, Response::NoSession))
            }
        };
        if let Some((objection, response)) = objection {
            let rule: Rule = objection.rule();
            if !off.contains(rule) {
                fired.push(objection);
                return Applied { response, executed: false };
            }
            fired.push(Fired::SkipsDisabledRule { rule });
        }
        let response = self.store.apply(command);
        self.sessions.keep(serial, index, response.clone());
        Applied { response, executed: true }
    }

    /// The keys and values.
    #[must_use]
    pub const fn store(&self) -> &KeyValues {
        &self.store
    }

    /// The clients that it knows.
    #[must_use]
    pub const fn sessions(&self) -> &Sessions<Response> {
        &self.sessions
    }

    /// All of it in bytes, as a snapshot holds it (§7): the keys and values, and after an empty key the
    /// journal, behind the number of no session, and the sessions, as far as there are any.
    #[must_use]
    pub fn encode(&self, off: RuleSet) -> Arc<[u8]> {
        let mut bytes = Vec::new();
        self.store.encode_to(&mut bytes);
        let has_lines = Index::ZERO < self.store.journal.last();
        let has_sessions = !self.sessions.is_empty() && !off.contains(Rule::SnapshotHoldsSessions);
        if has_lines || has_sessions {
            bytes.push(NO_KEY);
        }
        if has_lines {
            bytes.push(NO_SESSION);
            self.store.journal.encode_to(&mut bytes);
        }
        if has_sessions {
            self.sessions.encode_to(&mut bytes, Response::encode_to);
        }
        bytes.into()
    }

    /// Back from these bytes.
    #[must_use]
    pub fn decode(mut bytes: &[u8]) -> Option<Self> {
        let mut store = KeyValues::decode_from(&mut bytes)?;
        if let [NO_SESSION, lines @ ..] = bytes {
            bytes = lines;
            store.journal = Journal::decode_from(&mut bytes)?;
        }
        Some(Self { store, sessions: Sessions::decode(bytes, Response::decode_from)? })
    }
}
