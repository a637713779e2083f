//! Paxos in Raft's terms (Heidi Howard and Richard Mortier, "Paxos vs Raft: Have we reached consensus
//! on distributed consensus?", 2020): only the election differs.
//!
//! Each term has one possible candidate, so no votes are split. Any server can win: its voters send the entries
//! that it may lack. For each index it adopts the entry with the highest term, and rewrites it in its own term.
//!
//! Invariant: entries are overwritten, never truncated, because later entries may be committed.

use crate::io::Out;
use crate::io::message::Body;
use crate::log::{Entries, Entry};
use crate::node::Node;
use crate::node::role::{Candidate, Leader, Role};
use crate::rule::Fired;
use crate::types::{Index, NodeId, Term};
use alloc::vec::Vec;

impl Node {
    /// The term of this server's next election. In Paxos each term belongs to one server: of five, S1 has
    /// 1, 6, 11, … The result is the current term if the next one would overflow.
    pub(crate) fn next_term(&self) -> Term {
        let current = self.current_term();
        if !self.config.paxos {
            return current.next();
        }
        let servers = self.config.voters.iter().map(|id| u64::from(id.number())).max().unwrap_or(1);
        let own = u64::from(self.id.number()) % servers;
        let ahead = (own + servers - current.0 % servers) % servers;
        let ahead = if ahead == 0 { servers } else { ahead };
        current.0.checked_add(ahead).map_or(current, Term)
    }

    /// True if this leader has committed an entry of its own, and so knows every earlier commit. In Paxos, the
    /// entries that it adopted also have its term, but do not count.
    pub(crate) fn has_committed_in_term(&self) -> bool {
        let of_own_term = self.log().term_at(self.commit_index) == Some(self.current_term());
        let is_past = |leader: &Leader| leader.first_own_index <= self.commit_index;
        of_own_term
            && (!self.config.paxos || matches!(&self.role, Role::Leader(leader) if is_past(leader)))
    }

    /// A Paxos candidate's own entries after its commit index; none in Raft.
    pub(crate) fn paxos_uncommitted_entries(&self) -> Vec<Entry> {
        if !self.config.paxos {
            return Vec::new();
        }
        self.log().entries_from(self.commit_index.next(), usize::MAX).as_slice().into()
    }

    /// Handles a RequestVote request of Paxos.
    pub(crate) fn on_paxos_vote_request(
        &mut self,
        candidate: NodeId,
        term: Term,
        commit_index: Index,
        out: &mut impl Out,
    ) {
        let current = self.current_term();
        let other = self.voted_for().filter(|other| *other != candidate);
        let reason = if term < current {
            Some(Fired::StaleRequest { ours: current, theirs: term })
        } else if !self.config.paxos || commit_index < self.log().compacted().index {
            // The entries that the candidate needs are compacted.
            Some(Fired::NotInPaxos { term })
        } else {
            other.map(|voted_for| Fired::VotedForAnother { candidate, voted_for })
        };
        if let Some(reason) = reason {
            out.fired(reason);
            let denial = Body::PaxosVoteResponse { granted: false, entries: Entries::None };
            self.send(candidate, denial, out);
            return;
        }
        out.fired(Fired::PromisesEntries { candidate, term, after: commit_index });
        self.durable.vote_after = commit_index;
        self.grant_vote(candidate, out);
    }

    /// The message that requests a vote.
    pub(crate) fn vote_request_body(&self, disrupt: bool) -> Body {
        if self.config.paxos {
            Body::PaxosVoteRequest { commit_index: self.commit_index, disrupt }
        } else {
            Body::RequestVoteRequest { last: self.log().last_position(), disrupt }
        }
    }

    /// The message that grants a vote.
    pub(crate) fn granted_vote_body(&self) -> Body {
        if self.config.paxos {
            let entries = self.log().entries_from(self.durable.vote_after.next(), usize::MAX);
            Body::PaxosVoteResponse { granted: true, entries }
        } else {
            Body::RequestVoteResponse { granted: true }
        }
    }

    /// Handles the answer to a RequestVote request of Paxos.
    pub(crate) fn on_paxos_vote_response(
        &mut self,
        from: NodeId,
        term: Term,
        granted: bool,
        entries: &Entries,
        out: &mut impl Out,
    ) {
        if granted
            && term == self.current_term()
            && let Role::Candidate(Candidate { learned, .. }) = &mut self.role
        {
            for (offset, entry) in entries.as_slice().iter().enumerate() {
                match learned.get_mut(offset) {
                    Some(known) if known.term < entry.term => *known = entry.clone(),
                    Some(_) => {}
                    None => learned.push(entry.clone()),
                }
            }
        }
        self.on_request_vote_response(from, term, granted, out);
    }

    /// Rewrites the entries that a new leader learned from its voters, in its own term. Returns the initial
    /// `nextIndex`.
    pub(crate) fn adopt_learned_entries(&mut self, out: &mut impl Out) -> Index {
        let (term, previous) = (self.current_term(), self.commit_index);
        let Role::Candidate(candidate) = &mut self.role else {
            return self.log().last_index().next();
        };
        let mut learned = core::mem::take(&mut candidate.learned);
        learned.iter_mut().for_each(|entry| entry.term = term);
        let last = Index(previous.0 + learned.len() as u64);
        if !learned.is_empty() {
            out.fired(Fired::TakesOverEntries { first: previous.next(), last, term });
            self.overwrite(previous, &learned.into());
        }
        previous.next()
    }

    /// Overwrites a follower's entries with the leader's, and keeps those that follow.
    pub(crate) fn overwrite_entries(
        &mut self,
        previous: Index,
        entries: Entries,
        out: &mut impl Out,
    ) {
        let last = Index(previous.0.saturating_add(entries.len() as u64));
        let log = self.log();
        let differs = |(index, entry): &(Index, &Entry)| log.term_at(*index) != Some(entry.term);
        let Some((first, _)) = entries.after(previous).find(differs) else {
            if !entries.is_empty() {
                out.fired(Fired::HasEntries { last });
            }
            return;
        };
        let known = (first.0 - previous.next().0) as usize;
        out.fired(if log.last_index() < first {
            Fired::AppendsEntries { first, last }
        } else {
            Fired::ReplacesEntries { first, last }
        });
        self.overwrite(first.previous(), &entries.without_first(known));
    }

    fn overwrite(&mut self, previous: Index, entries: &Entries) {
        self.durable.replaced_after(previous);
        self.persistent.log.replace_places(previous, entries);
    }
}
