//! The moving parts between two records.

use super::clock::clock;
use super::pending::oldest_first;
use crate::state::player::AnyPlayer;
use playback::{OpenLog, SourceKind};
use raft::{NodeId, Term, Timer};
use scenario::text;
use sim::{Delivery, Duration, InFlight, MessageId, MessageKind, Time, World};

/// The part that moves between two records: a component sets it by hand, without a redraw.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Motion {
    /// The messages in flight, up to [`Motion::MAX_MESSAGES`].
    pub messages: Vec<MovingMessage>,
    /// Each running timer: its server, and the share of its time that has passed.
    pub timers: Vec<(NodeId, f32)>,
    /// The current time.
    pub now: Time,
    /// `0:01.690`.
    pub clock: String,
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq)]
pub struct MovingMessage {
    /// The message.
    pub id: MessageId,
    /// The kind.
    pub kind: MessageKind,
    /// The sender's term.
    pub term: Term,
    /// The share of its way that it has travelled.
    pub progress: f32,
    /// True if the message will be lost soon. It is shown crossed out for a moment.
    pub will_be_lost: bool,
}

impl Motion {
    /// The maximum number of messages that are drawn. More would only cover each other.
    pub const MAX_MESSAGES: usize = 300;

    /// The current positions.
    #[must_use]
    pub fn of(player: &AnyPlayer) -> Self {
        let run = match player.playback.kind() {
            SourceKind::Run(run) => run,
            SourceKind::Log(log) => return of_log(log),
        };
        let mut motion = Self::of_run(run.timeline().world());
        if let Some(number) = run.step_number() {
            motion.clock = text!(player.language, "step-number", number = number);
        }
        motion
    }

    /// The same for a run without a page.
    #[must_use]
    pub(crate) fn of_run(world: &World) -> Self {
        let now = world.now();
        if let Some(since) = world.manual_since() {
            return of_manual(world, since);
        }
        // Messages that wait for a frozen server move no more; the server says how many they are.
        let in_flight = world.messages().take_while(|flight| flight.delivery != Delivery::Held);
        let messages = in_flight.take(Self::MAX_MESSAGES).map(|flight| MovingMessage {
            id: flight.id,
            kind: MessageKind::from(&flight.message.body),
            term: flight.message.term,
            progress: share(flight.sent_at, flight.arrives_at, now),
            will_be_lost: flight.delivery == Delivery::LostHalfway,
        });
        let timers = world.servers().iter().filter_map(|server| {
            let running = server.running()?;
            let (set_at, ends_at) = running.deadline(Timer::Election)?;
            let now = running.frozen().map_or(now, |frozen| frozen.at);
            Some((server.node().id(), share(set_at, ends_at, now)))
        });
        Self { messages: messages.collect(), timers: timers.collect(), now, clock: clock(now) }
    }
}

/// The messages that wait in manual mode, spread along their links with the oldest in front, and the timers as
/// they were when the mode began.
fn of_manual(world: &World, since: Time) -> Motion {
    let mut all = oldest_first(world);
    all.retain(|it| it.delivery != Delivery::Held);

    // The oldest are delivered next, and the newest show the effect of the last step.
    let half = Motion::MAX_MESSAGES / 2;
    if all.len() > Motion::MAX_MESSAGES {
        all.drain(half..all.len() - half);
    }

    let messages = all.iter().enumerate().map(|(position, flight)| {
        let is_on_link = |it: &&&InFlight| (it.id.from, it.id.to) == (flight.id.from, flight.id.to);
        let ahead = all[..position].iter().filter(is_on_link).count();
        let count = all.iter().filter(is_on_link).count();
        MovingMessage {
            id: flight.id,
            kind: MessageKind::from(&flight.message.body),
            term: flight.message.term,
            // The opposite direction has the other half of the link.
            progress: 0.6 + 0.35 * (count - ahead) as f32 / (count + 1) as f32,
            will_be_lost: false,
        }
    });
    let timers = world.servers().iter().filter_map(|server| {
        let (set_at, ends_at) = server.running()?.deadline(Timer::Election)?;
        Some((server.node().id(), share(set_at, ends_at, since)))
    });
    Motion {
        messages: messages.collect(),
        timers: timers.collect(),
        now: world.now(),
        clock: clock(world.now()),
    }
}

/// The messages of a log that are in flight. No log tells when a timer runs out.
fn of_log(log: &OpenLog) -> Motion {
    let history = log.trace.history();
    let sent = history.sent_before(log.now + Duration(1));
    let now = log.now;
    let begins = Time(now.since(Time::ZERO + history.longest_flight()).0);
    let flights = history.sent(history.sent_before(begins)..sent);
    let messages =
        flights.filter(|flight| now < flight.ended_at).take(Motion::MAX_MESSAGES).map(|flight| {
            MovingMessage {
                id: flight.id,
                kind: flight.kind,
                term: flight.term,
                progress: share(flight.sent_at, flight.arrives_at, now),
                will_be_lost: !flight.arrived,
            }
        });
    let timers = log.trace.servers().iter().map(|(id, _)| (*id, 0.0)).collect();
    Motion { messages: messages.collect(), timers, now, clock: clock(now) }
}

/// The share of the time between two moments that has passed.
pub(super) fn share(from: Time, to: Time, now: Time) -> f32 {
    let whole = to.since(from).0.max(1) as f32;
    (now.since(from).0 as f32 / whole).min(1.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_share_goes_from_nothing_to_all() {
        assert_eq!(share(Time(10), Time(20), Time(5)), 0.0);
        assert_eq!(share(Time(10), Time(20), Time(15)), 0.5);
        assert_eq!(share(Time(10), Time(20), Time(30)), 1.0);
        assert_eq!(share(Time(10), Time(10), Time(10)), 0.0);
    }
}
