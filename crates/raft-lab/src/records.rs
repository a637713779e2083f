//! The limits at which every command stops a run.

use crate::Result;
use scenario::limits::{MAX_RECORDS, RunLimit};
use sim::{Time, Timeline, World};

/// Fails if a world is at a limit.
pub(crate) fn check_limit(world: &World) -> Result<()> {
    match RunLimit::reached_by(world) {
        Some(limit) => Err(format!("{limit} was reached at {}; {}", world.now(), limit.advice())),
        None => Ok(()),
    }
}

/// Moves a timeline forward to a time, unless it reaches a limit first.
pub(crate) fn seek_within_limit(timeline: &mut Timeline, time: Time) -> Result<()> {
    timeline.seek_within(time, MAX_RECORDS, usize::MAX);
    check_limit(timeline.world())
}
