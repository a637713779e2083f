//! The influence of an action: on its own server from then on, and on every server that a message from there
//! has reached.

use crate::judge::{MAX_RECORDS, MAX_WAITING};
use alloc::vec::Vec;
use raft::NodeId;
use sim::internal::ActKind;
use sim::{Action, Event, MessageAct, MessageId, Record, Run, Script, Time};

/// Acts as the bits of a number. Those after the 64th are in no set.
type Acts = u64;

/// The actions that reached each record of a run.
pub(crate) struct Influence {
    /// By the number of the record.
    records: Vec<Acts>,
    /// The actions that fired a rule at once. Others, such as a crash, work by preventing events, and no
    /// message carries that influence.
    decided: Acts,
}

impl Influence {
    pub(crate) fn of(script: &Script, until: Time) -> Self {
        let mut run = Run::new(script);
        let mut spread = Spread::BEGIN;
        let mut influence = Self { records: Vec::new(), decided: 0 };
        for _ in 0..MAX_RECORDS + MAX_WAITING {
            let Some(record) = run.step(script, until) else { break };
            let act = spread.add_record(record);
            if record.followed.server.is_some() && !record.followed.rules.is_empty() {
                influence.decided |= act;
            }
            influence.records.push(spread.at(record.followed.server));
        }
        influence
    }

    /// True if a server decided something in that action.
    pub(crate) fn is_decision(&self, act: usize) -> bool {
        self.decided & bit(act) != 0
    }

    /// False if what happened in this record cannot come from that action.
    pub(crate) fn may_cause(&self, act: usize, record: u64) -> bool {
        let place = usize::try_from(record).ok().and_then(|number| number.checked_sub(1));
        let reached = place.and_then(|place| self.records.get(place)).copied().unwrap_or(0);
        !self.is_decision(act) || reached & bit(act) != 0
    }
}

fn bit(act: usize) -> Acts {
    u32::try_from(act).ok().and_then(|act| 1_u64.checked_shl(act)).unwrap_or(0)
}

/// The actions that have reached each server and each message by now.
struct Spread {
    acts: usize,
    /// By the number of the server.
    servers: [Acts; NodeId::MAX as usize + 1],
    /// The messages in flight.
    messages: Vec<(MessageId, Acts)>,
}

impl Spread {
    const BEGIN: Self =
        Self { acts: 0, servers: [0; NodeId::MAX as usize + 1], messages: Vec::new() };

    fn at(&self, server: Option<NodeId>) -> Acts {
        server.and_then(|id| self.servers.get(usize::from(id.number()))).copied().unwrap_or(0)
    }

    /// The actions that had reached this message, which is no longer in flight.
    fn end(&mut self, message: MessageId) -> Acts {
        let place = self.messages.iter().position(|(known, _)| *known == message);
        place.map_or(0, |place| self.messages.swap_remove(place).1)
    }

    /// Takes in a record, and returns its action.
    fn add_record(&mut self, record: &Record) -> Acts {
        let (act, arrives) = match &record.action {
            Action::Act(act) => {
                self.acts += 1;
                let delivered = if let ActKind::Message(MessageAct::Deliver(id)) = ActKind::of(act)
                {
                    Some(*id)
                } else {
                    None
                };
                (bit(self.acts - 1), delivered.map_or(0, |id| self.end(id)))
            }
            Action::Event(Event::Deliver(id) | Event::Lose(id)) => (0, self.end(*id)),
            Action::Event(_) => (0, 0),
        };

        let server = record.followed.server.map(|id| usize::from(id.number()));
        if let Some(reached) = server.and_then(|number| self.servers.get_mut(number)) {
            *reached |= act | arrives;
            let sent = record.followed.sent.iter().map(|flight| (flight.id, *reached));
            self.messages.extend(sent);
        }
        act
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::{ServerAct, Settings, TimedAction};

    #[test]
    fn an_election_comes_from_its_own_act_and_reaches_others_with_its_messages() {
        let [one, three] = [1, 3].map(|number| NodeId::new(number).expect("a server"));
        let elect = |id| TimedAction {
            after: 0,
            at: Time::ms(10),
            act: ServerAct::ElectionTimeout(id).into(),
        };
        let acts = alloc::vec![elect(three), elect(one)];
        let script = Script { seed: 1, settings: Settings::default(), acts };
        let end = Time::ms(100);
        let influence = Influence::of(&script, end);
        let (mut run, mut met) = (Run::new(&script), 0);
        while let Some(record) = run.step(&script, end) {
            let causes = [0, 1].map(|act| influence.may_cause(act, record.number));
            match (&record.action, record.followed.server) {
                (Action::Act(_), Some(id)) => assert_eq!(causes, [id == three, id == one]),
                (Action::Event(Event::Deliver(_)), Some(id)) if id == one || id == three => {
                    met += usize::from(causes == [true, true]);
                }
                (Action::Act(_) | Action::Event(_), _) => {}
            }
        }
        assert!(0 < met, "each hears of the other");
        assert!(influence.may_cause(2, 1), "of what is no act nothing is known");
    }
}
