//! An action in the world: an event, or an action of the user.

use super::Action;
use super::event::Event;
use raft::{NodeId, StableHash};

/// Anything that can happen to the world.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WorldInput {
    /// An event that happens by itself.
    Event(Event),
    /// The user does it. A script holds only this.
    Action(Action),
}

impl WorldInput {
    /// The server that it happens to, if it happens to one.
    #[must_use]
    pub fn server(&self) -> Option<NodeId> {
        match self {
            Self::Event(Event::Deliver(id) | Event::Hold(id)) => Some(id.to),
            Self::Event(
                Event::Sync(server) | Event::BatchTimeout(server) | Event::Timeout(server, _),
            ) => Some(*server),
            Self::Event(
                Event::Lose(_) | Event::RandomFault | Event::ClientTimeout(_) | Event::Autopilot(_),
            ) => None,
            Self::Action(action) => action.server(),
        }
    }
}

impl From<Event> for WorldInput {
    fn from(event: Event) -> Self {
        Self::Event(event)
    }
}

impl<A: Into<Action>> From<A> for WorldInput {
    fn from(action: A) -> Self {
        Self::Action(action.into())
    }
}

impl StableHash for WorldInput {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        match self {
            Self::Event(event) => event.words(sink),
            Self::Action(action) => action.words(sink),
        }
    }
}
