//! Frozen servers: one that an action has paused, or that a long sync blocks.
//!
//! Invariant: a server runs again only when neither holds, so `resume` cannot end a sync, nor a sync a pause.

use crate::cluster::consequences::Consequences;
use crate::cluster::queue::Alarm;
use crate::cluster::state::Cluster;
use crate::server::disk::DiskState;
use crate::server::state::{Frozen, Server};
use alloc::vec::Vec;
use raft::{Input, NodeId, Timer};

/// Both timers of a server.
pub(crate) const TIMERS: [Timer; 2] = [Timer::Election, Timer::Heartbeat];

impl Cluster {
    pub(crate) fn pause(&mut self, id: NodeId) {
        if let Some(frozen) = self.freeze(id) {
            frozen.is_paused = true;
        }
    }

    pub(crate) fn resume(&mut self, id: NodeId, consequences: &mut Consequences) {
        let Some(frozen) = self.frozen_mut(id) else { return };
        frozen.is_paused = false;
        self.thaw(id, consequences);
    }

    /// Blocks the servers that wait for a long sync. Their messages of this record have left already.
    pub(crate) fn block_servers(&mut self) {
        // Between two syncs, a server reads its waiting messages and serves its timers, which are all due now.
        if !self.settings.manual && self.queue.first_at() == Some(self.now) {
            return;
        }

        let record = self.record_number;
        for slot in 0..self.servers.len() {
            let server = &self.servers[slot];
            if self.waits_for_long_sync(server)
                && !server.is_blocked()
                && let Some(frozen) = self.freeze(server.node.id())
            {
                frozen.blocked_in = Some(record);
                self.on_blocking_changed();
            }
        }
    }

    fn waits_for_long_sync(&self, server: &Server) -> bool {
        if server.disk.state() == DiskState::Stalled {
            return server.disk.waiting() > 0;
        }
        server.is_sync_long && server.disk.is_syncing() && !self.settings.manual
    }

    /// Ends the blocking of a server whose sync is complete.
    pub(super) fn unblock(&mut self, id: NodeId, consequences: &mut Consequences) {
        let Some(frozen) = self.frozen_mut(id) else { return };
        if frozen.blocked_in.take().is_some() {
            self.on_blocking_changed();
            self.thaw(id, consequences);
        }
    }

    fn on_blocking_changed(&mut self) {
        self.blocking_changed_in = Some(self.record_number);
        self.leader_watch.restart(self.now);
    }

    fn frozen_mut(&mut self, id: NodeId) -> Option<&mut Frozen> {
        self.running_mut(id)?.frozen.as_mut()
    }

    fn freeze(&mut self, id: NodeId) -> Option<&mut Frozen> {
        for timer in TIMERS {
            self.queue.stop(id, Alarm::Timer(timer));
        }

        let frozen =
            Frozen { at: self.now, is_paused: false, blocked_in: None, waiting: Vec::new() };
        Some(self.running_mut(id)?.frozen.get_or_insert(frozen))
    }

    /// Lets a frozen server run, unless it is still paused or blocked. Completed writes and clients come first, then
    /// the waiting messages, each as an event of its own. A timer that expired meanwhile follows them, unless one of
    /// them resets it.
    fn thaw(&mut self, id: NodeId, consequences: &mut Consequences) {
        let now = self.now;
        let config = self.config(id);
        let slot = self.slot(id);
        let running = self.servers[slot].status.expect_up();
        let Some(frozen) = running.frozen.take_if(|it| !it.is_paused && it.blocked_in.is_none())
        else {
            return;
        };

        self.step_server(id, Input::SetConfig(config), consequences);
        for input in frozen.waiting {
            self.step_server(id, input, consequences);
        }

        self.queue.release(id, now);
        self.manual.next_release = 0;
        for timer in TIMERS {
            let countdown = self.running_mut(id).and_then(|running| *running.timer(timer));
            if let Some(countdown) = countdown {
                self.queue.set(id, Alarm::Timer(timer), countdown.ends_at.max(now));
            }
        }
    }
}
