//! The arrival of a message.

use super::run_state::{RunState, index, spec_id};
use super::spec::{Body, Id, Message, Received, Server, State};
use super::translate::Behaviour;
use crate::Result;

impl Behaviour {
    /// Takes the steps with which `i` processes a message of the run.
    pub(super) fn deliver(
        &mut self,
        i: Id,
        run_state: &RunState,
        message: &raft::Message,
    ) -> Result<()> {
        let j = spec_id(message.from);
        let term = message.term.0 + 1;
        let sent = self
            .spec
            .messages
            .iter()
            .filter(|sent| (sent.from, sent.to, sent.term) == (j, i, term));
        let candidates: Vec<Message> = sent.copied().collect();
        if let raft::Body::AppendEntriesRequest { previous, entries, .. } = &message.body {
            self.receive_append_entries(
                i,
                run_state,
                &candidates,
                index(previous.index) + entries.len(),
            );
            return Ok(());
        }

        let missing = format!("there S{} has sent nothing like it", j + 1);
        let server = &self.spec.servers[i];
        let wanted = if let raft::Body::RequestVoteRequest { .. } = message.body {
            candidates.iter().find(|sent| matches!(sent.body, Body::RequestVote { .. }))
        } else if server.term < term {
            // Only the newer term counts.
            self.spec.receive(*candidates.first().ok_or(missing)?);
            return Ok(());
        } else if let raft::Body::RequestVoteResponse { granted } = message.body
            && server.state == State::Candidate
            && server.term == term
        {
            candidates.iter().find(|sent| sent.body == Body::Vote { granted })
        } else {
            // A leader learns from an acknowledgement when it needs it; a late vote counts nowhere.
            return Ok(());
        };
        self.spec.receive_whole(*wanted.ok_or(missing)?);
        Ok(())
    }

    /// Takes the steps with which `i` processes a request that ends at the index `last`. Of the `candidates` from this
    /// term, it receives the one that changes it as in the run.
    fn receive_append_entries(
        &mut self,
        i: Id,
        run_state: &RunState,
        candidates: &[Message],
        last: usize,
    ) {
        let mut requests = candidates.to_vec();
        requests.retain(|message| matches!(message.body, Body::AppendEntries { .. }));

        let expected = if last <= run_state.log.len() {
            Body::Success { matched: last }
        } else {
            Body::Failure
        };
        let matching = matching_requests(&self.spec.servers[i], &requests, run_state);
        let best = matching
            .iter()
            .max_by_key(|(_, after, response)| (*response == expected, after.commit));

        if let Some((request, ..)) = best {
            self.spec.receive_whole(*request);
            self.restore_commit_index(i, run_state, &requests);
        } else if let Some(request) = requests.first() {
            // No request gives the run's log, so `i` only adopts the term and the role.
            while self.spec.servers[i].term < run_state.term
                || self.spec.servers[i].state != run_state.state
            {
                if self.spec.receive(*request) != Received::Stays {
                    break;
                }
            }
        }
    }

    /// Raises a `commitIndex` that an old request has lowered, by receiving a newer request again. Otherwise the
    /// server would send the lower one once it leads.
    fn restore_commit_index(&mut self, i: Id, run_state: &RunState, requests: &[Message]) {
        let server = &self.spec.servers[i];
        if server.commit >= server.highest_commit {
            return;
        }

        let matching = matching_requests(server, requests, run_state);
        let highest = matching.iter().max_by_key(|(_, after, _)| after.commit);
        if let Some((request, after, _)) = highest
            && after.commit > server.commit
        {
            self.spec.receive_whole(*request);
        }
    }
}

/// The server after this message, and its answer.
pub(super) fn dry_run(server: &Server, message: &Message) -> (Server, Body) {
    let mut server = server.clone();
    loop {
        match server.receive(message) {
            Received::Stays => {}
            Received::Leaves => return (server, message.body),
            Received::Answered(answer) => return (server, answer.body),
        }
    }
}

/// The requests that take the specification's server to the run's state, each with that state and the response.
fn matching_requests(
    server: &Server,
    requests: &[Message],
    run_state: &RunState,
) -> Vec<(Message, Server, Body)> {
    let mut matching = Vec::new();
    for request in requests {
        let (after, response) = dry_run(server, request);
        if run_state.matches(&after) {
            matching.push((*request, after, response));
        }
    }
    matching
}
