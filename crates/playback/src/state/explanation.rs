//! The explanation of a violated property.

use sim::{CausalChain, Timeline};

/// The explanation of a violated property, which is shown where the property was violated, until the run
/// moves on.
#[derive(Clone, Debug, Default)]
pub struct Explanation {
    pub(crate) causal_chain: Option<CausalChain>,
    /// The record whose explanation the reader closed.
    pub(crate) closed: Option<u64>,
}

impl Explanation {
    /// Explains the violation at the current record or manual step of a paused run. True if that is new.
    pub(crate) fn update(&mut self, timeline: &Timeline) -> bool {
        let Some(record) = violation_here(timeline) else { return false };
        let is_known = self.causal_chain.as_ref().is_some_and(|chain| chain.record == record);
        if is_known || self.closed == Some(record) {
            return false;
        }

        self.causal_chain = timeline.causal_chain(record);
        true
    }

    /// Lets a closed explanation come back.
    pub(crate) const fn reopen(&mut self) {
        self.closed = None;
    }
}

/// The number of the record that has just violated a property.
fn violation_here(timeline: &Timeline) -> Option<u64> {
    let world = timeline.world();
    if !world.record().consequences.violations.is_empty() {
        return Some(world.record().number);
    }

    // A manual step rests only after the disk writes that follow its action.
    let (last, _) = world.violations().last().filter(|_| world.settings().manual)?;
    timeline.recent().any(|it| it.number == *last && it.time == world.now()).then_some(*last)
}
