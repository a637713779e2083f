//! The messages that are in flight, or wait for a frozen server.
//!
//! Sending, finding and taking a message in flight cost at most the logarithm of their number.

use crate::network::index::{MessageIndex, Sequence};
use crate::network::message::{Delivery, InFlight, MessageId};
use crate::time::Time;
use alloc::collections::BinaryHeap;
use alloc::vec::Vec;
use core::cmp::Reverse;
use raft::{Chunked, NodeId};

/// The time of an event, and its place in the order of insertion.
pub(crate) type EventKey = (Time, u64);

/// The keys of messages, each with its position in `WaitingMessages::flights`. The earliest is on top.
type Order = BinaryHeap<Reverse<(EventKey, usize)>>;

/// The waiting messages.
#[derive(Clone, Debug, Default)]
pub(crate) struct WaitingMessages {
    /// The messages in flight, in no order.
    flights: Vec<Option<(EventKey, InFlight)>>,
    /// The empty positions in `flights`.
    free: Vec<usize>,
    index: MessageIndex,
    /// The order of the messages that arrive. A message that is taken early keeps its key here until
    /// that is on top.
    arrivals: Order,
    /// The same for the messages that are lost, which manual mode handles first.
    losses: Order,
    /// The messages that wait for a frozen server, in the order of their arrival. Keyframes share them.
    held: Chunked<InFlight>,
}

impl WaitingMessages {
    /// Adds a message. `insertion` orders those that end at the same time.
    pub(crate) fn add(&mut self, flight: InFlight, insertion: u64) {
        let order = match flight.delivery {
            Delivery::Arrives => &mut self.arrivals,
            Delivery::LostHalfway => &mut self.losses,
            Delivery::Held => return self.held.push(flight),
        };

        let position = self.free.pop().unwrap_or(self.flights.len());
        let key = (flight.ends_at(), insertion);
        order.push(Reverse((key, position)));
        self.index.insert(flight.id, position);
        match self.flights.get_mut(position) {
            Some(slot) => *slot = Some((key, flight)),
            None => self.flights.push(Some((key, flight))),
        }
    }

    /// The number of messages in flight.
    pub(crate) fn in_flight_count(&self) -> usize {
        self.flights.len() - self.free.len()
    }

    /// The number of messages that wait for a frozen server.
    pub(crate) fn held_count(&self) -> usize {
        self.held.len()
    }

    /// The message in flight that ends first.
    #[inline]
    pub(crate) fn first(&self) -> Option<&(EventKey, InFlight)> {
        // The keys are reversed, so the earliest is the greatest.
        let Reverse((_, position)) = self.arrivals.peek().max(self.losses.peek())?;
        self.flights[*position].as_ref()
    }

    /// The message that is lost first.
    pub(crate) fn first_loss(&self) -> Option<&InFlight> {
        let Reverse((_, position)) = self.losses.peek()?;
        self.at(*position)
    }

    fn at(&self, position: usize) -> Option<&InFlight> {
        self.flights[position].as_ref().map(|(_, flight)| flight)
    }

    /// The messages in flight, ordered by their end, and then the held ones.
    pub(crate) fn ordered(&self) -> impl Iterator<Item = &InFlight> {
        let mut order = self.order_of(&|_| true);
        let in_flight = core::iter::from_fn(move || {
            let Reverse((_, position)) = order.pop()?;
            self.at(position)
        });
        in_flight.chain(self.held())
    }

    fn order_of(&self, is_wanted: &dyn Fn(&InFlight) -> bool) -> Order {
        let mut order = Vec::new();
        for (position, slot) in self.flights.iter().enumerate() {
            if let Some((key, flight)) = slot
                && is_wanted(flight)
            {
                order.push(Reverse((*key, position)));
            }
        }
        order.into()
    }

    /// All messages, in no particular order.
    pub(crate) fn unordered(&self) -> impl Iterator<Item = &InFlight> {
        self.flights.iter().flatten().map(|(_, flight)| flight).chain(self.held())
    }

    /// The messages that wait for a frozen server, in the order of their arrival.
    pub(crate) fn held(&self) -> impl Iterator<Item = &InFlight> {
        self.held.iter_from(0)
    }

