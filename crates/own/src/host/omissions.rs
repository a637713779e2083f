//! The things that Figure 2 does when a timer fires, and a user server did not.
//!
//! A correct server may skip any of them now and then, for example if it counts ticks. So they are no differences to
//! show, and explain a stall only if they are omitted every time.

use super::compare::Comparison;
use super::difference::{Difference, Part};
use crate::js::report::{Request, Role};
use raft::{NodeId, Rule};

impl Comparison<'_> {
    /// The omissions of this event, one for each peer that misses a request.
    pub(crate) fn omissions(&self) -> Vec<Difference> {
        if (self.handler, self.report.role) == ("electionTimeout", Role::Follower) {
            return vec![self.omitted(Part::Role, Rule::ElectionTimeout)];
        }

        let peers = self.after.config().voters.iter().filter(|id| *id != self.after.id());
        let omission = |peer| {
            let rule = self.missing_request(peer)?;
            Some(Difference { peer: Some(peer), ..self.omitted(Part::Omission, rule) })
        };
        peers.filter_map(omission).collect()
    }

    /// The rule that a peer cannot follow because a request, or a part of it, is missing.
    fn missing_request(&self, peer: NodeId) -> Option<Rule> {
        let request = self.report.requests.iter().rfind(|request| request.to == peer);
        match (self.handler, self.report.role, request) {
            ("electionTimeout", Role::Candidate, None) => Some(Rule::VotesForItself),
            ("heartbeat", Role::Leader, None) => Some(Rule::SendsHeartbeat),
            (
                "heartbeat",
                Role::Leader,
                Some(&Request { position, append: Some((count, commit)), .. }),
            ) => {
                let matched = self.received.matched(peer);
                let last = self.after.log().last_index();
                let withholds_entries = count == 0 && position.index <= matched && matched < last;
                let withholds_commit = commit < self.report.commit_index.min(matched);

                withholds_entries
                    .then_some(Rule::AppendsEntries)
                    .or(withholds_commit.then_some(Rule::LearnsCommit))
            }
            _ => None,
        }
    }
}
