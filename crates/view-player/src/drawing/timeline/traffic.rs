//! Tells heartbeats and their replies from the other messages on the timeline.

use crate::panel::FlightView;
use sim::MessageKind;

/// The messages so far, in the order of sending.
#[derive(Default)]
pub(crate) struct Traffic {
    /// The delivered entries and snapshots to which no reply has been sent.
    unanswered: Vec<FlightView>,
}

impl Traffic {
    /// Adds the next message. True if it is a heartbeat, or an acknowledgement for which no entries were waiting.
    pub(crate) fn add(&mut self, flight: &FlightView) -> bool {
        if matches!(flight.kind, MessageKind::Entries | MessageKind::Snapshot) && !flight.lost {
            self.unanswered.push(*flight);
        }
        if !matches!(flight.kind, MessageKind::Acknowledgement | MessageKind::Rejection) {
            return flight.kind == MessageKind::Heartbeat;
        }

        let count = self.unanswered.len();
        self.unanswered
            .retain(|request| request.to != flight.from || request.ended_at > flight.sent_at);
        flight.kind == MessageKind::Acknowledgement && self.unanswered.len() == count
    }
}
