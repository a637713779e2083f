//! Finds the caveats of a step.

use crate::cluster::consequences::Caveat;
use crate::cluster::state::Cluster;
use crate::settings::values::Settings;
use raft::{AppendResult, Body, Fired, Index, Message, Role, Rule};

impl Cluster {
    /// The caveat for a message that is about to be delivered, judged before its receiver's step.
    pub(super) fn message_caveat(&self, message: &Message) -> Option<Caveat> {
        if let Body::AppendEntriesResponse { result: verdict, .. } = message.body {
            let AppendResult::Rejected { previous, .. } = verdict else { return None };
            return self.lost_entries(message, previous);
        }

        let tally = match (self.server(message.to)?.node.role(), &message.body) {
            (
                Role::Candidate(candidate),
                Body::RequestVoteResponse { granted: true }
                | Body::PaxosVoteResponse { granted: true, .. }
                | Body::PreVoteResponse { granted: true },
            ) => candidate.tally,
            (Role::PreCandidate(candidate), Body::PreVoteResponse { granted: true }) => {
                candidate.tally
            }
            (_, _) => return None,
        };
        if tally.votes.contains(message.from) { Some(Caveat::RepeatedVote) } else { None }
    }

    /// The caveat for a follower that rejects a `prevLogIndex` which it has acknowledged and has lost since.
    fn lost_entries(&self, rejection: &Message, previous: Index) -> Option<Caveat> {
        let node = &self.server(rejection.to)?.node;
        let Role::Leader(leader) = node.role() else { return None };
        let progress = leader.peers.iter().find(|peer| peer.id == rejection.from)?;
        if rejection.term != node.current_term() || previous != progress.match_index {
            return None;
        }

        // If the follower still has the entry, the rejection was only delayed.
        let follower = &self.server(rejection.from)?.node;
        if follower.log().contains(previous, node.log().term_at(previous)?) {
            return None;
        }

        // The leader's `matchIndex` rests on an acknowledgement that no longer holds.
        Some(Caveat::LostEntries)
    }
}

/// The caveat for a fired rule that had another timeout than its sentence names.
pub(super) fn variant_caveat(settings: &Settings, fired: &[Fired]) -> Option<Caveat> {
    let has_fired = |rule| fired.iter().any(|it| it.rule() == rule);
    if settings.raft.variants.polling && has_fired(Rule::HeardFromLeader) {
        Some(Caveat::Polling)
    } else if settings.raft.variants.fast_step_down && has_fired(Rule::LosesQuorum) {
        Some(Caveat::FastStepDown)
    } else {
        None
    }
}
