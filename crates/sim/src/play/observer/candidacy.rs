//! The replies that a candidate has received, and the reason if it loses.

use super::report::Report;
use crate::cluster::edit::EditTarget;
use crate::records::story::defeat::{Denials, ElectionLoss};
use crate::records::story::event::{Step, Topic};
use crate::server::role_kind::RoleKind;
use crate::server::state::Server;
use core::ops::Range;
use raft::{Body, NodeId, NodeSet, Rule, Tally, Term, VoteResult};

/// An election that ends in the current record without a win.
pub(super) struct Candidacy {
    pub(super) term: Term,
    /// The replies that the candidate has counted.
    pub(super) tally: Tally,
    /// The senders of the denials among them that were edited.
    pub(super) edited: NodeSet,
}

impl Candidacy {
    /// The reason for the loss. `server` is the candidate after the record.
    pub(super) fn defeat(&self, server: &Server, report: &Report<'_>) -> ElectionLoss {
        if let Some(denials) = self.decisive_denials(server, report) {
            return ElectionLoss::Denied(denials);
        }
        if server.role() == RoleKind::Down {
            return ElectionLoss::Down;
        }

        let consequences = &report.record.consequences;
        let is_campaigning = matches!(server.role(), RoleKind::Candidate | RoleKind::PreCandidate);
        let Some(message) = &consequences.message else {
            // An edit can end a candidacy too, and a user server does not show its denials.
            let has_user_servers = report.world.settings().user_servers.is_some();
            if !is_campaigning || report.edit().is_some() || has_user_servers {
                return ElectionLoss::Unknown;
            }

            let mut replied = self.tally.votes.union(self.tally.denied);
            replied.remove(server.node().id());
            return if replied.is_empty() { ElectionLoss::NoReply } else { ElectionLoss::FewVotes };
        };

        let is_from_leader = matches!(
            message.body,
            Body::AppendEntriesRequest { .. } | Body::InstallSnapshotRequest { .. }
        );
        if consequences.is_edited {
            ElectionLoss::Unknown
        } else if message.term > self.term {
            ElectionLoss::HigherTerm
        } else if message.term == self.term && is_from_leader {
            ElectionLoss::OtherLeader
        } else {
            ElectionLoss::Unknown
        }
    }

    /// The denials in this election, if the candidate has no majority without them, and one with them.
    fn decisive_denials(&self, server: &Server, report: &Report<'_>) -> Option<Denials> {
        let candidate = server.node().id();
        let mut granted = self.tally.votes;
        granted.insert(candidate);
        let mut denials = Denials::default();
        let mut started_in = 0;
        for (_, event) in report.story().events_about(Topic::Election(self.term)) {
            let Some((voter, step)) = event.server().zip(event.step()) else { continue };
            if *step == Step::Campaigned && voter == candidate {
                started_in = event.record;
            } else if *step == Step::Voted(candidate) {
                granted.insert(voter);
            } else if let Step::Denied(denied, fired, _) = step
                && *denied == candidate
                // A voter that denies an edited request has not judged the candidate's own log.
                && !was_edited(report, candidate, voter, started_in..event.record)
            {
                add_denial(&mut denials, voter, fired.rule());
            }
        }

        // A voter may deny one copy of a request, and grant the next.
        denials.newer_log = denials.newer_log.without(granted);
        denials.already_voted = denials.already_voted.without(granted);
        denials.has_leader = denials.has_leader.without(granted);

        denials.edited = granted.intersection(self.edited).without(self.tally.votes);
        granted = granted.without(denials.edited);

        let (configuration, _) = server.node().configuration();
        let wins = |votes| configuration.vote_result(votes, NodeSet::EMPTY) == VoteResult::Won;
        if !wins(granted) && wins(granted.union(denials.voters())) { Some(denials) } else { None }
    }
}

/// True if one of these records edited a message on this link.
fn was_edited(report: &Report<'_>, from: NodeId, to: NodeId, records: Range<u64>) -> bool {
    report.world.cluster.edits.past.iter().any(|past| {
        let EditTarget::Message(id) = past.edit.target else { return false };
        id.from == from && id.to == to && records.contains(&past.record)
    })
}

/// Adds a voter under its reason. One in a later term has none here, because its reply ends the election.
fn add_denial(denials: &mut Denials, voter: NodeId, rule: Rule) {
    if rule == Rule::LogNotUpToDate {
        denials.newer_log.insert(voter);
    } else if rule == Rule::VotedForAnother {
        denials.already_voted.insert(voter);
    } else if matches!(rule, Rule::HeardFromLeader | Rule::WaitsAfterRestart) {
        denials.has_leader.insert(voter);
    }
}
