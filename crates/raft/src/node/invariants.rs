//! The conditions that a debug build asserts after every step.
//!
//! They hold for every input, also an invalid one, and with any rules disabled. The safety properties are not among
//! them, because the playground exists to violate those.

use crate::node::Node;
use crate::types::{Index, Term};

/// The values that no step decreases.
#[derive(Clone, Copy)]
pub(super) struct Watermarks {
    current_term: Term,
    commit_index: Index,
}

impl Node {
    #[inline]
    pub(super) const fn watermarks(&self) -> Watermarks {
        Watermarks { current_term: self.persistent.current_term, commit_index: self.commit_index }
    }

    #[inline]
    pub(super) fn assert_invariants(&self, before: Watermarks) {
        debug_assert!(before.current_term <= self.current_term(), "currentTerm decreased");
        debug_assert!(before.commit_index <= self.commit_index, "commitIndex decreased");
        let last_index = self.log().last_index();
        debug_assert!(self.durable.last_index() <= last_index, "a deleted entry counts as durable");
        debug_assert!(last_index <= self.durable.requested_index(), "an entry has no write");
    }
}
