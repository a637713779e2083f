//! The conditions that a debug build asserts after every step.
//!
//! They are about the simulator's own bookkeeping, so they hold for every script, with any rules disabled, and with
//! user servers. Raft's properties are in `check`, which reports a violation as a value.

use crate::cluster::queue::Alarm;
use crate::cluster::state::Cluster;
use crate::server::disk::DiskState;
use crate::server::state::Server;
use raft::Timer;

impl Cluster {
    /// Asserts that the event queue agrees with a server's timers, batch and disk.
    pub(crate) fn assert_invariants(&self, server: &Server) {
        let id = server.node.id();
        for timer in [Timer::Election, Timer::Heartbeat] {
            let is_set = server.running().is_some_and(|running| running.deadline(timer).is_some());
            let is_counting = is_set && !server.is_frozen();
            debug_assert_eq!(
                self.queue.is_set(id, Alarm::Timer(timer)),
                is_counting,
                "{timer:?} timer of {id}"
            );
        }

        let has_batch = server.running().is_some_and(|running| !running.batch.is_empty());
        debug_assert_eq!(self.queue.is_set(id, Alarm::Batch), has_batch, "batch of {id}");

        let is_writing = server.disk.is_syncing() && server.disk.state() != DiskState::Stalled;
        debug_assert_eq!(self.queue.is_set(id, Alarm::Sync), is_writing, "sync of {id}");
        debug_assert!(server.disk.syncing() <= server.disk.waiting(), "{id} syncs absent writes");

        if server.running().is_none() {
            debug_assert_eq!(server.disk.waiting(), 0, "{id} is down, and has unsynced writes");
            debug_assert!(
                self.requests.pending_at(id).next().is_none(),
                "{id} is down, and has requests"
            );
        }
    }
}
