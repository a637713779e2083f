//! The pending events, ordered by time, then by insertion.
//!
//! There can be any number of messages, so a heap of small keys orders them. A server has at most one of
//! each alarm, and every heartbeat resets an election timer. So alarms have fixed positions in a list, and
//! the queue remembers the soonest.

use crate::network::message::{Delivery, InFlight, MessageId};
use crate::time::Time;
use alloc::collections::BinaryHeap;
use alloc::vec;
use alloc::vec::Vec;
use core::cmp::Reverse;
use raft::{NodeId, Timer};

/// The time of an event, and its place in the order of insertion.
type Key = (Time, u64);

const NEVER: Key = (Time::NEVER, u64::MAX);

/// The number of alarms that belong to no server.
const CLUSTER_ALARMS: usize = 2;

/// The next event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Next<'a> {
    Message(&'a InFlight),
    Alarm(NodeId, Alarm),
    /// See [`Queue::set_random_fault`].
    RandomFault,
    /// See [`Queue::set_client_timeout`].
    ClientTimeout,
}

/// A server's pending event other than a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Alarm {
    Timer(Timer),
    Sync,
    /// Clients' requests have waited long enough for more to share a batch.
    Batch,
}

impl Alarm {
    const ALL: [Self; 4] =
        [Self::Timer(Timer::Election), Self::Timer(Timer::Heartbeat), Self::Sync, Self::Batch];

    /// The position of a server's alarm in `Queue::alarms`.
    const fn position(self, server: NodeId) -> usize {
        let offset = match self {
            Self::Timer(Timer::Election) => 0,
            Self::Timer(Timer::Heartbeat) => 1,
            Self::Sync => 2,
            Self::Batch => 3,
        };
        (server.number() as usize - 1) * Self::ALL.len() + offset
    }

    /// The inverse of [`Self::position`].
    fn at(position: usize) -> Option<(NodeId, Self)> {
        let server = u8::try_from(position / Self::ALL.len() + 1).ok().and_then(NodeId::new)?;
        Some((server, Self::ALL[position % Self::ALL.len()]))
    }
}

/// The queue.
#[derive(Clone, Debug)]
pub(crate) struct Queue {
    /// The number of events that were ever queued, which orders those at the same time.
    insertions: u64,
    /// The messages, in no order.
    flights: Vec<Option<InFlight>>,
    /// The empty positions in `flights`.
    free: Vec<usize>,
    /// The key of each message, with its position in `flights`. The earliest is on top.
    order: BinaryHeap<Reverse<(Key, usize)>>,
    alarms: Vec<Key>,
    /// The position of the earliest alarm.
    soonest: usize,
}

impl Queue {
    pub(crate) fn new(servers: u8) -> Self {
        Self {
            insertions: 0,
            flights: Vec::new(),
            free: Vec::new(),
            order: BinaryHeap::new(),
            // One for each server's alarm, and the last two for the client timeout and the random fault.
            alarms: vec![NEVER; usize::from(servers) * Alarm::ALL.len() + CLUSTER_ALARMS],
            soonest: 0,
        }
    }

    fn next_key(&mut self, at: Time) -> Key {
        self.insertions += 1;
        (at, self.insertions)
    }

    /// Adds the alarms of a new server, none of them set.
    pub(crate) fn grow(&mut self) {
        let end_of_servers = self.alarms.len() - CLUSTER_ALARMS;
        self.alarms.splice(end_of_servers..end_of_servers, [NEVER; Alarm::ALL.len()]);
        if self.soonest >= end_of_servers {
            self.soonest += Alarm::ALL.len();
        }
    }

    /// Adds a message in flight.
    pub(crate) fn send(&mut self, flight: InFlight) {
        let key = self.next_key(flight.next_event_at());
        let position = match self.free.pop() {
            Some(position) => {
                self.flights[position] = Some(flight);
                position
            }
            None => {
                self.flights.push(Some(flight));
                self.flights.len() - 1
            }
        };
        self.order.push(Reverse((key, position)));
    }

