//! The end of a message's flight: it is delivered, held for a frozen server, or lost.

use crate::cluster::consequences::Consequences;
use crate::cluster::refusal::Refusal;
use crate::cluster::results::StepResults;
use crate::cluster::state::{Cluster, can_reach};
use crate::network::flight::MessageKind;
use crate::network::message::{Delivery, InFlight, MessageId};
use crate::network::waiting::ids;
use raft::Input;

impl Cluster {
    /// Delivers a message to its receiver.
    pub(crate) fn deliver(
        &mut self,
        id: MessageId,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        let flight = self.queue.messages.take(id).ok_or(Refusal::NoSuchMessage(id))?;
        consequences.message = Some(flight.message.clone());

        if self.running_mut(id.to).is_some() {
            self.count_arrival(&flight);
            if self.edits.has_changed(id) {
                consequences.is_edited = true;
            }
            if !self.recoveries.is_empty() && self.is_ignored_by_survivor(&flight.message) {
                consequences.server = Some(id.to);
                return Ok(());
            }
        }

        let mut results =
            StepResults { annotation: self.annotations.take(id), ..StepResults::default() };
        self.step_server_with(id.to, Input::Receive(flight.message), &mut results, consequences);
        Ok(())
    }

    /// Keeps a message until its frozen receiver resumes.
    pub(crate) fn hold(
        &mut self,
        id: MessageId,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        let flight = self.queue.messages.take(id).ok_or(Refusal::NoSuchMessage(id))?;
        consequences.message = Some(flight.message.clone());
        self.queue.send(InFlight { delivery: Delivery::Held, ..flight });
        Ok(())
    }

    /// Drops the messages on links that no longer connect. Messages that wait for a frozen server
    /// have left the network.
    pub(crate) fn drop_disconnected_messages(&mut self, consequences: &mut Consequences) {
        let Self { partition, links, queue, .. } = self;
        let is_cut = |it: &InFlight| !can_reach(partition, links, it.id.from, it.id.to);
        consequences.dropped = ids(&queue.messages.take_in_flight(&is_cut));
    }

    /// Removes a message from the network without delivering it.
    pub(crate) fn lose(
        &mut self,
        id: MessageId,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        let flight = self.queue.messages.take(id).ok_or(Refusal::NoSuchMessage(id))?;
        consequences.message = Some(flight.message);
        Ok(())
    }

    /// Adds a delivered message to the statistics.
    fn count_arrival(&mut self, flight: &InFlight) {
        let id = flight.id;
        let latency = self.now.since(flight.sent_at);
        let kind = MessageKind::from(&flight.message.body);

        let from = self.slot(id.from);
        let to = self.slot(id.to);
        self.servers[from].stats.count_arrived(latency);
        self.servers[to].stats.count_received(kind, id.from, latency, self.now);
    }
}
