//! Sending messages: their latency, loss, duplication and order.

use crate::cluster::consequences::Consequences;
use crate::cluster::state::Cluster;
use crate::draw::Purpose;
use crate::network::flight::{Flight, MessageKind, bytes_of};
use crate::network::message::{Delivery, InFlight, MessageId};
use crate::program::Annotation;
use crate::settings::link::Link;
use crate::time::{Duration, Time};
use raft::Message;

impl Cluster {
    /// Puts a message on the network, and decides now whether and when it will arrive.
    pub(crate) fn send(
        &mut self,
        message: Message,
        note: Option<Annotation>,
        consequences: &mut Consequences,
    ) {
        self.checks.on_sent(&message, &mut consequences.violations);

        let Message { from, to, .. } = message;
        let (Some(row), Some(column)) = (self.index_of(from), self.index_of(to)) else { return };
        let traffic = self.traffic.link_mut(row, column);
        traffic.sent += 1;
        let id = MessageId { from, to, number: traffic.sent };
        if let Some(note) = note {
            self.attach_annotation(id, note);
        }

        let link = *self.links.of(from, to, &self.settings);
        let bytes = bytes_of(&message);
        let is_lost =
            self.happens_by_chance(Purpose::Loss, id, link.loss_ppm) || !self.connects(from, to);
        let arrives_at = self.arrival_time(id, (row, column), &link, bytes);
        let fate = if is_lost { Delivery::LostHalfway } else { Delivery::Arrives };
        let flight = InFlight { id, message, sent_at: self.now, arrives_at, delivery: fate };

        self.servers[row].stats.count_sent(MessageKind::from(&flight.message.body), bytes);
        if self.happens_by_chance(Purpose::Duplication, id, link.duplicate_ppm) {
            self.enqueue(flight.clone(), bytes, consequences);
            self.duplicate(&flight, consequences);
        } else {
            self.enqueue(flight, bytes, consequences);
        }
    }

    /// True if an event of this probability, in parts per million, happens to the message.
    #[inline]
    fn happens_by_chance(&self, purpose: Purpose, id: MessageId, ppm: u32) -> bool {
        self.random.happens(purpose, link_key(id), u64::from(id.number), ppm)
    }

    /// The arrival time of a message sent now: it waits until the link is free, takes its latency
    /// and its distance, and overtakes no message on a link that keeps the order.
    #[inline]
    fn arrival_time(
        &mut self,
        id: MessageId,
        (row, column): (usize, usize),
        link: &Link,
        bytes: u32,
    ) -> Time {
        let key = link_key(id);
        let count = u64::from(id.number);
        let mut latency = self.random.duration_in(Purpose::Latency, key, count, link.latency);
        if !self.settings.sites.is_empty() {
            latency = Duration(latency.0 + self.settings.sites.distance(id.from, id.to).0);
        }
        let has_tail_latency = self.happens_by_chance(Purpose::Tail, id, link.tail_ppm);

        let traffic = self.traffic.link_mut(row, column);
        let mut departure = self.now;
        if link.bandwidth > 0 {
            departure = departure.max(traffic.busy_until) + link.transmission_time(bytes);
            traffic.busy_until = departure;
        }

        let mut earliest = departure + latency;
        if has_tail_latency {
            earliest = earliest + link.tail;
        }

        // A reordered message is delayed, and later ones do not wait for it.
        if self.random.happens(Purpose::Reordering, key, count, link.reorder_ppm) {
            return earliest
                + self.random.duration_in(Purpose::ReorderDelay, key, count, link.reorder_delay());
        }

        // From revision 1 on, a message that is no longer in flight does not hold this one up.
        if self.settings.revision > 0 && earliest < traffic.last_arrival {
            traffic.last_arrival =
                self.queue.messages.last_arrival(id.from, id.to, traffic.last_arrival);
        }
        let arrives_at = if link.in_order { earliest.max(traffic.last_arrival) } else { earliest };
        traffic.last_arrival = traffic.last_arrival.max(arrives_at);
        arrives_at
    }

    /// Sends a copy after a message. Both share one fate: they are lost, arrive, or wait for a
    /// frozen server.
    pub(crate) fn duplicate(&mut self, flight: &InFlight, consequences: &mut Consequences) {
        let MessageId { from, to, .. } = flight.id;
        let row = self.slot(from);
        let column = self.slot(to);
        let traffic = self.traffic.link_mut(row, column);
        traffic.copies += 1;
        let id = MessageId::copy(from, to, traffic.copies);

        let count = u64::from(traffic.copies);
        let range = self.links.of(from, to, &self.settings).latency;
        let Duration(delay) = self.random.duration_in(Purpose::Copy, link_key(id), count, range);
        let arrives_at = match flight.delivery {
            Delivery::Arrives | Delivery::LostHalfway => flight.arrives_at + Duration(delay.max(1)),
            Delivery::Held => flight.arrives_at,
        };

        self.edits.on_duplicate(flight.id, id);
        let copy = InFlight { id, arrives_at, ..flight.clone() };
        if let Some(note) = self.annotations.of(flight.id).cloned() {
            self.attach_annotation(id, note);
        }

        let bytes = bytes_of(&copy.message);
        self.enqueue(copy, bytes, consequences);
    }

    fn attach_annotation(&mut self, id: MessageId, note: Annotation) {
        let Self { annotations, queue, servers, .. } = self;
        let is_frozen = |id| servers.iter().any(|it| it.node.id() == id && it.is_frozen());
        let may_arrive = |id| queue.messages.find_in_flight(id).is_some() || is_frozen(id.to);
        annotations.add(id, note, may_arrive);
    }

    #[inline]
    fn enqueue(&mut self, flight: InFlight, bytes: u32, consequences: &mut Consequences) {
        consequences.sent.push(Flight {
            id: flight.id,
            record: self.record_number,
            term: flight.message.term,
            kind: MessageKind::from(&flight.message.body),
            sent_at: flight.sent_at,
            arrives_at: flight.arrives_at,
            ended_at: flight.ends_at(),
            arrived: flight.delivery != Delivery::LostHalfway,
            bytes,
        });
        self.queue.send(flight);
    }
}

/// The number of a link for random draws.
const fn link_key(id: MessageId) -> u64 {
    (id.from.number() as u64) << 8 | id.to.number() as u64
}
