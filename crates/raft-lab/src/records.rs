//! The limit of records, at which every command stops a run.

use crate::Result;
use scenario::limits::MAX_RECORDS;
use sim::{Time, Timeline, World};

/// The error of a run that has reached the limit.
pub(crate) fn too_long() -> String {
    format!("the run has more than {MAX_RECORDS} records; give it an earlier end")
}

/// Fails if a world is at the limit.
pub(crate) fn check_limit(world: &World) -> Result<()> {
    if world.record().number < MAX_RECORDS { Ok(()) } else { Err(too_long()) }
}

/// Moves a timeline forward to a time, unless it reaches the limit first.
pub(crate) fn seek_within_limit(timeline: &mut Timeline, time: Time) -> Result<()> {
    timeline.seek_within(time, MAX_RECORDS, usize::MAX);
    check_limit(timeline.world())
}
