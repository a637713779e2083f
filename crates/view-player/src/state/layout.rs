//! The reader's choices within the panels.

use crate::geometry::logs::LogColumn;
use crate::state::choice::Tab;
use raft::NodeId;

/// The reader's choices within the panels.
#[derive(Clone, Copy, Debug, Default)]
pub struct Layout {
    /// The panel that is shown where there is room for one; none until one is chosen.
    pub tab: Option<Tab>,
    /// The range of the logs that the user has opened.
    pub(crate) opened_stack: Option<LogColumn>,
    /// The width of the log table in pixels, if the page has measured it.
    pub log_width: Option<u32>,
    /// The server whose pending messages are listed; none for all.
    pub(crate) pending_filter: Option<NodeId>,
    /// True if Why lists lost messages.
    pub(crate) shows_losses: bool,
    /// True if the timeline is scaled for the steps of manual mode.
    pub(crate) shows_steps: bool,
    /// True if a phone's card shows a server's values, which cover part of Logs.
    pub(crate) shows_values: bool,
    /// True if the whole timeline is open over the panels.
    pub is_expanded: bool,
}

impl Layout {
    /// The same for another run, whose logs are shown from their end.
    pub fn for_another_run(self) -> Self {
        Self { tab: None, opened_stack: None, pending_filter: None, shows_steps: false, ..self }
    }
}
