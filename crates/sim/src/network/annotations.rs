//! The notes that another program adds to its messages, beside the messages themselves.

use crate::network::message::MessageId;
use crate::program::Annotation;
use litemap::LiteMap;

/// The notes of the messages in flight. Clusters that run our program have none.
#[derive(Clone, Debug, Default)]
pub(crate) struct Annotations {
    notes: LiteMap<MessageId, Annotation>,
    /// The number of notes that remained when those of lost messages were last removed.
    remained: usize,
}

impl Annotations {
    /// The number from which on the notes of lost messages are removed.
    const MANY: usize = 64;

    pub(crate) fn add(
        &mut self,
        id: MessageId,
        note: Annotation,
        may_arrive: impl Fn(MessageId) -> bool,
    ) {
        if self.notes.len() >= Self::MANY.max(2 * self.remained) {
            self.notes.retain(|id, _| may_arrive(*id));
            self.remained = self.notes.len();
        }
        self.notes.insert(id, note);
    }

    pub(crate) fn of(&self, id: MessageId) -> Option<&Annotation> {
        self.notes.get(&id)
    }

    pub(crate) fn take(&mut self, id: MessageId) -> Option<Annotation> {
        self.notes.remove(&id)
    }
}
