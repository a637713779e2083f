//! The servers' election and heartbeat timers.
//!
//! Invariant: a duration is measured on the server's own clock, and its deadline is queued in simulated time.

use crate::cluster::consequences::Consequences;
use crate::cluster::queue::Alarm;
use crate::cluster::state::Cluster;
use crate::draw::{Purpose, Randomness};
use crate::server::state::{Countdown, Status};
use crate::settings::values::Settings;
use crate::time::{Duration, DurationRange, Time};
use raft::simulation::Inspect;
use raft::{Input, Node, NodeId, Role, Timer};

/// The factor for the election timeouts of a slow start: Vault's `initialTimeoutMultiplier`.
const SLOW_START_FACTOR: u64 = 3;

impl Cluster {
    /// Begins the slow start of a server that has just been restarted or added. It lasts for one slow timeout. A server
    /// that is alone has none (`SetupCluster` in Vault's `physical/raft/raft.go`).
    pub(crate) fn begin_slow_start(&mut self, id: NodeId) {
        let slot = self.slot(id);
        let server = &mut self.servers[slot];
        server.slow_until = None;
        if !self.settings.slow_start || server.node.configuration().0.members().len() == 1 {
            return;
        }

        let range = self.settings.election_timeout;
        let timeout = self.random.duration_in(
            Purpose::SlowStart,
            id.number().into(),
            server.elections_drawn,
            range,
        );
        let length = server.clock.time_until(Duration(SLOW_START_FACTOR * timeout.0));
        server.slow_until = Some(self.now + length);
    }

    pub(super) fn reset_timer(&mut self, id: NodeId, timer: Timer) {
        let slot = self.slot(id);
        let server = &mut self.servers[slot];
        let running = server.status.expect_up();

        let duration = match timer {
            Timer::Heartbeat => self.settings.heartbeat,
            Timer::Election => {
                server.elections_drawn += 1;
                election_timeout(&server.node, server.elections_drawn, &self.settings, &self.random)
            }
        };

        // An election ends a slow start.
        if !self.settings.slow_start || !matches!(server.node.role(), Role::Follower(_)) {
            server.slow_until = None;
        }

        let mut ends_at = self.now + server.clock.time_until(duration);
        if let Some(slow_until) = server.slow_until
            && self.now < slow_until
        {
            // At the end of a slow start, the follower checks for silence at once, with its usual timeout.
            let shortest = server.clock.time_until(self.settings.election_timeout.min);
            if self.now + shortest <= slow_until {
                let slow = server.clock.time_until(Duration(SLOW_START_FACTOR * duration.0));
                ends_at = slow_until.min(self.now + slow);
            } else {
                let count = server.elections_drawn;
                let range = self.settings.election_timeout;
                let poll =
                    self.random.duration_in(Purpose::SlowStart, id.number().into(), count, range);
                ends_at = slow_until + server.clock.time_until(poll);
            }
        }

        self.queue.set(id, Alarm::Timer(timer), ends_at);
        *running.timer(timer) = Some(Countdown { set_at: self.now, ends_at });
    }

    /// Lets a server's timer expire now.
    pub(crate) fn fire_timer(&mut self, id: NodeId, timer: Timer, consequences: &mut Consequences) {
        self.stop_timer(id, timer);
        if self.settings.raft.variants.back_off && timer == Timer::Heartbeat {
            self.report_refused_connections(id);
        }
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
        let slot = self.slot(id);
        let server = &mut self.servers[slot];
        let Status::Up(running) = &mut server.status else { return };
        if running.timer(timer).take().is_some() {
            self.queue.stop(id, Alarm::Timer(timer));
        }
    }
}

/// The duration of a server's election timer, which is reset for the `count`th time.
fn election_timeout(node: &Node, count: u64, settings: &Settings, random: &Randomness) -> Duration {
    let server_key = u64::from(node.id().number());
    let range = settings.election_timeout;

    if let Some(timeout) = settings.step_down_timeout()
        && matches!(node.role(), Role::Leader(_))
    {
        return Duration(timeout.0.saturating_sub(Inspect(node).time_since_quorum_contact().0));
    }
    if settings.raft.variants.polling
        && matches!(node.role(), Role::Follower(it) if it.leader().is_some())
    {
        let own_draws = Randomness::new(random.draw(Purpose::ElectionTimeout, server_key, count));
        return Duration(range.min.0 + time_to_next_poll(range, &own_draws).0);
    }
    random.duration_in(Purpose::ElectionTimeout, server_key, count, range)
}

/// The rest of a polling interval that is already running. A follower notices silence at its first poll after the
/// shortest timeout.
///
/// That moment falls more often into a long interval than into a short one, which rejection sampling reproduces.
/// At least half of the attempts succeed.
fn time_to_next_poll(intervals: DurationRange, random: &Randomness) -> Duration {
    let any_rest = DurationRange { min: Duration::ZERO, ..intervals };
    let mut attempt = 0;
    loop {
        let rest = random.duration_in(Purpose::ElectionTimeout, 0, attempt, any_rest);
        if rest <= random.duration_in(Purpose::ElectionTimeout, 1, attempt, intervals) {
            return rest;
        }
        attempt += 1;
    }
}
