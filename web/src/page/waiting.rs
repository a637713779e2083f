//! The lab's running downloads, and what waits for them.

use super::events::AppMsg;
use crate::downloads::Request;
use crate::screen::DroppedFile;
use gloo_timers::callback::Timeout;
use view::internal::ToolGroup;

/// The state of the tools' downloads.
#[derive(Default)]
pub(super) struct Downloads {
    pub(super) installed: Vec<ToolGroup>,
    /// The download for which the user waits.
    pub(super) request: Option<(ToolGroup, Request)>,
    pub(super) prefetch: Option<Timeout>,
    /// The files that wait for the log import.
    pub(super) dropped: Vec<DroppedFile>,
}

/// The waiting messages, in order, and the download for the first.
#[derive(Default)]
pub(super) struct Waiting {
    pub(super) messages: Vec<AppMsg>,
    pub(super) request: Option<Request>,
}
