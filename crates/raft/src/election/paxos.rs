//! Paxos in Raft's terms (Heidi Howard and Richard Mortier, "Paxos vs Raft: Have we reached consensus
//! on distributed consensus?", 2020): only the election differs.
//!
//! Each term has one possible candidate, so no votes are split. Any server can win: its voters send
//! what it may lack, and for each index it takes over the entry of the latest term, in its own term.
//!
//! Invariant: an entry is replaced in its place. What follows it may be committed, and stays.

use crate::io::Out;
use crate::io::message::Body;
use crate::log::{Entries, Entry};
use crate::node::Node;
use crate::node::role::{Candidate, Leader, Role};
use crate::rule::Fired;
use crate::types::{Index, NodeId, Term};
use alloc::vec::Vec;

impl Node {
    /// The term in which this server would be a candidate next. In Paxos the terms are dealt out: of
    /// five servers, S1 has 1, 6, 11, … The greatest number has no next term.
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

    /// True if this leader knows all that was committed before it led: its first own entry is committed.
    /// In Paxos the entries that it took over have its term, too, and the first of them says nothing.
    pub(crate) fn knows_commits(&self) -> bool {
        let of_own_term = self.log().term_at(self.commit_index) == Some(self.current_term());
        let is_past = |leader: &Leader| leader.begins <= self.commit_index;
        of_own_term
            && (!self.config.paxos || matches!(&self.role, Role::Leader(leader) if is_past(leader)))
    }

    /// The entries with which a candidate begins: its own after its commit index.
    pub(crate) fn own_entries_to_take_over(&self) -> Vec<Entry> {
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
        let objection = if term < current {
            Some(Fired::StaleRequest { ours: current, theirs: term })
        } else if !self.config.paxos || commit_index < self.log().compacted().index {
            // The missing entries are not here any more.
            Some(Fired::NotInPaxos { term })
        } else {
            other.map(|voted_for| Fired::VotedForAnother { candidate, voted_for })
        };
        if let Some(objection) = objection {
            out.fired(objection);
            let refusal = Body::PaxosVoteResponse { granted: false, entries: Entries::None };
            self.send(candidate, refusal, out);
            return;
        }
        out.fired(Fired::PromisesEntries { candidate, term, after: commit_index });
        self.durable.vote_after = commit_index;
        self.promise_vote(candidate, out);
    }

    /// The message that grants a vote.
    pub(crate) fn vote_for_another(&self) -> Body {
        if self.config.paxos {
            let entries = self.log().entries_from(self.durable.vote_after.next(), usize::MAX);
            Body::PaxosVoteResponse { granted: true, entries }
        } else {
            Body::RequestVoteResponse { granted: true }
        }
    }

    /// Handles the answer to a RequestVote request of Paxos.
    pub(crate) fn on_paxos_vote(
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
            for (place, entry) in entries.as_slice().iter().enumerate() {
                match learned.get_mut(place) {
                    Some(known) if known.term < entry.term => *known = entry.clone(),
                    Some(_) => {}
                    None => learned.push(entry.clone()),
                }
            }
        }
        self.on_vote(from, term, granted, out);
    }

    /// Takes over what a new leader learned, in its own term. Returns the index from which followers
    /// need its log.
    pub(crate) fn take_over(&mut self, out: &mut impl Out) -> Index {
        let (term, previous) = (self.current_term(), self.commit_index);
        let Role::Candidate(candidate) = &mut self.role else {
            return self.log().last_index().next();
        };
        if !self.config.paxos {
            return self.log().last_index().next();
        }
        let mut learned = core::mem::take(&mut candidate.learned);
        learned.iter_mut().for_each(|entry| entry.term = term);
        let last = Index(previous.0 + learned.len() as u64);
        if !learned.is_empty() {
            out.fired(Fired::TakesOverEntries { first: previous.next(), last, term });
            self.replace_places(previous, &learned.into());
        }
        previous.next()
    }

    /// A follower takes over a leader's entries, each in its place.
    pub(crate) fn take_into_places(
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
        let had = (first.0 - previous.next().0) as usize;
        out.fired(if log.last_index() < first {
            Fired::AppendsEntries { first, last }
        } else {
            Fired::ReplacesEntries { first, last }
        });
        self.replace_places(first.previous(), &entries.without_first(had));
    }

    fn replace_places(&mut self, previous: Index, entries: &Entries) {
        self.durable.replaced_after(previous);
        self.persistent.log.replace_places(previous, entries);
    }
}
