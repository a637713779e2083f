//! Reads that wait until the leader has confirmed its leadership (thesis §6.4).

use crate::types::{Index, LocalTime, NodeId, RequestId, Round};
use alloc::collections::VecDeque;
use alloc::vec::Vec;

/// The receiver of a read index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reader {
    /// A client of the leader.
    Client(RequestId),
    /// A follower, for one of its clients.
    Follower(NodeId, RequestId),
}

/// A read for which a follower asked its leader for a read index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Forwarded {
    pub(crate) id: RequestId,
    /// The follower's clock when it asked. Question and answer can be lost.
    pub(crate) requested_at: LocalTime,
    /// The read index, once the leader has answered.
    pub(crate) index: Option<Index>,
}

/// The waiting reads of a leader.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Reads {
    /// Reads that wait for a committed entry of the leader's own term.
    pub(crate) deferred: Vec<Reader>,
    /// Reads that wait until a majority answered their round, with their read index.
    pub(crate) unconfirmed: VecDeque<(Round, Index, Reader)>,
    /// The last round that began.
    pub(crate) round: Round,
    /// The start of each unanswered round, on the leader's clock.
    pub(crate) round_starts: VecDeque<(Round, LocalTime)>,
    /// The start of the last round that a majority answered.
    pub(crate) confirmed_at: Option<LocalTime>,
    /// True if TimeoutNow was sent. No lease holds from then on in this
    /// term.
    pub(crate) sent_timeout_now: bool,
}
