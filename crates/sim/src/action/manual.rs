//! The events that happen in manual mode without an action.

use super::event::Event;
use crate::cluster::queue::Alarm;
use crate::cluster::state::Cluster;
use crate::network::message::Delivery;
use crate::server::state::Server;

impl Cluster {
    /// The event that follows the last step without an action, if there is one.
    #[inline(never)]
    pub(crate) fn next_in_manual(&self) -> Option<Event> {
        let local = self.all_servers().iter().find_map(|id| {
            let sync = self.queue.is_set(id, Alarm::Sync).then_some(Event::Sync(id));
            sync.or(self.queue.is_set(id, Alarm::Batch).then_some(Event::BatchTimeout(id)))
        });
        let lost = || self.queue.messages().find(|it| it.delivery == Delivery::LostHalfway);
        let released = || {
            let mut all = self.manual.released.iter().filter_map(|id| self.queue.find(*id));
            let id = all.find(|it| it.delivery == Delivery::Arrives)?.id;
            let is_frozen = self.server(id.to).is_some_and(Server::is_frozen);
            Some(if is_frozen { Event::Hold(id) } else { Event::Deliver(id) })
        };
        local.or_else(|| lost().map(|it| Event::Lose(it.id))).or_else(released)
    }
}
