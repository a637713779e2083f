//! The faults of a cluster at one moment, and the actions that end each one alone.
//!
//! The views match these lists in full, so a listed fault cannot be missing from any. The property
//! checkers use none of them.

use crate::act::{Act, ClockAct, DiskAct, LinkAct, ServerAct, SettingAct};
use crate::play::world::World;
use crate::server::clock::Clock;
use crate::server::disk::{DiskFaults, DiskState};
use crate::server::state::Server;
use crate::settings::link::LinkSelector;
use crate::settings::setting::{Amount, Section, Setting};
use alloc::vec::Vec;
use raft::{Index, NodeId, NodeSet};

/// A fault of one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerFault {
    /// The server has crashed, or refuses to start.
    Down,
    /// The server takes no steps, and its messages wait.
    Frozen,
    /// The entry at this index of the disk is corrupt.
    CorruptDisk(Index),
    /// The disk is slow.
    SlowDisk,
    /// The disk completes no write.
    StalledDisk,
    /// The disk is full.
    FullDisk,
    /// The last write was torn.
    TornWrite,
    /// The disk was wiped.
    WipedDisk,
    /// The clock runs at this rate, in parts per million.
    ClockRate(u32),
    /// The clock has jumped by so many microseconds.
    ClockJump(i64),
}

impl ServerFault {
    /// All faults of a server: those of its process, its disk and its clock, each with the worst first.
    #[must_use]
    pub fn of(server: &Server) -> Vec<Self> {
        let mut faults = Vec::new();
        if server.is_frozen() {
            faults.push(Self::Frozen);
        } else if server.running().is_none() {
            faults.push(Self::Down);
        }

        let DiskFaults { state, corrupt, is_torn } = server.disk().faults();
        if let Some(index) = corrupt {
            faults.push(Self::CorruptDisk(index));
        }
        match state {
            DiskState::Fine => {}
            DiskState::Slow => faults.push(Self::SlowDisk),
            DiskState::Stalled => faults.push(Self::StalledDisk),
            DiskState::Full => faults.push(Self::FullDisk),
        }
        if is_torn {
            faults.push(Self::TornWrite);
        }
        if server.disk().durable().replaced {
            faults.push(Self::WipedDisk);
        }

        let clock = server.clock();
        if clock.rate_ppm() != Clock::USUAL {
            faults.push(Self::ClockRate(clock.rate_ppm()));
        }
        if clock.jumped() != 0 {
            faults.push(Self::ClockJump(clock.jumped()));
        }
        faults
    }

    /// True if the disk takes no writes because of it.
    #[must_use]
    pub const fn blocks_disk(self) -> bool {
        matches!(self, Self::StalledDisk | Self::FullDisk)
    }

    /// The action that ends it; none for damage that cannot be undone.
    #[must_use]
    pub fn repair(self, server: NodeId) -> Option<Act> {
        match self {
            Self::Down => Some(ServerAct::Restart(server).into()),
            Self::Frozen => Some(ServerAct::Resume(server).into()),
            Self::SlowDisk | Self::StalledDisk | Self::FullDisk => {
                Some(DiskAct::Becomes(server, DiskState::Fine).into())
            }
            Self::ClockRate(_) => Some(ClockAct::Rate(server, Clock::USUAL).into()),
            Self::CorruptDisk(_) | Self::TornWrite | Self::WipedDisk | Self::ClockJump(_) => None,
        }
    }
}

/// A fault of the link from one server to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkFault {
    /// A partition separates its ends.
    Partition,
    /// The link is cut.
    Cut,
    /// The link has a value of its own for a setting of the network.
    Setting(&'static Setting, Amount),
}

impl LinkFault {
    /// The faults of one link, without those that the network's settings give to all.
    #[must_use]
    pub fn of(world: &World, from: NodeId, to: NodeId) -> Vec<Self> {
        let mut faults = Vec::new();
        if world.groups().iter().any(|group| group.contains(from) != group.contains(to)) {
            faults.push(Self::Partition);
        }
        if world.is_cut(from, to) {
            faults.push(Self::Cut);
        }
        for &(setting, amount) in world.dials(from, to) {
            if amount != setting.get(world.settings()) {
                faults.push(Self::Setting(setting, amount));
            }
        }
        faults
    }

    /// The faults of all links, each once.
    #[must_use]
    pub fn all(world: &World) -> Vec<Self> {
        let mut faults = Vec::new();
        for (from, to) in all_links(world) {
            for fault in Self::of(world, from, to) {
                if !faults.contains(&fault) {
                    faults.push(fault);
                }
            }
        }
        faults
    }

