//! Counters of a server. The world counts, so a crash loses nothing.

use crate::network::flight::MessageKind;
use crate::server::role_kind::Edge;
use crate::time::{Duration, Time};
use alloc::collections::VecDeque;
use litemap::LiteMap;
use raft::{Index, NodeId};

/// The numbers of one server.
#[derive(Clone, Debug, Default)]
pub struct ServerStats {
    sent: [u32; MessageKind::COUNT],
    /// The bytes of all that.
    bytes: u64,
    received: [u32; MessageKind::COUNT],
    /// The number of times it took each edge of the role diagram.
    edge_count: [u32; Edge::COUNT],
    /// The total time in flight of its messages, and their number.
    outbound_latency: (u64, u32),
    /// The same for received messages.
    inbound_latency: (u64, u32),
    /// The time at which it last heard from each other server.
    last_contact: LiteMap<NodeId, Time>,
    /// The last entries that it appended, and when.
    appended: VecDeque<(Index, Time)>,
}

impl ServerStats {
    /// The number of recent entries whose time is kept.
    const LAST_ENTRIES: usize = 10;

    pub(crate) fn count_edge(&mut self, edge: Edge) {
        self.edge_count[edge as usize] += 1;
    }

    pub(crate) fn count_sent(&mut self, kind: MessageKind, bytes: u32) {
        self.sent[kind as usize] += 1;
        self.bytes += u64::from(bytes);
    }

    /// Counts a sent message that arrived after this time in flight.
    pub(crate) fn count_arrived(&mut self, after: Duration) {
        self.outbound_latency = (self.outbound_latency.0 + after.0, self.outbound_latency.1 + 1);
    }

    pub(crate) fn count_received(
        &mut self,
        kind: MessageKind,
        from: NodeId,
        after: Duration,
        now: Time,
    ) {
        self.received[kind as usize] += 1;
        self.inbound_latency = (self.inbound_latency.0 + after.0, self.inbound_latency.1 + 1);
        self.last_contact.insert(from, now);
    }

    /// Forgets the arrival times of the entries after `last`.
    pub(crate) fn forget_entries_after(&mut self, last: Index) {
        while self.appended.back().is_some_and(|(index, _)| last < *index) {
            self.appended.pop_back();
        }
    }

    /// Records `count` entries appended after `previous`, in place of those that were there.
    pub(crate) fn count_appended(&mut self, previous: Index, count: usize, now: Time) {
        self.forget_entries_after(previous);
        let last = previous.0 + count as u64;
        let first = (previous.0 + 1).max(last.saturating_sub(Self::LAST_ENTRIES as u64 - 1));
        self.appended.extend((first..=last).map(|index| (Index(index), now)));
        while Self::LAST_ENTRIES < self.appended.len() {
            self.appended.pop_front();
        }
    }

    /// The number of times it took this edge of the role diagram.
    #[must_use]
    pub const fn edge_count(&self, edge: Edge) -> u32 {
        self.edge_count[edge as usize]
    }

    /// The numbers of sent and received messages of this kind.
    #[must_use]
    pub const fn messages(&self, kind: MessageKind) -> (u32, u32) {
        (self.sent[kind as usize], self.received[kind as usize])
    }

    /// The number of sent messages, and their size.
    #[must_use]
    pub fn sent(&self) -> (u64, u64) {
        (self.sent.iter().copied().map(u64::from).sum(), self.bytes)
    }

    /// The average round-trip time. None unless messages arrived in both directions.
    #[must_use]
    pub fn mean_round_trip(&self) -> Option<Duration> {
        let mean = |(all, count): (u64, u32)| all.checked_div(u64::from(count));
        Some(Duration(mean(self.outbound_latency)? + mean(self.inbound_latency)?))
    }

    /// The time at which it last heard from this server.
    #[must_use]
    pub fn last_contact(&self, from: NodeId) -> Option<Time> {
        self.last_contact.get(&from).copied()
    }

    /// The last entries that it appended, the newest last, and when.
    pub fn appended(&self) -> impl DoubleEndedIterator<Item = (Index, Time)> {
        self.appended.iter().copied()
    }
}
