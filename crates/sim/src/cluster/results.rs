//! Values that one part of a server's step hands to a later one.

use crate::machine::response::Response;
use crate::program::Annotation;
use alloc::sync::Arc;
use alloc::vec::Vec;
use raft::{Index, RequestId};

/// The results of a server's step that its later parts need.
#[derive(Default)]
pub(crate) struct StepResults {
    /// The store's responses to the applied commands, by index.
    pub(crate) responses: Vec<(Index, Response)>,
    /// The requested states of the state machine, by the last applied index.
    pub(crate) snapshots: Vec<(Index, Arc<[u8]>)>,
    /// The requests whose clients have received their sessions, and can be sent.
    pub(crate) unblocked_requests: Vec<RequestId>,
    /// The note of the received message.
    pub(crate) annotation: Option<Annotation>,
}
