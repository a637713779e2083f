//! Log compaction (§7, thesis §5): a snapshot replaces applied entries, and InstallSnapshot (Figure 13) sends it in
//! chunks to followers that need compacted entries.
//!
//! Invariant: a snapshot covers only committed entries, and holds the configuration as of its last entry.

use crate::io::message::{Body, Chunk, SnapshotInfo};
use crate::io::{Effect, Out};
use crate::node::Node;
use crate::node::configurations::Configurations;
use crate::node::role::{Follower, IncomingSnapshot, Role};
use crate::rule::{Fired, Rule};
use crate::storage::{Snapshot, Write, WriteId};
use crate::types::{Index, LogPosition, NodeId, Term};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl Snapshot {
    /// The maximum size of a state, in bytes, that is saved or accepted from a leader.
    pub const MAX_BYTES: u64 = 1 << 26;
}

impl Node {
    /// True if a new snapshot would cover more than the last one. False if this server does not
    /// know the configuration as of now: a server that installed such a snapshot could never be
    /// elected.
    #[must_use]
    pub fn can_compact(&self) -> bool {
        let knows_configuration = self.configurations.as_of(self.last_applied).is_some();
        knows_configuration && self.last_applied > self.snapshot_requested && !self.config.paxos
    }

    /// True if the last state passed as [`crate::Input::SnapshotTaken`] was dropped, because it exceeds
    /// [`Snapshot::MAX_BYTES`]. The log is then not compacted, and grows until a state fits again.
    #[must_use]
    pub const fn is_snapshot_too_large(&self) -> bool {
        self.is_snapshot_too_large
    }

    /// Requests a snapshot after every `snapshot_every` applied entries.
    pub(crate) fn request_snapshot_if_due(&mut self, out: &mut impl Out) {
        let interval = u64::from(self.config.snapshot_every);
        if interval > 0 && self.last_applied.0.saturating_sub(self.snapshot_requested.0) >= interval
        {
            self.request_snapshot(out);
        }
    }

    /// Requests the state machine's state, if a new snapshot would cover more than the last one.
    pub(crate) fn request_snapshot(&mut self, out: &mut impl Out) {
        if self.can_compact() {
            self.snapshot_requested = self.last_applied;
            out.effect(Effect::TakeSnapshot(self.last_applied));
        }
    }

    /// Saves a snapshot of the state after `index`, and compacts the log. A tail of entries stays
    /// for followers that lag.
    pub(crate) fn save_snapshot(&mut self, index: Index, state: Arc<[u8]>, out: &mut impl Out) {
        let newest = self.snapshot().map_or(Index::ZERO, |snapshot| snapshot.last.index);
        if index <= newest || index > self.last_applied {
            return;
        }
        let Some(last) = self.log().position(index) else { return };
        let Some((configured_at, configuration)) = self.configurations.as_of(index) else { return };

        let bytes = state.len() as u64;
        self.is_snapshot_too_large = bytes > Snapshot::MAX_BYTES;
        if self.is_snapshot_too_large {
            out.fired(Fired::SnapshotTooLarge { last, bytes, max: Snapshot::MAX_BYTES });
            return;
        }

        let tail = u64::from(self.config.snapshot_tail);
        let compact_through = Index(index.0.saturating_sub(tail)).max(self.log().compacted().index);
        out.fired(Fired::SavesSnapshot { last, compacted: compact_through });
        let snapshot = Snapshot { last, configuration, configured_at, state };
        let keeps_log = true;
        self.write_snapshot(snapshot, keeps_log, compact_through, out);
    }

    /// Adopts a snapshot and requests its write. If `keeps_log`, the log is compacted up to `compact`; otherwise it
    /// is discarded.
    fn write_snapshot(
        &mut self,
        snapshot: Snapshot,
        keeps_log: bool,
        compact_through: Index,
        out: &mut impl Out,
    ) {
        let id = WriteId::Snapshot { last: snapshot.last };
        let write = Write::Snapshot {
            snapshot: Arc::new(snapshot),
            keeps: keeps_log,
            compact: compact_through,
        };
        if keeps_log {
            self.persist_entries(out);
        }

        // The same write is applied to the state in memory, and requested from the disk.
        self.persistent.write(&write);
        self.durable.record_full_request(&self.persistent.log);
        self.persist(id, write, out);
    }

