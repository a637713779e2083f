//! The influence of an action: on its own server from then on, and on every server that a message from there
//! has reached.

use crate::judge::{MAX_RECORDS, MAX_WAITING};
use alloc::vec::Vec;
use raft::NodeId;
use sim::{Action, Event, MessageAction, MessageId, Record, Run, Script, Time, WorldInput};

/// A set of actions, with one bit for each position in the script. Those after the 64th are in no set.
type ActionSet = u64;

/// The actions that reached each record of a run.
pub(crate) struct Influence {
    /// By the number of the record.
    records: Vec<ActionSet>,
    /// The actions that fired a rule at once. Others, such as a crash, work by preventing events, and no
    /// message carries that influence.
    decided: ActionSet,
}

impl Influence {
    /// Plays a script until a time, and follows each action through the messages.
    pub(crate) fn of(script: &Script, until: Time) -> Self {
        let mut run = Run::new(script);
        let mut spread = Spread::BEGIN;
        let mut influence = Self { records: Vec::new(), decided: 0 };
        for _ in 0..MAX_RECORDS + MAX_WAITING {
            let Some(record) = run.step(script, until) else { break };
            let action = spread.add_record(record);
            if record.consequences.server.is_some() && !record.consequences.rules.is_empty() {
                influence.decided |= action;
            }
            influence.records.push(spread.at(record.consequences.server));
        }
        influence
    }

    /// True if a server decided something in that action.
    pub(crate) fn is_decision(&self, action: usize) -> bool {
        self.decided & bit(action) != 0
    }

    /// False if what happened in this record cannot come from that action.
    pub(crate) fn may_cause(&self, action: usize, record: u64) -> bool {
        if !self.is_decision(action) {
            return true;
        }

        // Records are numbered from 1.
        let Some(position) = (record as usize).checked_sub(1) else { return false };
        self.records.get(position).is_some_and(|reached| reached & bit(action) != 0)
    }
}

/// The set of the action at this position.
fn bit(action: usize) -> ActionSet {
    if action < ActionSet::BITS as usize { 1 << action } else { 0 }
}

/// The actions that have reached each server and each message by now.
struct Spread {
    /// The number of actions so far.
    actions: usize,
    /// By the number of the server.
    servers: [ActionSet; NodeId::MAX as usize + 1],
    /// The messages in flight.
    messages: Vec<(MessageId, ActionSet)>,
}

impl Spread {
    const BEGIN: Self =
        Self { actions: 0, servers: [0; NodeId::MAX as usize + 1], messages: Vec::new() };

    /// The actions that have reached this server.
    fn at(&self, server: Option<NodeId>) -> ActionSet {
        server.and_then(|id| self.servers.get(usize::from(id.number()))).copied().unwrap_or(0)
    }

    /// Forgets a message that is no longer in flight, and returns the actions that had reached it.
    fn take_message(&mut self, message: MessageId) -> ActionSet {
        let Some(position) = self.messages.iter().position(|(id, _)| *id == message) else {
            return 0;
        };
        let (_, actions) = self.messages.swap_remove(position);
        actions
    }

    /// Spreads the influence through one record. Returns the record's own action, or the empty set for an event.
    fn add_record(&mut self, record: &Record) -> ActionSet {
        let mut action = 0;
        let mut received = 0;
        match &record.input {
            WorldInput::Action(performed) => {
                action = bit(self.actions);
                self.actions += 1;
                if let Action::Message(MessageAction::Deliver(id)) = performed {
                    received = self.take_message(*id);
                }
            }
            WorldInput::Event(Event::Deliver(id) | Event::Lose(id)) => {
                received = self.take_message(*id)
            }
            WorldInput::Event(_) => {}
        }

        // The server's new messages carry everything that has reached it.
        let server = record.consequences.server.map(|id| usize::from(id.number()));
        if let Some(reached) = server.and_then(|number| self.servers.get_mut(number)) {
            *reached |= action | received;
            let sent = record.consequences.sent.iter().map(|flight| (flight.id, *reached));
            self.messages.extend(sent);
        }
        action
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::{ServerAction, Settings, TimedAction};

    #[test]
    fn an_election_comes_from_its_own_action_and_reaches_others_with_its_messages() {
        let [one, three] = [1, 3].map(|number| NodeId::new(number).expect("a server"));
        let elect = |id| TimedAction {
            events_before: 0,
            at: Time::ms(10),
            action: ServerAction::ElectionTimeout(id).into(),
        };
        let actions = alloc::vec![elect(three), elect(one)];
        let script = Script { seed: 1, settings: Settings::default(), actions };
        let end = Time::ms(100);
        let influence = Influence::of(&script, end);
        let (mut run, mut met) = (Run::new(&script), 0);
        while let Some(record) = run.step(&script, end) {
            let causes = [0, 1].map(|action| influence.may_cause(action, record.number));
            match (&record.input, record.consequences.server) {
                (WorldInput::Action(_), Some(id)) => assert_eq!(causes, [id == three, id == one]),
                (WorldInput::Event(Event::Deliver(_)), Some(id)) if id == one || id == three => {
                    met += usize::from(causes == [true, true]);
                }
                (WorldInput::Action(_) | WorldInput::Event(_), _) => {}
            }
        }
        assert!(0 < met, "each hears of the other");
        assert!(influence.may_cause(2, 1), "of what is no act nothing is known");
    }
}
