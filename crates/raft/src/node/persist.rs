//! Writes to disk, and the work that continues once they complete (thesis §3.8).
//!
//! Invariant: a vote, an acknowledgement and a leader's own replica count only once they are on disk.

use crate::io::{Effect, Out};
use crate::log::Entries;
use crate::node::Node;
use crate::node::role::Role;
use crate::rule::Fired;
use crate::storage::durable::Vote;
use crate::storage::{Persistent, Write, WriteId};
use crate::types::node_set::NodeSet;

impl Node {
    const fn vote(&self) -> Vote {
        let Persistent { current_term, voted_for, .. } = self.persistent;
        Vote { term: current_term, voted_for }
    }

    /// Requests a write of the term and vote, if they changed since the last request.
    #[inline]
    pub(crate) fn persist_term_and_vote(&mut self, out: &mut impl Out) {
        let vote @ Vote { term, voted_for } = self.vote();
        let is_new = self.durable.request_vote_write(vote);
        if is_new {
            self.persist(WriteId::Vote { term, voted_for }, Write::Vote { term, voted_for }, out);
        }
    }

    /// Requests a write of the entries appended since the last request. Entries received in one
    /// term are written as of that term.
    #[inline]
    pub(crate) fn persist_entries(&mut self, out: &mut impl Out) -> Entries {
        if self.log().last_index() <= self.durable.requested_index() {
            return Entries::None;
        }
        self.persist_batch(out)
    }

    /// Requests one write of all unwritten entries, and returns them.
    fn persist_batch(&mut self, out: &mut impl Out) -> Entries {
        let previous = self.durable.requested_index();
        let entries = self.durable.next_batch(&self.persistent.log);
        let id = WriteId::Log { term: self.current_term(), index: self.durable.requested_index() };

        let written = entries.clone();
        let write = if self.config.paxos {
            Write::Places { previous, entries: written }
        } else {
            Write::Entries { previous, entries: written }
        };
        self.persist(id, write, out);
        entries
    }

    /// Asks the disk for a write.
    pub(crate) fn persist(&mut self, id: WriteId, write: Write, out: &mut impl Out) {
        self.durable.record_request(id);
        out.effect(Effect::Persist(id, write));
    }

    /// Handles a completed write, and continues the work that waited for it.
    pub(crate) fn on_persisted(&mut self, write: WriteId, out: &mut impl Out) {
        let before = self.durable.last_index();
        let orders_votes = self.config.variants.orders_votes && !self.may_vote_twice();
        self.durable.completed(write, &self.persistent.log, orders_votes);

        match self.role {
            Role::Follower(_) => {
                self.send_granted_vote(out);
                self.pending.write_completed = true;
            }
            Role::PreCandidate(_) => self.send_granted_vote(out),
            Role::Candidate(_) => self.request_votes(out),
            Role::Leader(_) => {
                if self.never_reverts() {
                    self.send_granted_vote(out);
                }
                if self.durable.last_index() > before {
                    out.fired(Fired::CountsItself { index: self.durable.last_index() });
                    self.pending.check_commit = true;
                    if !self.config.parallel_disk {
                        self.pending.send_to = NodeSet::ALL;
                    }
                }
            }
        }
    }

    /// True if the vote of this term is on disk.
    pub(crate) fn vote_is_durable(&self) -> bool {
        self.durable.has_vote(self.vote())
    }

    /// True if the term is on disk. If a server acknowledged entries before that, and crashed, it
    /// could return in an older term and let an older leader delete them.
    #[inline]
    pub(crate) fn term_is_durable(&self) -> bool {
        self.durable.has_term(self.persistent.current_term)
    }
}
