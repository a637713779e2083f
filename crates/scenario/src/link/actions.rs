//! The actions of a link. Encoding and decoding share their code: `known` holds the value to write, and is
//! empty for a reader. The result is checked in both directions, so every written link can be read.

use super::coder::{Bit, Coder, Number, Tree, unzigzag, zigzag};
use super::error::{LinkError, bad};
use super::strings::{Letters, Strings};
use crate::syntax::limits::MAX_TIME;
use crate::syntax::value;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use raft::{Index, NodeSet, RequestId};
use sim::{
    Action, ClientId, Command, Duration, LikelyServer, OperandKind, OperandValue, Prior, Section,
    StateAfter, Time, TimedAction, Verb,
};

const TOO_MANY: &str = "members of more than two kinds";

pub(super) const fn groups_of(known: Option<&OperandValue>) -> &[NodeSet] {
    if let Some(OperandValue::Groups(groups)) = known { groups.as_slice() } else { &[] }
}

/// The number of bits of a verb's number.
const VERB_BITS: u32 = 6;

/// The longest time that an action may name, an hour.
const MAX_DURATION: Duration = Duration(3_600_000_000);

/// A value that is a number below this, without a leading zero, is written as one.
const NUMBERS_END: i64 = 1_000_000_000_000_000_000;

/// The content of a value of this kind; none while reading, when there is no value yet.
macro_rules! known {
    ($kind:ident, $value:expr) => {
        if let Some(OperandValue::$kind(value)) = $value { Some(*value) } else { None }
    };
}

/// The coder of actions, with the state that it learns from them.
pub(super) struct ActionCoder<'a> {
    pub(super) coder: &'a mut dyn Coder,
    /// The unit of time in microseconds.
    unit: u64,
    pub(super) servers: NodeSet,
    /// The servers that are down, as far as the actions say.
    pub(super) down: NodeSet,
    /// True if the network is partitioned, as far as the actions tell.
    is_partitioned: bool,
    /// The models of the verb: by whether a server is down, then by whether the network is partitioned.
    verb: [[Tree<64>; 2]; 2],
    time_delta: Number,
    after: Number,
    /// The probability that an action addresses a server for which it makes sense.
    pub(super) likely: Bit,
    pub(super) group_count: Number,
    pub(super) message: Number,
    pub(super) to_server: Bit,
    is_number: Bit,
    number_delta: Number,
    last_number: i64,
    keys: Strings,
    values: Strings,
    letters: Letters,
    pub(super) setting: Number,
    pub(super) setting_value: Number,
    requests: Number,
}

/// The initial model of the verb, while a server is down or the network is partitioned.
fn verb_model(down: bool, is_partitioned: bool) -> Tree<64> {
    let mut weights = [1; 64];
    for verb in Action::verbs() {
        let Prior { weight, while_down, while_partitioned: while_divided, .. } = verb.prior;
        let while_down = if down { while_down } else { None };
        let while_divided = if is_partitioned { while_divided } else { None };
        weights[usize::from(verb.number)] = while_down.or(while_divided).unwrap_or(weight);
    }
    Tree::new(VERB_BITS, |number| weights[number as usize])
}

fn verb_with_number(number: u64) -> Option<&'static Verb> {
    u8::try_from(number).ok().and_then(Action::verb_by_number)
}

impl<'a> ActionCoder<'a> {
    pub(super) fn new(coder: &'a mut dyn Coder, unit: u64, servers: NodeSet) -> Self {
        let small = Number::small();
        Self {
            coder,
            unit,
            servers,
            down: NodeSet::EMPTY,
            is_partitioned: false,
            verb: [false, true]
                .map(|down| [false, true].map(|is_partitioned| verb_model(down, is_partitioned))),
            time_delta: Number::for_durations(),
            after: small.clone(),
            likely: Bit::with_weight(1, 15),
            group_count: small.clone(),
            message: Number::of_messages(),
            to_server: Bit::NEW,
            is_number: Bit::NEW,
            number_delta: small.clone(),
            last_number: 0,
            keys: Strings::new(),
            values: Strings::new(),
            letters: Letters::new(),
            setting: small.clone(),
            setting_value: Number::any(),
            requests: small,
        }
    }

    /// The next action; `last` is the moment of the one before.
    pub(super) fn action(
        &mut self,
        last: (Time, u32),
        known: Option<&TimedAction>,
    ) -> Result<TimedAction, LinkError> {
        let (last_time, _) = last;
        let units = known.map_or(0, |timed| timed.at.since(last_time).0 / self.unit);
        let units = self.time_delta.code(self.coder, units)?;
        let at = Time(last_time.0.saturating_add(units.saturating_mul(self.unit)));
        if at > MAX_TIME {
            return Err(bad("a time later than a day"));
        }

        let after =
            self.after.code(self.coder, known.map_or(0, |timed| u64::from(timed.events_before)))?;
        let after = u32::try_from(after).map_err(|_| bad("too many events at the same time"))?;

        let given = known.map_or((at, after), |timed| (timed.at, timed.events_before));
        if given.min((at, after)) < last {
            return Err(bad("actions that are out of order"));
        }

        let action = self.verb_and_values(known.map(|timed| &timed.action))?;
        Ok(TimedAction { at, events_before: after, action })
    }

