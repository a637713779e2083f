//! The definition of an outage: it lasts from a failed write until that write or a later one is acknowledged.

use super::client::{Acknowledgement, Trigger, Write};
use super::trial::Period;
use sim::{Duration, Time};

/// The time within which a write must be acknowledged, or else has failed.
pub(crate) const CLIENT_TIMEOUT: Duration = Duration::ms(500);

/// The time from a write to the first acknowledgement of that write or a later one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Wait {
    pub(super) from: Time,
    pub(super) ended_by: Option<Acknowledgement>,
}

impl Wait {
    fn end(&self) -> Time {
        self.ended_by.map_or(Time::NEVER, |acknowledgement| acknowledgement.at)
    }

    fn length(&self) -> Duration {
        self.end().since(self.from)
    }

    /// The part that was observed by `now`.
    pub(super) fn period(&self, now: Time) -> Period {
        Period::new(self.from, self.end().min(now))
    }
}

/// The waits of one trial's client.
#[derive(Debug, Default)]
pub(super) struct Waits {
    /// The outages, in order. None overlaps another.
    pub(super) outages: Vec<Wait>,
    /// The waits of the writes that followed steps, whether they failed or not.
    after_steps: Vec<Wait>,
    /// The longest wait of any write.
    pub(super) slowest: Option<Wait>,
}

impl Waits {
    /// The waits of these writes. An outage that begins after `end` is ignored.
    pub(super) fn of(writes: &[Write], end: Time) -> Self {
        let mut failures = Vec::new();
        let mut after_steps: Vec<Wait> = Vec::new();
        let mut slowest: Option<Wait> = None;

        // Going backwards, the first later acknowledgement and the next step are known.
        let mut wait = Wait { from: Time::NEVER, ended_by: None };
        for write in writes.iter().rev() {
            wait.from = write.at;
            let acknowledged_at = write.acknowledgement.map_or(Time::NEVER, |it| it.at);
            if acknowledged_at <= wait.end() {
                wait.ended_by = write.acknowledgement;
            }

            // A routine write that a step interrupts would start that step's outage too early.
            let deadline = write.at + CLIENT_TIMEOUT;
            let next_step = after_steps.last().map_or(Time::NEVER, |step| step.from);
            let is_interrupted = write.trigger == Trigger::Routine
                && next_step <= deadline
                && next_step < wait.end();
            if acknowledged_at > deadline && !is_interrupted {
                failures.push(wait);
            }
            if write.trigger == Trigger::Step {
                after_steps.push(wait);
            }

            let is_observed = wait.from <= end || wait.ended_by.is_some();
            if is_observed && slowest.is_none_or(|slowest| slowest.length() <= wait.length()) {
                slowest = Some(wait);
            }
        }

        Self { outages: merged(failures.into_iter().rev(), end), after_steps, slowest }
    }

    /// The longest outage, or the longest wait after a step if that is longer.
    pub(super) fn longest(&self) -> Option<Wait> {
        let all = self.after_steps.iter().chain(self.outages.iter().rev());
        all.max_by_key(|wait| wait.length()).copied()
    }
}

fn merged(failures: impl Iterator<Item = Wait>, end: Time) -> Vec<Wait> {
    let mut outages: Vec<Wait> = Vec::new();
    for wait in failures {
        if let Some(last) = outages.last_mut()
            && wait.from < last.end()
        {
            last.ended_by = wait.ended_by;
        } else if wait.from <= end {
            outages.push(wait);
        }
    }
    outages
}

/// The last acknowledged routine write before a period, and the first after it.
pub(super) fn writes_around(writes: &[Write], period: Period) -> (Option<Period>, Option<Period>) {
    let routine = writes.iter().filter(|write| write.trigger == Trigger::Routine);
    let mut periods =
        routine.filter_map(|write| Some(Period::new(write.at, write.acknowledgement?.at)));

    let before = periods.clone().rfind(|write| write.to <= period.from);
    let after = periods.find(|write| write.from >= period.to);
    (before, after)
}
