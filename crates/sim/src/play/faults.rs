//! The faults of a cluster at one moment, and the actions that end each one alone.
//!
//! The views match `ServerFault` in full, so a new one cannot be missing from any. The property
//! checkers use neither list.

use crate::act::{Act, ClockAct, DiskAct, LinkAct, ServerAct};
use crate::play::world::World;
use crate::server::clock::Clock;
use crate::server::disk::DiskState;
use crate::server::state::Server;
use crate::settings::link::LinkSelector;
use crate::settings::setting::{Amount, Setting};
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

        let disk = server.disk();
        if let Some(index) = disk.corrupt() {
            faults.push(Self::CorruptDisk(index));
        }
        match disk.state() {
            DiskState::Fine => {}
            DiskState::Slow => faults.push(Self::SlowDisk),
            DiskState::Stalled => faults.push(Self::StalledDisk),
            DiskState::Full => faults.push(Self::FullDisk),
        }
        if disk.is_torn() {
            faults.push(Self::TornWrite);
        }
        if disk.durable().replaced {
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

/// A fault of the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NetworkFault {
    /// A partition.
    Partition,
    /// Cut links, with the servers that are an end of each.
    Cuts(NodeSet),
    /// Links with settings of their own.
    LinkSettings,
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

        if !link_settings(world).is_empty() {
            faults.push(Self::LinkSettings);
        }
        faults
    }

    /// The actions that end it, and leave the other faults of the network as they are.
    #[must_use]
    pub fn repair(self, world: &World) -> Vec<Act> {
        let faults = Self::of(world);
        if faults == [self] {
            return Vec::from([LinkAct::Heal().into()]);
        }

        match self {
            Self::Partition => end_partition(world),
            Self::Cuts(_) => Vec::from([LinkAct::Mend(LinkSelector::ALL).into()]),
            Self::LinkSettings => reset_links(world),
        }
    }
}

/// Only `heal` ends a partition. It resets all links too, so their cuts and settings follow it.
fn end_partition(world: &World) -> Vec<Act> {
    let mut acts = Vec::from([LinkAct::Heal().into()]);
    for links in selectors(world, &|from, to| world.is_cut(from, to)) {
        acts.push(LinkAct::Cut(links).into());
    }
    for setting in link_settings(world) {
        for links in selectors(world, &|from, to| world.dials(from, to).contains(&setting)) {
            acts.push(LinkAct::Turn(links, setting).into());
        }
    }
    acts
}

fn reset_links(world: &World) -> Vec<Act> {
    let mut acts = Vec::new();
    for (setting, _) in link_settings(world) {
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

/// The values in which some link differs from the network's settings.
fn link_settings(world: &World) -> Vec<(&'static Setting, Amount)> {
    let mut settings = Vec::new();
    for (from, to) in all_links(world) {
        for &(setting, amount) in world.dials(from, to) {
            if amount != setting.get(world.settings()) && !settings.contains(&(setting, amount)) {
                settings.push((setting, amount));
            }
        }
    }
    settings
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
