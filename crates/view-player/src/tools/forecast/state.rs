//! The forecast that was computed last, and the one that is being computed.

use playback::{Forecast, Health, Origin, Sliced};
use std::cell::OnceCell;
use std::rc::Rc;

/// The moment and the version of the run that a forecast is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Subject {
    pub(super) origin: Origin,
    pub(super) revision: u64,
}

/// A forecast, which serves every frame until its subject changes.
#[derive(Debug)]
pub(super) struct Latest {
    pub(super) subject: Subject,
    /// None if the budget was spent without a result. A player that defers no work computes it at its first use.
    pub(super) forecast: OnceCell<Option<Forecast>>,
}

/// The forecasts of a player.
#[derive(Debug, Default)]
pub(crate) struct Forecasts {
    pub(super) last: Option<Rc<Latest>>,
    /// The health that the last one has described most recently; none until it is first used.
    pub(crate) described: Option<Health>,
    /// True if the sentence of a playing run waits for a newer one. That of a paused run always does.
    pub(crate) is_requested: bool,
    pub(super) running: Option<(Subject, Sliced<Option<Forecast>>)>,
}

impl Clone for Forecasts {
    /// A copy starts the running forecast again.
    fn clone(&self) -> Self {
        Self {
            last: self.last.clone(),
            described: self.described.clone(),
            is_requested: self.is_requested,
            running: None,
        }
    }
}
