//! The state machine's response to a client.

use crate::bytes::{read_prefixed, read_varint, write_prefixed, write_varint};
use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::{Index, StableHash};

/// The state machine's response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Response {
    /// The value is set.
    Done,
    /// The key's value, if it has one.
    Value(Option<Arc<str>>),
    /// The keys or lines that were asked for, in order, with their values.
    Found {
        /// At most [`Response::MAX_FOUND`] of them.
        pairs: Arc<[(Arc<str>, Arc<str>)]>,
        /// True if there are more than are listed.
        more: bool,
    },
    /// The line was added as this one.
    Line(Index),
    /// The result of a deletion: true if the key existed.
    Deleted(bool),
    /// The result of a comparison: true if the value was the expected one and was replaced.
    Compared(bool),
    /// The session is unknown or has expired, or its response was discarded. Nothing was executed
    /// (thesis §6.3).
    NoSession,
    /// The value would become longer than [`KeyValues::MAX_VALUE_BYTES`](crate::KeyValues::MAX_VALUE_BYTES), so
    /// it stays unchanged.
    TooLong,
}

impl StableHash for Response {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        match self {
            Self::Done => 0_u8.words(sink),
            Self::Value(None) => 1_u8.words(sink),
            Self::Value(Some(value)) => {
                2_u8.words(sink);
                value.as_bytes().words(sink);
            }
            Self::Deleted(had) => (3_u8, *had).words(sink),
            Self::Compared(was) => (4_u8, *was).words(sink),
            Self::TooLong => 5_u8.words(sink),
            Self::NoSession => 6_u8.words(sink),
            Self::Found { pairs, more } => {
                (7_u8, *more).words(sink);
                for (key, value) in pairs.iter() {
                    key.as_bytes().words(sink);
                    value.as_bytes().words(sink);
                }
            }
            Self::Line(line) => (8_u8, *line).words(sink),
        }
    }
}

impl Response {
    /// True if the command was applied without an effect, against its client's intent.
    #[must_use]
    pub const fn is_failure(&self) -> bool {
        matches!(self, Self::Compared(false) | Self::NoSession | Self::TooLong)
    }

    /// The most keys or lines that one answer says: a session keeps it, and every snapshot holds it.
    pub const MAX_FOUND: usize = 16;

    /// As many of the found pairs as a response can hold.
    pub(crate) fn found(mut pairs: impl Iterator<Item = (Arc<str>, Arc<str>)>) -> Self {
        let listed: Arc<[_]> = pairs.by_ref().take(Self::MAX_FOUND).collect();
        Self::Found { pairs: listed, more: pairs.next().is_some() }
    }

    /// The value or the found pairs, as the user writes them; none without a value.
    #[must_use]
    pub fn value_text(&self) -> Option<String> {
        match self {
            Self::Value(value) => value.as_deref().map(String::from),
            Self::Found { pairs, .. } => (!pairs.is_empty()).then(|| self.pairs_text()),
            Self::Done
            | Self::Line(_)
            | Self::Deleted(_)
            | Self::Compared(_)
            | Self::NoSession
            | Self::TooLong => None,
        }
    }

    /// The found pairs as the user writes them: `a=1 b=2 …`.
    #[must_use]
    pub fn pairs_text(&self) -> String {
        let Self::Found { pairs, more } = self else { return String::new() };
        let pairs = pairs.iter().map(|(key, value)| format!("{key}={value}"));
        pairs.chain(more.then(|| "…".into())).collect::<Vec<_>>().join(" ")
    }

    /// Adds it in bytes, as a session in a snapshot holds it.
    pub(crate) fn encode_to(&self, bytes: &mut Vec<u8>) {
        let kind = match self {
            Self::Done => 0,
            Self::Value(None) => 1,
            Self::Value(Some(value)) => {
                bytes.push(2);
                return write_prefixed(bytes, value.as_bytes());
            }
            Self::Deleted(false) => 3,
            Self::Deleted(true) => 4,
            Self::Compared(false) => 5,
            Self::Compared(true) => 6,
            Self::TooLong => 7,
            Self::NoSession => 8,
            Self::Found { pairs, more } => {
                bytes.push(if *more { 10 } else { 9 });
                write_varint(bytes, pairs.len() as u64);
                for (key, value) in pairs.iter() {
                    write_prefixed(bytes, key.as_bytes());
                    write_prefixed(bytes, value.as_bytes());
                }
                return;
            }
            Self::Line(line) => {
                bytes.push(11);
                return write_varint(bytes, line.0);
            }
        };
        bytes.push(kind);
    }

    /// Reads one off the front.
    pub(crate) fn decode_from(bytes: &mut &[u8]) -> Option<Self> {
        fn text(bytes: &mut &[u8]) -> Option<Arc<str>> {
            core::str::from_utf8(read_prefixed(bytes)?).ok().map(Arc::from)
        }
        let (kind, rest) = bytes.split_first()?;
        *bytes = rest;
        Some(match kind {
            0 => Self::Done,
            1 => Self::Value(None),
            2 => Self::Value(Some(text(bytes)?)),
            3 => Self::Deleted(false),
            4 => Self::Deleted(true),
            5 => Self::Compared(false),
            6 => Self::Compared(true),
            7 => Self::TooLong,
            8 => Self::NoSession,
            9 | 10 => {
                let count = read_varint(bytes)?;
                let pairs: Option<_> =
                    (0..count).map(|_| Some((text(bytes)?, text(bytes)?))).collect();
                Self::Found { pairs: pairs?, more: *kind == 10 }
            }
            11 => Self::Line(Index(read_varint(bytes)?)),
            _ => return None,
        })
    }
}
