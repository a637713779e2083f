//! The faults that one link has at the moment, and what each means for Raft's guarantees.

use crate::network::links::Links;
use crate::network::message::Partition;
use crate::settings::setting::{Setting, SettingValue};
use crate::settings::values::Settings;
use alloc::vec::Vec;
use raft::NodeId;

/// A fault of the link from one server to another. Raft stays safe under each: a change to the
/// contents of a message is an `Edit` instead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkFault {
    /// A partition separates its ends.
    Partition,
    /// The link is cut.
    Cut,
    /// The link has a value of its own for a setting of the network.
    Setting(&'static Setting, SettingValue),
}

impl LinkFault {
    /// True if no message gets through.
    pub(crate) const fn blocks_messages(self) -> bool {
        match self {
            Self::Partition | Self::Cut => true,
            Self::Setting(..) => false,
        }
    }

    /// True if the link may miss the timing requirement of §5.6, so that no progress is due over it.
    pub(crate) const fn violates_timing(self) -> bool {
        match self {
            Self::Partition | Self::Cut => true,
            // `Settings::is_timely` judges only the settings that all links share.
            Self::Setting(..) => true,
        }
    }
}

/// The faults of one link, without those that the network's settings give to all.
pub(crate) fn link_faults(
    partition: &Partition,
    links: &Links,
    settings: &Settings,
    from: NodeId,
    to: NodeId,
) -> Vec<LinkFault> {
    let mut faults = Vec::new();
    if !partition.connects(from, to) {
        faults.push(LinkFault::Partition);
    }
    if links.is_cut(from, to) {
        faults.push(LinkFault::Cut);
    }

    for &(setting, value) in links.settings(from, to) {
        if value != setting.get(settings) {
            faults.push(LinkFault::Setting(setting, value));
        }
    }
    faults
}