    /// The position at which the next message will be stored.
    pub(crate) fn next_position(&self) -> usize {
        self.free.last().copied().unwrap_or(self.flights.len())
    }

    /// The last arrival among the messages on the link of this one, but at most `latest`. The message at the position
    /// `likely` usually has it, so that a burst of messages needs no search for each.
    pub(crate) fn last_arrival(&self, id: MessageId, latest: Time, likely: usize) -> Time {
        let is_ahead = |flight: &InFlight| {
            flight.id.from == id.from
                && flight.id.to == id.to
                && flight.delivery == Delivery::Arrives
        };
        if let Some(Some(flight)) = self.flights.get(likely)
            && is_ahead(flight)
            && flight.arrives_at >= latest
        {
            return latest;
        }

        let ahead = self.flights.iter().flatten().filter(|flight| is_ahead(flight));
        ahead.map(|flight| flight.arrives_at).max().unwrap_or_default().min(latest)
    }

    /// Sets an alarm, or replaces it.
    pub(crate) fn set(&mut self, server: NodeId, alarm: Alarm, at: Time) {
        self.set_alarm_at(alarm.position(server), at);
    }

    /// Schedules the next random fault.
    pub(crate) fn set_random_fault(&mut self, at: Time) {
        self.set_alarm_at(self.alarms.len() - 1, at);
    }

    /// Cancels the next random fault.
    pub(crate) fn cancel_random_fault(&mut self) {
        self.stop_alarm_at(self.alarms.len() - 1);
    }

    /// Sets or cancels the next client timeout. An unchanged one keeps its order among simultaneous events.
    pub(crate) fn set_client_timeout(&mut self, at: Option<Time>) {
        let position = self.alarms.len() - CLUSTER_ALARMS;
        match at {
            Some(at) if at != self.alarms[position].0 => self.set_alarm_at(position, at),
            Some(_) => {}
            None if self.alarms[position] != NEVER => self.stop_alarm_at(position),
            None => {}
        }
    }

    #[inline]
    fn set_alarm_at(&mut self, position: usize, at: Time) {
        let key = self.next_key(at);
        self.alarms[position] = key;
        if key < self.alarms[self.soonest] {
            self.soonest = position;
        } else if position == self.soonest {
            self.find_soonest();
        }
    }

    /// The time of this alarm, if it is set.
    pub(crate) fn deadline(&self, server: NodeId, alarm: Alarm) -> Option<Time> {
        let (at, _) = self.alarms[alarm.position(server)];
        if self.is_set(server, alarm) { Some(at) } else { None }
    }

    /// True if this alarm is set.
    pub(crate) fn is_set(&self, server: NodeId, alarm: Alarm) -> bool {
        self.alarms[alarm.position(server)] != NEVER
    }

    pub(crate) fn stop(&mut self, server: NodeId, alarm: Alarm) {
        self.stop_alarm_at(alarm.position(server));
    }

    #[inline]
    fn stop_alarm_at(&mut self, position: usize) {
        self.alarms[position] = NEVER;
        if position == self.soonest {
            self.find_soonest();
        }
    }

    fn find_soonest(&mut self) {
        let keys = self.alarms.iter().enumerate();
        self.soonest = keys.min_by_key(|(_, key)| **key).map_or(0, |(position, _)| position);
    }

    /// The time of the next event.
    pub(crate) fn first_at(&self) -> Option<Time> {
        let message = self.order.peek().map_or(Time::NEVER, |Reverse((key, _))| key.0);
        let first = message.min(self.alarms[self.soonest].0);
        if first == Time::NEVER { None } else { Some(first) }
    }

    /// The next event, with its time.
    pub(crate) fn first(&self) -> Option<(Time, Next<'_>)> {
        let alarm_key = self.alarms[self.soonest];
        if let Some(Reverse((key, position))) = self.order.peek()
            && *key < alarm_key
            && key.0 != Time::NEVER
        {
            return Some((key.0, Next::Message(self.flights[*position].as_ref()?)));
        }
        if alarm_key == NEVER {
            return None;
        }

        let next = if self.soonest == self.alarms.len() - 1 {
            Next::RandomFault
        } else if self.soonest == self.alarms.len() - CLUSTER_ALARMS {
            Next::ClientTimeout
        } else {
            let (server, alarm) = Alarm::at(self.soonest)?;
            Next::Alarm(server, alarm)
        };
        Some((alarm_key.0, next))
    }

