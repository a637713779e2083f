//! The acts of a search. Each is drawn so that it is mostly possible in the cluster at that moment.

use crate::faults::Fault;
use crate::random::rng::Dice;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use raft::{NodeId, NodeSet, RequestId};
use sim::{
    Act, Amount, CallerAct, ClientAct, ClientId, ClockAct, DiskAct, DiskState, LinkAct, MemberAct,
    MessageAct, MessageKind, ReadBy, ServerAct, Setting, Several, Span, SpanRange, Standing,
    Target, Ways, World,
};

/// A kind of act.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Deed {
    Timeout,
    Crash,
    Restart,
    Wipe,
    Disk,
    Divide,
    Isolate,
    Heal,
    Put,
    Append,
    Retry,
    Read,
    Lease,
    Members,
    Transfer,
    Message,
    Clock,
    SlowLink,
}

impl Deed {
    /// The kind of fault that it is; none for the acts of clients and operators.
    pub(crate) const fn fault(self) -> Option<Fault> {
        match self {
            Self::Crash | Self::Restart | Self::Wipe | Self::Disk => Some(Fault::Crashes),
            Self::Divide | Self::Isolate | Self::Heal | Self::SlowLink => Some(Fault::Links),
            Self::Message => Some(Fault::Messages),
            Self::Clock => Some(Fault::Clocks),
            Self::Members => Some(Fault::Members),
            Self::Timeout | Self::Transfer => None,
            Self::Put | Self::Append | Self::Retry | Self::Read | Self::Lease => None,
        }
    }

    /// An act of this kind; none if there is nothing that it could be done to. `count` makes values
    /// distinct.
    pub(crate) fn act(self, world: &World, count: usize, dice: &mut Dice) -> Option<Act> {
        let of = |standing: fn(Standing) -> bool| -> Vec<NodeId> {
            let those = world.servers().iter().filter(|server| standing(server.standing()));
            those.map(|server| server.node().id()).collect()
        };
        let up = of(|standing| standing != Standing::Down);
        let down = of(|standing| standing == Standing::Down);
        let all: Vec<NodeId> = world.all().iter().collect();
        let key = || String::from("x");
        let target = match dice.once_in(4) {
            true => Target::Server(dice.of(&up)?),
            false => Target::Leader,
        };
        Some(match self {
            Self::Timeout => ServerAct::ElectionTimeout(dice.of(&up)?).into(),
            Self::Crash => ServerAct::Crash(dice.of(&up)?).into(),
            Self::Restart => ServerAct::Restart(dice.of(&down)?).into(),
            Self::Disk => match dice.of(&DiskState::ALL) {
                // The last write may be there in part.
                None | Some(DiskState::Fine) => ServerAct::CrashTorn(dice.of(&up)?).into(),
                Some(state) => DiskAct::Becomes(dice.of(&up)?, state).into(),
            },
            Self::Wipe => ServerAct::Wipe(dice.of(&down)?).into(),
            Self::Divide => {
                let group: NodeSet = all.iter().copied().filter(|_| dice.once_in(2)).collect();
                LinkAct::Partition([group].into()).into()
            }
            Self::Isolate => {
                let leader = world.leader().filter(|_| !dice.once_in(4));
                LinkAct::Cut(Ways::around(leader.or_else(|| dice.of(&up))?)).into()
            }
            Self::Heal => LinkAct::Heal().into(),
            Self::Put => ClientAct::Put(key(), count.to_string(), target).into(),
            Self::Append => {
                let append = ClientAct::Append(key(), count.to_string(), target);
                match ClientId::new(1 + dice.below(2) as u8)
                    .filter(|client| *client != ClientId::FIRST)
                {
                    Some(client) => CallerAct::As(client, append).into(),
                    None => append.into(),
                }
            }
            Self::Retry => {
                let asked = world.ended() + world.pending().count();
                CallerAct::Retry(RequestId(1 + dice.below(asked) as u64), target).into()
            }
            Self::Read | Self::Lease => {
                let by = if self == Self::Lease { ReadBy::Lease } else { ReadBy::ReadIndex };
                ClientAct::Read(key(), by, target).into()
            }
            Self::Members => members(world, &all, dice)?,
            Self::Transfer => ServerAct::Transfer(dice.of(&up)?).into(),
            Self::Message => message(world, dice)?,
            Self::Clock => {
                let rate = dice.of(&[550_000, 700_000, 1_500_000, 2_000_000])?;
                ClockAct::Rate(dice.of(&up)?, rate).into()
            }
            Self::SlowLink => {
                let latency = Setting::ALL.iter().find(|row| row.name == "network latency")?;
                let slow = Amount::Range(SpanRange::ms(500, 500));
                LinkAct::Turn(Ways::around(dice.of(&up)?), (latency, slow)).into()
            }
        })
    }
}

/// A change of the members.
fn members(world: &World, all: &[NodeId], dice: &mut Dice) -> Option<Act> {
    Some(match dice.below(4) {
        0 | 1 => MemberAct::Add(world.next_server().filter(|_| all.len() < 7)?).into(),
        2 => MemberAct::Remove(dice.of(all)?).into(),
        _ => {
            let voters: NodeSet = all.iter().copied().filter(|_| dice.once_in(2)).collect();
            let voters =
                if voters.is_empty() { all.iter().copied().take(1).collect() } else { voters };
            MemberAct::Become([voters].into()).into()
        }
    })
}

/// An act on a message in flight, or on all of a kind.
fn message(world: &World, dice: &mut Dice) -> Option<Act> {
    let long = Span::ms(dice.of(&[50, 100, 200, 500])?);
    let kind = Several::Kind(dice.of(&MessageKind::ALL)?);
    let flights = world.messages().count();
    let flight = world.messages().nth(dice.below(flights));
    // The number of a message changes with everything before it, the kind does not.
    let alike = flight.filter(|_| dice.once_in(2)).map(|flight| {
        let kind = MessageKind::from(&flight.message.body);
        Several::Way(flight.id.from, flight.id.to, kind)
    });
    if let Some(alike) = alike {
        return Some(match dice.below(4) {
            0 => MessageAct::DropAll(alike).into(),
            1 => MessageAct::DuplicateAll(alike).into(),
            _ => MessageAct::DelayAll(alike, long).into(),
        });
    }
    let flight = flight.map(|flight| flight.id);
    Some(match (dice.below(6), flight) {
        (0, _) => MessageAct::DropAll(kind).into(),
        (1, _) | (_, None) => MessageAct::DelayAll(kind, long).into(),
        (2, Some(id)) => MessageAct::Drop(id).into(),
        (3, Some(id)) => MessageAct::Duplicate(id).into(),
        (_, Some(id)) => MessageAct::Delay(id, long).into(),
    })
}
