//! One vote per term, judged by the messages that a server sends.

use super::{Checks, Property, SentVote, Violation};
use alloc::vec::Vec;
use raft::{Body, Index, Message, NodeId};

impl Checks {
    /// Checks the vote in a message that a server sends.
    pub(crate) fn on_sent(&mut self, message: &Message, violations: &mut Vec<Violation>) {
        let Some(vote) = vote_in(message) else { return };
        let server = message.from;
        let Some(last) = self.votes.insert(server, vote) else { return };
        if last == vote {
            return;
        }

        violations.extend(second_vote(server, Some(last), vote));

        // A server whose term has fallen can also contradict a vote before its last one.
        self.has_voted_in_lower_term |= vote.0 < last.0;
        if self.has_voted_in_lower_term {
            let own_votes = self.earlier_votes.iter_from(0).filter(|(voter, _)| *voter == server);
            let second = own_votes
                .into_iter()
                .find_map(|(_, earlier)| second_vote(server, Some(*earlier), vote));
            if let Some(violation) = second {
                self.report_secondary(violation, violations);
            }
        }
        self.earlier_votes.push((server, last));
    }

    /// Removes the second votes that are reported already. Each is found twice: when it is cast, and when it is sent.
    pub(crate) fn remove_repeated_votes(&mut self, violations: &mut Vec<Violation>) {
        violations.retain(|violation| match (violation.property, violation.other) {
            (Property::OneVotePerTerm, Some(candidate)) => {
                let vote = (violation.term, candidate);
                self.second_votes.insert(violation.server, vote) != Some(vote)
            }
            _ => true,
        });
    }
}

/// The vote that a message gives. A request for votes is a vote for its sender.
pub(super) fn vote_in(Message { from: server, to, term, body }: &Message) -> Option<SentVote> {
    let candidate = match body {
        Body::RequestVoteRequest { .. } | Body::PaxosVoteRequest { .. } => *server,
        Body::RequestVoteResponse { granted: true }
        | Body::PaxosVoteResponse { granted: true, .. } => *to,
        Body::RequestVoteResponse { granted: false }
        | Body::PaxosVoteResponse { granted: false, .. }
        | Body::AppendEntriesRequest { .. }
        | Body::AppendEntriesResponse { .. }
        | Body::ReadIndexRequest { .. }
        | Body::ReadIndexResponse { .. }
        | Body::PreVoteRequest { .. }
        | Body::PreVoteResponse { .. }
        | Body::InstallSnapshotRequest { .. }
        | Body::InstallSnapshotResponse { .. }
        | Body::TimeoutNow => return None,
    };
    Some((*term, candidate))
}

/// The violation, if a vote contradicts the last one that the server sent.
pub(super) fn second_vote(
    server: NodeId,
    last: Option<SentVote>,
    (term, candidate): SentVote,
) -> Option<Violation> {
    let (last_term, last_candidate) = last?;
    if last_term != term || last_candidate == candidate {
        return None;
    }

    let property = Property::OneVotePerTerm;
    Some(Violation { property, server, other: Some(candidate), term, index: Index::ZERO })
}