    /// The number of the verb and its operands: first the target, which came before the key in the
    /// first version, then the others in the order of the row.
    fn verb_and_values(&mut self, known: Option<&Action>) -> Result<Action, LinkError> {
        let (number, given) = known.map(Action::to_parts).unwrap_or_default();
        let tree =
            &mut self.verb[usize::from(!self.down.is_empty())][usize::from(self.is_partitioned)];
        let number = tree.code(self.coder, u64::from(number))?;
        let verb = verb_with_number(number).ok_or(LinkError::Newer { kind: "verb", number })?;

        let mut values: Vec<Option<OperandValue>> = alloc::vec![None; verb.operands.len()];
        for is_target_pass in [true, false] {
            for (position, kind) in verb.operands.iter().enumerate() {
                if (*kind == OperandKind::Target) == is_target_pass {
                    values[position] = Some(self.value(*kind, given.get(position))?);
                }
            }
        }
        let values: Vec<OperandValue> = values.into_iter().flatten().collect();
        self.track_faults(verb.prior.state_after, &values);

        let action = match Action::of(verb, &values) {
            Some(action) => action,
            // A later release can have more fields and values.
            None if verb.name == sim::Edit::VERB_NAME => {
                return Err(LinkError::Newer { kind: "a field of verb", number });
            }
            None => return Err(bad("an action that does not match its verb")),
        };
        self.servers = self.servers.union(action.joining_server().into_iter().collect());
        Ok(action)
    }

    /// Tracks the crashed servers and the partition, which decide the likely next actions.
    fn track_faults(&mut self, leaves: StateAfter, values: &[OperandValue]) {
        match (leaves, values.first()) {
            (StateAfter::Partitioned, _) => self.is_partitioned = true,
            (StateAfter::Healed, _) => self.is_partitioned = false,
            (StateAfter::Down, Some(OperandValue::Server(server))) => {
                self.down.insert(*server);
            }
            (StateAfter::Up, Some(OperandValue::Server(server))) => {
                self.down.remove(*server);
            }
            (StateAfter::Unchanged | StateAfter::Down | StateAfter::Up, _) => {}
        }
    }

    /// An operand of a verb. Its kind is always the expected one, because the row made it.
    fn value(
        &mut self,
        kind: OperandKind,
        known: Option<&OperandValue>,
    ) -> Result<OperandValue, LinkError> {
        let up = self.servers.without(self.down);
        let text = if let Some(OperandValue::Text(text)) = known { text.as_str() } else { "" };

        Ok(match kind {
            OperandKind::Server(which) => {
                let known = known!(Server, known);
                OperandValue::Server(match which {
                    LikelyServer::Up => self.server(up, known)?,
                    LikelyServer::Down => self.server(self.down, known)?,
                    LikelyServer::New => self.new_server(known)?,
                })
            }
            OperandKind::Message => OperandValue::Message(self.message(known!(Message, known))?),
            OperandKind::Groups => OperandValue::Groups(self.partition(known)?),
            OperandKind::Members => {
                let members = self.groups(groups_of(known))?;
                if members.len() > 2 {
                    return Err(bad(TOO_MANY));
                }
                OperandValue::Groups(members)
            }
            OperandKind::Target => OperandValue::Target(self.target(known!(Target, known))?),
            OperandKind::Setting => OperandValue::Setting(self.setting(known!(Setting, known))?),
            OperandKind::LinkSetting => {
                let known = known!(Setting, known);
                let (setting, value) = self.setting(known)?;
                if setting.section != Section::Network {
                    return Err(bad("a link setting without a link"));
                }
                OperandValue::Setting((setting, value))
            }
            OperandKind::Messages => {
                OperandValue::Messages(self.message_selector(known!(Messages, known))?)
            }
            OperandKind::Links => OperandValue::Links(self.link_selector(known!(Links, known))?),
            OperandKind::Duration => OperandValue::Duration(self.duration(as_number(known))?),
            OperandKind::Fraction(min, max) => {
                OperandValue::Fraction(self.fraction(min, max, as_number(known))?)
            }
            OperandKind::Index => {
                let index = Index(self.setting_value.code(self.coder, as_number(known))?);
                if index == Index::ZERO {
                    return Err(bad("index 0"));
                }
                OperandValue::Index(index)
            }
            OperandKind::Choice(words) => {
                let known = if let Some(OperandValue::Choice(value)) = known { *value } else { "" };
                OperandValue::Choice(self.choice(words, known)?)
            }
            OperandKind::Client => {
                OperandValue::Client(self.client(known!(Client, known).unwrap_or(ClientId::FIRST))?)
            }
            OperandKind::Request => OperandValue::Request(self.request(as_number(known))?),
            OperandKind::Operation => self.client_action(known)?,
            OperandKind::Choices(words) => {
                OperandValue::Choices(self.choices(words, as_number(known))?, words)
            }
            OperandKind::Key => {
                let key = self.keys.code(self.coder, &mut self.letters, text)?;
                word_value(key)?
            }
            OperandKind::Content => word_value(self.content(text)?)?,
        })
    }

