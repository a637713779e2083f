//! The question of a search.

use raft::{LogPosition, NodeId};
use sim::Property;

/// The event that a search looks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Goal {
    /// This safety property is violated, or any.
    Violation(Option<Property>),
    /// This entry is in no log and on no disk.
    Loss(LogPosition),
    /// This server wins an election with its present log.
    Election(NodeId),
}
