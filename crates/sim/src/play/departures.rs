//! The departures from Raft's assumptions that a run has had, and that its present state may no longer show.

use crate::cluster::edit::PastEdit;
use crate::cluster::recovery::PastRecovery;
use crate::cluster::state::Cluster;
use crate::server::fault::ServerFault;
use crate::settings::setting::Setting;
use crate::settings::values::Settings;
use crate::table::start::{impossible_start, needs_unknown_logs};
use raft::{NodeId, NodeSet, Rule, RuleSet};

/// The settings that switch on a harmful variant of Raft.
pub const HARMFUL_VARIANTS: [&str; 3] =
    ["raft early-step-down", "raft ignore-stale", "raft early-vote"];

/// One way in which a run has left Raft's assumptions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PastDeparture {
    /// A forced recovery.
    Recovery(PastRecovery),
    /// An edit of a server or a message.
    Edit(PastEdit),
    /// A disk that was wiped or corrupted.
    DamagedDisk(NodeId),
    /// A rule that is or was off.
    DisabledRule(Rule),
    /// A harmful variant that is or was on.
    Variant(&'static Setting),
    /// An initial state that cannot occur.
    ImpossibleStart,
    /// An initial state that can occur only if an unknown log is not empty. A run starts it empty.
    UnknownLogs,
}

/// The departures of a run so far.
#[derive(Clone, Copy, Debug)]
pub struct PastDepartures<'a> {
    cluster: &'a Cluster,
    reversible: Reversible,
}

impl<'a> PastDepartures<'a> {
    pub(crate) fn new(cluster: &'a Cluster, ended: Reversible) -> Self {
        let mut reversible = ended.with_present(cluster);
        reversible.disabled_rules = reversible.disabled_rules.union(cluster.settings.raft.off);
        Self { cluster, reversible }
    }

    /// All of them. That of the start comes last, because finding it takes a search.
    pub(crate) fn all(self) -> impl Iterator<Item = PastDeparture> {
        self.since_start().chain(core::iter::once_with(move || self.of_start()).flatten())
    }

    /// That of the initial state, if there is one.
    #[must_use]
    pub fn of_start(self) -> Option<PastDeparture> {
        let settings = &self.cluster.settings;
        if needs_unknown_logs(settings) {
            return Some(PastDeparture::UnknownLogs);
        }
        impossible_start(settings).map(|_| PastDeparture::ImpossibleStart)
    }

    /// All but that of the initial state. The recoveries and the edits are each in order.
    pub fn since_start(self) -> impl Iterator<Item = PastDeparture> {
        let Reversible { disabled_rules, variants, damaged_disks } = self.reversible;
        let recoveries = self.cluster.recoveries.iter().copied().map(PastDeparture::Recovery);
        let edits = self.cluster.edits.past.iter().copied().map(PastDeparture::Edit);
        let enabled = HARMFUL_VARIANTS.into_iter().zip(variants).filter(|(_, was_on)| *was_on);
        let settings =
            enabled.filter_map(|(name, _)| Setting::ALL.iter().find(|it| it.name == name));

        recoveries
            .chain(edits)
            .chain(damaged_disks.iter().map(PastDeparture::DamagedDisk))
            .chain(disabled_rules.iter().map(PastDeparture::DisabledRule))
            .chain(settings.map(PastDeparture::Variant))
    }

    /// Those after which Raft's guarantees about logs do not hold. Damage outlasts the rule that allowed it.
    /// A variant harms only progress or reads.
    pub fn against_log_safety(self) -> impl Iterator<Item = PastDeparture> {
        self.all().filter(|departure| !matches!(departure, PastDeparture::Variant(_)))
    }

    /// True if the proof of Raft's guarantees about logs covers the run.
    #[must_use]
    pub fn guarantees_hold(self) -> bool {
        self.against_log_safety().next().is_none()
    }

    /// True if the servers may form separate clusters, each with its own leader and history.
    #[must_use]
    pub fn may_be_split(self) -> bool {
        self.since_start().any(|departure| match departure {
            PastDeparture::Recovery(_) | PastDeparture::Edit(_) => true,
            PastDeparture::DamagedDisk(_)
            | PastDeparture::DisabledRule(_)
            | PastDeparture::Variant(_)
            | PastDeparture::ImpossibleStart
            | PastDeparture::UnknownLogs => false,
        })
    }
}

/// The departures that an action can end, so that the world must remember them.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Reversible {
    disabled_rules: RuleSet,
    /// In the order of [`HARMFUL_VARIANTS`].
    variants: [bool; 3],
    damaged_disks: NodeSet,
}

impl Reversible {
    /// These, and those of the cluster as it is now.
    pub(crate) fn with_present(mut self, cluster: &Cluster) -> Self {
        let Settings {
            raft,
            // These keep Raft's assumptions, apart from the start, which `PastDepartures::of_start` judges.
            servers: _,
            election_timeout: _,
            heartbeat: _,
            link: _,
            disk_sync: _,
            disk_tail_ppm: _,
            disk_tail: _,
            disk_blocking: _,
            group_wait: _,
            batch_wait: _,
            clients: _,
            slow_start: _,
            transfer_delay: _,
            strict_reconfig: _,
            strict_removal: _,
            strict_promotion: _,
            max_learners: _,
            autopilot: _,
            repairs_losses: _,
            revision: _,
            manual: _,
            start: _,
            sites: _,
            user_servers: _,
        } = cluster.settings;

        // A rule that the first action enables at once was never off for any server.
        if cluster.record_number > 1 {
            self.disabled_rules = self.disabled_rules.union(raft.off);
        }

        let raft::Variants { early_step_down, ignore_stale, early_vote, .. } = raft.variants;
        for (was_on, is_on) in
            self.variants.iter_mut().zip([early_step_down, ignore_stale, early_vote])
        {
            *was_on |= is_on;
        }

        for server in &cluster.servers {
            if ServerFault::of(server).into_iter().any(ServerFault::loses_synced_data) {
                self.damaged_disks.insert(server.node.id());
            }
        }
        self
    }
}
