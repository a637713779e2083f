//! An event as the server's handler gets it.

use super::wire::name;
use raft::{Body, Message, NodeId, Round, Term};

/// The separator between a reply and its request, in the note of a message. JSON has no line breaks.
pub(crate) const THEN_REQUEST: &str = ",\n";

/// An event for a server.
pub(crate) struct Event {
    pub(crate) handler: &'static str,
    pub(crate) arguments: String,
    /// The sender of a request, with its text, its positions and its round.
    pub(crate) asked: Option<Waits>,
}

pub(crate) struct Waits {
    pub(crate) from: NodeId,
    pub(crate) text: String,
    pub(crate) before: u64,
    pub(crate) last: u64,
    pub(crate) round: Round,
}

impl Event {
    pub(crate) const fn of(handler: &'static str, arguments: String) -> Self {
        Self { handler, arguments, asked: None }
    }

    pub(crate) fn received(message: &Message, text: String) -> Option<Self> {
        let from = message.from;
        let arguments = [&text, ",\"", &name(from), "\""].concat();
        let asked = |before, last, round| Some(Waits { from, text, before, last, round });
        Some(match &message.body {
            Body::RequestVoteRequest { .. } => {
                Self { asked: asked(0, 0, Round::NONE), ..Self::of("requestVote", arguments) }
            }
            Body::AppendEntriesRequest { previous, entries, round, .. } => {
                let before = previous.index.0;
                let asked = asked(before, before + entries.len() as u64, *round);
                Self { asked, ..Self::of("appendEntries", arguments) }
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
    pub(crate) fn asked_in(&self) -> Option<Term> {
        let (_, request) = self.arguments.split_once(THEN_REQUEST)?;
        request.strip_prefix("{\"term\":")?.split(',').next()?.parse().ok().map(Term)
    }
}
