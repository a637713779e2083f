//! Responses for which the fired rules alone would give a false explanation.
//!
//! Digests hash the fired rules, so those cannot change. They do not hash the rules that a record passes
//! over, which therefore also name a rule that a reader would expect here, and that has no effect.

use crate::cluster::state::Cluster;
use raft::{Body, Index, Message, Role, Rule, Verdict};

impl Cluster {
    /// The rule that a reader would expect this message to trigger, but that will have no effect, such as the
    /// counting of a duplicated vote. It is never one that can be disabled.
    pub(super) fn ineffective_rule(&self, message: &Message) -> Option<Rule> {
        if let Body::AppendEntriesResponse { verdict, .. } = message.body {
            let Verdict::Refused { previous, .. } = verdict else { return None };
            return self.ineffective_rule_for_rejection(message, previous);
        }

        let (tally, rule) = match (self.server(message.to)?.node.role(), &message.body) {
            (
                Role::Candidate(candidate),
                Body::RequestVoteResponse { granted: true }
                | Body::PaxosVoteResponse { granted: true, .. }
                | Body::PreVoteResponse { granted: true },
            ) => (candidate.tally, Rule::CountsVote),
            (Role::PreCandidate(candidate), Body::PreVoteResponse { granted: true }) => {
                (candidate.tally, Rule::CountsPreVote)
            }
            (_, _) => return None,
        };
        if tally.votes.contains(message.from) { Some(rule) } else { None }
    }

    /// The ineffective rule, if a follower rejects an index that it has acknowledged and has lost since.
    fn ineffective_rule_for_rejection(&self, rejection: &Message, previous: Index) -> Option<Rule> {
        let node = &self.server(rejection.to)?.node;
        let Role::Leader(leader) = node.role() else { return None };
        let progress = leader.peers.iter().find(|peer| peer.id == rejection.from)?;
        if rejection.term != node.current_term() || previous != progress.match_index {
            return None;
        }

        // A rejection that was only delayed is stale indeed.
        let follower = &self.server(rejection.from)?.node;
        if follower.log().holds(previous, node.log().term_at(previous)?) {
            return None;
        }

        // The leader's `matchIndex` rests on an acknowledgement that no longer holds.
        Some(Rule::CountsAcknowledgement)
    }
}