    /// The messages in flight, ordered by their end.
    pub(crate) fn messages(&self) -> impl Iterator<Item = &InFlight> {
        self.ordered().into_iter().filter_map(|position| self.flights[position].as_ref())
    }

    /// The positions of the messages, earliest first. Shared by all callers, because each would otherwise
    /// compile a sort of its own.
    #[inline(never)]
    fn ordered(&self) -> Vec<usize> {
        // The keys are reversed, so this puts the latest message first.
        let order = self.order.clone().into_sorted_vec();
        order.into_iter().rev().map(|Reverse((_, position))| position).collect()
    }

    /// The message with this identifier, if it is in flight.
    pub(crate) fn find(&self, id: MessageId) -> Option<&InFlight> {
        self.flights.iter().flatten().find(|flight| flight.id == id)
    }

    /// The contents of a message, which keeps its place and its fate.
    pub(crate) fn message_mut(&mut self, id: MessageId) -> Option<&mut raft::Message> {
        let flight = self.flights.iter_mut().flatten().find(|flight| flight.id == id)?;
        Some(&mut flight.message)
    }

    /// Takes this message off the network.
    pub(crate) fn take(&mut self, id: MessageId) -> Option<InFlight> {
        // The message is usually the next one due, which needs no search.
        let position = if let Some(&Reverse((_, next))) = self.order.peek()
            && self.is_at(id, next)
        {
            self.order.pop();
            next
        } else {
            let position = (0..self.flights.len()).find(|position| self.is_at(id, *position))?;
            self.order.retain(|Reverse((_, other))| *other != position);
            position
        };

        self.free.push(position);
        self.flights[position].take()
    }

    /// True if the message is stored at this position.
    fn is_at(&self, id: MessageId, position: usize) -> bool {
        self.flights[position].as_ref().is_some_and(|flight| flight.id == id)
    }

    /// Delivers the messages that wait for this server now, in the order of their arrival.
    pub(crate) fn release(&mut self, server: NodeId, now: Time) {
        for flight in
            self.take_all(&|flight| flight.delivery == Delivery::Held && flight.id.to == server)
        {
            self.send(InFlight { arrives_at: now, delivery: Delivery::Arrives, ..flight });
        }
    }

    /// Takes the wanted messages off the network, earliest first.
    #[inline(never)]
    pub(crate) fn take_all(&mut self, is_wanted: &dyn Fn(&InFlight) -> bool) -> Vec<InFlight> {
        let mut taken = Vec::new();
        for position in self.ordered() {
            if let Some(flight) = self.flights[position].take_if(|flight| is_wanted(flight)) {
                taken.push(flight);
                self.free.push(position);
            }
        }

        let Self { order, flights, .. } = self;
        order.retain(|Reverse((_, position))| flights[*position].is_some());
        taken
    }

    /// Like [`Self::take_all`], but returns only their identifiers.
    pub(crate) fn drop_all(&mut self, is_wanted: &dyn Fn(&InFlight) -> bool) -> Vec<MessageId> {
        self.take_all(is_wanted).into_iter().map(|flight| flight.id).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_comes_next_stays_so_when_a_server_joins() {
        let mut queue = Queue::new(2);
        queue.set_random_fault(Time::ms(3));
        queue.grow();
        assert_eq!(queue.first(), Some((Time::ms(3), Next::RandomFault)));
        let third = NodeId::new(3).expect("a server's number");
        queue.set(third, Alarm::Sync, Time::ms(2));
        assert_eq!(queue.first(), Some((Time::ms(2), Next::Alarm(third, Alarm::Sync))));
        queue.stop(third, Alarm::Sync);
        assert_eq!(queue.first(), Some((Time::ms(3), Next::RandomFault)));
    }
}
