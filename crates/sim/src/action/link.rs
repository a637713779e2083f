//! Actions on the links between servers.

use super::verb::{Operand, OperandKind, OperandValue, Prior, StateAfter, Verb, verbs, words_of};
use crate::cluster::consequences::Consequences;
use crate::cluster::refusal::Refusal;
use crate::cluster::state::Cluster;
use crate::network::links::Links;
use crate::network::message::Partition;
use crate::settings::link::LinkSelector;
use crate::settings::setting::{Section, Setting, SettingValue};
use crate::settings::values::Settings;
use alloc::vec::Vec;
use raft::{NodeId, NodeSet, StableHash};

verbs! {
    /// Actions on the links between servers.
    LinkAction {
        /// Partitions the network into these groups. Servers in none of them form one more.
        /// Messages between two groups are lost.
        Partition(groups: Vec<NodeSet> as OperandKind::Groups) = 4 "partition",
            Prior::with_weight(48).while_partitioned(8).then(StateAfter::Partitioned);
        /// The network is whole again.
        Heal() = 5 "heal", Prior::LATER.while_partitioned(96).then(StateAfter::Healed);
        /// Cuts these links. Messages in flight on them are lost.
        Cut(links: LinkSelector as OperandKind::Links) = 21 "cut", Prior::LATER;
        /// Restores these links.
        Restore(links: LinkSelector as OperandKind::Links) = 22 "mend", Prior::LATER;
        /// Changes a setting for these links only.
        Configure(links: LinkSelector as OperandKind::Links, setting: (&'static Setting, SettingValue) as OperandKind::LinkSetting)
            = 23 "link", Prior::LATER;
    }
}

impl LinkAction {
    pub(super) fn allows(&self, cluster: &Cluster) -> Result<(), Refusal> {
        match self {
            Self::Partition(groups) if partition_of(cluster, groups)? == cluster.partition => {
                Err(Refusal::SamePartition)
            }
            Self::Heal() if cluster.partition.is_healed() && cluster.links.is_healthy() => {
                Err(Refusal::NotPartitioned)
            }
            Self::Partition(_) | Self::Heal() => Ok(()),
            Self::Cut(links) => {
                let is_open = |(from, to)| !cluster.links.is_cut(from, to);
                if any(cluster, *links, is_open) { Ok(()) } else { Err(Refusal::NothingToCut) }
            }
            Self::Restore(links) => {
                let is_cut = |(from, to)| cluster.links.is_cut(from, to);
                if any(cluster, *links, is_cut) { Ok(()) } else { Err(Refusal::NothingToRestore) }
            }
            Self::Configure(links, (setting, value)) => {
                if setting.section != Section::Network {
                    return Err(Refusal::NotLinkSetting(setting));
                }
                setting.check(*value).map_err(Refusal::OutOfBounds)?;
                let differs = |(from, to)| {
                    let link = *cluster.links.of(from, to, &cluster.settings);
                    setting.get(&Settings { link, ..cluster.settings }) != *value
                };
                if any(cluster, *links, differs) {
                    Ok(())
                } else {
                    Err(Refusal::SameLinkSetting(setting))
                }
            }
        }
    }

    pub(super) fn perform(
        &self,
        cluster: &mut Cluster,
        consequences: &mut Consequences,
    ) -> Result<(), Refusal> {
        match self {
            Self::Partition(groups) => {
                cluster.partition = partition_of(cluster, groups)?;
                cluster.drop_disconnected_messages(consequences);
            }
            Self::Heal() => {
                cluster.partition = Partition::default();
                cluster.links = Links::default();
            }
            Self::Cut(links) => {
                let all = links.among(cluster.all_servers());
                for (from, to) in all {
                    cluster.links.cut(from, to);
                }
                cluster.drop_disconnected_messages(consequences);
            }
            Self::Restore(links) => {
                let all = links.among(cluster.all_servers());
                for (from, to) in all {
                    cluster.links.restore(from, to);
                }
            }
            Self::Configure(selector, (setting, value)) => {
                let all = cluster.all_servers();
                let Cluster { links, settings, .. } = cluster;
                let all = selector.among(all);
                for link in all {
                    links.set_override(link, setting, *value, settings);
                }
            }
        }
        Ok(())
    }
}

/// True if `predicate` holds for any of these links.
fn any(
    cluster: &Cluster,
    links: LinkSelector,
    predicate: impl Fn((NodeId, NodeId)) -> bool,
) -> bool {
    links.among(cluster.all_servers()).any(predicate)
}

fn partition_of(cluster: &Cluster, groups: &[NodeSet]) -> Result<Partition, Refusal> {
    Partition::of(cluster.all_servers(), groups).ok_or(Refusal::InvalidGroups)
}

impl StableHash for LinkAction {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        match self {
            Self::Partition(groups) => {
                (6_u8, groups.len() as u64).words(sink);
                for group in groups {
                    group.words(sink);
                }
            }
            Self::Heal() => 7_u8.words(sink),
            Self::Cut(_) | Self::Restore(_) | Self::Configure(..) => {
                words_of(self.to_parts(), sink)
            }
        }
    }
}
