//! Log compaction (§7, thesis §5): a snapshot replaces applied entries, and is sent in chunks to
//! followers that need compacted entries.

use crate::io::message::{Body, Chunk, SnapshotInfo};
use crate::io::{Effect, Out, Timer};
use crate::node::Node;
use crate::node::configurations::Configurations;
use crate::node::role::{Follower, Incoming, Role, Sending};
use crate::rule::{Fired, Rule};
use crate::storage::{Snapshot, Write, WriteId};
use crate::types::{Index, LogPosition, NodeId, Term};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl Snapshot {
    /// The maximum size of a state, in bytes, that is saved or accepted from a leader.
    pub const LONGEST: u64 = 1 << 26;
}

impl Node {
    /// True if a new snapshot would cover more than the last one. False if this server does not
    /// know the configuration as of now: a server that installed such a snapshot could never be
    /// elected.
    #[must_use]
    pub fn can_compact(&self) -> bool {
        let knows = self.configurations.as_of(self.last_applied).is_some();
        knows && self.snapshot_asked < self.last_applied && !self.config.paxos
    }

    /// Requests the state machine's state, if a new snapshot would cover more than the last one.
    pub(crate) fn ask_for_snapshot(&mut self, out: &mut impl Out) {
        if self.can_compact() {
            self.snapshot_asked = self.last_applied;
            out.effect(Effect::TakeSnapshot(self.last_applied));
        }
    }

    /// Saves a snapshot of the state after `index`, and compacts the log. A tail of entries stays
    /// for followers that lag.
    pub(crate) fn save_snapshot(&mut self, index: Index, state: Arc<[u8]>, out: &mut impl Out) {
        let newest = self.snapshot().map_or(Index::ZERO, |snapshot| snapshot.last.index);
        if index <= newest || self.last_applied < index {
            return;
        }
        let Some(last) = self.log().position(index) else { return };
        let Some((configured_at, configuration)) = self.configurations.as_of(index) else { return };
        let (bytes, most) = (state.len() as u64, Snapshot::LONGEST);
        if most < bytes {
            out.fired(Fired::SnapshotTooLong { last, bytes, most });
            return;
        }
        let tail = u64::from(self.config.snapshot_tail);
        let compact = Index(index.0.saturating_sub(tail)).max(self.log().compacted().index);
        out.fired(Fired::SavesSnapshot { last, compacted: compact });
        let snapshot = Snapshot { last, configuration, configured_at, state };
        self.write_snapshot(snapshot, true, compact, out);
    }

    fn write_snapshot(
        &mut self,
        snapshot: Snapshot,
        keeps: bool,
        compact: Index,
        out: &mut impl Out,
    ) {
        let id = WriteId::Snapshot { last: snapshot.last };
        let write = Write::Snapshot { snapshot: Arc::new(snapshot), keeps, compact };
        if keeps {
            self.write_appended(out);
        }
        self.persistent.write(&write);
        self.durable.asked_for_all(&self.persistent.log);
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
        if term < self.current_term() {
            out.fired(Fired::StaleRequest { ours: self.current_term(), theirs: term });
            self.send(leader, Body::InstallSnapshotResponse { last, offset }, out);
            return;
        }
        if !self.follow(leader, out) {
            return;
        }
        self.save_vote(out);
        out.effect(Effect::Reset(Timer::Election));
        if last.index <= self.commit_index {
            out.fired(Fired::HasSnapshot { last });
        } else if let Some(bytes) = self.take_chunk(leader, chunk, out) {
            self.install(chunk.about, bytes, out);
        } else {
            return;
        }
        if let Role::Follower(Follower { following: Some(following), .. }) = &mut self.role {
            following.incoming = None;
            following.agrees_up_to(last.index);
        }
        self.pending.matched = Some(last.index);
    }

    /// Appends the chunk if it is the next one, and returns the state once it is complete.
    /// Otherwise tells the leader where to continue.
    fn take_chunk(
        &mut self,
        leader: NodeId,
        chunk: Chunk<'_>,
        out: &mut impl Out,
    ) -> Option<Vec<u8>> {
        let Chunk { about: SnapshotInfo { last, .. }, offset, data, done } = chunk;
        let Role::Follower(follower) = &mut self.role else { return None };
        let following = follower.following.as_mut()?;
        let begun = following.incoming.take().filter(|incoming| incoming.last == last);
        let mut bytes = begun.map_or(Vec::new(), |incoming| incoming.bytes);
        let wanted = bytes.len() as u64;
        let too_long = Snapshot::LONGEST < wanted + data.len() as u64 || Index::MAX < last.index;
        if offset == wanted && !too_long {
            out.fired(Fired::TakesChunk { last, offset, done });
            bytes.extend_from_slice(data);
            if done {
                return Some(bytes);
            }
        } else {
            out.fired(Fired::RefusesChunk { last, offset, wanted });
        }
        let offset = bytes.len() as u64;
        following.incoming = Some(Incoming { last, bytes });
        self.send(leader, Body::InstallSnapshotResponse { last, offset }, out);
        None
    }

    /// Installs a complete snapshot.
    fn install(&mut self, about: SnapshotInfo, bytes: Vec<u8>, out: &mut impl Out) {
        let SnapshotInfo { last, configuration, configured_at } = about;
        let last_index = self.log().last_index();
        let keeps = if self.log().position(last.index) == Some(last) {
            !self.config.disregards(Rule::KeepsSuffix, out)
        } else {
            last.index < last_index && self.config.disregards(Rule::DropsLog, out)
        };
        if keeps {
            out.fired(Fired::KeepsSuffix { last });
        } else {
            out.fired(Fired::DropsLog { last, last_index });
            // Committed entries are the same in the snapshot; the rest is not on the disk any more.
            self.durable.cut(self.commit_index, self.current_term());
            self.configurations = Configurations::new(configured_at, configuration);
        }
        let snapshot = Snapshot { last, configuration, configured_at, state: bytes.into() };
        self.write_snapshot(snapshot, keeps, last.index, out);
        self.commit_index = last.index;
        self.last_applied = last.index;
        self.snapshot_asked = last.index;
        out.effect(Effect::Restore);
    }

    /// Handles a follower's request for the next chunk.
    pub(crate) fn on_chunk_taken(
        &mut self,
        from: NodeId,
        term: Term,
        last: LogPosition,
        offset: u64,
        out: &mut impl Out,
    ) {
        let sent = |of: &Sending| of.snapshot.last == last;
        let Some((desk, peer)) = self
            .answered_by(from, term)
            .filter(|(_, peer)| peer.sending.as_ref().is_some_and(sent))
        else {
            out.fired(Fired::StaleResponse { from, theirs: term });
            return;
        };
        // The same again answers a chunk that was sent twice; the next is on its way.
        if peer.wants_chunk(last, offset) {
            desk.send_snapshot(peer, out);
        }
    }

    /// True if the entry before the new ones is compacted here. It was committed, so the leader has
    /// the same.
    pub(crate) fn is_compacted(&mut self, previous: LogPosition, out: &mut impl Out) -> bool {
        let compacted = self.log().compacted();
        if compacted.index <= previous.index {
            return false;
        }
        if self.config.disregards(Rule::CompactedMatches, out) {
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