    fn client(&mut self, known: ClientId) -> Result<ClientId, LinkError> {
        let position = u64::from(known.number() - 1);
        let position = uniform_model::<32>(u64::from(ClientId::MAX)).code(self.coder, position)?;
        let client = u8::try_from(position + 1).ok().and_then(ClientId::new);
        client.ok_or(bad("an unknown client"))
    }

    fn request(&mut self, known: u64) -> Result<RequestId, LinkError> {
        let number = self.requests.code(self.coder, known)?;
        if number == 0 { Err(bad("request 0")) } else { Ok(RequestId(number)) }
    }

    /// A client's request as an action of its own.
    fn client_action(&mut self, known: Option<&OperandValue>) -> Result<OperandValue, LinkError> {
        let known = match known {
            Some(OperandValue::Operation(number, given)) => {
                Action::verb_by_number(*number).and_then(|verb| Action::of(verb, given))
            }
            _ => None,
        };

        let action = self.verb_and_values(known.as_ref())?;
        let Action::Client(_) = &action else {
            return Err(bad("a client without a request"));
        };
        let (number, operands) = action.to_parts();
        Ok(OperandValue::Operation(number, operands))
    }

    fn duration(&mut self, known: u64) -> Result<Duration, LinkError> {
        let duration = Duration(self.setting_value.code(self.coder, known)?);
        if duration == Duration::ZERO || duration > MAX_DURATION {
            return Err(bad("a duration that is zero or too long"));
        }
        Ok(duration)
    }

    fn fraction(&mut self, min: u32, max: u32, known: u64) -> Result<u32, LinkError> {
        let fraction = u32::try_from(self.setting_value.code(self.coder, known)?).ok();
        let fraction = fraction.filter(|fraction| (min..=max).contains(fraction));
        fraction.ok_or(bad("a percentage that is out of range"))
    }

    /// A bit for each of these words.
    fn choices(&mut self, words: &[&str], known: u64) -> Result<u32, LinkError> {
        let bits = u32::try_from(self.setting_value.code(self.coder, known)?).ok();
        let bits = bits.filter(|bits| *bits != 0 && bits >> words.len() == 0);
        bits.ok_or(bad("unknown fault types"))
    }

    fn choice(
        &mut self,
        words: &'static [&'static str],
        known: &str,
    ) -> Result<&'static str, LinkError> {
        let position = words.iter().position(|value| *value == known).unwrap_or(0) as u64;
        let position = uniform_model::<32>(words.len() as u64).code(self.coder, position)?;
        words.get(position as usize).copied().ok_or(bad("an unknown choice"))
    }

    /// A number as its difference from the last one, anything else as text.
    fn content(&mut self, known: &str) -> Result<String, LinkError> {
        let number = value::number::<u64>(known).and_then(|number| i64::try_from(number).ok());
        let number = number.filter(|number| *number < NUMBERS_END && number.to_string() == known);
        if !self.coder.bit(&mut self.is_number, number.is_some())? {
            return self.values.code(self.coder, &mut self.letters, known);
        }

        let number_delta = zigzag(number.unwrap_or(0) - self.last_number);
        let number_delta = unzigzag(self.number_delta.code(self.coder, number_delta)?);
        let number = self.last_number.checked_add(number_delta);
        let number = number.filter(|number| (0..NUMBERS_END).contains(number));
        self.last_number = number.ok_or(bad("a number of more than 18 digits"))?;
        Ok(self.last_number.to_string())
    }
}

/// The number in a numeric value; otherwise 0.
const fn as_number(known: Option<&OperandValue>) -> u64 {
    if let Some(
        OperandValue::Duration(Duration(number))
        | OperandValue::Index(Index(number))
        | OperandValue::Request(RequestId(number)),
    ) = known
    {
        *number
    } else if let Some(OperandValue::Fraction(number) | OperandValue::Choices(number, _)) = known {
        *number as u64
    } else {
        0
    }
}

pub(super) const NO_SERVER: &str = "a server that the cluster does not have";
const NO_WORD: &str = "a key or value that is empty, too long, or not one word";

/// The numbers below `count`, each as likely as the others.
pub(super) fn uniform_model<const SIZE: usize>(count: u64) -> Tree<SIZE> {
    Tree::new(bits_for(count), |number| u32::from(number < count))
}

/// The groups of a partition by their numbers; most people name them all, and leave no rest.
pub(super) fn group_model(count: u64) -> Tree<32> {
    Tree::new(bits_for(count + 1), |position| match position {
        0 => 1,
        _ if position <= count => 6,
        _ => 0,
    })
}

/// The number of bits that distinguish `count` numbers.
const fn bits_for(count: u64) -> u32 {
    u64::BITS - count.saturating_sub(1).leading_zeros()
}

/// A key or a value, which must be one word of a scenario.
fn word_value(text: String) -> Result<OperandValue, LinkError> {
    if Command::is_valid_text(&text) { Ok(OperandValue::Text(text)) } else { Err(bad(NO_WORD)) }
}
