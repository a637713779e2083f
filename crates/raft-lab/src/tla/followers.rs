//! A leader's knowledge of its followers.
//!
//! In raft.tla `nextIndex` and `matchIndex` follow from the order in which answers arrive, and the
//! network may duplicate any message. So a leader receives an earlier answer again whenever it needs
//! to stand where the run's leader stands.

use super::deliver::dry_run;
use super::run_state::RunState;
use super::spec::{Body, Id, Message, SERVERS, Server};
use super::translate::Behaviour;

impl Behaviour {
    /// Takes the steps that give the leader `i` its new entries and its commit index.
    pub(super) fn catch_up_leader(&mut self, i: Id, run_state: &RunState) {
        while let Some(entry) = run_state.log.get(self.spec.servers[i].log.len()) {
            // The run may deliver an empty heartbeat later, which raft.tla can send only before the next entry exists.
            self.broadcast_append_entries(i);
            self.spec.client_request(i, entry.value);
        }

        if self.spec.servers[i].highest_commit < run_state.commit {
            // Likewise, this is the last chance to send a request with the old commit index.
            self.broadcast_append_entries(i);

            // raft.tla commits as far as `matchIndex` allows, so that is raised or lowered to at most the run's commit index.
            for j in (0..SERVERS).filter(|j| *j != i) {
                let best = self
                    .acknowledged_indexes(i, j)
                    .filter(|index| *index <= run_state.commit)
                    .max();
                let best = best.unwrap_or_default();
                if self.spec.servers[i].matched[j] != best {
                    self.receive_acknowledgement(i, j, best);
                }
            }
            self.spec.advance_commit_index(i);
        }
    }

    fn broadcast_append_entries(&mut self, i: Id) {
        for j in (0..SERVERS).filter(|j| *j != i) {
            self.spec.append_entries(i, j);
        }
    }

    /// The messages from `j` to `i` in the term of `i`.
    pub(super) fn inbox(&self, i: Id, j: Id) -> impl Iterator<Item = Message> {
        let term = self.spec.servers[i].term;
        self.spec
            .messages
            .iter()
            .filter(move |message| (message.from, message.to, message.term) == (j, i, term))
            .copied()
    }

    /// The indexes that `j` has acknowledged to the leader `i`.
    fn acknowledged_indexes(&self, i: Id, j: Id) -> impl Iterator<Item = usize> {
        self.inbox(i, j).filter_map(|message| match message.body {
            Body::Success { matched } => Some(matched),
            Body::RequestVote { .. }
            | Body::Vote { .. }
            | Body::AppendEntries { .. }
            | Body::Failure => None,
        })
    }

    /// The leader `i` receives the acknowledgement of this index, again if it had it. Does nothing if `j` never sent one.
    fn receive_acknowledgement(&mut self, i: Id, j: Id, matched: usize) {
        let answer = Body::Success { matched };
        let answer = self.inbox(i, j).find(|message| message.body == answer);
        if let Some(answer) = answer {
            self.spec.receive_whole(answer);
        }
    }

    /// Makes the follower `j` acknowledge exactly this index, by receiving an earlier request again. False if no
    /// request does that without changing the follower.
    fn provoke_acknowledgement(&mut self, i: Id, j: Id, matched: usize) -> bool {
        let server = &self.spec.servers[j];
        let term = self.spec.servers[i].term;
        let request = self.spec.messages.iter().copied().find(|message| {
            (message.from, message.to, message.term) == (i, j, term)
                && is_only_acknowledged(message, server, matched)
        });

        let Some(request) = request else { return false };
        self.spec.receive_whole(request);
        true
    }

    /// Brings `nextIndex[i][j]` to `next`, by letting `i` receive responses of `j` again. False if none leads there.
    pub(super) fn try_set_next_index(&mut self, i: Id, j: Id, next: usize) -> bool {
        let current = self.spec.servers[i].next[j];
        if current == next {
            return true;
        }

        let was_acknowledged = self.acknowledged_indexes(i, j).any(|index| index + 1 == next);
        if was_acknowledged || self.provoke_acknowledgement(i, j, next - 1) {
            self.receive_acknowledgement(i, j, next - 1);
            return true;
        }

        // Each rejection lowers `nextIndex` by one, so it must start above `next`.
        let Some(failure) = self.inbox(i, j).find(|message| message.body == Body::Failure) else {
            return false;
        };
        if current < next {
            let Some(above) = self.acknowledged_indexes(i, j).filter(|index| *index >= next).min()
            else {
                return false;
            };
            self.receive_acknowledgement(i, j, above);
        }

        while self.spec.servers[i].next[j] > next {
            self.spec.receive_whole(failure);
        }
        true
    }
}

/// True if the server would acknowledge this request up to `matched`, and not change.
fn is_only_acknowledged(request: &Message, server: &Server, matched: usize) -> bool {
    if !matches!(request.body, Body::AppendEntries { .. }) || request.term != server.term {
        return false;
    }

    let (after, response) = dry_run(server, request);
    let is_unchanged = after.term == server.term
        && after.state == server.state
        && after.log == server.log
        && after.highest_commit == server.highest_commit;
    is_unchanged && response == Body::Success { matched }
}
