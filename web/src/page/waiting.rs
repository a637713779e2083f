//! The lab's running downloads, and what waits for them or for a frame.

use super::events::AppMsg;
use crate::downloads::Request;
use crate::screen::DroppedFile;
use gloo_timers::callback::Timeout;
use view::ToolGroup;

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

/// The work that waits for a frame; see `deferred.rs`.
#[derive(Default)]
pub(super) struct Deferred {
    /// True if the last render has not been painted yet.
    pub(super) is_unpainted: bool,
    /// True if the store has moved on since that render.
    pub(super) is_stale: bool,
    /// True if the coming render is part of a frame.
    pub(super) is_in_frame: bool,
    /// True if the story's open row or the algorithm's line must be scrolled into view.
    pub(super) reveals_row: bool,
    /// True if the effect of a message is not among the saved runs yet.
    pub(super) is_unsaved: bool,
    /// The write to the browser's history that this message has asked for.
    pub(super) entry: Option<EntryWrite>,
    pub(super) timer: Option<Timeout>,
}

/// A write to the browser's history.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum EntryWrite {
    Replace,
    Push,
}