    /// Handles a chunk from the leader.
    pub(crate) fn on_install_snapshot(
        &mut self,
        leader: NodeId,
        term: Term,
        chunk: Chunk<'_>,
        out: &mut impl Out,
    ) {
        let Chunk { about: SnapshotInfo { last, .. }, offset, .. } = chunk;
        if term < self.current_term() && self.enforces_request_term(out) {
            out.fired(Fired::StaleRequest { ours: self.current_term(), theirs: term });
            self.send(leader, Body::InstallSnapshotResponse { last, offset }, out);
            return;
        }
        let is_following = self.try_follow_leader(leader, out);
        if !is_following {
            return;
        }

        if last.index <= self.commit_index && self.ignores_old_snapshot(last.index, out) {
            out.fired(Fired::HasSnapshot { last });
        } else if let Some(bytes) = self.receive_chunk(leader, chunk, out) {
            self.install(chunk.about, bytes, out);
        } else {
            return;
        }

        // A complete snapshot is acknowledged like entries.
        if let Role::Follower(Follower { following: Some(following), .. }) = &mut self.role {
            following.incoming = None;
            following.record_match(last.index);
        }
        self.pending.matched = Some(last.index);
    }

    /// Appends the chunk if it is the next one, and returns the state once it is complete.
    /// Otherwise replies with the offset at which to continue.
    fn receive_chunk(
        &mut self,
        leader: NodeId,
        chunk: Chunk<'_>,
        out: &mut impl Out,
    ) -> Option<Vec<u8>> {
        let Chunk { about: SnapshotInfo { last, .. }, offset, data, done } = chunk;
        let following = self.role.expect_follower_mut().following.as_mut();
        let following = following.expect("the sender is the leader");

        let partial = following.incoming.take().filter(|incoming| incoming.last == last);
        let mut bytes = partial.map_or(Vec::new(), |incoming| incoming.bytes);

        let expected = bytes.len() as u64;
        let exceeds_limits =
            expected + data.len() as u64 > Snapshot::MAX_BYTES || last.index > Index::MAX;
        if offset == expected && !exceeds_limits {
            out.fired(Fired::AcceptsChunk { last, offset, done });
            bytes.extend_from_slice(data);
            if done {
                return Some(bytes);
            }
        } else {
            out.fired(Fired::RejectsChunk { last, offset, wanted: expected });
        }

        let next_offset = bytes.len() as u64;
        following.incoming = Some(IncomingSnapshot { last, bytes });
        self.send(leader, Body::InstallSnapshotResponse { last, offset: next_offset }, out);
        None
    }

    /// Installs a complete snapshot.
    fn install(&mut self, about: SnapshotInfo, bytes: Vec<u8>, out: &mut impl Out) {
        let SnapshotInfo { last, configuration, configured_at } = about;
        let last_index = self.log().last_index();

        // Figure 13, steps 6 and 7: the log stays only if it has the snapshot's last entry. Both rules can be disabled.
        let keeps_log = if self.log().position(last.index) == Some(last) {
            !self.config.skips_rule(Rule::KeepsSuffix, out)
        } else {
            // This is false in Raft. With the rule disabled, a longer log stays although it conflicts with the
            // snapshot.
            last.index < last_index && self.config.skips_rule(Rule::DropsLog, out)
        };
        if keeps_log {
            out.fired(Fired::KeepsSuffix { last });
        } else {
            out.fired(Fired::DropsLog { last, last_index });
            // Committed entries are the same in the snapshot; later entries no longer count as durable.
            let committed = self.commit_index.min(last.index);
            self.durable.record_truncation(committed, self.current_term());
            self.configurations = Configurations::new(configured_at, configuration);
        }

        let snapshot = Snapshot { last, configuration, configured_at, state: bytes.into() };
        self.write_snapshot(snapshot, keeps_log, last.index, out);
        self.commit_index = last.index;
        self.last_applied = last.index;
        self.snapshot_requested = last.index;
        out.effect(Effect::Restore);
    }

    /// Handles a follower's request for the next chunk.
    pub(crate) fn on_install_snapshot_response(
        &mut self,
        from: NodeId,
        term: Term,
        last: LogPosition,
        offset: u64,
        out: &mut impl Out,
    ) {
        let response = self.record_response(from, term);
        let Some((sender, peer)) = response.filter(|(_, peer)| peer.is_receiving(last)) else {
            out.fired(Fired::StaleResponse { from, theirs: term });
            return;
        };

        // An unchanged offset answers a duplicate chunk; the next chunk is already in flight.
        let needs_chunk = peer.seek_snapshot(offset);
        if needs_chunk {
            sender.send_snapshot(peer, out);
        }
    }

    /// True if the entry before the new ones is compacted here. It was committed, so the leader has the same.
    /// With [`Rule::CompactedMatches`] disabled, the server instead truncates its log, and this returns false.
    pub(crate) fn check_compacted_match(
        &mut self,
        previous: LogPosition,
        out: &mut impl Out,
    ) -> bool {
        let compacted = self.log().compacted();
        if previous.index >= compacted.index {
            return false;
        }

        if self.config.skips_rule(Rule::CompactedMatches, out) {
            let index = compacted.index.next();
            if let Some(ours) = self.log().term_at(index) {
                self.delete_conflict(index, ours, previous.term, out);
            }
            return false;
        }

        out.fired(Fired::CompactedMatches { previous, compacted });
        true
    }
}
