//! The record of one action.

use crate::act::action::WorldInput;
use crate::act::event::Event;
use crate::act::{Act, LinkAct, MessageAct, ServerAct};
use crate::cluster::consequences::{Caveat, Consequences};
use crate::cluster::refusal::Refusal;
use crate::network::flight::MessageKind;
use crate::network::message::MessageId;
use crate::time::Time;
use raft::{Fired, Rule, Timer};

/// The record of one action: its server and time, the fired rules, the sent messages, the broken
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
    pub refused: Option<Refusal>,
    /// The random fault that happened in this record.
    pub did: Option<Act>,
    /// The consequences.
    pub followed: Consequences,
}

impl Record {
    pub(crate) fn empty() -> Self {
        Self {
            number: 0,
            time: Time::ZERO,
            input: LinkAct::Heal().into(),
            refused: None,
            did: None,
            followed: Consequences::default(),
        }
    }

    /// Makes room for the next one.
    pub(crate) fn begin(&mut self, time: Time, input: WorldInput) {
        self.number += 1;
        self.time = time;
        self.input = input;
        self.refused = None;
        self.did = None;
        self.followed.clear();
    }

    /// The action of the user, if it could be done.
    #[must_use]
    pub const fn act(&self) -> Option<&Act> {
        match (&self.input, &self.refused) {
            (WorldInput::Act(act), None) => Some(act),
            (WorldInput::Act(_), Some(_)) | (WorldInput::Event(_), _) => None,
        }
    }

    /// The message that a server received.
    #[must_use]
    pub fn delivered(&self) -> Option<MessageId> {
        if let WorldInput::Event(Event::Deliver(id)) = self.input {
            return Some(id);
        }
        let Act::Message(MessageAct::Deliver(id)) = self.act()? else {
            return None;
        };
        Some(*id)
    }

    /// The fired rules, without the reports of skipped ones.
    pub fn decisions(&self) -> impl Iterator<Item = &Fired> {
        self.followed.rules.iter().filter(|fired| fired.rule() != Rule::SkipsDisabledRule)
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
        if self.refused.is_some() {
            return false;
        }
        let Consequences { server, rules, settled, told: changes, violations, .. } = &self.followed;
        if !settled.is_empty()
            || !changes.is_empty()
            || !violations.is_empty()
            || self.followed.fault.is_some()
            || rules.iter().any(|fired| is_reported(fired) || self.is_about_lost_entries(fired))
        {
            return true;
        }
        match &self.input {
            WorldInput::Event(Event::Trouble) => self.did.is_some(),
            WorldInput::Event(Event::Patience(_)) => self.followed.request.is_some(),
            WorldInput::Event(Event::Deliver(_) | Event::Hold(_) | Event::Lose(_)) => {
                server.is_none() && !self.is_routine()
            }
            WorldInput::Event(Event::Timeout(_, Timer::Election)) => {
                !rules.iter().any(|rule| matches!(rule, Fired::DoesNotCampaign { .. }))
            }
            WorldInput::Event(
                Event::Sync(_) | Event::Batch(_) | Event::Timeout(_, Timer::Heartbeat),
            ) => false,
            WorldInput::Act(act) => !matches!(act, Act::Server(ServerAct::HeartbeatTimeout(_))),
        }
    }

    /// True if a leader fired this rule because a follower rejected an index that it had acknowledged,
    /// and has lost since.
    #[must_use]
    pub fn is_about_lost_entries(&self, fired: &Fired) -> bool {
        let is_reaction = matches!(fired.rule(), Rule::StaleResponse | Rule::Backtracks);
        is_reaction && self.followed.caveats.contains(&Caveat::LostEntries)
    }

    /// True if a message reached no server, and nothing followed.
    #[must_use]
    pub fn is_loss(&self) -> bool {
        let is_message =
            matches!(self.input, WorldInput::Event(Event::Deliver(_) | Event::Lose(_)));
        is_message && self.followed.server.is_none() && self.followed.violations.is_empty()
    }

    /// True if its message is one that is repeated regularly.
    fn is_routine(&self) -> bool {
        let kind = self.followed.message.as_ref().map(|message| MessageKind::from(&message.body));
        matches!(kind, Some(MessageKind::Heartbeat | MessageKind::Acknowledgement))
    }
}