    /// The messages of a sequence that are in flight, by ascending number.
    fn in_sequence(&self, sequence: Sequence) -> impl DoubleEndedIterator<Item = &InFlight> {
        self.index.positions(sequence).filter_map(|position| self.at(position))
    }

    /// The eligible message on a link that was sent first.
    pub(crate) fn oldest(
        &self,
        from: NodeId,
        to: NodeId,
        is_eligible: &dyn Fn(&InFlight) -> bool,
    ) -> Option<&InFlight> {
        // A copy has the sending time of its original, so only originals are in order.
        let mut originals = self.in_sequence(Sequence { from, to, is_copy: false });
        let original = originals.find(|flight| is_eligible(flight));
        let copies = self.in_sequence(Sequence { from, to, is_copy: true });
        let held = self.held().filter(|flight| flight.id.from == from && flight.id.to == to);

        let others = copies.chain(held).filter(|flight| is_eligible(flight));
        others.chain(original).min_by_key(|flight| (flight.sent_at, flight.id.number))
    }

    /// The last arrival among the messages on a link, but at most `latest`.
    pub(crate) fn last_arrival(&self, from: NodeId, to: NodeId, latest: Time) -> Time {
        let mut last = Time::ZERO;
        for is_copy in [false, true] {
            // The newest message usually arrives last, so a burst needs no search for each.
            for flight in self.in_sequence(Sequence { from, to, is_copy }).rev() {
                if flight.delivery == Delivery::Arrives {
                    last = last.max(flight.arrives_at);
                }
                if last >= latest {
                    return latest;
                }
            }
        }
        last
    }

    /// The message with this identifier, unless it is held.
    pub(crate) fn find_in_flight(&self, id: MessageId) -> Option<&InFlight> {
        self.at(self.index.get(id)?)
    }

    /// The message with this identifier.
    pub(crate) fn find(&self, id: MessageId) -> Option<&InFlight> {
        self.find_in_flight(id).or_else(|| self.held().find(|flight| flight.id == id))
    }

    /// Replaces the contents of a message, which keeps its place and its fate.
    pub(crate) fn replace(&mut self, id: MessageId, message: &raft::Message) {
        if let Some(position) = self.index.get(id)
            && let Some((_, flight)) = &mut self.flights[position]
        {
            flight.message = message.clone();
            return;
        }

        for mut flight in core::mem::take(&mut self.held).iter_from(0).cloned() {
            if flight.id == id {
                flight.message = message.clone();
            }
            self.held.push(flight);
        }
    }

    /// Takes this message off the network.
    pub(crate) fn take(&mut self, id: MessageId) -> Option<InFlight> {
        let Some(position) = self.index.remove(id) else {
            return self.take_held(&|flight| flight.id == id).pop();
        };
        let (_, flight) = self.flights[position].take()?;
        self.free.push(position);

        let order = if flight.delivery == Delivery::Arrives {
            &mut self.arrivals
        } else {
            &mut self.losses
        };
        while let Some(Reverse((key, position))) = order.peek()
            && self.flights[*position].as_ref().is_none_or(|(current, _)| current != key)
        {
            order.pop();
        }
        Some(flight)
    }

    /// Takes the wanted messages off the network, in the order of [`Self::ordered`].
    pub(crate) fn take_all(&mut self, is_wanted: &dyn Fn(&InFlight) -> bool) -> Vec<InFlight> {
        let mut taken = self.take_in_flight(is_wanted);
        taken.append(&mut self.take_held(is_wanted));
        taken
    }

    /// Like [`Self::take_all`], but leaves the held messages.
    pub(crate) fn take_in_flight(
        &mut self,
        is_wanted: &dyn Fn(&InFlight) -> bool,
    ) -> Vec<InFlight> {
        let mut order = self.order_of(is_wanted);
        let mut taken = Vec::new();
        while let Some(Reverse((_, position))) = order.pop()
            && let Some(flight) = self.at(position)
        {
            taken.extend(self.take(flight.id));
        }

        // Repeated delays would otherwise pile up the keys of taken messages.
        let Self { arrivals, losses, flights, .. } = self;
        for order in [arrivals, losses] {
            order.retain(|Reverse((key, position))| {
                flights[*position].as_ref().is_some_and(|(current, _)| current == key)
            });
        }
        taken
    }