    /// The links that have it.
    #[must_use]
    pub fn links(self, world: &World) -> Vec<LinkSelector> {
        selectors(world, &|from, to| Self::of(world, from, to).contains(&self))
    }
}

/// A fault of the network, which can be repaired by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NetworkFault {
    /// A partition.
    Partition,
    /// Cut links, with the servers that are an end of each.
    Cuts(NodeSet),
    /// Links with settings of their own.
    LinkSettings,
    /// A setting that makes all links worse than the default.
    Shared(&'static Setting, Amount),
}

impl NetworkFault {
    /// All faults of the network.
    #[must_use]
    pub fn of(world: &World) -> Vec<Self> {
        let mut faults = Vec::new();
        if !world.groups().is_empty() {
            faults.push(Self::Partition);
        }

        let cuts = all_links(world).filter(|(from, to)| world.is_cut(*from, *to));
        let ends = cuts.map(|(from, to)| NodeSet::from_iter([from, to]));
        if let Some(common_ends) = ends.reduce(NodeSet::and) {
            faults.push(Self::Cuts(common_ends));
        }

        if LinkFault::all(world).iter().any(|fault| matches!(fault, LinkFault::Setting(..))) {
            faults.push(Self::LinkSettings);
        }
        faults.extend(Self::shared(world).map(|(setting, amount)| Self::Shared(setting, amount)));
        faults
    }

    /// The contents of each [`NetworkFault::Shared`]. A latency below the default is no fault.
    pub fn shared(world: &World) -> impl Iterator<Item = (&'static Setting, Amount)> {
        let settings = Setting::ALL.iter().filter(|setting| setting.section == Section::Network);
        let values = settings.map(|setting| (setting, setting.get(world.settings())));
        values.filter(|(setting, amount)| setting.is_worse(*amount))
    }

    /// The actions that end it, and leave the other faults of the network as they are.
    #[must_use]
    pub fn repair(self, world: &World) -> Vec<Act> {
        let mut healed = Self::of(world);
        healed.retain(|fault| !matches!(fault, Self::Shared(..)));
        if healed == [self] {
            return Vec::from([LinkAct::Heal().into()]);
        }

        match self {
            Self::Partition => end_partition(world),
            Self::Cuts(_) => Vec::from([LinkAct::Mend(LinkSelector::ALL).into()]),
            Self::LinkSettings => reset_links(world),
            Self::Shared(setting, _) => {
                Vec::from([SettingAct::Set((setting, setting.usual(world.settings()))).into()])
            }
        }
    }
}

/// Only `heal` ends a partition. It resets all links too, so their cuts and settings follow it.
fn end_partition(world: &World) -> Vec<Act> {
    let mut acts = Vec::from([LinkAct::Heal().into()]);
    for links in LinkFault::Cut.links(world) {
        acts.push(LinkAct::Cut(links).into());
    }
    for fault in LinkFault::all(world) {
        let LinkFault::Setting(setting, amount) = fault else { continue };
        for links in fault.links(world) {
            acts.push(LinkAct::Turn(links, (setting, amount)).into());
        }
    }
    acts
}

fn reset_links(world: &World) -> Vec<Act> {
    let mut acts = Vec::new();
    for fault in LinkFault::all(world) {
        let LinkFault::Setting(setting, _) = fault else { continue };
        let shared = setting.get(world.settings());
        let act = LinkAct::Turn(LinkSelector::ALL, (setting, shared)).into();
        if !acts.contains(&act) {
            acts.push(act);
        }
    }
    acts
}

fn all_links(world: &World) -> impl Iterator<Item = (NodeId, NodeId)> {
    LinkSelector::ALL.among(world.all())
}

/// Few selectors that together cover exactly the chosen links. Each adds at least one link.
fn selectors(world: &World, is_chosen: &dyn Fn(NodeId, NodeId) -> bool) -> Vec<LinkSelector> {
    let mut selectors: Vec<LinkSelector> = Vec::new();
    for (from, to) in all_links(world) {
        if !is_chosen(from, to) || selectors.iter().any(|selector| selector.covers(from, to)) {
            continue;
        }

        let widest_first = [
            LinkSelector::ALL,
            LinkSelector::around(from),
            LinkSelector::around(to),
            LinkSelector { from: Some(from), ..LinkSelector::ALL },
            LinkSelector { to: Some(to), ..LinkSelector::ALL },
            LinkSelector::between(from, to),
        ];
        let widest = widest_first
            .into_iter()
            .find(|selector| selector.among(world.all()).all(|(from, to)| is_chosen(from, to)));
        selectors.push(widest.unwrap_or(LinkSelector::one(from, to)));
    }
    selectors
}
