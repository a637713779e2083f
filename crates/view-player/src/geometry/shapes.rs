//! The outlines and names that the lab and the stage share.

use sim::MessageKind;

/// The number of colours for terms. Term `n` and term `n + TERM_COLOURS` share one.
pub const TERM_COLOURS: u64 = 10;

/// The id of a kind's shape.
#[must_use]
pub const fn shape_id(kind: MessageKind) -> &'static str {
    match kind {
        MessageKind::VoteRequest | MessageKind::PreVoteRequest | MessageKind::ReadIndexRequest => {
            "shape-vote-request"
        }
        MessageKind::TimeoutNow => "shape-timeout-now",
        MessageKind::Vote | MessageKind::PreVote | MessageKind::ReadIndex => "shape-vote",
        MessageKind::VoteDenial | MessageKind::PreVoteDenial => "shape-denial",
        MessageKind::Entries => "shape-entries",
        MessageKind::Snapshot => "shape-snapshot",
        MessageKind::Heartbeat => "shape-heartbeat",
        MessageKind::Acknowledgement | MessageKind::SnapshotProgress => "shape-acknowledgement",
        MessageKind::Rejection => "shape-refusal",
    }
}

/// A leader's crown, around its middle, about 16 wide.
pub const CROWN: &str = "M-8 5-9.5-5-4 0 0-6 4 0 9.5-5 8 5Z";

/// A client, as the outline of a laptop in a box of 16 by 12.
pub const CLIENT: &str = "M3 1h10v7H3zM.5 11h15";
