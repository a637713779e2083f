//! Manual mode: messages and timers wait for an action.
//!
//! The queue is left as it is. Only disk writes, batches and lost messages still happen, at once. When the mode
//! ends, every message and timer gets back the time that it had left.

use crate::cluster::state::{Cluster, Manual};
use crate::network::message::{InFlight, MessageId};
use crate::server::state::Countdown;
use crate::time::{Duration, Time};
use raft::Timer;

/// The time between two steps. Steps have distinct times, so that notes and links can address them.
pub const MANUAL_STEP: Duration = Duration::ms(1);

impl Cluster {
    /// Resolves an `id` without a number to the oldest eligible message on its link, for manual mode and for edits.
    /// None if it has a number, or if there is no such message.
    pub(crate) fn oldest_matching(
        &self,
        id: MessageId,
        is_eligible: &dyn Fn(&InFlight) -> bool,
    ) -> Option<MessageId> {
        if id.number != MessageId::UNNUMBERED {
            return None;
        }

        let oldest = self.queue.messages.oldest(id.from, id.to, is_eligible)?;
        Some(oldest.id)
    }

    /// Passes over the released messages that have left the network.
    pub(crate) fn skip_delivered_releases(&mut self) {
        let Manual { released, next_release, .. } = &mut self.manual;
        while let Some(id) = released.get(*next_release)
            && self.queue.messages.find_in_flight(*id).is_none()
        {
            *next_release += 1;
        }

        // A held message stays released, and is delivered when its receiver resumes.
        if *next_release == released.len() && self.queue.messages.held_count() == 0 {
            released.clear();
            *next_release = 0;
        }
    }

    /// Handles a change of the setting `manual`. When the mode ends, messages and timers get their time back.
    pub(crate) fn on_manual_changed(&mut self) {
        let since = self.manual.since;
        self.manual = Manual { since: self.now, ..Manual::default() };
        if !self.settings.manual {
            self.postpone_messages(since);
            self.postpone_timers(since);
        }
    }

    /// Delays each message in flight by the time that it has spent in manual mode.
    fn postpone_messages(&mut self, manual_since: Time) {
        let mut flights = self.queue.messages.take_in_flight(&|_| true);
        crate::sort::sort_by_key(&mut flights, |flight| (flight.sent_at, flight.id.number));

        for flight in flights {
            let MessageId { from, to, .. } = flight.id;
            let waited = self.now.since(flight.sent_at.max(manual_since));
            let mut arrives_at = flight.arrives_at + waited;

            // Older messages have waited longer, and must not be overtaken because of that.
            if self.links.of(from, to, &self.settings).in_order {
                let link = self.traffic.link_mut(self.slot(from), self.slot(to));
                arrives_at = arrives_at.max(link.last_arrival);
                link.last_arrival = arrives_at;
            }
            self.queue.send(InFlight { sent_at: flight.sent_at + waited, arrives_at, ..flight });
        }
    }

    /// Delays each running timer by the time that it has spent in manual mode.
    fn postpone_timers(&mut self, manual_since: Time) {
        let now = self.now;
        for id in self.all_servers().iter() {
            for timer in [Timer::Election, Timer::Heartbeat] {
                let countdown =
                    self.running_mut(id).and_then(|running| running.timer(timer).as_mut());
                let Some(Countdown { set_at, ends_at }) = countdown else { continue };

                let waited = now.since(manual_since.max(*set_at));
                *set_at = *set_at + waited;
                let ends_at = *ends_at + waited;
                self.set_timer_deadline(id, timer, ends_at);
            }
        }
    }
}
