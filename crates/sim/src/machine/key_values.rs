//! The data of the state machine: keys with values, and a journal.

use crate::bytes::{read_prefixed, write_prefixed};
use crate::machine::command::{Command, Keys};
use crate::machine::journal::Journal;
use crate::machine::response::Response;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Bound;
use rpds::RedBlackTreeMapSync;

/// A server's keys and values, and its journal: two state machines that one log replicates. A copy of
/// them shares the contents, and a write copies only the path to its key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeyValues {
    values: RedBlackTreeMapSync<Arc<str>, Arc<str>>,
    pub(crate) journal: Journal,
}

/// True if a command with this response wrote to the keys or the journal.
pub(crate) const fn is_write(command: &Command, response: &Response) -> bool {
    !matches!(command, Command::Get { .. } | Command::Query { .. })
        && !matches!(
            response,
            Response::NoSession
                | Response::TooLong
                | Response::Compared(false)
                | Response::Deleted(false)
        )
}

impl KeyValues {
    /// The longest value that can come of adding to one, in bytes: a snapshot counts them in one.
    pub const MAX_VALUE_BYTES: usize = u8::MAX as usize;

    /// Applies a committed command.
    pub fn apply(&mut self, command: &Command) -> Response {
        match command {
            Command::Put { key, value } => {
                self.set(key, value.as_str().into());
                Response::Done
            }
            Command::Append { key, value } => {
                let mut all = String::from(&*self.get(key).unwrap_or_default());
                all.push_str(value);
                if Self::MAX_VALUE_BYTES < all.len() {
                    return Response::TooLong;
                }
                let value: Arc<str> = all.into();
                self.set(key, Arc::clone(&value));
                Response::Value(Some(value))
            }
            Command::CompareAndSet { key, expected, value } => {
                let is_expected =
                    self.values.get(key.as_str()).is_some_and(|is| **is == **expected);
                if is_expected {
                    self.set(key, value.as_str().into());
                }
                Response::Compared(is_expected)
            }
            Command::Get { key } => self.read(key),
            Command::Delete { key } => {
                let deleted: Vec<Arc<str>> =
                    self.matching(Keys::of(key)).map(|(key, _)| Arc::clone(key)).collect();
                for key in &deleted {
                    self.values.remove_mut(&**key);
                }
                Response::Deleted(!deleted.is_empty())
            }
            Command::Push { line } => Response::Line(self.journal.push(line)),
            Command::Query { first, last } => self.journal.query(*first, *last),
        }
    }

    /// The value of this key, or of [several](Keys).
    #[must_use]
    pub fn read(&self, key: &str) -> Response {
        match Keys::of(key) {
            Keys::One(key) => Response::Value(self.get(key)),
            keys @ Keys::Prefix(_) => {
                let theirs = self.matching(keys);
                Response::found(theirs.map(|(key, value)| (Arc::clone(key), Arc::clone(value))))
            }
        }
    }

    /// These keys with their values, sorted by key.
    fn matching<'a>(
        &'a self,
        keys: Keys<'a>,
    ) -> impl Iterator<Item = (&'a Arc<str>, &'a Arc<str>)> {
        let (Keys::One(first) | Keys::Prefix(first)) = keys;
        let from_first = self.values.range::<str, _>((Bound::Included(first), Bound::Unbounded));
        from_first.take_while(move |(key, _)| keys.contains(key))
    }

    fn set(&mut self, key: &str, value: Arc<str>) {
        self.values.insert_mut(key.into(), value);
    }

    /// The value of this key.
    #[must_use]
    pub fn get(&self, key: &str) -> Option<Arc<str>> {
        self.values.get(key).cloned()
    }

    /// Adds the keys and values, as a snapshot holds it (§7).
    pub(crate) fn encode_to(&self, bytes: &mut Vec<u8>) {
        for (key, value) in self.iter() {
            write_prefixed(bytes, key.as_bytes());
            write_prefixed(bytes, value.as_bytes());
        }
    }

    /// Reads keys and values off the front, up to the end or to an empty key, which ends them.
    pub(crate) fn decode_from(bytes: &mut &[u8]) -> Option<Self> {
        let mut values = RedBlackTreeMapSync::new_sync();
        while !bytes.is_empty() {
            let mut text = || core::str::from_utf8(read_prefixed(bytes)?).ok().map(Arc::from);
            let key: Arc<str> = text()?;
            if key.is_empty() {
                break;
            }
            values.insert_mut(key, text()?);
        }
        Some(Self { values, journal: Journal::default() })
    }

    /// The lines that were added.
    #[must_use]
    pub const fn journal(&self) -> &Journal {
        &self.journal
    }

    /// The keys with their values, sorted by key.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.values.iter().map(|(key, value)| (&**key, &**value))
    }
}
