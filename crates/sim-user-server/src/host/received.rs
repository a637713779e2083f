//! The votes and acknowledgements that a user server has really received.

use litemap::LiteMap;
use raft::simulation::quorum_index;
use raft::{AppendResult, Body, Index, Input, Message, Node, NodeId, NodeSet, Term};

/// The replies that a server has received to the requests of its current term.
#[derive(Clone, Debug, Default)]
pub(crate) struct Received {
    term: Term,
    pub(super) votes: NodeSet,
    /// The senders of votes for an earlier term.
    pub(super) stale_votes: NodeSet,
    acknowledged: LiteMap<NodeId, Index>,
    /// True if the last event was a message of another term, or a reply to one.
    pub(super) is_stale: bool,
}

impl Received {
    /// Records the reply in `input`, if it is one. `request_term` is the term of the request that it answers.
    pub(crate) fn record(&mut self, node: &Node, input: &Input, request_term: Option<Term>) {
        // Each term starts afresh, with only the server's own vote.
        if self.term != node.current_term() {
            *self = Self { term: node.current_term(), ..Self::default() };
        }
        self.votes.insert(node.id());
        self.is_stale = false;

        let Input::Receive(Message { from, term, body, .. }) = input else { return };
        self.is_stale = request_term.unwrap_or(*term) != self.term;

        if *body == (Body::RequestVoteResponse { granted: true }) {
            let votes = if self.is_stale { &mut self.stale_votes } else { &mut self.votes };
            votes.insert(*from);
        } else if let Body::AppendEntriesResponse { result: verdict, .. } = body
            && let AppendResult::Success { match_index } = verdict
            && !self.is_stale
        {
            self.acknowledged.insert(*from, self.matched(*from).max(*match_index));
        }
    }

    /// The highest index that this peer has acknowledged.
    pub(super) fn matched(&self, peer: NodeId) -> Index {
        self.acknowledged.get(&peer).copied().unwrap_or_default()
    }

    /// The last index that at least so many servers are known to have, the leader included.
    pub(super) fn replicated(&self, leader: &Node, copies: usize) -> Index {
        let mut last_indexes: Vec<Index> = self.acknowledged.values().copied().collect();
        last_indexes.push(leader.log().last_index());

        quorum_index(copies, last_indexes.iter().copied())
    }
}
