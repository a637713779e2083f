//! Random faults. Each is a draw by counter, so no other draw shifts. Most of the servers stay up.

use super::message::check_delay;
use super::verb::{Operand, OperandKind, OperandValue, Prior, Verb, verbs, words_of};
use super::{Action, ClockAction, DiskAction, LinkAction, MessageAction, ServerAction};
use crate::cluster::consequences::Consequences;
use crate::cluster::faults::{FaultKinds, RandomFaults};
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::draw::Purpose;
use crate::network::message::InFlight;
use crate::server::clock::Clock;
use crate::server::disk::DiskState;
use crate::server::state::{Server, Status};
use crate::settings::link::LinkSelector;
use crate::time::{Duration, DurationRange};
use alloc::vec::Vec;
use raft::{NodeId, StableHash};

verbs! {
    /// Faults at random.
    RandomFaultsAction {
        /// From now on such faults happen, so far apart on the average, and are repaired after a while.
        Start(every: Duration as OperandKind::Duration, faults: FaultKinds as OperandKind::Choices(FaultKinds::IDS))
            = 33 "trouble", Prior::LATER;
        /// Stops random faults. Existing ones stay.
        Stop() = 34 "calm", Prior::LATER;
    }
}

/// As a set of names.
impl Operand for FaultKinds {
    fn value(&self) -> OperandValue {
        OperandValue::Choices(self.0, Self::IDS)
    }

    fn of(value: &OperandValue) -> Option<Self> {
        if let OperandValue::Choices(bits, Self::IDS) = value { Some(Self(*bits)) } else { None }
    }
}

impl RandomFaultsAction {
    pub(super) fn allows(&self, cluster: &Cluster) -> Result<(), Refusal> {
        match self {
            Self::Start(every, faults) => {
                check_delay(*every)?;
                let operation = RandomFaults { interval: *every, kinds: *faults };
                let is_new = cluster.random_faults != Some(operation) && faults.is_valid();
                if is_new { Ok(()) } else { Err(Refusal::SameRandomFaults) }
            }
            Self::Stop() => cluster.random_faults.map(|_| ()).ok_or(Refusal::NoRandomFaults),
        }
    }

    pub(super) fn perform(
        &self,
        cluster: &mut Cluster,
        _followed: &mut Consequences,
    ) -> Result<(), Refusal> {
        cluster.random_faults = match self {
            Self::Start(every, faults) => Some(RandomFaults { interval: *every, kinds: *faults }),
            Self::Stop() => None,
        };
        schedule_next(cluster);
        Ok(())
    }
}

/// Some time later there is more of it.
fn schedule_next(cluster: &mut Cluster) {
    let Some(RandomFaults { interval: Duration(every), .. }) = cluster.random_faults else {
        return cluster.queue.cancel_random_fault();
    };
    let range = DurationRange { min: Duration(every / 2), max: Duration(every + every / 2) };
    let Duration(wait) =
        cluster.random.duration_in(Purpose::RandomFaultWait, 0, cluster.random_fault_count, range);
    cluster.queue.set_random_fault(cluster.now + Duration(wait.max(1)));
}

/// The number of attempts to find a fault that is possible now.
const TRIES: u64 = 16;

/// Performs a random fault or repair, and returns it.
pub(crate) fn inject(cluster: &mut Cluster, consequences: &mut Consequences) -> Option<Action> {
    let random_faults = cluster.random_faults?;
    cluster.random_fault_count += 1;
    let chance = Picker { cluster, random_faults };
    let actions = (0..TRIES).filter_map(|attempt| chance.action(attempt));
    let action = actions.into_iter().find(|action| action.allows(cluster).is_ok());
    let done = action.filter(|action| action.perform(cluster, consequences).is_ok());
    cluster.check_action(consequences);
    schedule_next(cluster);
    done
}

/// Chooses.
struct Picker<'a> {
    cluster: &'a Cluster,
    random_faults: RandomFaults,
}

impl Picker<'_> {
    /// A candidate for the next random action. A fault and its repair are equally likely.
    fn action(&self, attempt: u64) -> Option<Action> {
        let draw = |what: u64| {
            self.cluster.random.draw(
                Purpose::RandomFault,
                attempt << 8 | what,
                self.cluster.random_fault_count,
            )
        };
        let kinds = (0..FaultKinds::IDS.len())
            .filter(|position| self.random_faults.kinds.contains(*position));
        let kind = nth(kinds, draw(0))?;
        let servers = self.cluster.all_servers();
        let id = nth(servers.iter(), draw(1))?;
        let breaks = draw(2).is_multiple_of(2);
        let time = Duration::ms(10 + draw(3) % 190);
        Some(match kind {
            0 if breaks => ServerAction::Crash(self.spared(id)?).into(),
            0 => ServerAction::Restart(id).into(),
            1 if breaks => ServerAction::Pause(self.spared(id)?).into(),
            1 => ServerAction::Resume(id).into(),
            2 if breaks => {
                let to = nth(servers.iter().filter(|to| *to != id), draw(4))?;
                let links = [
                    LinkSelector::one(id, to),
                    LinkSelector::between(id, to),
                    LinkSelector::around(id),
                ];
                LinkAction::Cut(*nth(links.iter(), draw(5))?).into()
            }
            2 => LinkAction::Restore(LinkSelector::ALL).into(),
            3 => {
                let flight = nth(self.cluster.queue.messages.ordered(), draw(4))?;
                message(flight, time, draw(5)).into()
            }
            4 if breaks => {
                let states = [DiskState::Slow, DiskState::Stalled, DiskState::Full];
                DiskAction::SetState(id, *nth(states.iter(), draw(4))?).into()
            }
            4 => DiskAction::SetState(id, DiskState::Healthy).into(),
            _ if breaks && draw(4).is_multiple_of(2) => ClockAction::Jump(id, time).into(),
            _ if breaks => {
                ClockAction::Rate(id, *nth([500_000, 2_000_000].iter(), draw(5))?).into()
            }
            _ => ClockAction::Rate(id, Clock::NORMAL_RATE).into(),
        })
    }

    /// The server, if most of the others are up and not frozen.
    fn spared(&self, id: NodeId) -> Option<NodeId> {
        let servers = &self.cluster.servers;
        let works =
            |server: &&Server| matches!(server.status, Status::Up(_)) && !server.is_frozen();
        let others = servers.iter().filter(works).filter(|it| it.node.id() != id).count();
        (servers.len() / 2 < others).then_some(id)
    }
}

fn message(flight: &InFlight, time: Duration, draw: u64) -> MessageAction {
    match draw % 3 {
        0 => MessageAction::Drop(flight.id),
        1 => MessageAction::Duplicate(flight.id),
        _ => MessageAction::Delay(flight.id, time),
    }
}

/// One of these.
fn nth<T>(all: impl Iterator<Item = T>, draw: u64) -> Option<T> {
    let mut all: Vec<T> = all.collect();
    let position = draw.checked_rem(all.len() as u64)?;
    Some(all.swap_remove(position as usize))
}

impl StableHash for RandomFaultsAction {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        words_of(self.to_parts(), sink);
    }
}
