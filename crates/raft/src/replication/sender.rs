//! A leader's requests: entries in batches and pipelined (thesis §10.2.2), heartbeats and snapshot chunks.
//!
//! Invariant: at most `window` entries are in flight to a follower, and only one request with entries while it is probed.

use crate::config::Config;
use crate::io::message::{Body, Message, SnapshotInfo};
use crate::io::{Effect, Out};
use crate::log::{Entries, Log};
use crate::node::Node;
use crate::node::pending::Appended;
use crate::node::progress::{OutgoingSnapshot, Progress};
use crate::node::role::Leader;
use crate::rule::{Fired, Rule};
use crate::storage::durable::Durable;
use crate::storage::{Persistent, Snapshot};
use crate::types::{Index, LogPosition, NodeId, Round, Term};
use alloc::sync::Arc;

/// The state that a leader reads to build requests. It is borrowed separately, so that the followers' [`Progress`]
/// can change meanwhile.
pub(crate) struct Sender<'a> {
    id: NodeId,
    term: Term,
    pub(crate) config: &'a Config,
    pub(crate) log: &'a Log,
    snapshot: Option<&'a Arc<Snapshot>>,
    commit_index: Index,
    durable: &'a Durable,
    /// The round of heartbeats for reads (thesis §6.4).
    round: Round,
}

impl Node {
    /// Borrows a [`Sender`] and the leader's state at once. Only a leader calls it.
    #[inline]
    pub(crate) fn split_leader(&mut self) -> (Sender<'_>, &mut Leader) {
        let Self { id, config, persistent, durable, commit_index, role, .. } = self;
        let leader = role.expect_leader_mut();
        let Persistent { current_term, log, snapshot, .. } = persistent;
        let sender = Sender {
            id: *id,
            term: *current_term,
            config,
            log,
            snapshot: snapshot.as_ref(),
            commit_index: *commit_index,
            durable,
            round: leader.reads.round,
        };
        (sender, leader)
    }
}

