//! The continued story of the pending writes, for a copy of a world that is played ahead.

use super::Observer;
use crate::play::world::World;
use crate::records::history::History;
use crate::records::story::event::Topic;
use crate::records::story::rows::Story;
use crate::records::story::write::WriteHistory;
use crate::sort::sort_by_key;
use alloc::vec::Vec;
use raft::RequestId;

/// A story that begins with the events about a world's pending requests.
#[derive(Clone, Debug)]
pub struct PendingStory {
    observer: Observer,
    history: History,
}

impl PendingStory {
    /// The sequel of the story that has led to this world.
    #[must_use]
    pub fn new(story: Story<'_>, world: &World) -> Self {
        let story = story.up_to(world.record().number);
        let mut events = Vec::new();
        for request in world.pending() {
            if let Some(write) = story.write_of(request.id) {
                events.extend(story.events_about(Topic::Index(write.entry.index)));
            }
        }
        sort_by_key(&mut events, |(position, _)| *position);
        events.dedup_by_key(|(position, _)| *position);

        let mut history = History::default();
        for (_, event) in events {
            history.add_event(event.clone(), 0);
        }
        Self { observer: Observer::new(world), history }
    }

    /// Takes in the last record of the copy.
    pub fn observe(&mut self, world: &World) {
        self.observer.observe(world, &mut self.history);
    }

    /// The history of a request's entry so far.
    #[must_use]
    pub fn write_of(&self, request: RequestId) -> Option<WriteHistory<'_>> {
        self.history.story(u64::MAX).write_of(request)
    }
}
