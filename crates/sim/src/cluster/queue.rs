//! The pending events, ordered by time, then by insertion.
//!
//! A server has at most one of each alarm, and every heartbeat resets an election timer. So alarms have
//! fixed positions in a list, and the queue remembers the soonest.

use crate::network::message::{Delivery, InFlight};
use crate::network::waiting::{EventKey, WaitingMessages};
use crate::time::Time;
use alloc::vec;
use alloc::vec::Vec;
use raft::{NodeId, Timer};

const NEVER: EventKey = (Time::NEVER, u64::MAX);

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
    /// Autopilot checks this joining server. The alarm outlasts a crash, because it is the leader's.
    Autopilot,
}

impl Alarm {
    const ALL: [Self; 5] = [
        Self::Timer(Timer::Election),
        Self::Timer(Timer::Heartbeat),
        Self::Sync,
        Self::Batch,
        Self::Autopilot,
    ];

    /// The position of a server's alarm in `Queue::alarms`.
    const fn position(self, server: NodeId) -> usize {
        let offset = match self {
            Self::Timer(Timer::Election) => 0,
            Self::Timer(Timer::Heartbeat) => 1,
            Self::Sync => 2,
            Self::Batch => 3,
            Self::Autopilot => 4,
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
    pub(crate) messages: WaitingMessages,
    alarms: Vec<EventKey>,
    /// The position of the earliest alarm.
    soonest: usize,
}

impl Queue {
    pub(crate) fn new(servers: u8) -> Self {
        Self {
            insertions: 0,
            messages: WaitingMessages::default(),
            // One for each server's alarm, and the last two for the client timeout and the random fault.
            alarms: vec![NEVER; usize::from(servers) * Alarm::ALL.len() + CLUSTER_ALARMS],
            soonest: 0,
        }
    }

    fn next_key(&mut self, at: Time) -> EventKey {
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
        self.insertions += 1;
        self.messages.add(flight, self.insertions);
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
        let message = self.messages.first().map_or(Time::NEVER, |((at, _), _)| *at);
        let first = message.min(self.alarms[self.soonest].0);
        if first == Time::NEVER { None } else { Some(first) }
    }

    /// The next event, with its time.
    pub(crate) fn first(&self) -> Option<(Time, Next<'_>)> {
        let alarm_key = self.alarms[self.soonest];
        if let Some((key, flight)) = self.messages.first()
            && *key < alarm_key
            && key.0 != Time::NEVER
        {
            return Some((key.0, Next::Message(flight)));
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

    /// Delivers the messages that wait for this server now, in the order of their arrival.
    pub(crate) fn release(&mut self, server: NodeId, now: Time) {
        for flight in self.messages.take_held(&|flight| flight.id.to == server) {
            self.send(InFlight { arrives_at: now, delivery: Delivery::Arrives, ..flight });
        }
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
