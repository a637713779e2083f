//! The states that a search has seen, in the order in which it saw them.
//!
//! States are kept whole, as variable-length integers, so no hash collision can hide one. A state is addressed by
//! the position of its record:
//!
//! ```text
//! parent | previous with the same head, signature | head | events left | messages
//!          (only with covering)
//! ```

use crate::exhaustive::bounds::{Bound, Bounds};
use crate::exhaustive::model::State;
use crate::exhaustive::model::pool::hash;
use alloc::vec::Vec;
use hashbrown::HashTable;

/// The position of no record.
const NONE: u32 = u32::MAX;
/// The offsets of a record's fixed fields.
const PREVIOUS: usize = 4;
const SIGNATURE: usize = 8;
const COVERING_HEADER: usize = 16;

/// The form of the records of one search.
#[derive(Clone, Debug)]
struct Layout {
    servers: usize,
    /// True if a state counts as seen when one that covers it was.
    covers: bool,
    /// The events that are left at the start, and the kinds of which there are some.
    first: Bounds,
    counted: Vec<Bound>,
}

/// A set of states that is also the queue of a breadth-first search.
#[derive(Clone, Debug)]
pub(crate) struct Store {
    layout: Layout,
    bytes: Vec<u8>,
    len: usize,
    /// The newest record with each key. The key is the head, or without covering the whole state.
    newest: HashTable<u32>,
    /// The state that is being added.
    scratch: Vec<u8>,
}

/// Appends a variable-length integer: seven bits per byte, with the high bit set if more follow.
#[inline]
fn write(bytes: &mut Vec<u8>, number: u32) {
    let mut buffer = unsigned_varint::encode::u32_buffer();
    for &byte in unsigned_varint::encode::u32(number, &mut buffer) {
        bytes.push(byte);
    }
}

/// Reads a variable-length integer, and advances past it.
#[inline]
fn read(bytes: &mut &[u8]) -> u32 {
    let (number, rest) = unsigned_varint::decode::u32(bytes).expect("`write` has written it");
    *bytes = rest;
    number
}

/// The bytes of the fixed-size field at this offset.
#[inline]
fn field<const N: usize>(bytes: &[u8], at: usize) -> [u8; N] {
    bytes[at..].first_chunk().copied().unwrap_or([0; N])
}

/// One bit for each message's number modulo 64, which rules out most covering states at once.
fn signature(state: &State) -> u64 {
    state.messages.iter().fold(0, |bits, message| bits | 1 << (message % 64))
}

impl Layout {
    /// The length of the fixed fields before the state.
    const fn header(&self) -> usize {
        if self.covers { COVERING_HEADER } else { PREVIOUS }
    }

    /// Writes a state, and returns the length of its key.
    fn encode(
        &self,
        State { head, remaining: left, messages }: &State,
        bytes: &mut Vec<u8>,
    ) -> usize {
        bytes.clear();
        for server in &head.servers[..self.servers] {
            write(bytes, *server);
        }
        write(bytes, head.monitor);
        write(bytes, head.phase);
        let head_end = bytes.len();

        for bound in &self.counted {
            write(bytes, left[*bound].into());
        }

        // The messages ascend, so their differences are small.
        write(bytes, messages.len() as u32);
        let mut previous = 0;
        for &message in messages {
            write(bytes, message - previous);
            previous = message;
        }

        if self.covers { head_end } else { bytes.len() }
    }

    /// The key of the record at a position.
    fn key<'a>(&self, bytes: &'a [u8], at: u32) -> &'a [u8] {
        let record = &bytes[at as usize + self.header()..];
        let mut rest = record;
        // The head has a number for each server, the monitor and the phase.
        for _ in 0..self.servers + 2 {
            read(&mut rest);
        }

        if !self.covers {
            for _ in &self.counted {
                read(&mut rest);
            }
            for _ in 0..read(&mut rest) {
                read(&mut rest);
            }
        }

        &record[..record.len() - rest.len()]
    }

    /// True if these stored events and messages include those of a state.
    fn includes(&self, mut bytes: &[u8], state: &State) -> bool {
        for bound in &self.counted {
            let stored_left = read(&mut bytes);
            if stored_left < u32::from(state.remaining[*bound]) {
                return false;
            }
        }

        // Both lists ascend, so one pass over the stored messages is enough.
        let count = read(&mut bytes);
        let mut last = 0;
        let mut stored = (0..count).map(|_| {
            last += read(&mut bytes);
            last
        });
        state.messages.iter().all(|message| stored.find(|known| known >= message) == Some(*message))
    }

    /// True if the record at `at`, or an earlier one with the same head, covers a state.
    fn is_covered(&self, bytes: &[u8], mut at: u32, key_length: usize, state: &State) -> bool {
        let expected = signature(state);
        while at != NONE {
            let record = &bytes[at as usize..];
            let missing_bits = expected & !u64::from_le_bytes(field(record, SIGNATURE));
            if missing_bits == 0 && self.includes(&record[COVERING_HEADER + key_length..], state) {
                return true;
            }
            at = u32::from_le_bytes(field(record, PREVIOUS));
        }
        false
    }
}

