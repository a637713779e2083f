//! The states that a search has seen, in the order in which it saw them.
//!
//! States are kept whole, as variable-length integers, so no hash collision can hide one.

use super::bounds::{Bound, Bounds};
use super::model::State;
use super::pool::hash;
use alloc::vec::Vec;
use hashbrown::HashTable;

/// The position of no state.
const NONE: u32 = u32::MAX;

#[derive(Clone, Copy, Debug)]
struct Row {
    /// The position of its bytes: the head, the events that are left, and the messages.
    at: u32,
    parent: u32,
    /// The previous row with the same head.
    previous: u32,
    /// One bit for each message's number modulo 32, which rules out most covering states at once.
    signature: u32,
}

/// A set of states that is also the queue of a breadth-first search.
#[derive(Clone, Debug, Default)]
pub(super) struct Store {
    /// The number of servers.
    size: usize,
    /// True if a state counts as seen when one that covers it was.
    covers: bool,
    bytes: Vec<u8>,
    rows: Vec<Row>,
    /// The hash of each key, and its newest row. The key is the head, or without covering the whole state.
    newest: HashTable<(u32, u32)>,
}

fn write(bytes: &mut Vec<u8>, mut number: u32) {
    while 0x7f < number {
        bytes.push(number as u8 | 0x80);
        number >>= 7;
    }
    bytes.push(number as u8);
}

fn read(bytes: &mut &[u8]) -> u32 {
    let (mut number, mut shift) = (0, 0);
    while let [byte, rest @ ..] = *bytes {
        (*bytes, number) = (rest, number | u32::from(byte & 0x7f) << shift);
        if *byte <= 0x7f {
            break;
        }
        shift += 7;
    }
    number
}

fn read_left(bytes: &mut &[u8]) -> Bounds {
    let left = bytes.split_first_chunk::<{ Bound::ALL.len() }>();
    left.map_or_else(Bounds::default, |(left, rest)| {
        *bytes = rest;
        Bounds(*left)
    })
}

/// True if these stored events and messages include those of a state.
fn includes(mut bytes: &[u8], state: &State) -> bool {
    let has_events = read_left(&mut bytes).includes(state.left);
    let (count, mut last) = (read(&mut bytes), 0);
    let mut stored = (0..count).map(|_| {
        last += read(&mut bytes);
        last
    });
    has_events && state.messages.iter().all(|it| stored.find(|known| it <= known) == Some(*it))
}

/// Spreads a short hash over the bits that the table reads.
const fn widened(hash: u32) -> u64 {
    (hash as u64) << 32 | hash as u64
}

impl Store {
    pub(super) fn new(size: usize, covers: bool) -> Self {
        Self { size, covers, ..Self::default() }
    }

    pub(super) const fn len(&self) -> usize {
        self.rows.len()
    }

    /// The memory in bytes.
    pub(super) fn bytes(&self) -> usize {
        self.bytes.capacity()
            + self.rows.capacity() * size_of::<Row>()
            + self.newest.allocation_size()
    }

    /// The rows from the first state to this one.
    pub(super) fn path(&self, row: usize) -> Vec<usize> {
        let parent = |row: &usize| {
            Some(self.rows[*row].parent).filter(|it| *it != NONE).map(|it| it as usize)
        };
        let mut rows: Vec<usize> = core::iter::successors(Some(row), parent).collect();
        rows.reverse();
        rows
    }

    pub(super) fn read(&self, row: usize, State { head, left, messages }: &mut State) {
        let bytes = &mut &self.bytes[self.rows[row].at as usize..];
        head.servers[..self.size].fill_with(|| read(bytes));
        (head.monitor, head.phase, *left) = (read(bytes), read(bytes), read_left(bytes));
        let mut last = 0;
        messages.clear();
        for _ in 0..read(bytes) {
            last += read(bytes);
            messages.push(last);
        }
    }

    /// Adds a state unless it counts as seen.
    pub(super) fn add(&mut self, state: &State, parent: Option<usize>) {
        let Self { bytes, rows, newest, .. } = self;
        let (at, head) = (bytes.len(), &state.head);
        head.servers[..self.size].iter().for_each(|it| write(bytes, *it));
        write(bytes, head.monitor);
        write(bytes, head.phase);
        let head_end = bytes.len();
        bytes.extend_from_slice(&state.left.0);
        write(bytes, state.messages.len() as u32);
        let (mut last, mut signature) = (0, 0_u32);
        for message in &state.messages {
            write(bytes, message - last);
            (last, signature) = (*message, signature | 1 << (message % 32));
        }
        let key = &bytes[at..if self.covers { head_end } else { bytes.len() }];
        let (short, number) = (hash(key) as u32, rows.len() as u32);
        let stored = |row: &Row| &bytes[row.at as usize..];
        let is_same =
            |it: &(u32, u32)| it.0 == short && stored(&rows[it.1 as usize]).starts_with(key);
        let previous = if let Some((_, newest)) = newest.find_mut(widened(short), is_same) {
            let mut chain = core::iter::successors(rows.get(*newest as usize), |it| {
                rows.get(it.previous as usize)
            });
            let covers = |it: &Row| {
                signature & !it.signature == 0 && includes(&stored(it)[key.len()..], state)
            };
            if !self.covers || chain.any(covers) {
                return bytes.truncate(at);
            }
            core::mem::replace(newest, number)
        } else {
            newest.insert_unique(widened(short), (short, number), |it| widened(it.0));
            NONE
        };
        let parent = parent.map_or(NONE, |it| it as u32);
        rows.push(Row { at: at as u32, parent, previous, signature });
    }
}
