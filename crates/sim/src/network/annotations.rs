//! The notes that another program adds to its messages, beside the messages themselves.

use crate::network::message::MessageId;
use crate::program::Annotation;
use alloc::vec::Vec;

/// The notes of the messages in flight. Clusters that run our program have none.
#[derive(Clone, Debug, Default)]
pub(crate) struct Annotations(Vec<(MessageId, Annotation)>);

impl Annotations {
    /// The number from which on the notes of lost messages are removed.
    const MANY: usize = 64;

    pub(crate) fn add(
        &mut self,
        id: MessageId,
        note: Annotation,
        is_there: impl Fn(MessageId) -> bool,
    ) {
        if self.0.len() == self.0.capacity() && Self::MANY <= self.0.len() {
            self.0.retain(|(id, _)| is_there(*id));
        }
        self.0.push((id, note));
    }

    pub(crate) fn of(&self, id: MessageId) -> Option<&Annotation> {
        self.0.iter().find(|(other, _)| *other == id).map(|(_, note)| note)
    }

    pub(crate) fn take(&mut self, id: MessageId) -> Option<Annotation> {
        let position = self.0.iter().position(|(other, _)| *other == id)?;
        Some(self.0.swap_remove(position).1)
    }
}
