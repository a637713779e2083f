//! A server's record of its requested and completed writes (thesis §3.8).
//!
//! Invariant: the disk holds the log up to `last_index` exactly as it is in memory.

use crate::log::{Entries, Log};
use crate::storage::{Persistent, WriteId};
use crate::types::{Index, NodeId, Term};
use alloc::collections::VecDeque;

/// A term, and the server's vote in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Vote {
    pub(crate) term: Term,
    pub(crate) voted_for: Option<NodeId>,
}

/// The state of the disk as a server knows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Durable {
    vote: Vote,
    /// The vote that was last requested to be written.
    requested_vote: Vote,
    /// True if that vote was granted to another server, and the response waits for the disk.
    pub(crate) vote_response_pending: bool,
    /// In Paxos, the index after which the candidate that gets it needs this server's entries.
    pub(crate) candidate_commit_index: Index,
    /// The requested writes that are not completed, in order; with the index up to which the log is
    /// still as they have it.
    requested: VecDeque<(WriteId, Index)>,
    /// The index up to which the disk holds the log as it is in memory.
    last_index: Index,
    /// The index up to which the log was requested to be written.
    requested_index: Index,
    /// The entries appended last. They are written as they are if they are all that is unwritten.
    unwritten: Entries,
    /// The term in which the log was last truncated. Writes requested in earlier terms no longer
    /// describe the log, even if a later write restores the same entry.
    truncated_in: Term,
}

impl Durable {
    /// The record of a disk with these contents, and no write in progress.
    pub(crate) fn of(disk: &Persistent) -> Self {
        let vote = Vote { term: disk.current_term, voted_for: disk.voted_for };
        let last_index = disk.log.last_index();
        Self {
            vote,
            requested_vote: vote,
            vote_response_pending: false,
            candidate_commit_index: Index::ZERO,
            requested: VecDeque::new(),
            last_index,
            requested_index: last_index,
            unwritten: Entries::None,
            truncated_in: Term(0),
        }
    }

    /// True if this vote is on disk.
    #[inline]
    pub(crate) fn has_vote(&self, vote: Vote) -> bool {
        self.vote == vote
    }

    /// True if this term is on disk.
    #[inline]
    pub(crate) fn has_term(&self, term: Term) -> bool {
        self.vote.term == term
    }

    /// Records that `vote` is requested to be written. True if it was not requested before.
    #[inline]
    pub(crate) fn request_vote_write(&mut self, vote: Vote) -> bool {
        core::mem::replace(&mut self.requested_vote, vote) != vote
    }

    /// Records a requested write.
    pub(crate) fn record_request(&mut self, write: WriteId) {
        self.requested.push_back((write, Index::MAX));
    }

    /// The index up to which the log is on disk.
    #[inline]
    pub(crate) const fn last_index(&self) -> Index {
        self.last_index
    }

    /// The index up to which the log was requested to be written.
    #[inline]
    pub(crate) const fn requested_index(&self) -> Index {
        self.requested_index
    }

    /// Remembers the entries that were appended last.
    pub(crate) fn appended(&mut self, entries: Entries) {
        self.unwritten = entries;
    }

    /// Returns the entries of `log` whose write was not requested yet, and records that it is now.
    pub(crate) fn next_batch(&mut self, log: &Log) -> Entries {
        let previous = self.requested_index;
        let last = log.last_index();
        let count = last.0.saturating_sub(previous.0) as usize;
        let batch = core::mem::take(&mut self.unwritten);
        self.requested_index = last;
        if batch.len() == count { batch } else { log.entries_from(previous.next(), count) }
    }

    /// Records that the log was truncated after `last`, in `term`.
    pub(crate) fn record_truncation(&mut self, last: Index, term: Term) {
        self.last_index = self.last_index.min(last);
        self.requested_index = self.requested_index.min(last);
        self.unwritten = Entries::None;
        self.truncated_in = term;
    }

    /// Forgets the term of the last truncation, which only matters for writes that are still in progress.
    pub(crate) fn forget_truncation(&mut self) {
        if self.requested.is_empty() {
            self.truncated_in = Term(0);
        }
    }

    /// Records that the entries after `last` were replaced in their places. Requested writes now
    /// count only up to there.
    pub(crate) fn replaced_after(&mut self, last: Index) {
        self.last_index = last.min(self.last_index);
        self.requested_index = last.min(self.requested_index);
        self.unwritten = Entries::None;
        for (_, valid_up_to) in &mut self.requested {
            *valid_up_to = (*valid_up_to).min(last);
        }
    }

    /// Records a write after which the disk holds all of `log`.
    pub(crate) fn record_full_request(&mut self, log: &Log) {
        self.requested_index = log.last_index();
    }

    /// Records that the disk completed `write`, and with it all earlier ones. A write that is not
    /// expected completes only itself. With `orders_votes`, no vote replaces one that sorts after it.
    pub(crate) fn completed(&mut self, write: WriteId, log: &Log, orders_votes: bool) {
        let is_expected = self.requested.iter().any(|(requested, _)| *requested == write);
        while is_expected && let Some((earlier, valid_up_to)) = self.requested.pop_front() {
            self.complete(earlier, valid_up_to, log, orders_votes);
            if earlier == write {
                return;
            }
        }

        // A late or repeated completion must not restore an older vote.
        self.complete(write, Index::MAX, log, true);
    }

    /// Records one completed write. Its entries count only up to `valid_up_to`.
    fn complete(&mut self, write: WriteId, valid_up_to: Index, log: &Log, orders_votes: bool) {
        match write {
            WriteId::Vote { term, voted_for } => {
                let vote = Vote { term, voted_for };

                // Only a disabled rule causes a second vote in one term. It replaces the first.
                if !orders_votes && (self.vote.term..=self.requested_vote.term).contains(&term) {
                    self.vote = vote;
                } else if vote <= self.requested_vote {
                    self.vote = self.vote.max(vote);
                }
            }
            // The log was truncated after this write was requested, so the write may hold deleted entries.
            WriteId::Log { term, .. } if term < self.truncated_in => {}
            WriteId::Log { index, .. } => {
                self.last_index = self.last_index.max(index.min(valid_up_to).min(log.last_index()));
            }
            // A snapshot counts only for the compacted entries. The others count through their own writes.
            WriteId::Snapshot { last } => {
                self.last_index = self.last_index.max(last.index.min(log.compacted().index));
            }
        }
    }
}
