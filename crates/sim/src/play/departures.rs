//! The departures from Raft's assumptions that a run has had, and that its present state may no longer show.

use crate::cluster::state::Cluster;
use raft::internal::Variants;
use raft::{NodeSet, RuleSet};

/// The ways in which a run has left Raft so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PastDepartures {
    /// The rules that are or were off.
    pub disabled_rules: RuleSet,
    /// The variants that are or were on.
    pub variants: Variants,
    /// The servers whose disks were wiped or corrupted.
    pub damaged_disks: NodeSet,
    /// True if a server or a message was edited.
    pub has_edits: bool,
    /// True if a recovery was forced.
    pub has_recoveries: bool,
}

impl PastDepartures {
    /// True if the servers may form separate clusters, each with its own leader and history.
    #[must_use]
    pub const fn may_be_split(self) -> bool {
        self.has_edits || self.has_recoveries
    }

    /// True if every step so far followed Raft's rules. Damage outlasts the rule that allowed it.
    #[must_use]
    pub fn has_followed_rules(self) -> bool {
        self.disabled_rules.is_empty() && !self.may_be_split()
    }

    /// These, and those of the cluster as it is now.
    pub(crate) fn with_present(mut self, cluster: &Cluster) -> Self {
        // A rule that the first action enables at once was never off for any server.
        if cluster.record_number > 1 {
            self.disabled_rules = self.disabled_rules.or(cluster.settings.raft.off);
        }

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
