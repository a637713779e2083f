//! The explanation of a broken property.

use sim::{CausalChain, Timeline};

/// The explanation of a broken property, which is shown where the property broke, until the run
/// moves on.
#[derive(Clone, Debug, Default)]
pub struct Explanation {
    pub(crate) account: Option<CausalChain>,
    /// The record whose explanation the reader closed.
    pub(crate) closed: Option<u64>,
}

impl Explanation {
    /// Explains the violation at the current record of a paused run. True if that is new.
    pub(crate) fn update(&mut self, timeline: &Timeline) -> bool {
        let record = timeline.world().record();
        let here = Some(record.number);
        let is_known = self.account.as_ref().map(|account| account.broke) == here;
        if is_known || self.closed == here || record.followed.violations.is_empty() {
            return false;
        }
        self.account = timeline.account(record.number);
        true
    }

    /// Lets a closed explanation come back.
    pub(crate) const fn reopen(&mut self) {
        self.closed = None;
    }
}
