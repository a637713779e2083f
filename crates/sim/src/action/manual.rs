//! The events that happen in manual mode without an action.

use super::event::Event;
use crate::cluster::queue::Alarm;
use crate::cluster::state::Cluster;
use crate::server::state::Server;

impl Cluster {
    /// The event that follows the last step without an action, if there is one.
    #[inline(never)]
    pub(crate) fn next_in_manual(&self) -> Option<Event> {
        let local = self.all_servers().iter().find_map(|id| {
            let sync = self.queue.is_set(id, Alarm::Sync).then_some(Event::Sync(id));
            sync.or(self.queue.is_set(id, Alarm::Batch).then_some(Event::BatchTimeout(id)))
        });
        if local.is_some() {
            return local;
        }
        if let Some(lost) = self.queue.messages.first_loss() {
            return Some(Event::Lose(lost.id));
        }

        let id = *self.manual.released.get(self.manual.next_release)?;
        let is_frozen = self.server(id.to).is_some_and(Server::is_frozen);
        Some(if is_frozen { Event::Hold(id) } else { Event::Deliver(id) })
    }
}
