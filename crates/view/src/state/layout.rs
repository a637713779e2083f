//! The part of the page that is shown where there is no room for all of it.

use crate::state::choice::Tab;
use raft::{Index, NodeId};

/// The part of the page that is shown where there is no room for all of it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Layout {
    /// The panel that is shown where there is room for one; none until one is chosen.
    pub(crate) tab: Option<Tab>,
    /// The first column of the logs; none follows their end.
    pub(crate) logs_from: Option<Index>,
    /// The number of indexes for which the logs have room.
    pub(crate) columns: usize,
    /// The width of the log table in pixels, if the page has measured it.
    pub(crate) log_width: Option<u32>,
    /// True if entries shrink to their terms when they do not fit.
    pub(crate) shrinks_logs: bool,
    /// The server whose pending messages are listed; none for all.
    pub(crate) pending_filter: Option<NodeId>,
    /// True if Why lists lost messages.
    pub(crate) shows_losses: bool,
    /// True if the timeline is scaled for the steps of manual mode.
    pub(crate) shows_steps: bool,
    /// True if a phone shows the whole timeline instead of a strip.
    pub(crate) is_stretched: bool,
}

impl Default for Layout {
    fn default() -> Self {
        Self {
            tab: None,
            logs_from: None,
            columns: 7,
            log_width: None,
            shrinks_logs: true,
            pending_filter: None,
            shows_losses: false,
            shows_steps: false,
            is_stretched: false,
        }
    }
}

impl Layout {
    /// The same for another run, whose logs are shown from their end.
    pub(crate) fn for_another_run(self) -> Self {
        Self { tab: None, logs_from: None, pending_filter: None, shows_steps: false, ..self }
    }
}