impl Store {
    /// A store with its first state, at position 0.
    pub(crate) fn new(first: &State, servers: usize, covers: bool) -> Self {
        let is_counted = |bound: &Bound| *bound != Bound::Terms && first.remaining[*bound] > 0;
        let counted = Bound::ALL.into_iter().filter(is_counted).collect();
        let layout = Layout { servers, covers, first: first.remaining, counted };
        let mut store = Self {
            layout,
            bytes: Vec::new(),
            len: 0,
            newest: HashTable::new(),
            scratch: Vec::new(),
        };
        store.add(first, 0);
        store
    }

    /// The number of states.
    pub(crate) const fn len(&self) -> usize {
        self.len
    }

    /// The position after the last record.
    pub(crate) const fn end(&self) -> usize {
        self.bytes.len()
    }

    /// The memory in bytes.
    pub(crate) fn bytes(&self) -> usize {
        self.bytes.capacity() + self.newest.allocation_size()
    }

    /// The positions from the first state to this one.
    pub(crate) fn path(&self, at: usize) -> Vec<usize> {
        let mut positions = Vec::from([at]);
        let mut state = at;
        while state > 0 {
            // A stored state begins with the position of its parent.
            state = u32::from_le_bytes(field(&self.bytes, state)) as usize;
            positions.push(state);
        }

        positions.reverse();
        positions
    }

    /// Reads the state at a position, and returns the position of the next.
    pub(crate) fn read(
        &self,
        at: usize,
        State { head, remaining: left, messages }: &mut State,
    ) -> usize {
        let bytes = &mut &self.bytes[at + self.layout.header()..];
        head.servers[..self.layout.servers].fill_with(|| read(bytes));
        head.monitor = read(bytes);
        head.phase = read(bytes);

        *left = self.layout.first;
        for bound in &self.layout.counted {
            left[*bound] = read(bytes) as u8;
        }

        let mut last = 0;
        messages.clear();
        for _ in 0..read(bytes) {
            last += read(bytes);
            messages.push(last);
        }

        self.bytes.len() - bytes.len()
    }

    /// Adds a state, unless it is stored already, or covered by one with the same head and at least its messages and
    /// events left.
    pub(crate) fn add(&mut self, state: &State, parent: usize) {
        let Self { layout, bytes, newest, scratch, .. } = self;
        let length = layout.encode(state, scratch);
        let key = &scratch[..length];
        let at = bytes.len() as u32;
        let hashed = hash(key);
        let header = layout.header();

        // The new record becomes the newest with its key, and links to the one that was. No key is a prefix of
        // another.
        let has_key = |position: &u32| bytes[*position as usize + header..].starts_with(key);
        let previous = match newest.find_mut(hashed, has_key) {
            Some(known) if !layout.covers || layout.is_covered(bytes, *known, length, state) => {
                return;
            }
            Some(known) => core::mem::replace(known, at),
            None => {
                newest.insert_unique(hashed, at, |position| hash(layout.key(bytes, *position)));
                NONE
            }
        };

        // Doubling would leave up to half of the largest allocation unused.
        if bytes.capacity() - bytes.len() < header + scratch.len() {
            bytes.reserve_exact(bytes.len() / 4 + header + scratch.len());
        }

        bytes.extend_from_slice(&(parent as u32).to_le_bytes());
        if layout.covers {
            bytes.extend_from_slice(&previous.to_le_bytes());
            bytes.extend_from_slice(&signature(state).to_le_bytes());
        }
        bytes.extend_from_slice(scratch);
        self.len += 1;
    }
}
