//! The departures from Raft's assumptions that a run has had, and that its present state may no longer show.

use crate::cluster::state::Cluster;
use raft::NodeSet;
use raft::internal::Variants;

/// The variants and the disk faults of a run so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PastDepartures {
    /// The variants that are or were on.
    pub variants: Variants,
    /// The servers whose disks were wiped or corrupted.
    pub damaged_disks: NodeSet,
}

impl PastDepartures {
    /// These, and those of the cluster as it is now.
    pub(crate) fn with_present(mut self, cluster: &Cluster) -> Self {
        self.variants.early_step_down |= cluster.settings.early_step_down;
        self.variants.ignore_stale |= cluster.settings.ignore_stale;
        self.variants.early_vote |= cluster.settings.early_vote;
        for server in &cluster.servers {
            if server.disk.durable().replaced || server.disk.corrupt().is_some() {
                self.damaged_disks.insert(server.node.id());
            }
        }
        self
    }
}
