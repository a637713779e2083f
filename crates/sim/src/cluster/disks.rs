//! The servers' disks: a write waits for a sync, and the end of the sync is an event.
//!
//! Invariant: a server gets `Input::Persisted` for its writes in order, and only once they would survive a crash.

use crate::cluster::consequences::Consequences;
use crate::cluster::queue::Alarm;
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::draw::Purpose;
use crate::server::disk::DiskState;
use crate::server::state::Summary;
use crate::time::Duration;
use raft::{Input, NodeId, Write, WriteId};

/// The offset of the keys that decide which syncs are long. It lies above all servers' numbers.
const TAIL_KEYS: u64 = 1 << 8;

impl Cluster {
    /// Checks a server's write, and queues it on its disk.
    pub(super) fn persist(
        &mut self,
        id: NodeId,
        before: &Summary,
        write_id: WriteId,
        write: Write,
        consequences: &mut Consequences,
    ) {
        let slot = self.slot(id);
        let server = &mut self.servers[slot];

        if let Write::Entries { previous, entries } | Write::Places { previous, entries } = &write {
            let violations = &mut consequences.violations;
            self.checks.on_write(before, &server.node, *previous, entries, violations);
            server.stats.count_appended(*previous, entries.len(), self.now);
            if *previous < before.last {
                self.durability.on_removal();
            }
        } else if let Write::Snapshot { snapshot, .. } = &write {
            let is_received = snapshot.last.index > before.applied;
            let sender = if is_received { server.node.leader() } else { None };
            self.checks.on_snapshot(id, snapshot.last, sender);
            self.durability.on_removal();
        }

        server.disk.push(write_id, write, self.now);
        self.begin_sync(id);
    }

    /// Starts a sync, if writes are waiting and the disk is free.
    fn begin_sync(&mut self, id: NodeId) {
        let slot = self.slot(id);
        let server = &mut self.servers[slot];
        if server.disk.begin_sync(self.now + self.settings.group_wait) {
            self.schedule_sync(id);
        }
    }

    /// Draws the duration of the current sync, and queues its end.
    fn schedule_sync(&mut self, id: NodeId) {
        let slot = self.slot(id);
        let Self { settings, random, servers, .. } = self;
        let server = &mut servers[slot];
        let server_key = u64::from(id.number());
        let count = server.disk.syncs();

        let Duration(mut duration) =
            random.duration_in(Purpose::DiskSync, server_key, count, settings.disk_sync);
        if server.disk.state() == DiskState::Slow {
            duration *= DiskState::SLOWER;
        }
        if random.happens(Purpose::DiskSync, TAIL_KEYS + server_key, count, settings.disk_tail_ppm)
        {
            duration += settings.disk_tail.0;
        }
        server.is_sync_long = duration > settings.heartbeat.0;

        let start = self.now.max(server.disk.batch_deadline());
        self.queue.set(id, Alarm::Sync, start + Duration(duration));
    }

    /// Changes the condition of a disk. A sync that was stalled starts again.
    pub(crate) fn set_disk_state(&mut self, id: NodeId, state: DiskState) {
        let slot = self.slot(id);
        let server = &mut self.servers[slot];
        let was_stalled = server.disk.state() == DiskState::Stalled;
        server.disk.set_state(state);

        if state == DiskState::Stalled {
            self.queue.stop(id, Alarm::Sync);
        } else if was_stalled && server.disk.is_syncing() {
            self.schedule_sync(id);
        } else {
            self.begin_sync(id);
        }
    }

    /// Ends a sync: notifies the server of each of its writes, and starts the next sync.
    pub(crate) fn complete_sync(
        &mut self,
        id: NodeId,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        let slot = self.index_of(id).ok_or(Refusal::NoSuchServer(id))?;
        let server = &self.servers[slot];
        if !server.disk.is_syncing() {
            return Err(Refusal::NothingToSync(id));
        }

        let write_count = server.disk.syncing();
        let replaces_entries = server.disk.rewrites();
        self.queue.stop(id, Alarm::Sync);
        for _ in 0..write_count {
            let Some(write) = self.servers[slot].disk.complete_one() else { break };
            self.step_server(id, Input::Persisted(write), consequences);
        }
        self.servers[slot].disk.end_sync();
        self.unblock(id, consequences);

        // Only a write that replaces entries can remove a committed one from a majority.
        if replaces_entries {
            self.durability.on_removal();
            self.check_durability(consequences);
        }
        self.begin_sync(id);
        Ok(())
    }
}
