//! A run with user code on the stage, up to the moment that a job has reached.

use crate::trial::with_server;
use own::OwnServer;
use playback::{Destination, Playback};
use raft::NodeId;
use scenario::Scenario;
use sim::{Span, Time, Violation};

/// A run that plays to its stop.
#[derive(Debug)]
pub(crate) struct Replay {
    pub(crate) play: Playback,
    /// The code that it runs, which may have been edited since.
    pub(crate) code: String,
    /// The time up to which it was judged.
    pub(crate) end: Time,
    /// The engine, until the lab takes it over.
    pub(crate) server: Option<&'static OwnServer>,
    /// The time at which the animation starts. Everything before it plays at full speed.
    from: Time,
    /// The time and the record at which it stops.
    stop: (Time, u64),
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

    /// The run at its beginning; none if the code does not load.
    pub(crate) fn new(code: &str, run: &Scenario, from: Time, stop: (Time, u64)) -> Option<Self> {
        let server = OwnServer::load(code).ok()?;

        let play = Playback::new(with_server(&run.script, server));
        let mut replay = Self {
            play,
            code: code.to_owned(),
            end: run.end,
            server: Some(server),
            from,
            stop,
            is_playing: true,
            is_first: false,
            leader: None,
            violation: None,
        };
        replay.tick(0.0);
        Some(replay)
    }

    pub(crate) fn tick(&mut self, ms: f64) {
        if !self.is_playing {
            return;
        }

        let (time, record) = self.stop;
        let pace =
            (time.since(self.from).0 as f64 / Self::MIN_DURATION_MS).clamp(1.0, Self::MAX_SPEED);
        let until = (self.play.now() + Span((ms * pace) as u64)).max(self.from).min(time);

        let first = self.play.record();
        for _ in 0..Self::MAX_PER_TICK {
            let before = self.play.record();
            if before >= record {
                break;
            }
            self.play.play_to(until, 1);
            if self.play.record() == before {
                break;
            }
        }

        let has_no_more_records = self.play.now() >= time && self.play.record() == first;
        if self.play.record() >= record || has_no_more_records {
            // The next record is not earlier than the stop, and must not be played.
            let last = Time(time.0.saturating_sub(1));
            if self.play.now() < until.min(last) {
                self.play.play_to(until.min(last), 1);
            }
            self.is_playing = until < time;
            let world = self.play.timeline().world();
            self.leader = world.leader();
            self.violation = world.record().followed.violations.first().copied();
        }
    }

    /// Goes one record forward or back, but not beyond the stop.
    pub(crate) fn step(&mut self, is_forward: bool) {
        self.is_playing = false;
        if !(is_forward && self.is_at_stop()) {
            self.play.go(if is_forward { Destination::Next } else { Destination::Previous });
        }
    }

    pub(crate) fn is_at_stop(&self) -> bool {
        !self.is_playing && self.stop.1 <= self.play.record()
    }
}

impl Drop for Replay {
    fn drop(&mut self) {
        if let Some(server) = self.server {
            server.unload();
        }
    }
}
