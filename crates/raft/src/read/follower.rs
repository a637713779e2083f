//! Reads on a follower (thesis §6.4): it asks the leader for a read index, and waits until it has applied that.
//!
//! Invariant: a follower's responses repeat the highest round that it has received from its leader.

use crate::io::{Answer, Effect, Out};
use crate::node::Node;
use crate::node::role::{Follower, Role};
use crate::rule::Fired;
use crate::types::{Index, RequestId, Round, Term};

impl Node {
    /// Notes the leader's round, which every later answer repeats.
    pub(crate) fn record_round(&mut self, round: Round) {
        if let Role::Follower(Follower { following: Some(following), .. }) = &mut self.role {
            following.round = following.round.max(round);
        }
    }

    /// Handles the read index that the leader returned. `index` is none if that server cannot serve reads.
    pub(crate) fn on_read_index_response(
        &mut self,
        term: Term,
        id: RequestId,
        index: Option<Index>,
        out: &mut impl Out,
    ) {
        if term < self.current_term() {
            return;
        }
        let Role::Follower(Follower { reads, .. }) = &mut self.role else { return };

        // A client may retry with the same id, and each request gets its own response.
        let waiting = reads.iter().position(|read| read.id == id && read.index.is_none());
        let Some(position) = waiting else { return };

        if index.is_some() {
            reads[position].index = index;
        } else {
            reads.remove(position);
            out.effect(Effect::Reply(id, Answer::NotLeader { leader: None }));
        }
    }

    /// Serves the reads whose index is applied. A read without an answer for an election timeout is
    /// given up, and can be repeated.
    pub(crate) fn serve_forwarded_reads(&mut self, out: &mut impl Out) {
        let applied = self.last_applied;
        let now = self.now;
        let leader = self.leader();
        let reads = &mut self.role.expect_follower_mut().reads;
        let timeout = self.config.election_timeout;

        reads.retain(|read| {
            let answer = match read.index {
                Some(index) if index <= applied => {
                    out.fired(Fired::ServesRead { index });
                    Answer::Readable { index }
                }
                None if !now.is_within(timeout, read.requested_at) => Answer::NotLeader { leader },
                Some(_) | None => return true,
            };
            out.effect(Effect::Reply(read.id, answer));
            false
        });
    }
}
