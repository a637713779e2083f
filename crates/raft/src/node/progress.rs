//! A leader's record of one follower: `nextIndex`, `matchIndex` and flow control (thesis §10.2.2).
//!
//! Invariant: `match_index` counts only entries that the follower has acknowledged in this term.

use crate::node::back_off::BackOff;
use crate::storage::Snapshot;
use crate::types::{Index, LocalTime, LogPosition, NodeId, Round};
use alloc::sync::Arc;

/// A leader's knowledge of one follower.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The follower.
    pub id: NodeId,
    /// "Index of the next log entry to send to that server".
    pub next_index: Index,
    /// "Index of highest log entry known to be replicated on server".
    pub match_index: Index,
    /// The first unacknowledged entry in flight; equal to `next_index` if there is none.
    pub(crate) in_flight_from: Index,
    /// True if the logs were found to differ. Until a success shows where they agree, only one
    /// request is in flight: each of several would be rejected, and each rejection would cause as many
    /// new ones.
    pub(crate) probing: bool,
    /// The maximum number of entries in flight to this follower, within the window. It is small
    /// after a gap, and doubles with every acknowledgement: on a network that reorders messages, a
    /// full window after each rejection would be rejected again.
    pub(crate) max_in_flight: u32,
    /// The commit index that was last sent to it.
    pub(crate) sent_commit: Index,
    /// The last round of heartbeats that it answered.
    pub(crate) round: Round,
    /// The time of its last response, which only `fast_step_down` records.
    pub(crate) responded_at: Option<LocalTime>,
    /// The attempts to reach it, which only the variant `back_off` records.
    pub(crate) back_off: BackOff,
    /// The snapshot that is being sent to it.
    pub(crate) outgoing: Option<OutgoingSnapshot>,
}

/// An outgoing snapshot. It stays the same if the leader takes a newer one; otherwise a follower
/// would never complete one if they came faster than they can be sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OutgoingSnapshot {
    pub(crate) snapshot: Arc<Snapshot>,
    /// The number of bytes that are known to have arrived.
    pub(crate) offset: u64,
    /// True if the follower may still report fewer bytes, as after a restart. Allowed once for each
    /// heartbeat, because a delayed answer reports the same.
    pub(crate) may_rewind: bool,
}

impl Progress {
    /// The snapshot that is being sent to it, if any.
    #[must_use]
    pub fn snapshot(&self) -> Option<&Snapshot> {
        self.outgoing.as_ref().map(|outgoing| &*outgoing.snapshot)
    }

    /// The progress of a follower of which nothing is known: its log may agree up to the entry
    /// before `next_index`.
    pub(crate) const fn new(id: NodeId, next_index: Index) -> Self {
        let match_index = Index::ZERO;
        let in_flight_from = next_index;
        let sent_commit = Index::ZERO;
        Self {
            id,
            next_index,
            match_index,
            in_flight_from,
            probing: false,
            max_in_flight: u32::MAX,
            sent_commit,
            round: Round::NONE,
            responded_at: None,
            back_off: BackOff::IDLE,
            outgoing: None,
        }
    }

    /// True if a rejection of a request after `previous` is outdated: the logs agree there, or it was
    /// sent before the last backtrack. While probing, only the rejection of the probe
    /// counts.
    pub(crate) fn is_stale_rejection(&self, previous: Index) -> bool {
        let is_not_the_probe = self.probing && previous.next() != self.next_index;
        previous <= self.match_index || previous >= self.next_index || is_not_the_probe
    }

    /// Records that the log agrees up to `match_index`. True if anything changed. `compacted` is the last compacted
    /// index of the leader's log.
    pub(crate) fn record_match(&mut self, match_index: Index, compacted: Index) -> bool {
        let before = (self.match_index, self.next_index, self.in_flight_from, self.probing);
        if match_index > self.match_index {
            self.match_index = match_index;
            self.max_in_flight = self.max_in_flight.saturating_mul(2);
        }

        // Probing ends once the match reaches the probe.
        let first_unknown = self.match_index.next();
        if first_unknown >= self.next_index {
            self.probing = false;
        }
        self.next_index = self.next_index.max(first_unknown);
        self.in_flight_from = self.in_flight_from.max(first_unknown);

        // A snapshot is no longer needed once the log has the next entry to send, or the follower has the snapshot.
        let is_snapshot_done = self.outgoing.as_ref().is_some_and(|outgoing| {
            self.next_index > compacted || self.match_index >= outgoing.snapshot.last.index
        });
        if is_snapshot_done {
            self.outgoing = None;
        }

        let after = (self.match_index, self.next_index, self.in_flight_from, self.probing);
        is_snapshot_done || after != before
    }

    /// Restarts from `next_index`, because the log differs or has a gap.
    pub(crate) fn become_probe(&mut self, next_index: Index, batch: u32) {
        self.next_index = next_index;
        self.in_flight_from = next_index;
        self.probing = true;
        self.max_in_flight = batch.max(1);
    }

    /// True if the snapshot that ends at this entry is being sent to the follower.
    pub(crate) fn is_receiving(&self, last: LogPosition) -> bool {
        self.outgoing.as_ref().is_some_and(|outgoing| outgoing.snapshot.last == last)
    }

    /// Records that the follower needs the chunk from `offset` on. True if it must be sent: forward
    /// always, backward once for each heartbeat.
    pub(crate) fn seek_snapshot(&mut self, offset: u64) -> bool {
        let outgoing = self.outgoing.as_mut().expect("a snapshot is being sent");
        let advances = offset > outgoing.offset;
        let rewinds = offset < outgoing.offset && outgoing.may_rewind;
        if advances || rewinds {
            outgoing.may_rewind &= !rewinds;
            outgoing.offset = offset;
        }
        advances || rewinds
    }
}
