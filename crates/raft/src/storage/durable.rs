//! The state of the disk as a server knows it (thesis §3.8): requested writes and completed ones.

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
    asked_vote: Vote,
    /// True if that vote was granted to another server, which is told once it is on disk.
    pub(crate) vote_due: bool,
    /// In Paxos, the index after which the candidate that gets it needs this server's entries.
    pub(crate) vote_after: Index,
    /// The requested writes that are not completed, in order; with the index up to which the log is
    /// still as they have it.
    asked: VecDeque<(WriteId, Index)>,
    /// The index up to which the disk holds the log as it is in memory.
    last_index: Index,
    /// The index up to which the log was requested to be written.
    asked_index: Index,
    /// The entries appended last. They are written as they are if they are all that is unwritten.
    unwritten: Entries,
    /// The term in which the log was last truncated. Writes requested in earlier terms no longer
    /// describe the log, even if a later write restores the same entry.
    cut_in: Term,
    /// True if a vote replaces any other of its term, and not only one for a lower server number.
    pub(crate) tracks_every_vote: bool,
}

impl Durable {
    pub(crate) fn of(disk: &Persistent) -> Self {
        let vote = Vote { term: disk.current_term, voted_for: disk.voted_for };
        let last_index = disk.log.last_index();
        Self {
            vote,
            asked_vote: vote,
            vote_due: false,
            vote_after: Index::ZERO,
            asked: VecDeque::new(),
            last_index,
            asked_index: last_index,
            unwritten: Entries::None,
            cut_in: Term(0),
            tracks_every_vote: false,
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
    pub(crate) fn must_ask_for(&mut self, vote: Vote) -> bool {
        core::mem::replace(&mut self.asked_vote, vote) != vote
    }

    /// Records a requested write.
    pub(crate) fn asked_for(&mut self, write: WriteId) {
        self.asked.push_back((write, Index::MAX));
    }

    /// The index up to which the log is on disk.
    #[inline]
    pub(crate) const fn last_index(&self) -> Index {
        self.last_index
    }

    /// The index up to which the log was requested to be written.
    #[inline]
    pub(crate) const fn asked_index(&self) -> Index {
        self.asked_index
    }

    /// Remembers the entries that were appended last.
    pub(crate) fn appended(&mut self, entries: Entries) {
        self.unwritten = entries;
    }

    /// The entries of `log` that were not requested to be written, which are now.
    pub(crate) fn next_run(&mut self, log: &Log) -> Entries {
        let (previous, last) = (self.asked_index, log.last_index());
        let count = last.0.saturating_sub(previous.0) as usize;
        let run = core::mem::take(&mut self.unwritten);
        self.asked_index = last;
        if run.len() == count { run } else { log.entries_from(previous.next(), count) }
    }

    /// Records that the log was truncated after `last`, in `term`.
    pub(crate) fn cut(&mut self, last: Index, term: Term) {
        self.last_index = self.last_index.min(last);
        self.asked_index = self.asked_index.min(last);
        self.unwritten = Entries::None;
        self.cut_in = term;
    }

    /// Forgets the term of the last cut, which only matters for writes that are still in progress.
    pub(crate) fn forget_cut(&mut self) {
        if self.asked.is_empty() {
            self.cut_in = Term(0);
        }
    }

    /// Records that the entries after `last` were replaced in their places. Requested writes speak of
    /// the log up to there.
    pub(crate) fn replaced_after(&mut self, last: Index) {
        self.last_index = last.min(self.last_index);
        self.asked_index = last.min(self.asked_index);
        self.unwritten = Entries::None;
        for (_, holds) in &mut self.asked {
            *holds = (*holds).min(last);
        }
    }

    /// Records a write after which the disk holds all of `log`.
    pub(crate) fn asked_for_all(&mut self, log: &Log) {
        self.asked_index = log.last_index();
    }

    /// Records that the disk completed `write`, and with it all earlier ones. A write that is not
    /// expected completes only itself.
    pub(crate) fn completed(&mut self, write: WriteId, log: &Log) {
        if let Some((_, holds)) = self.asked.pop_front_if(|(asked, _)| *asked == write) {
            return self.complete(write, holds, log);
        }
        let is_expected = self.asked.iter().any(|(asked, _)| *asked == write);
        while is_expected && let Some((earlier, holds)) = self.asked.pop_front() {
            self.complete(earlier, holds, log);
            if earlier == write {
                return;
            }
        }
        self.complete(write, Index::MAX, log);
    }

    fn complete(&mut self, write: WriteId, holds: Index, log: &Log) {
        match write {
            WriteId::Vote { term, voted_for } => {
                let vote = Vote { term, voted_for };
                if self.tracks_every_vote && (self.vote.term..=self.asked_vote.term).contains(&term)
                {
                    self.vote = vote;
                } else if vote <= self.asked_vote {
                    self.vote = self.vote.max(vote);
                }
            }
            WriteId::Log { term, .. } if term < self.cut_in => {}
            WriteId::Log { index, .. } => {
                self.last_index = self.last_index.max(index.min(holds).min(log.last_index()));
            }
            WriteId::Snapshot { last } => {
                self.last_index = self.last_index.max(last.index.min(log.compacted().index));
            }
        }
    }
}