impl Sender<'_> {
    /// Sends the entries that `peer` lacks, within the window. `next_index` runs ahead of the
    /// acknowledgements (thesis §10.2.2); a rejection moves it back.
    pub(crate) fn send_entries(
        &self,
        peer: &mut Progress,
        appended: Appended<'_>,
        out: &mut impl Out,
    ) {
        if peer.back_off.is_sleeping() {
            return;
        }
        if peer.next_index <= self.log.compacted().index {
            // This only starts a snapshot. Responses and heartbeats continue it.
            if peer.outgoing.is_none() {
                self.send_snapshot(peer, out);
            }
            return;
        }

        let window = u64::from(self.config.window.min(peer.max_in_flight));
        while !peer.probing && peer.next_index <= self.log.last_index() {
            let in_flight = peer.next_index.0.saturating_sub(peer.in_flight_from.0);
            let max_entries = window.saturating_sub(in_flight).min(u64::from(self.config.batch));
            let max_entries = max_entries.min(self.sendable_count_from(peer.next_index));
            let max_bytes = u64::from(self.config.batch_bytes);

            // Sharing this step's entries saves a copy for each follower. A single entry may exceed the limit on
            // bytes.
            let Appended { previous, entries: new } = appended;
            let can_share = peer.next_index.previous() == previous
                && new.len() as u64 <= max_entries
                && (new.len() == 1 || new.bytes() <= max_bytes);
            let entries = if can_share {
                new.clone()
            } else {
                self.log.run_from(peer.next_index, max_entries as usize, max_bytes)
            };

            // The window is full, or the remaining entries must reach the disk first.
            if entries.is_empty() {
                return;
            }

            let count = entries.len() as u64;
            self.send_append(peer, entries, out);
            peer.next_index.0 = peer.next_index.0.saturating_add(count);
        }
    }

    /// Sends one request at `nextIndex`, to find where the logs match. If it is lost, the next heartbeat probes
    /// the same index.
    pub(crate) fn send_probe(&self, peer: &mut Progress, out: &mut impl Out) {
        if peer.back_off.is_sleeping() {
            return;
        }
        if peer.next_index <= self.log.compacted().index {
            self.send_snapshot(peer, out);
            return;
        }

        let max_entries = u64::from(self.config.batch.min(self.config.window));
        let max_entries = max_entries.min(self.sendable_count_from(peer.next_index)) as usize;
        let bytes = u64::from(self.config.batch_bytes);
        self.send_append(peer, self.log.run_from(peer.next_index, max_entries, bytes), out);
    }

    /// The maximum number of entries from `index` on that may be sent: without `parallel_disk`, only durable ones.
    #[inline]
    const fn sendable_count_from(&self, index: Index) -> u64 {
        let last = if self.config.parallel_disk { Index::MAX } else { self.durable.last_index() };
        last.next().0.saturating_sub(index.0)
    }

    /// Sends a heartbeat. A follower that needs compacted entries gets the current snapshot chunk instead.
    pub(crate) fn send_heartbeat(&self, peer: &mut Progress, out: &mut impl Out) {
        if peer.next_index <= self.log.compacted().index
            && !peer.back_off.is_sleeping()
            && !self.config.skips_rule(Rule::SnapshotWhenBehind, out)
        {
            // The chunk may have been lost, and it resets the follower's election timer too.
            if let Some(outgoing) = &mut peer.outgoing {
                outgoing.may_rewind = true;
            }
            self.send_snapshot(peer, out);
            // A chunk carries no round, so reads also need an AppendEntries.
            if self.round.is_none() {
                return;
            }
        }
        self.send_empty_append(peer, out);
    }

    /// Sends an AppendEntries without entries.
    #[inline]
    pub(crate) fn send_empty_append(&self, peer: &mut Progress, out: &mut impl Out) {
        self.send_append(peer, Entries::None, out);
    }

    /// With `eager_commit`, sends a heartbeat to a follower that has entries which it does not know to be committed.
    #[inline]
    pub(crate) fn send_commit_index(&self, peer: &mut Progress, out: &mut impl Out) {
        let is_outdated = peer.sent_commit < peer.match_index.min(self.commit_index);
        if self.config.eager_commit && is_outdated {
            self.send_heartbeat(peer, out);
        }
    }

    /// Sends the next chunk of the snapshot to `peer`, or repeats one.
    pub(crate) fn send_snapshot(&self, peer: &mut Progress, out: &mut impl Out) {
        let Some(newest) = self.snapshot else { return };
        if peer.back_off.is_sleeping() {
            return;
        }

        let start =
            || OutgoingSnapshot { snapshot: Arc::clone(newest), offset: 0, may_rewind: false };
        let outgoing = peer.outgoing.get_or_insert_with(start);
        let Snapshot { last, configuration, configured_at, state } = &*outgoing.snapshot;

        let offset = outgoing.offset.min(state.len() as u64);
        let rest = state.get(offset as usize..).unwrap_or(&[]);
        let count = (self.config.snapshot_chunk.max(1) as usize).min(rest.len());
        let data = rest.get(..count).unwrap_or(rest).into();
        let done = count == rest.len();

        out.fired(Fired::SendsSnapshot { to: peer.id, last: *last, offset });
        let last = *last;
        let configuration = *configuration;
        let about = SnapshotInfo { last, configuration, configured_at: *configured_at }.into();
        self.send(peer.id, Body::InstallSnapshotRequest { about, offset, data, done }, out);
    }

    /// Sends an AppendEntries with these entries, which start at the peer's `nextIndex`.
    fn send_append(&self, peer: &mut Progress, entries: Entries, out: &mut impl Out) {
        // If that entry is compacted, or during a back-off, prevLogIndex is 0, which always matches.
        let previous = if peer.back_off.is_sleeping() {
            LogPosition::default()
        } else {
            self.log.position(peer.next_index.previous()).unwrap_or_default()
        };

        let leader_commit = self.commit_index;
        let round = self.round;
        peer.sent_commit = leader_commit;
        let body = Body::AppendEntriesRequest { previous, entries, leader_commit, round };
        self.send(peer.id, body, out);
    }

    fn send(&self, to: NodeId, body: Body, out: &mut impl Out) {
        out.effect(Effect::Send(Message { from: self.id, to, term: self.term, body }));
    }
}
