//! The record of one action.

use crate::action::event::Event;
use crate::action::input::WorldInput;
use crate::action::{Action, LinkAction, MessageAction, ServerAction};
use crate::cluster::consequences::{Caveat, Consequences};
use crate::cluster::refusal::Refusal;
use crate::network::flight::MessageKind;
use crate::network::message::MessageId;
use crate::time::Time;
use raft::{Fired, Rule, Timer};

/// The record of one action: its server and time, the fired rules, the sent messages, the violated
/// properties.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    /// The first record of a world has number 1.
    pub number: u64,
    /// The time.
    pub time: Time,
    /// The action.
    pub input: WorldInput,
    /// The reason why the action could not be done, if it could not.
    pub refusal: Option<Refusal>,
    /// The random fault that happened in this record.
    pub injected_fault: Option<Action>,
    /// The consequences.
    pub consequences: Consequences,
}

impl Record {
    pub(crate) fn empty() -> Self {
        Self {
            number: 0,
            time: Time::ZERO,
            input: LinkAction::Heal().into(),
            refusal: None,
            injected_fault: None,
            consequences: Consequences::default(),
        }
    }

    /// Makes room for the next one.
    pub(crate) fn begin(&mut self, time: Time, input: WorldInput) {
        self.number += 1;
        self.time = time;
        self.input = input;
        self.refusal = None;
        self.injected_fault = None;
        self.consequences.clear();
    }

    /// The messages that this record has sent, rerouted, or queued at a frozen server.
    pub(crate) fn changed_messages(&self) -> impl Iterator<Item = MessageId> {
        let sent = self.consequences.sent.iter().map(|flight| flight.id);
        let rerouted = self.consequences.rerouted.iter().map(|rerouted| rerouted.id);
        let held =
            if let WorldInput::Event(Event::Hold(id)) = self.input { Some(id) } else { None };
        sent.chain(rerouted).chain(held)
    }

    /// The action of the user, if it could be done.
    #[must_use]
    pub const fn action(&self) -> Option<&Action> {
        match (&self.input, &self.refusal) {
            (WorldInput::Action(action), None) => Some(action),
            (WorldInput::Action(_), Some(_)) | (WorldInput::Event(_), _) => None,
        }
    }

    /// The message that a server received.
    #[must_use]
    pub fn delivered(&self) -> Option<MessageId> {
        if let WorldInput::Event(Event::Deliver(id)) = self.input {
            return Some(id);
        }
        let Action::Message(MessageAction::Deliver(id)) = self.action()? else {
            return None;
        };
        Some(*id)
    }

    /// The fired rules, without the reports of skipped ones.
    pub fn decisions(&self) -> impl Iterator<Item = &Fired> {
        self.consequences.rules.iter().filter(|fired| fired.rule() != Rule::SkipsDisabledRule)
    }

    /// True if it changed more than heartbeats and their answers do.
    #[must_use]
    pub fn is_notable(&self) -> bool {
        let is_reported = |rule: &Fired| {
            !matches!(
                rule,
                Fired::SendsHeartbeat { .. }
                    | Fired::Acknowledges { .. }
                    | Fired::WaitsForDisk { .. }
                    | Fired::CountsItself { .. }
                    | Fired::HasEntries { .. }
                    | Fired::StaleResponse { .. }
                    | Fired::DoesNotCampaign { .. }
            )
        };
        if self.refusal.is_some() {
            return false;
        }
        let Consequences { server, rules, completed, watch_events: changes, violations, .. } =
            &self.consequences;
        if !completed.is_empty()
            || !changes.is_empty()
            || !violations.is_empty()
            || self.consequences.program_error.is_some()
            || rules.iter().any(|fired| is_reported(fired) || self.is_about_lost_entries(fired))
        {
            return true;
        }
        match &self.input {
            WorldInput::Event(Event::RandomFault) => self.injected_fault.is_some(),
            WorldInput::Event(Event::ClientTimeout(_) | Event::Autopilot(_)) => {
                self.consequences.request.is_some()
            }
            WorldInput::Event(Event::Deliver(_) | Event::Hold(_) | Event::Lose(_)) => {
                server.is_none() && !self.is_routine()
            }
            WorldInput::Event(Event::Timeout(_, Timer::Election)) => {
                !rules.iter().any(|rule| matches!(rule, Fired::DoesNotCampaign { .. }))
            }
            WorldInput::Event(
                Event::Sync(_) | Event::BatchTimeout(_) | Event::Timeout(_, Timer::Heartbeat),
            ) => false,
            WorldInput::Action(action) => {
                !matches!(action, Action::Server(ServerAction::HeartbeatTimeout(_)))
            }
        }
    }

    /// True if a leader fired this rule because a follower rejected an index that it had acknowledged,
    /// and has lost since.
    #[must_use]
    pub fn is_about_lost_entries(&self, fired: &Fired) -> bool {
        let is_reaction = matches!(fired.rule(), Rule::StaleResponse | Rule::Backtracks);
        is_reaction && self.consequences.caveats.contains(&Caveat::LostEntries)
    }

    /// True if a message reached no server, and nothing followed.
    #[must_use]
    pub fn is_loss(&self) -> bool {
        let is_message =
            matches!(self.input, WorldInput::Event(Event::Deliver(_) | Event::Lose(_)));
        is_message && self.consequences.server.is_none() && self.consequences.violations.is_empty()
    }

    /// True if its message is one that is repeated regularly.
    fn is_routine(&self) -> bool {
        let kind =
            self.consequences.message.as_ref().map(|message| MessageKind::from(&message.body));
        matches!(kind, Some(MessageKind::Heartbeat | MessageKind::Acknowledgement))
    }
}
