//! The commands of the state machine: on keys and their values, and on a journal.

use crate::bytes::{read_prefixed, read_varint, write_prefixed, write_varint};
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::fmt;
use raft::Index;

/// The keys that a command is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keys<'a> {
    /// A single key.
    One(&'a str),
    /// All keys with this prefix, written `user/*`.
    Prefix(&'a str),
}

impl<'a> Keys<'a> {
    /// As they are written.
    #[must_use]
    pub fn of(text: &'a str) -> Self {
        text.strip_suffix('*').map_or(Self::One(text), Self::Prefix)
    }

    /// True if `key` is one of them.
    #[must_use]
    pub(crate) fn contains(self, key: &str) -> bool {
        match self {
            Self::One(one) => key == one,
            Self::Prefix(prefix) => key.starts_with(prefix),
        }
    }
}

/// A command for the state machine. Every command goes through the log, reads too (thesis §6.4).
///
/// Adding to a value and comparing before setting it are not the same twice as once: a client that
/// asks again after a lost answer needs a session for them (thesis §6.3).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Command {
    /// Sets a key's value.
    Put {
        /// The key.
        key: String,
        /// The new value.
        value: String,
    },
    /// Appends to a key's value. A missing key is created.
    Append {
        /// The key.
        key: String,
        /// The text that is added to the value.
        value: String,
    },
    /// Sets a key's value if it is still the expected one.
    CompareAndSet {
        /// The key.
        key: String,
        /// The expected value.
        expected: String,
        /// The new value.
        value: String,
    },
    /// Asks for a key's value, or for [many keys and theirs](Keys).
    Get {
        /// The key.
        key: String,
    },
    /// Removes a key, or [many](Keys).
    Delete {
        /// The key.
        key: String,
    },
    /// Adds a line to the end of the journal.
    Push {
        /// The line.
        line: String,
    },
    /// Asks for lines of the journal.
    Query {
        /// The first; they count from 1.
        first: Index,
        /// The last.
        last: Index,
    },
}

impl Command {
    /// The longest key, and the longest value, in bytes.
    pub const MAX_BYTES: usize = 64;

    /// True if `text` can be a key, a value or a line: it is not empty, not longer than
    /// [`Command::MAX_BYTES`], and has no character that a scenario's line cannot hold.
    #[must_use]
    pub fn is_valid_text(text: &str) -> bool {
        text.len() <= Self::MAX_BYTES
            && !text.is_empty()
            && !text.chars().any(|c| c.is_whitespace() || c.is_control() || c == '#')
    }

    /// The letter of the command's kind, and its parts.
    pub(crate) fn parts(&self) -> (u8, [Option<&str>; 3]) {
        match self {
            Self::Put { key, value } => (b'p', [Some(key), Some(value), None]),
            Self::Append { key, value } => (b'a', [Some(key), Some(value), None]),
            Self::CompareAndSet { key, expected, value } => {
                (b'c', [Some(key), Some(expected), Some(value)])
            }
            Self::Get { key } => (b'g', [Some(key), None, None]),
            Self::Delete { key } => (b'd', [Some(key), None, None]),
            Self::Push { line } => (b'l', [Some(line), None, None]),
            Self::Query { .. } => (b'q', [None, None, None]),
        }
    }

    /// As the bytes that go through the log: each part but the last value says how long it is.
    #[must_use]
    pub fn encode(&self) -> Arc<[u8]> {
        if let Self::Query { first, last } = self {
            let mut bytes = alloc::vec![b'q'];
            for position in [first.0, last.0] {
                write_varint(&mut bytes, position);
            }
            return bytes.into();
        }
        let (kind, [key, second, third]) = self.parts();
        let length = |part: Option<&str>| part.map_or(0, |part| part.len() + 1);
        let mut bytes = Vec::with_capacity(1 + length(key) + length(second) + length(third));
        bytes.push(kind);
        if let Some(key) = key {
            write_prefixed(&mut bytes, key.as_bytes());
        }
        let (between, last) = if third.is_some() { (second, third) } else { (None, second) };
        if let Some(part) = between {
            write_prefixed(&mut bytes, part.as_bytes());
        }
        if let Some(part) = last {
            bytes.extend_from_slice(part.as_bytes());
        }
        bytes.into()
    }

    /// Back from these bytes.
    #[must_use]
    pub fn decode(bytes: &[u8]) -> Option<Self> {
        let text = |bytes: &[u8]| core::str::from_utf8(bytes).ok().map(String::from);
        let (kind, mut rest) = bytes.split_first()?;
        if *kind == b'q' {
            let first = Index(read_varint(&mut rest)?);
            let last = Index(read_varint(&mut rest)?);
            return Some(Self::Query { first, last });
        }
        let key = text(read_prefixed(&mut rest)?)?;
        match kind {
            b'p' => Some(Self::Put { key, value: text(rest)? }),
            b'a' => Some(Self::Append { key, value: text(rest)? }),
            b'c' => {
                let expected = text(read_prefixed(&mut rest)?)?;
                Some(Self::CompareAndSet { key, expected, value: text(rest)? })
            }
            b'g' => Some(Self::Get { key }),
            b'd' => Some(Self::Delete { key }),
            b'l' => Some(Self::Push { line: key }),
            _ => None,
        }
    }
}

/// As the user writes it: `put x 1`.
impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Put { key, value } => write!(f, "put {key} {value}"),
            Self::Append { key, value } => write!(f, "append {key} {value}"),
            Self::CompareAndSet { key, expected, value } => {
                write!(f, "cas {key} {expected} {value}")
            }
            Self::Get { key } => write!(f, "get {key}"),
            Self::Delete { key } => write!(f, "delete {key}"),
            Self::Push { line } => write!(f, "push {line}"),
            Self::Query { first, last } => write!(f, "query {first} {last}"),
        }
    }
}
