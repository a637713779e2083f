//! A leader's back-off from a follower that it cannot reach, as in hashicorp/raft (`replication.go`).
//!
//! After a failed attempt, the leader sleeps before it sends entries to that follower again. Its heartbeats go on
//! meanwhile, so a follower that has returned knows its leader, but its return does not end the sleep.
//!
//! Invariant: without `Variants::back_off`, every follower's [`BackOff`] is the default.

use crate::types::{LocalSpan, LocalTime};

/// The sleep after each of the first two failures (`failureWait`).
const FIRST_SLEEP: LocalSpan = LocalSpan(10_000);
/// The number of failures from which the sleep stops doubling (`maxFailureScale`).
const MAX_FAILURES: u32 = 12;
/// The longest sleep.
pub const MAX_BACK_OFF: LocalSpan = sleep_after(MAX_FAILURES);
/// The time after which a request without a response has failed, in the transports of Vault and Consul.
const REQUEST_TIMEOUT: LocalSpan = LocalSpan(10_000_000);

const fn sleep_after(failures: u32) -> LocalSpan {
    LocalSpan(FIRST_SLEEP.0 << failures.saturating_sub(2))
}

/// A leader's attempts to replicate to one follower.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BackOff {
    /// The number of attempts in a row that have failed, up to [`MAX_FAILURES`].
    failures: u32,
    phase: Phase,
    /// The time at which that phase began.
    since: LocalTime,
    /// True if the follower's host refuses connections, so that an attempt fails at once.
    pub(crate) is_connection_refused: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Phase {
    /// The last attempt has succeeded.
    #[default]
    Idle,
    /// An attempt awaits its response.
    Waiting,
    /// The last attempt has failed. Since then, the follower has responded to so many heartbeats.
    Sleeping { responses: u8 },
}

impl BackOff {
    pub(crate) const IDLE: Self =
        Self { failures: 0, phase: Phase::Idle, since: LocalTime(0), is_connection_refused: false };

    /// True if the follower gets no entries.
    #[must_use]
    #[inline]
    pub const fn is_sleeping(&self) -> bool {
        matches!(self.phase, Phase::Sleeping { .. })
    }

    /// True if the follower has responded exactly once during this sleep.
    #[must_use]
    pub const fn has_one_response(&self) -> bool {
        matches!(self.phase, Phase::Sleeping { responses: 1 })
    }

    /// The rest of the sleep. The next attempt comes with the first heartbeat after it.
    #[must_use]
    pub const fn sleep_left(&self, now: LocalTime) -> LocalSpan {
        if !self.is_sleeping() {
            return LocalSpan(0);
        }
        let end = self.since.0.saturating_add(sleep_after(self.failures).0);
        LocalSpan(end.saturating_sub(now.0))
    }

    /// Takes in a response. During a sleep it answers a heartbeat, and so is no successful attempt.
    #[inline]
    pub(crate) const fn on_response(&mut self) {
        match &mut self.phase {
            Phase::Idle => {}
            Phase::Waiting => *self = Self::IDLE,
            Phase::Sleeping { responses } => *responses = responses.saturating_add(1),
        }
    }

    /// Restarts the current phase, because the clock was set back.
    pub(crate) fn on_clock_set_back(&mut self, now: LocalTime) {
        self.since = self.since.min(now);
    }

    /// Makes the attempt that is due with a heartbeat.
    pub(crate) fn on_heartbeat(&mut self, now: LocalTime) {
        if self.sleep_left(now) > LocalSpan(0) {
            return;
        }

        let is_waiting = self.phase == Phase::Waiting;
        let has_timed_out = is_waiting && !now.is_within(REQUEST_TIMEOUT, self.since);
        if self.is_connection_refused || has_timed_out {
            self.failures = MAX_FAILURES.min(self.failures + 1);
            self.phase = Phase::Sleeping { responses: 0 };
            self.since = now;
        } else if !is_waiting {
            self.phase = Phase::Waiting;
            self.since = now;
        }
    }
}
