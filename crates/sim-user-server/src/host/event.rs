//! An event as the server's handler gets it.

use super::wire::name;
use raft::{Body, Message, NodeId, Round, Term};

/// The separator between a reply and its request, in the note of a message. JSON has no line breaks.
pub(crate) const REQUEST_SEPARATOR: &str = ",\n";

/// An event for a server.
pub(crate) struct Event {
    pub(crate) handler: &'static str,
    pub(crate) arguments: String,
    /// The request that the handler answers, if the event is one.
    pub(crate) request: Option<IncomingRequest>,
}

/// The parts of a request that its reply needs.
pub(crate) struct IncomingRequest {
    pub(crate) from: NodeId,
    pub(crate) text: String,
    pub(crate) previous_index: u64,
    pub(crate) last_index: u64,
    pub(crate) round: Round,
}

impl Event {
    pub(crate) const fn of(handler: &'static str, arguments: String) -> Self {
        Self { handler, arguments, request: None }
    }

    /// The event for a message, whose JSON is `text`; none if user servers have no handler for it.
    pub(crate) fn received(message: &Message, text: String) -> Option<Self> {
        let from = message.from;
        let arguments = [&text, ",\"", &name(from), "\""].concat();

        Some(match &message.body {
            Body::RequestVoteRequest { .. } => {
                let request = IncomingRequest {
                    from,
                    text,
                    previous_index: 0,
                    last_index: 0,
                    round: Round::NONE,
                };
                Self { request: Some(request), ..Self::of("requestVote", arguments) }
            }
            Body::AppendEntriesRequest { previous, entries, round, .. } => {
                let previous_index = previous.index.0;
                let last_index = previous_index + entries.len() as u64;
                let request =
                    IncomingRequest { from, text, previous_index, last_index, round: *round };
                Self { request: Some(request), ..Self::of("appendEntries", arguments) }
            }
            Body::RequestVoteResponse { .. } => Self::of("requestVoteReply", arguments),
            Body::AppendEntriesResponse { .. } => Self::of("appendEntriesReply", arguments),
            Body::PreVoteRequest { .. }
            | Body::PreVoteResponse { .. }
            | Body::InstallSnapshotRequest { .. }
            | Body::InstallSnapshotResponse { .. }
            | Body::ReadIndexRequest { .. }
            | Body::ReadIndexResponse { .. }
            | Body::TimeoutNow
            | Body::PaxosVoteRequest { .. }
            | Body::PaxosVoteResponse { .. } => return None,
        })
    }

    /// The term of the request that this reply answers, if its sender is a user server.
    pub(crate) fn request_term(&self) -> Option<Term> {
        let (_, request) = self.arguments.split_once(REQUEST_SEPARATOR)?;
        request.strip_prefix("{\"term\":")?.split(',').next()?.parse().ok().map(Term)
    }
}
