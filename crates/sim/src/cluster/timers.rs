//! The servers' election and heartbeat timers.
//!
//! Invariant: a duration is measured on the server's own clock, and its deadline is queued in simulated time.

use crate::cluster::consequences::Consequences;
use crate::cluster::queue::Alarm;
use crate::cluster::state::Cluster;
use crate::draw::Purpose;
use crate::server::state::{Countdown, Status};
use crate::time::Time;
use raft::{Input, NodeId, Timer};

impl Cluster {
    pub(super) fn reset_timer(&mut self, id: NodeId, timer: Timer) {
        let Some(slot) = self.slot(id) else { return };
        let Some(server) = self.servers.get_mut(slot) else { return };
        let Status::Up(running) = &mut server.status else { return };

        let duration = match timer {
            Timer::Heartbeat => self.settings.heartbeat,
            Timer::Election => {
                server.elections_drawn += 1;
                let server_key = u64::from(id.number());
                let count = server.elections_drawn;
                let range = self.settings.election_timeout;
                self.draws.within(Purpose::ElectionTimeout, server_key, count, range)
            }
        };

        let ends_at = self.now + server.clock.until(duration);
        self.queue.set(id, Alarm::Timer(timer), ends_at);
        *running.timer(timer) = Some(Countdown { set_at: self.now, ends_at });
    }

    /// Lets a server's timer expire now.
    pub(crate) fn fire_timer(&mut self, id: NodeId, timer: Timer, consequences: &mut Consequences) {
        self.stop_timer(id, timer);
        self.step_server(id, Input::Timeout(timer), consequences);
    }

    /// Moves the deadline of a running timer. That of a paused server is queued when the server resumes.
    pub(crate) fn set_timer_deadline(&mut self, id: NodeId, timer: Timer, ends_at: Time) {
        let Some(running) = self.running_mut(id) else { return };
        let is_frozen = running.frozen.is_some();
        let Some(countdown) = running.timer(timer) else { return };
        countdown.ends_at = ends_at;
        if !is_frozen {
            self.queue.set(id, Alarm::Timer(timer), ends_at);
        }
    }

    pub(crate) fn stop_timer(&mut self, id: NodeId, timer: Timer) {
        let Some(slot) = self.slot(id) else { return };
        let Some(server) = self.servers.get_mut(slot) else { return };
        let Status::Up(running) = &mut server.status else { return };
        if running.timer(timer).take().is_some() {
            self.queue.stop(id, Alarm::Timer(timer));
        }
    }
}
