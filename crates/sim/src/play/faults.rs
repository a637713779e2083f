//! The faults of a cluster at one moment, and the actions that end each one alone.
//!
//! The views match these lists in full, so a listed fault cannot be missing from any. The safety
//! checks use none of them.

use crate::action::{Action, ClockAction, DiskAction, LinkAction, ServerAction, SettingAction};
use crate::cluster::state::Cluster;
use crate::network::fault::{LinkFault, link_faults};
use crate::play::world::World;
use crate::server::clock::Clock;
use crate::server::disk::DiskState;
use crate::server::fault::ServerFault;
use crate::settings::link::LinkSelector;
use crate::settings::setting::{Section, Setting, SettingValue};
use alloc::vec::Vec;
use raft::{NodeId, NodeSet};

impl ServerFault {
    /// The action that ends it; none for damage that cannot be undone, and for a sync that must end by itself.
    #[must_use]
    pub fn repair(self, server: NodeId) -> Option<Action> {
        match self {
            Self::Down => Some(ServerAction::Restart(server).into()),
            Self::Frozen => Some(ServerAction::Resume(server).into()),
            Self::SlowDisk | Self::StalledDisk | Self::FullDisk => {
                Some(DiskAction::SetState(server, DiskState::Healthy).into())
            }
            Self::ClockRate(_) => Some(ClockAction::Rate(server, Clock::NORMAL_RATE).into()),
            Self::Blocked
            | Self::CorruptDisk(_)
            | Self::TornWrite
            | Self::WipedDisk
            | Self::ClockJump(_) => None,
        }
    }
}

impl LinkFault {
    /// The faults of one link, without those that the network's settings give to all.
    #[must_use]
    pub fn of(world: &World, from: NodeId, to: NodeId) -> Vec<Self> {
        let Cluster { partition, links, settings, .. } = &world.cluster;
        link_faults(partition, links, settings, from, to)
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
    Shared(&'static Setting, SettingValue),
}

impl NetworkFault {
    /// All faults of the network.
    #[must_use]
    pub fn of(world: &World) -> Vec<Self> {
        let mut partition = None;
        let mut cuts = None;
        let mut link_settings = None;
        for fault in LinkFault::all(world) {
            match fault {
                LinkFault::Partition => partition = Some(Self::Partition),
                LinkFault::Cut => cuts = Some(Self::Cuts(common_ends_of_cuts(world))),
                LinkFault::Setting(..) => link_settings = Some(Self::LinkSettings),
            }
        }

        let mut faults: Vec<Self> =
            [partition, cuts, link_settings].into_iter().flatten().collect();
        faults.extend(Self::shared(world).map(|(setting, value)| Self::Shared(setting, value)));
        faults
    }

    /// The contents of each [`NetworkFault::Shared`]. A latency below the default is no fault.
    pub fn shared(world: &World) -> impl Iterator<Item = (&'static Setting, SettingValue)> {
        let settings = Setting::ALL.iter().filter(|setting| setting.section == Section::Network);
        let values = settings.map(|setting| (setting, setting.get(world.settings())));
        values.filter(|(setting, value)| setting.is_worse(*value))
    }

    /// The actions that end it, and leave the other faults of the network as they are.
    #[must_use]
    pub fn repair(self, world: &World) -> Vec<Action> {
        let mut healed = Self::of(world);
        healed.retain(|fault| !matches!(fault, Self::Shared(..)));
        if healed == [self] {
            return Vec::from([LinkAction::Heal().into()]);
        }

        match self {
            Self::Partition => end_partition(world),
            Self::Cuts(_) => Vec::from([LinkAction::Restore(LinkSelector::ALL).into()]),
            Self::LinkSettings => reset_links(world),
            Self::Shared(setting, _) => {
                Vec::from([
                    SettingAction::Set((setting, setting.default_value(world.settings()))).into()
                ])
            }
        }
    }
}

/// The servers that are an end of every cut link.
fn common_ends_of_cuts(world: &World) -> NodeSet {
    let cuts = all_links(world).filter(|(from, to)| world.is_cut(*from, *to));
    cuts.map(|(from, to)| NodeSet::from_iter([from, to]))
        .fold(world.all_servers(), NodeSet::intersection)
}

/// Only `heal` ends a partition. It resets all links too, so their cuts and settings follow it.
fn end_partition(world: &World) -> Vec<Action> {
    let mut actions = Vec::from([LinkAction::Heal().into()]);
    let mut settings = Vec::new();
    for fault in LinkFault::all(world) {
        for links in fault.links(world) {
            match fault {
                LinkFault::Partition => {}
                LinkFault::Cut => actions.push(LinkAction::Cut(links).into()),
                LinkFault::Setting(setting, value) => {
                    settings.push(LinkAction::Configure(links, (setting, value)).into())
                }
            }
        }
    }

    actions.append(&mut settings);
    actions
}

fn reset_links(world: &World) -> Vec<Action> {
    let mut actions = Vec::new();
    for fault in LinkFault::all(world) {
        let LinkFault::Setting(setting, _) = fault else { continue };
        let shared = setting.get(world.settings());
        let action = LinkAction::Configure(LinkSelector::ALL, (setting, shared)).into();
        if !actions.contains(&action) {
            actions.push(action);
        }
    }
    actions
}

fn all_links(world: &World) -> impl Iterator<Item = (NodeId, NodeId)> {
    LinkSelector::ALL.among(world.all_servers())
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
        let widest = widest_first.into_iter().find(|selector| {
            selector.among(world.all_servers()).all(|(from, to)| is_chosen(from, to))
        });
        selectors.push(widest.unwrap_or(LinkSelector::one(from, to)));
    }
    selectors
}
