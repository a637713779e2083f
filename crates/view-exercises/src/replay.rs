//! A run with user code on the stage, up to the moment that a job has reached.

use crate::trial::with_server;
use playback::{Destination, Playback};
use raft::NodeId;
use scenario::Scenario;
use sim::{Duration, Time, Violation};
use sim_user_server::UserServer;

/// A run that plays to its stop.
#[derive(Debug)]
pub(crate) struct Replay {
    pub(crate) play: Playback,
    /// The code that it runs, which may have been edited since.
    pub(crate) code: String,
    /// The time up to which it was judged.
    pub(crate) end: Time,
    /// The engine, until the lab takes it over.
    pub(crate) server: Option<&'static UserServer>,
    /// The time at which the animation starts. Everything before it plays at full speed.
    from: Time,
    /// The time at which it stops.
    stop_time: Time,
    /// The last record that it plays.
    stop_record: u64,
    pub(crate) is_playing: bool,
    /// True if it is the first run of its exercise.
    pub(crate) is_first: bool,
    /// The leader at the stop.
    pub(crate) leader: Option<NodeId>,
    /// The violation at the stop.
    pub(crate) violation: Option<Violation>,
}

impl Replay {
    /// The shortest real time that a replay takes.
    const MIN_DURATION_MS: f64 = 2_500.0;
    /// The most simulated microseconds in one real millisecond.
    const MAX_SPEED: f64 = 100.0;
    /// The maximum number of records in one frame.
    const MAX_PER_TICK: u64 = 200;

    /// The run at its beginning; none if the code does not load. `stop` is a time and a record number.
    pub(crate) fn new(code: &str, run: &Scenario, from: Time, stop: (Time, u64)) -> Option<Self> {
        let server = UserServer::load(code).ok()?;

        let (stop_time, stop_record) = stop;
        let playback = Playback::new(with_server(&run.script, server));
        let mut replay = Self {
            play: playback,
            code: code.to_owned(),
            end: run.end,
            server: Some(server),
            from,
            stop_time,
            stop_record,
            is_playing: true,
            is_first: false,
            leader: None,
            violation: None,
        };
        replay.tick(0.0);
        Some(replay)
    }

    /// Advances by this many milliseconds of real time.
    pub(crate) fn tick(&mut self, ms: f64) {
        if !self.is_playing {
            return;
        }

        let until = self.time_after(ms);
        let record_before = self.play.record();
        self.play_records(until);

        let has_advanced = self.play.record() != record_before;
        let may_have_more_records = has_advanced || self.play.now() < self.stop_time;
        if self.play.record() < self.stop_record && may_have_more_records {
            return;
        }

        // Only the clock still moves. The next record is not earlier than the stop, and must not be played.
        let before_stop = Time(self.stop_time.0.saturating_sub(1));
        let idle_until = until.min(before_stop);
        if self.play.now() < idle_until {
            self.play.play_to(idle_until, 1);
        }

        self.is_playing = until < self.stop_time;
        let world = self.play.timeline().world();
        self.leader = world.leader();
        self.violation = world.record().consequences.violations.first().copied();
    }

    /// The simulated time that the animation reaches after this many more milliseconds of real time.
    fn time_after(&self, ms: f64) -> Time {
        let length = self.stop_time.since(self.from);
        let speed = (length.0 as f64 / Self::MIN_DURATION_MS).clamp(1.0, Self::MAX_SPEED);
        let next = self.play.now() + Duration((ms * speed) as u64);
        next.max(self.from).min(self.stop_time)
    }

    /// Plays one frame's records up to a time, but not beyond the stop.
    fn play_records(&mut self, until: Time) {
        for _ in 0..Self::MAX_PER_TICK {
            let before = self.play.record();
            if before >= self.stop_record {
                break;
            }

            self.play.play_to(until, 1);
            if self.play.record() == before {
                break;
            }
        }
    }

    /// Goes one record forward or back, but not beyond the stop.
    pub(crate) fn step(&mut self, is_forward: bool) {
        self.is_playing = false;
        if !is_forward {
            self.play.seek(Destination::Previous);
        } else if !self.is_at_stop() {
            self.play.seek(Destination::Next);
        }
    }

    /// True if it rests at its last record.
    pub(crate) fn is_at_stop(&self) -> bool {
        !self.is_playing && self.play.record() >= self.stop_record
    }
}

impl Drop for Replay {
    fn drop(&mut self) {
        if let Some(server) = self.server {
            server.unload();
        }
    }
}
