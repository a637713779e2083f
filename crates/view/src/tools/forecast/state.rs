//! The forecast that was computed last, and the one that is being computed.

use playback::internal::{Forecast, Health, Origin, Sliced};
use std::rc::Rc;

/// The moment and the version of the run that a forecast is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Subject {
    pub(super) origin: Origin,
    pub(super) revision: u64,
}

/// A finished forecast, which serves every frame until its subject changes.
#[derive(Debug)]
pub(super) struct Finished {
    pub(super) subject: Subject,
    /// None if the budget was spent without a result.
    pub(super) forecast: Option<Forecast>,
}

/// The forecasts of a store.
#[derive(Debug, Default)]
pub(crate) struct Forecasts {
    pub(super) last: Option<Rc<Finished>>,
    /// The health that the last one has described most recently; none until it is first used.
    pub(super) described: Option<Health>,
    /// True if the sentence waits for a newer one.
    pub(crate) is_wanted: bool,
    pub(super) running: Option<(Subject, Sliced<Option<Forecast>>)>,
}

impl Clone for Forecasts {
    /// A copy starts the running forecast again.
    fn clone(&self) -> Self {
        Self {
            last: self.last.clone(),
            described: self.described.clone(),
            is_wanted: self.is_wanted,
            running: None,
        }
    }
}
