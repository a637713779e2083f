//! The conditions that a debug build asserts after every step.
//!
//! Some hold for every input, and with any rules disabled. The others are those of a correct server: a step with all
//! rules on must preserve them. They can be false from the start, after a corrupt disk or an edit, and a peer can
//! break them with a message that no correct server sends. Neither is a fault of this step, so neither panics.
//!
//! The safety properties are not asserted, because the playground exists to violate those.

use crate::io::Input;
use crate::io::message::{Body, Message};
use crate::node::Node;
use crate::node::progress::Progress;
use crate::node::role::Role;
use crate::types::{Index, Term};

/// The most entries at the end of the log whose terms are compared, so that a long log does not slow a step down.
const MAX_CHECKED_ENTRIES: u64 = 8;

/// The state before a step.
#[derive(Clone, Copy)]
pub(super) struct Checkpoint {
    current_term: Term,
    commit_index: Index,
    /// The index from which terms are compared, before and after the step.
    first_checked: Index,
    /// True if the step must end with the invariants of a correct server.
    is_correct: bool,
}

impl Checkpoint {
    /// Takes an input of the step into account.
    #[inline]
    pub(super) fn note_input(&mut self, input: &Input) {
        if !self.is_correct {
            return;
        }
        if let Input::Receive(message) = input {
            self.is_correct = has_ordered_terms(message);
        } else if let Input::SetConfig(config) = input {
            self.is_correct = config.off.is_empty();
        }
    }
}

impl Node {
    #[inline]
    pub(super) fn checkpoint(&self) -> Checkpoint {
        let first_checked = Index(self.log().last_index().0.saturating_sub(MAX_CHECKED_ENTRIES));
        let is_correct = cfg!(debug_assertions)
            && self.config.off.is_empty()
            && self.violated_invariant(first_checked).is_none();
        Checkpoint {
            current_term: self.current_term(),
            commit_index: self.commit_index,
            first_checked,
            is_correct,
        }
    }

    #[inline]
    pub(super) fn assert_invariants(&self, before: Checkpoint) {
        debug_assert!(before.current_term <= self.current_term(), "currentTerm decreased");
        debug_assert!(
            before.commit_index <= self.commit_index || self.may_lower_commit_index(),
            "commitIndex decreased"
        );
        let last_index = self.log().last_index();
        debug_assert!(self.durable.last_index() <= last_index, "a deleted entry counts as durable");
        debug_assert!(last_index <= self.durable.requested_index(), "an entry has no write");

        if before.is_correct {
            debug_assert_eq!(self.violated_invariant(before.first_checked), None, "{}", self.id);
        }
    }

    /// The first invariant of a correct server that this one violates.
    fn violated_invariant(&self, first_checked: Index) -> Option<&'static str> {
        let log = self.log();
        let last = log.last_position();
        let snapshot_index = self.snapshot().map_or(Index::ZERO, |snapshot| snapshot.last.index);

        if log.compacted().index > snapshot_index {
            return Some("the snapshot covers every compacted entry");
        }
        if snapshot_index > self.last_applied {
            return Some("the snapshot covers only applied entries");
        }
        if self.last_applied > self.commit_index {
            return Some("lastApplied <= commitIndex");
        }
        if self.commit_index > last.index {
            return Some("commitIndex <= lastLogIndex");
        }

        // Paxos overwrites entries in place, and keeps those that follow.
        if !self.config.paxos {
            let first = first_checked.max(log.compacted().index.next());
            let terms = (first.0..=last.index.0).map(|index| log.term_at(Index(index)));
            if !terms.chain([Some(self.current_term())]).is_sorted() {
                return Some("terms never fall along the log, and none exceeds currentTerm");
            }
        }

        match &self.role {
            Role::Candidate(_) if self.voted_for() != Some(self.id) => {
                Some("a candidate has voted for itself")
            }
            Role::Leader(leader) => self.violated_invariant_of_leader(&leader.peers),
            Role::Follower(_) | Role::PreCandidate(_) | Role::Candidate(_) => None,
        }
    }

    fn violated_invariant_of_leader(&self, peers: &[Progress]) -> Option<&'static str> {
        if !peers.is_sorted_by(|one, next| one.id < next.id) {
            return Some("peers are in ascending order, each once");
        }

        for peer in peers {
            if peer.id == self.id {
                return Some("a leader is not its own peer");
            }
            // `next` saturates, for a disk whose log ends at the highest index.
            if peer.match_index.next() > peer.next_index {
                return Some("matchIndex < nextIndex");
            }
            if peer.next_index > self.log().last_index().next() {
                return Some("nextIndex <= lastLogIndex + 1");
            }
        }
        None
    }
}

/// True unless the terms in a request for AppendEntries fall, or exceed that of its sender.
fn has_ordered_terms(message: &Message) -> bool {
    let Body::AppendEntriesRequest { previous, entries, .. } = &message.body else { return true };
    let of_entries = entries.as_slice().iter().map(|entry| entry.term);
    [previous.term].into_iter().chain(of_entries).chain([message.term]).is_sorted()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::Config;
    use crate::log::{Entry, Payload};
    use crate::node::role::Leader;
    use crate::storage::Persistent;
    use crate::types::NodeId;
    use crate::types::node_set::NodeSet;

    /// A leader of term 3 with entries of these terms.
    fn leader(terms: &[u64]) -> Node {
        let mut disk = Persistent { current_term: Term(3), ..Persistent::default() };
        for term in terms {
            disk.log.append(Entry { term: Term(*term), payload: Payload::Noop });
        }

        let mut node = Node::new(NodeId::new(1).unwrap(), Config::new(NodeSet::first(2)), disk);
        let peer = Progress::new(NodeId::new(2).unwrap(), Index(terms.len() as u64 + 1));
        node.role = Role::Leader(Leader { peers: [peer].into(), ..Leader::default() });
        node
    }

    #[test]
    fn each_violated_invariant_is_named() {
        type Fault = fn(&mut Node);
        let faults: [(Fault, &str); 6] = [
            (|node| node.last_applied = Index(1), "lastApplied <= commitIndex"),
            (|node| node.commit_index = Index(4), "commitIndex <= lastLogIndex"),
            (|node| *node = leader(&[1, 3, 2]), "terms never fall"),
            (|node| node.persistent.current_term = Term(2), "exceeds currentTerm"),
            (|node| node.role.expect_leader_mut().peers[0].match_index = Index(4), "matchIndex <"),
            (|node| node.role.expect_leader_mut().peers[0].next_index = Index(5), "nextIndex <="),
        ];

        assert_eq!(leader(&[1, 1, 3]).violated_invariant(Index::ZERO), None);
        for (fault, name) in faults {
            let mut node = leader(&[1, 1, 3]);
            fault(&mut node);
            let violated = node.violated_invariant(Index::ZERO);
            assert!(violated.is_some_and(|it| it.contains(name)), "{name}: {violated:?}");
        }
    }

    #[test]
    #[cfg(debug_assertions)]
    #[should_panic(expected = "lastApplied <= commitIndex")]
    fn a_step_that_violates_an_invariant_panics() {
        let mut node = leader(&[1, 1, 3]);
        let before = node.checkpoint();
        node.last_applied = Index(1);
        node.assert_invariants(before);
    }

    #[test]
    fn a_corrupt_log_is_no_fault_of_the_step() {
        let node = leader(&[1, 3, 2]);
        let before = node.checkpoint();
        assert!(!before.is_correct);
        node.assert_invariants(before);
    }
}
