//! Numbers for values, so that a state is a short list of integers.

use alloc::vec::Vec;
use core::hash::{BuildHasher, Hash};
use core::ops::Index;
use foldhash::fast::FixedState;
use hashbrown::{HashMap, HashTable};

pub(crate) type Map<K, V> = HashMap<K, V, FixedState>;

pub(crate) fn hash(value: impl Hash) -> u64 {
    FixedState::default().hash_one(value)
}

/// Distinct values, numbered from 0 in the order in which they came.
#[derive(Clone, Debug)]
pub(crate) struct Pool<T> {
    values: Vec<T>,
    numbers: HashTable<(u64, u32)>,
}

impl<T> Default for Pool<T> {
    fn default() -> Self {
        Self { values: Vec::new(), numbers: HashTable::new() }
    }
}

impl<T: Eq> Pool<T> {
    /// The number of a value, and true if it is new. Equal values must have equal hashes.
    pub(crate) fn add(&mut self, hash: u64, value: T) -> (u32, bool) {
        let is_same = |(known_hash, number): &(u64, u32)| {
            *known_hash == hash && self.values[*number as usize] == value
        };
        if let Some((_, number)) = self.numbers.find(hash, is_same) {
            return (*number, false);
        }

        let number = self.values.len() as u32;
        self.values.push(value);
        self.numbers.insert_unique(hash, (hash, number), |(hash, _)| *hash);
        (number, true)
    }

    /// The memory in bytes, if each value owns `heap` bytes.
    pub(crate) fn bytes(&self, heap: usize) -> usize {
        self.values.len() * (size_of::<T>() + heap) + self.numbers.allocation_size()
    }
}

impl<T> Index<u32> for Pool<T> {
    type Output = T;

    fn index(&self, number: u32) -> &T {
        &self.values[number as usize]
    }
}
