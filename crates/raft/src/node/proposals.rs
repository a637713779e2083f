//! The client requests that wait on a leader until their entries are applied.
//!
//! Invariant: they are ordered by index, and `bytes` is the sum of their sizes.

use crate::types::{Index, RequestId};
use alloc::collections::VecDeque;

/// The waiting clients, ascending by the index of their entry.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Proposals {
    /// For each: the index of its entry, its request, and the entry's size.
    clients: VecDeque<(Index, RequestId, u64)>,
    /// The size of their entries in bytes.
    bytes: u64,
}

impl Proposals {
    /// The number of waiting bytes with one more entry of `more` bytes, if that exceeds `limit`. A
    /// single entry is always accepted.
    pub(crate) fn would_exceed(&self, more: u64, limit: u32) -> Option<u64> {
        let bytes = self.bytes.saturating_add(more);
        if self.bytes > 0 && bytes > u64::from(limit) { Some(bytes) } else { None }
    }

    /// Adds a client that waits for the entry at `index`, of `bytes` bytes.
    pub(crate) fn push(&mut self, index: Index, request: RequestId, bytes: u64) {
        self.bytes = self.bytes.saturating_add(bytes);
        self.clients.push_back((index, request, bytes));
    }

    /// Removes the next client whose entry is at `last` or before.
    pub(crate) fn pop_up_to(&mut self, last: Index) -> Option<(Index, RequestId)> {
        let (index, request, bytes) = self.clients.pop_front_if(|(at, ..)| *at <= last)?;
        self.bytes = self.bytes.saturating_sub(bytes);
        Some((index, request))
    }

    /// The request that waits for the entry at this index.
    pub(crate) fn request_at(&self, index: Index) -> Option<RequestId> {
        self.clients.iter().rfind(|(at, ..)| *at == index).map(|(_, request, _)| *request)
    }

    /// The requests of all waiting clients.
    pub(crate) fn requests(self) -> impl Iterator<Item = RequestId> {
        self.clients.into_iter().map(|(_, request, _)| request)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn as_many_bytes_as_may_wait_do_and_one_more_does_not() {
        let mut proposals = Proposals::default();
        assert_eq!(proposals.would_exceed(50, 10), None, "one entry always passes");
        proposals.push(Index(1), RequestId(1), 6);
        assert_eq!(proposals.would_exceed(4, 10), None);
        assert_eq!(proposals.would_exceed(5, 10), Some(11));
        assert_eq!(proposals.pop_up_to(Index(1)), Some((Index(1), RequestId(1))));
        assert_eq!(proposals.would_exceed(50, 10), None, "nothing waits any more");
    }
}
