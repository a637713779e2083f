//! Released names and items that our own code does not use. They keep earlier programs working.

// Unlike type aliases, re-exports keep `use Old::*` and constructors working.
pub use crate::MAX_RECORDS as MOST_RECORDS;

use crate::judge::{is_stuck, must_agree, quiet_end};
use sim::{Script, World};

/// True if the servers of this run have had their time to agree, and do not.
#[must_use]
pub fn never_agrees(script: &Script, world: &World) -> bool {
    must_agree(script) && quiet_end(script) <= world.now() && is_stuck(world)
}
