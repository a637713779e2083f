//! The things that Figure 2 does when a timer fires, and a user server did not.
//!
//! A correct server may skip any of them now and then, for example if it counts ticks. So they are no differences to
//! show, and explain a stall only if they are omitted every time.

use super::compare::Comparison;
use super::difference::{Difference, Part};
use crate::engine::report::{Append, Request, Role};
use raft::{NodeId, Rule};

impl Comparison<'_> {
    /// The omissions of this event, one for each peer that misses a request.
    pub(crate) fn omissions(&self) -> Vec<Difference> {
        if self.handler == "electionTimeout" && self.report.role == Role::Follower {
            return vec![self.omitted(Part::Role, Rule::ElectionTimeout)];
        }

        let mut omissions = Vec::new();
        for peer in self.after.config().voters.iter().filter(|id| *id != self.after.id()) {
            if let Some(rule) = self.missing_request(peer) {
                omissions
                    .push(Difference { peer: Some(peer), ..self.omitted(Part::Omission, rule) });
            }
        }
        omissions
    }

    /// The rule that a peer cannot follow because a request, or a part of it, is missing.
    fn missing_request(&self, peer: NodeId) -> Option<Rule> {
        let request = self.report.requests.iter().rfind(|request| request.to == peer);
        match (self.handler, self.report.role, request) {
            ("electionTimeout", Role::Candidate, None) => Some(Rule::VotesForItself),
            ("heartbeat", Role::Leader, None) => Some(Rule::SendsHeartbeat),
            ("heartbeat", Role::Leader, Some(request)) => self.missing_from_heartbeat(request),
            _ => None,
        }
    }

    /// The rule that a peer cannot follow because a heartbeat withholds entries or the commit index.
    fn missing_from_heartbeat(&self, request: &Request) -> Option<Rule> {
        let Append { entry_count, leader_commit } = request.append?;
        let matched = self.received.matched(request.to);

        let lacks_entries =
            request.position.index <= matched && matched < self.after.log().last_index();
        if lacks_entries && entry_count == 0 {
            Some(Rule::AppendsEntries)
        } else if leader_commit < self.report.commit_index.min(matched) {
            Some(Rule::LearnsCommit)
        } else {
            None
        }
    }
}
