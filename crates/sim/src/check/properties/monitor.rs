//! The simulator's safety checks, for a search that keeps servers outside a `World`.

use super::votes::{second_vote, vote_in};
use super::{Checks, Property, SentVote, Violation};
use crate::check::durability::is_majority;
use crate::server::state::Summary;
use alloc::vec::Vec;
use core::hash::{Hash, Hasher};
use raft::{Chunked, Configuration, Effect, Index, Log, Node, NodeId, Term, Write};

/// The history that the checks remember, as a value that can be compared. Votes are kept with their servers.
#[derive(Clone, Debug, Default)]
pub struct Monitor(Checks);

impl PartialEq for Monitor {
    fn eq(&self, Self(other): &Self) -> bool {
        let Checks { leaders, committed, written, .. } = &self.0;
        (leaders, committed, written) == (&other.leaders, &other.committed, &other.written)
    }
}

impl Eq for Monitor {}

impl Hash for Monitor {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let Checks { leaders, committed, written, .. } = &self.0;
        (leaders, committed.len()).hash(state);
        let recent = committed.iter_from(committed.len().saturating_sub(8));
        for entry in recent {
            (entry.term, entry.learned_in).hash(state);
        }
        for run in written {
            (run.term, run.first, run.payloads.len()).hash(state);
        }
    }
}

impl Checks {
    /// The history so far.
    pub(crate) fn monitor(&self) -> Monitor {
        let Self { leaders, committed, written, .. } = self.clone();
        Monitor(Self { leaders, written, committed, ..Self::default() })
    }

    /// The last vote that a server sent.
    pub(crate) fn last_vote(&self, server: NodeId) -> Option<SentVote> {
        self.votes.get(&server).copied()
    }
}

impl Monitor {
    /// The properties that are checked: all that concern neither clients nor time.
    pub const PROPERTIES: &'static [Property] =
        Property::ALL.split_at(Property::CommitDurability as usize + 1).0;

    /// Checks one step of a server. After a new commit, the caller must also ask [`Self::is_complete`] for each
    /// leader and [`Self::is_durable`].
    pub fn observe(
        &mut self,
        (before, node): (&Summary, &Node),
        effects: &[Effect],
        last_vote: &mut Option<SentVote>,
        violations: &mut Vec<Violation>,
    ) {
        for effect in effects {
            if let Effect::Persist(_, Write::Entries { previous, entries }) = effect {
                self.0.on_write(before, node, *previous, entries, violations);
            } else if let Effect::Send(message) = effect
                && let Some(vote) = vote_in(message)
            {
                violations.extend(second_vote(node.id(), last_vote.replace(vote), vote));
            }
        }

        self.0.on_change((before, &Summary::of(node)), node, &[], violations);
    }

    /// The last index that is known to be committed.
    #[must_use]
    pub fn committed_through(&self) -> Index {
        self.0.committed_through()
    }

    /// True if this leader has the entries that were committed in earlier terms.
    #[must_use]
    pub fn is_complete(&self, leader: &Node) -> bool {
        self.0.missing_last_commit(leader.current_term(), leader.log()).is_none()
    }

    /// True if a majority of these disks has the last committed entry.
    pub fn is_durable<'a>(
        &self,
        configuration: &Configuration,
        disks: impl Iterator<Item = (NodeId, &'a Log)>,
    ) -> bool {
        let last = self.committed_through();
        let Some(term) = self.0.committed_term(last) else { return true };

        let holders = disks.filter(|(_, log)| self.0.log_contains(log, last, term));
        is_majority(configuration, holders.map(|(id, _)| id).collect())
    }

    /// Forgets what cannot matter once no server takes a step in an earlier term.
    pub fn forget_before(&mut self, term: Term) {
        self.0.leaders.retain(|(leader_term, _)| *leader_term >= term);

        // Older commits all get the same term and server, so that more states compare equal.
        let mut committed = Chunked::default();
        for entry in self.0.committed.iter_from(0) {
            let mut entry = entry.clone();
            if entry.learned_in < term
                && let Some(first_server) = NodeId::new(1)
            {
                entry.learned_in = Term(0);
                entry.server = first_server;
            }
            committed.push(entry);
        }
        self.0.committed = committed;
    }

    /// Forgets which entries were written. [`Self::record_log`] adds those that still exist.
    pub fn forget_writes(&mut self) {
        self.0.written.clear();
    }

    /// Remembers the entries of a log.
    pub fn record_log(&mut self, log: &Log) {
        self.0.record_initial_log(log);
    }
}
