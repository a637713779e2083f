//! A server before a record, and the changes of its role.

use super::candidacy::Candidacy;
use super::report::Report;
use crate::cluster::consequences::Consequences;
use crate::records::story::event::{Sender, Step, Votes};
use crate::server::role_kind::RoleKind;
use crate::server::state::{Server, Summary, peers};
use alloc::vec::Vec;
use raft::{Fired, Index, Log, NodeId, NodeSet, Role, Rule, Tally};

/// A server before the current record.
#[derive(Clone, Debug)]
pub(super) struct Previous {
    pub(super) id: NodeId,
    pub(super) summary: Summary,
    /// A candidate's votes and denials.
    tally: Tally,
    /// The votes and denials whose reply was edited.
    edited_votes: NodeSet,
    /// A leader's `nextIndex` for each follower.
    next_indexes: Vec<(NodeId, Index)>,
    /// The log. It follows entry by entry, because a copy takes time in proportion to its length.
    pub(super) log: Log,
}

impl Previous {
    pub(super) fn of(server: &Server) -> Self {
        let node = server.node();
        Self {
            id: node.id(),
            summary: server.summary(),
            tally: tally(server),
            edited_votes: NodeSet::EMPTY,
            next_indexes: next_indexes(server).collect(),
            log: node.log().clone(),
        }
    }

    /// Takes the server's state, apart from its log.
    pub(super) fn follow(&mut self, server: &Server, consequences: &Consequences) {
        self.summary = server.summary();
        let tally = tally(server);
        self.edited_votes =
            self.edited_after(consequences).intersection(tally.votes.union(tally.denied));
        self.tally = tally;
        self.next_indexes.clear();
        self.next_indexes.extend(next_indexes(server));
    }

    pub(super) fn next_index(&self, follower: NodeId) -> Option<Index> {
        self.next_indexes.iter().find(|(id, _)| *id == follower).map(|(_, index)| *index)
    }

    /// Reports the end of the previous role, the start of the new one, and a vote.
    pub(super) fn report_election(&self, server: &Server, report: &mut Report<'_>) {
        let old = self.summary;
        let new = server.summary();
        let consequences = &report.record.consequences;
        let is_new_term = new.term != old.term;
        let is_up = new.role != RoleKind::Down;

        // A faulty leader can enter a new term without stepping down or winning.
        let stays_leader = old.role == RoleKind::Leader && new.role == RoleKind::Leader;
        if (is_new_term || new.role != old.role) && !stays_leader {
            let has_won = new.role == RoleKind::Leader;
            if old.role == RoleKind::Candidate && (is_new_term || !has_won) {
                let edited = self.edited_votes.intersection(self.tally.denied);
                let candidacy = Candidacy { term: old.term, tally: self.tally, edited };
                let defeat = candidacy.defeat(server, report);
                report.step_in(self.id, old.term, Step::LostElection(defeat));
            }

            // Within its term, a leader steps down by a rule that is reported as a decision.
            let is_decision = !is_new_term && !consequences.rules.is_empty();
            if old.role == RoleKind::Leader && is_up && !is_decision {
                let is_edited = consequences.is_edited;
                let sender =
                    consequences.message.as_ref().map(|it| Sender { id: it.from, is_edited });
                report.step(self.id, Step::SteppedDown(if is_new_term { sender } else { None }));
            }

            if new.role == RoleKind::Candidate {
                report.step(self.id, Step::Campaigned);
            } else if has_won {
                let from = self.voters(&consequences.rules);
                let edited = self.edited_after(consequences).intersection(from);
                report.step(self.id, Step::Won(Votes { from, edited }));
            }
        }

        if old.role == RoleKind::PreCandidate
            && consequences.server == Some(self.id)
            && consequences
                .rules
                .iter()
                .any(|fired| matches!(fired, Fired::RequestsPreVotes { .. }))
        {
            report.step(self.id, Step::LostPreVote);
        }

        // With `newer-term` disabled, a vote in a new term may be only the old one.
        let keeps_vote = consequences
            .rules
            .contains(&Fired::SkipsDisabledRule { rule: Rule::NewerTerm })
            && !consequences.rules.iter().any(|fired| matches!(fired, Fired::GrantsVote { .. }));
        if let Some(candidate) = new.voted_for
            && !keeps_vote
            && candidate != self.id
            && is_up
            && (is_new_term || new.voted_for != old.voted_for)
            && report.edit().is_none()
        {
            report.step(self.id, Step::Voted(candidate));
        }
    }

    /// The edited votes, with the sender of an edited message in this record, unless its own vote came first.
    fn edited_after(&self, consequences: &Consequences) -> NodeSet {
        let mut edited = self.edited_votes;
        if consequences.is_edited
            && let Some(message) = &consequences.message
            && !self.tally.votes.contains(message.from)
        {
            edited.insert(message.from);
        }
        edited
    }

    /// The other servers whose votes a new leader has counted; none for a user server.
    fn voters(&self, rules: &[Fired]) -> NodeSet {
        let mut voters = NodeSet::EMPTY;
        for fired in rules {
            if let Fired::CountsVote { from, .. } = fired {
                voters = voters.union(self.tally.votes);
                voters.insert(*from);
            }
        }
        voters.remove(self.id);
        voters
    }
}

fn next_indexes(server: &Server) -> impl Iterator<Item = (NodeId, Index)> {
    peers(server.node()).iter().map(|peer| (peer.id, peer.next_index))
}

fn tally(server: &Server) -> Tally {
    match server.node().role() {
        Role::Candidate(candidate) => candidate.tally,
        Role::Follower(_) | Role::PreCandidate(_) | Role::Leader(_) => Tally::default(),
    }
}
