//! Paxos in Raft's terms (Heidi Howard and Richard Mortier, "Paxos vs Raft: Have we reached consensus
//! on distributed consensus?", 2020): only the election differs.
//!
//! Each term has one possible candidate, so no votes are split. Any server can win: its voters send the entries
//! that it may lack. For each index it adopts the entry with the highest term, and rewrites it in its own term.
//!
//! Search for `paxos` to find its other branches: in the core's `become_leader`, `on_append_entries` and disk code,
//! in the property checks of `sim` and `log-reader`, and where membership changes and snapshots are refused. Rules that
//! exist only in Raft's elections count as disabled.
//!
//! Invariant: entries are overwritten, never truncated, because later entries may be committed.

use crate::io::Out;
use crate::io::message::Body;
use crate::log::{Entries, Entry};
use crate::node::Node;
use crate::node::role::{Candidate, Role};
use crate::rule::Fired;
use crate::types::{Index, NodeId, Term};
use alloc::vec::Vec;

impl Node {
    /// The next term that belongs to this server: of five servers, S1 has 1, 6, 11, … The result is the current term
    /// if that would overflow.
    pub(crate) fn next_paxos_term(&self) -> Term {
        let current = self.current_term();
        let servers = self.config.voters.iter().map(|id| u64::from(id.number())).max().unwrap_or(1);

        // A server owns the terms that equal its number, modulo the highest server number.
        let own_remainder = u64::from(self.id.number()) % servers;
        let ahead = (own_remainder + servers - current.0 % servers) % servers;
        let ahead = if ahead == 0 { servers } else { ahead };
        current.0.checked_add(ahead).map_or(current, Term)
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
            // This server does not run Paxos, or has compacted entries that the candidate needs.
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
        self.durable.candidate_commit_index = commit_index;
        self.grant_vote(candidate, out);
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
            && let Role::Candidate(Candidate { paxos_entries, .. }) = &mut self.role
        {
            // Both lists start after the candidate's commit index. For each index, the entry with the highest term
            // wins.
            for (offset, entry) in entries.as_slice().iter().enumerate() {
                match paxos_entries.get_mut(offset) {
                    Some(known) if known.term < entry.term => *known = entry.clone(),
                    Some(_) => {}
                    None => paxos_entries.push(entry.clone()),
                }
            }
        }
        self.on_request_vote_response(from, term, granted, out);
    }

    /// Rewrites the entries that a new leader learned from its voters, in its own term. Returns the initial
    /// `nextIndex`.
    pub(crate) fn adopt_paxos_entries(&mut self, out: &mut impl Out) -> Index {
        let term = self.current_term();
        let previous = self.commit_index;
        let Role::Candidate(candidate) = &mut self.role else {
            return self.log().last_index().next();
        };

        let mut paxos_entries = core::mem::take(&mut candidate.paxos_entries);
        for entry in &mut paxos_entries {
            entry.term = term;
        }

        let last = Index(previous.0 + paxos_entries.len() as u64);
        if !paxos_entries.is_empty() {
            out.fired(Fired::AdoptsEntries { first: previous.next(), last, term });
            self.overwrite(previous, &paxos_entries.into());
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
        let first_different =
            entries.after(previous).find(|(index, entry)| log.term_at(*index) != Some(entry.term));
        let Some((first, _)) = first_different else {
            if !entries.is_empty() {
                out.fired(Fired::HasEntries { last });
            }
            return;
        };

        let present_count = (first.0 - previous.next().0) as usize;
        if first > log.last_index() {
            out.fired(Fired::AppendsEntries { first, last });
        } else {
            out.fired(Fired::ReplacesEntries { first, last });
        }
        self.overwrite(first.previous(), &entries.without_first(present_count));
    }

    /// Replaces the entries after `previous` in memory, each in its place. Later ones stay.
    fn overwrite(&mut self, previous: Index, entries: &Entries) {
        self.durable.replaced_after(previous);
        self.persistent.log.replace_in_place(previous, entries);
    }
}
