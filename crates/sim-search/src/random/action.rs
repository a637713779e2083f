//! The actions of a search. Each is drawn so that it is mostly possible in the cluster at that moment.

use crate::faults::Fault;
use crate::random::rng::Rng;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use raft::{NodeId, NodeSet, RequestId};
use sim::{
    Action, CallerAction, ClientAction, ClientId, ClockAction, DiskAction, DiskState, Duration,
    DurationRange, LinkAction, LinkSelector, MemberAction, MessageAction, MessageKind,
    MessageSelector, ReadMethod, RoleKind, ServerAction, Setting, SettingValue, Target, World,
};

/// A kind of action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ActionKind {
    Timeout,
    Crash,
    Restart,
    Wipe,
    Disk,
    Partition,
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

impl ActionKind {
    /// The kind of fault that it is; none for the actions of clients and operators.
    pub(crate) const fn fault(self) -> Option<Fault> {
        match self {
            Self::Crash | Self::Restart | Self::Wipe | Self::Disk => Some(Fault::Crashes),
            Self::Partition | Self::Isolate | Self::Heal | Self::SlowLink => Some(Fault::Links),
            Self::Message => Some(Fault::Messages),
            Self::Clock => Some(Fault::Clocks),
            Self::Members => Some(Fault::Members),
            Self::Timeout | Self::Transfer => None,
            Self::Put | Self::Append | Self::Retry | Self::Read | Self::Lease => None,
        }
    }

    /// Draws an action of this kind, or `None` if it has no possible target. `count` makes values distinct.
    pub(crate) fn action(self, world: &World, count: usize, rng: &mut Rng) -> Option<Action> {
        let running = world.servers().iter().filter(|server| server.role() != RoleKind::Down);
        let up: Vec<NodeId> = running.map(|server| server.node().id()).collect();
        let down = restartable(world);
        let all: Vec<NodeId> = world.all_servers().iter().collect();
        let key = || String::from("x");
        let target = if rng.once_in(4) { Target::Server(rng.choose(&up)?) } else { Target::Leader };

        Some(match self {
            Self::Timeout => ServerAction::ElectionTimeout(rng.choose(&up)?).into(),
            Self::Crash => ServerAction::Crash(rng.choose(&up)?).into(),
            Self::Restart => ServerAction::Restart(rng.choose(&down)?).into(),
            Self::Disk => match rng.choose(&DiskState::ALL) {
                // The last write may be there in part.
                None | Some(DiskState::Healthy) => ServerAction::CrashTorn(rng.choose(&up)?).into(),
                Some(state) => DiskAction::SetState(rng.choose(&up)?, state).into(),
            },
            Self::Wipe => ServerAction::Wipe(rng.choose(&down)?).into(),
            Self::Partition => {
                let group = random_half(&all, rng);
                LinkAction::Partition([group].into()).into()
            }
            Self::Isolate => {
                let server = match world.leader() {
                    Some(leader) if !rng.once_in(4) => leader,
                    _ => rng.choose(&up)?,
                };
                LinkAction::Cut(LinkSelector::around(server)).into()
            }
            Self::Heal => LinkAction::Heal().into(),
            Self::Put => ClientAction::Put(key(), count.to_string(), target).into(),
            Self::Append => {
                let append = ClientAction::Append(key(), count.to_string(), target);
                // Two clients share the appends. The first one needs no name in the action.
                match ClientId::new(1 + rng.below(2) as u8) {
                    Some(client) if client != ClientId::FIRST => {
                        CallerAction::AsClient(client, append).into()
                    }
                    Some(_) | None => append.into(),
                }
            }
            Self::Retry => {
                let asked = world.completed() + world.pending().count();
                CallerAction::Retry(RequestId(1 + rng.below(asked) as u64), target).into()
            }
            Self::Read | Self::Lease => {
                let by =
                    if self == Self::Lease { ReadMethod::Lease } else { ReadMethod::ReadIndex };
                ClientAction::Read(key(), by, target).into()
            }
            Self::Members => members(world, &all, rng)?,
            Self::Transfer => ServerAction::Transfer(rng.choose(&up)?).into(),
            Self::Message => message(world, rng)?,
            Self::Clock => {
                let rate = rng.choose(&[550_000, 700_000, 1_500_000, 2_000_000])?;
                ClockAction::Rate(rng.choose(&up)?, rate).into()
            }
            Self::SlowLink => {
                let latency = Setting::ALL.iter().find(|row| row.name == "network latency")?;
                let slow = SettingValue::Range(DurationRange::ms(500, 500));
                LinkAction::Configure(LinkSelector::around(rng.choose(&up)?), (latency, slow))
                    .into()
            }
        })
    }
}

/// The servers that are down, and do not stay down.
pub(crate) fn restartable(world: &World) -> Vec<NodeId> {
    let down = world.servers().iter().filter(|server| server.role() == RoleKind::Down);
    down.map(|server| server.node().id()).filter(|id| !world.stay_down().contains(*id)).collect()
}

/// Each server with a probability of one half.
fn random_half(servers: &[NodeId], rng: &mut Rng) -> NodeSet {
    let mut half = NodeSet::EMPTY;
    for server in servers {
        if rng.once_in(2) {
            half.insert(*server);
        }
    }
    half
}

/// The size at which a random cluster stops growing.
const MAX_SERVERS: usize = 7;

/// A membership change.
fn members(world: &World, all: &[NodeId], rng: &mut Rng) -> Option<Action> {
    Some(match rng.below(4) {
        0 | 1 if all.len() >= MAX_SERVERS => return None,
        0 | 1 => MemberAction::Add(world.next_server()?).into(),
        2 => MemberAction::Remove(rng.choose(all)?).into(),
        _ => {
            let voters = random_half(all, rng);
            let voters =
                if voters.is_empty() { all.iter().copied().take(1).collect() } else { voters };
            MemberAction::SetMembers([voters].into()).into()
        }
    })
}

/// An action on a message in flight, or on all of a kind.
fn message(world: &World, rng: &mut Rng) -> Option<Action> {
    let delay = Duration::ms(rng.choose(&[50, 100, 200, 500])?);
    let all_of_kind = MessageSelector::Kind(rng.choose(&MessageKind::ALL)?);
    let flights = world.message_count();
    let flight = world.messages().nth(rng.below(flights));

    // A link and a kind survive shrinking better than a message's number, which changes with every earlier action.
    if let Some(flight) = flight
        && rng.once_in(2)
    {
        let kind = MessageKind::from(&flight.message.body);
        let all_on_link = MessageSelector::Link(flight.id.from, flight.id.to, kind);
        return Some(match rng.below(4) {
            0 => MessageAction::DropAll(all_on_link).into(),
            1 => MessageAction::DuplicateAll(all_on_link).into(),
            _ => MessageAction::DelayAll(all_on_link, delay).into(),
        });
    }

    let flight = flight.map(|flight| flight.id);
    Some(match (rng.below(6), flight) {
        (0, _) => MessageAction::DropAll(all_of_kind).into(),
        (1, _) | (_, None) => MessageAction::DelayAll(all_of_kind, delay).into(),
        (2, Some(id)) => MessageAction::Drop(id).into(),
        (3, Some(id)) => MessageAction::Duplicate(id).into(),
        (_, Some(id)) => MessageAction::Delay(id, delay).into(),
    })
}
