//! The kinds of marks.

use super::commit::Copies;
use crate::records::exchange::{Ballot, ConsistencyCheck};
use raft::{Entry, Index, LogPosition, Term};

/// A fact about one server's part in replication or in an election.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LaneMark {
    /// It asks for votes with this last entry.
    RequestsVotes(LogPosition),
    /// It has answered the candidate.
    Ballot(Ballot),
    /// It has checked a request of the leader, or is about to.
    Check(ConsistencyCheck),
    /// Entries or a snapshot are in flight to it.
    Arriving(Arriving),
    /// The leader's `nextIndex` for it.
    NextIndex {
        /// The current value.
        index: Index,
        /// The value before the leader stepped back, while the retry is in flight.
        previous: Option<Index>,
    },
    /// It is the leader, and counts the copies of an uncommitted entry.
    Copies(Copies),
    /// Its copy of the entry at this index does not count yet, because it is not on disk.
    Writing(Index),
    /// The same, because its acknowledgement is in flight.
    Replying(Index),
}

/// Consecutive indexes in flight to a follower.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arriving {
    /// The first.
    pub first: Index,
    /// The last.
    pub last: Index,
    /// The sender's term.
    pub term: Term,
    /// The entry at the first index; none for a snapshot.
    pub entry: Option<Entry>,
}