    /// Takes the wanted held messages, in the order of their arrival.
    pub(crate) fn take_held(&mut self, is_wanted: &dyn Fn(&InFlight) -> bool) -> Vec<InFlight> {
        let Some(first) = self.held().position(is_wanted) else { return Vec::new() };
        let rest = self.held.iter_from(first).cloned();
        let (taken, kept): (Vec<_>, Vec<_>) = rest.partition(|flight| is_wanted(flight));

        self.held.truncate(first);
        for flight in kept {
            self.held.push(flight);
        }
        taken
    }
}

/// The identifiers of these messages.
pub(crate) fn ids(flights: &[InFlight]) -> Vec<MessageId> {
    flights.iter().map(|flight| flight.id).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft::{Body, Message, Term};

    /// The same operations on a plain list, which is searched and sorted each time.
    #[test]
    fn the_messages_are_those_of_a_plain_list() {
        let mut waiting = WaitingMessages::default();
        let mut list: Vec<InFlight> = Vec::new();
        let servers = [1, 2, 3].map(|number| NodeId::new(number).expect("a server's number"));

        for step in 1..3_000_u32 {
            let draw = |salt: u32, count| ((step * 7 + salt).pow(2) / 13 % count) as usize;
            let (from, to) = (servers[draw(0, 2)], servers[2]);
            if step % 97 == 0 {
                let is_wanted = |flight: &InFlight| flight.id.from == from;
                let expected: Vec<_> = list.extract_if(.., |flight| is_wanted(flight)).collect();
                assert_eq!(waiting.take_all(&is_wanted), expected);
            } else if draw(1, 3) == 0 && !list.is_empty() {
                let flight = list.remove(draw(2, list.len() as u32));
                assert_eq!(waiting.take(flight.id).as_ref(), Some(&flight));
                assert_eq!(waiting.find(flight.id), None);
            } else {
                let is_copy = draw(3, 5) == 0;
                let flight = InFlight {
                    id: if is_copy {
                        MessageId::copy(from, to, step)
                    } else {
                        MessageId { from, to, number: step }
                    },
                    message: Message { from, to, term: Term(1), body: Body::TimeoutNow },
                    sent_at: Time(u64::from(if is_copy { step / 2 } else { step })),
                    arrives_at: Time(u64::from(step) + draw(4, 50) as u64),
                    delivery: [Delivery::Arrives, Delivery::LostHalfway, Delivery::Held]
                        [draw(5, 7) % 3],
                };
                waiting.add(flight.clone(), step.into());
                list.push(flight);
            }

            list.sort_by_key(|it| {
                if it.delivery == Delivery::Held { Time::NEVER } else { it.ends_at() }
            });
            assert!(waiting.ordered().eq(&list), "step {step}");
            assert_eq!(waiting.in_flight_count() + waiting.held_count(), list.len());
            assert!(list.iter().all(|flight| waiting.find(flight.id) == Some(flight)));

            let first = list.iter().find(|flight| flight.delivery != Delivery::Held);
            assert_eq!(waiting.first().map(|(_, flight)| flight), first);
            let lost = list.iter().find(|flight| flight.delivery == Delivery::LostHalfway);
            assert_eq!(waiting.first_loss(), lost);

            let on_link = list.iter().filter(|flight| flight.id.from == from);
            let oldest = on_link.clone().min_by_key(|flight| (flight.sent_at, flight.id));
            assert_eq!(waiting.oldest(from, to, &|_| true), oldest);
            let arriving = on_link.filter(|flight| flight.delivery == Delivery::Arrives);
            let last = arriving.map(|flight| flight.arrives_at).max().unwrap_or_default();
            let latest = Time(u64::from(step) + 30);
            assert_eq!(waiting.last_arrival(from, to, latest), last.min(latest));
        }
    }
}
