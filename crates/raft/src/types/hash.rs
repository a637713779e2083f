//! A stable encoding of values for hashing. Unlike `core::hash::Hash`, it depends on no compiler or target.
//!
//! Invariant: an encoding never changes, because the digest in every share link depends on it.

use crate::types::node_set::NodeSet;
use crate::types::{Index, LocalTime, LogPosition, NodeId, RequestId, Round, Term};
use alloc::sync::Arc;

/// A value as a sequence of numbers; different values give different sequences.
pub trait StableHash {
    /// Passes the value's numbers to `sink`, in a fixed order.
    fn words(&self, sink: &mut impl FnMut(u64));
}

macro_rules! words_of_numbers {
    ($($type:ty: $value:ident => $word:expr),* $(,)?) => {$(
        impl StableHash for $type {
            fn words(&self, sink: &mut impl FnMut(u64)) {
                let $value = *self;
                sink($word);
            }
        }
    )*};
}

words_of_numbers! {
    bool: value => u64::from(value),
    u8: value => u64::from(value),
    u32: value => u64::from(value),
    u64: value => value,
    NodeId: value => u64::from(value.number()),
    NodeSet: value => value.bits(),
    Term: value => value.0,
    Index: value => value.0,
    Round: value => value.0,
    RequestId: value => value.0,
    LocalTime: value => value.0,
}

impl StableHash for LogPosition {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        self.term.words(sink);
        self.index.words(sink);
    }
}

impl<T: StableHash> StableHash for Option<T> {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        match self {
            None => sink(0),
            Some(value) => {
                sink(1);
                value.words(sink);
            }
        }
    }
}

impl StableHash for [u8] {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        sink(self.len() as u64);
        for chunk in self.chunks(8) {
            let mut word = [0; 8];
            for (to, from) in word.iter_mut().zip(chunk) {
                *to = *from;
            }
            sink(u64::from_le_bytes(word));
        }
    }
}

impl StableHash for Arc<[u8]> {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        (**self).words(sink);
    }
}

impl<A: StableHash, B: StableHash> StableHash for (A, B) {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        self.0.words(sink);
        self.1.words(sink);
    }
}
