//! The active faults and unusual settings of a cluster, each with the actions that end it.

use crate::health::clusters::founder;
use crate::health::sites::failed_sites;
use raft::{NodeId, NodeSet, Rule};
use sim::{
    Action, DiskState, Duration, DurationRange, Mutability, NetworkFault, Section, ServerFault,
    Setting, SettingAction, SettingValue, Settings, Site, World, set,
};

/// The number of round trips between sites below which an election timeout is suspect, and the number that a
/// remedy gives it. The paper asks for an order of magnitude (§5.6).
const MIN_ROUND_TRIPS: u64 = 4;
const SAFE_ROUND_TRIPS: u64 = 10;

/// A difference from a healthy cluster with the default settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    Network(NetworkFault),
    Server(NodeId, ServerFault),
    /// A crash or a freeze of every server of a site.
    Site(Site, ServerFault),
    /// An election timeout that is too short for this round trip between sites (§5.6).
    ShortTimeout(Duration),
    /// An election timeout without a range, with which split votes can repeat forever (§5.2).
    FixedTimeout(Duration),
    Rule(Rule),
    /// A setting, with its current value.
    Setting(&'static Setting, SettingValue),
}

impl Fault {
    /// All of them. Of two that suffice, the earlier is blamed.
    pub(crate) fn all(world: &World) -> Vec<Self> {
        let settings = world.settings();
        let mut faults: Vec<Self> = settings.raft.off.iter().map(Self::Rule).collect();
        faults.extend(NetworkFault::of(world).into_iter().map(Self::Network));

        faults.extend(Self::of_servers(world));

        let timeout = settings.election_timeout;
        if timeout.min == timeout.max {
            faults.push(Self::FixedTimeout(timeout.min));
        }
        let round_trip = settings.sites.longest_round_trip();
        if timeout.min.0 < MIN_ROUND_TRIPS * round_trip.0 {
            faults.push(Self::ShortTimeout(round_trip));
        }

        for section in [
            Section::Network,
            Section::Disk,
            Section::Timing,
            Section::Log,
            Section::Clients,
            Section::Mechanisms,
        ] {
            for setting in Setting::ALL.iter().filter(|it| it.section == section) {
                let value = setting.get(settings);
                let is_listed =
                    faults.contains(&Self::Network(NetworkFault::Shared(setting, value)));
                if setting.mutability == Mutability::Live
                    && !setting.is_default(settings)
                    && !is_listed
                {
                    faults.push(Self::Setting(setting, value));
                }
            }
        }
        faults
    }

    /// The faults of sites, and those of servers that these do not cover.
    fn of_servers(world: &World) -> Vec<Self> {
        let failed = failed_sites(world);
        let mut faults: Vec<Self> =
            failed.iter().map(|(site, fault)| Self::Site(*site, *fault)).collect();
        for server in world.servers() {
            let id = server.node().id();
            for fault in ServerFault::of(server) {
                let is_of_site = failed
                    .iter()
                    .any(|(site, shared)| *shared == fault && site.servers().contains(id));
                let is_symptom =
                    fault == ServerFault::Blocked && server.disk().state() != DiskState::Healthy;
                if !is_of_site && !is_symptom {
                    faults.push(Self::Server(id, fault));
                }
            }
        }
        faults
    }

    /// True for a fault that is worth naming even while it does no harm, unlike a setting of Raft or a
    /// network that is faster than the default.
    pub(crate) fn is_injected(self) -> bool {
        match self {
            Self::Network(_) | Self::Server(..) | Self::Site(..) => true,
            Self::FixedTimeout(_) | Self::ShortTimeout(_) | Self::Rule(_) => false,
            Self::Setting(setting, value) => {
                let is_mechanism = matches!(value, SettingValue::Switch(_));
                setting.section == Section::Disk && !is_mechanism && setting.is_worse(value)
            }
        }
    }

    pub(super) const fn is_of_timeout(self) -> bool {
        matches!(self, Self::FixedTimeout(_) | Self::ShortTimeout(_))
    }

    /// True for a setting that has the value with which the run began.
    pub(super) fn is_initial(self, initial: &Settings) -> bool {
        let (Self::Setting(setting, value) | Self::Network(NetworkFault::Shared(setting, value))) =
            self
        else {
            return false;
        };
        setting.get(initial) == value
    }

    /// The servers that have it; none for a fault of the network or a setting.
    pub(crate) fn servers(self) -> NodeSet {
        match self {
            Self::Server(id, _) => NodeSet::from_iter([id]),
            Self::Site(site, _) => site.servers(),
            Self::Network(_)
            | Self::ShortTimeout(_)
            | Self::FixedTimeout(_)
            | Self::Rule(_)
            | Self::Setting(..) => NodeSet::EMPTY,
        }
    }

    /// The actions that end it, and nothing else. None if it cannot or must not be undone.
    pub(super) fn repair(self, world: &World) -> Option<Vec<Action>> {
        let action = match self {
            Self::Network(fault) => return Some(fault.repair(world)),
            Self::Server(id, _) if is_abandoned(world, id) => return None,
            Self::Server(id, fault) => fault.repair(id)?,
            Self::Site(site, _) if site.servers().iter().any(|id| is_abandoned(world, id)) => {
                return None;
            }
            Self::Site(site, fault) => {
                return site.servers().iter().map(|id| fault.repair(id)).collect();
            }
            Self::ShortTimeout(round_trip) => {
                let min = Duration(SAFE_ROUND_TRIPS * round_trip.0);
                set(
                    "election timeout",
                    SettingValue::Range(DurationRange { min, max: Duration(2 * min.0) }),
                )?
            }
            Self::FixedTimeout(min) => {
                let range = DurationRange { min, max: Duration(2 * min.0) };
                set("election timeout", SettingValue::Range(range))?
            }
            Self::Rule(rule) => {
                set("rules off", SettingValue::Rules(world.settings().raft.off.without(rule)))?
            }
            Self::Setting(setting, SettingValue::Switch(is_on)) => {
                SettingAction::Set((setting, SettingValue::Switch(!is_on))).into()
            }
            Self::Setting(setting, _) => {
                let default = setting.default_value(world.settings());
                let round_trip = world.settings().sites.longest_round_trip();
                if let ("election timeout", SettingValue::Range(range)) = (setting.name, default)
                    && range.min.0 < MIN_ROUND_TRIPS * round_trip.0
                {
                    return None;
                }
                SettingAction::Set((setting, default)).into()
            }
        };
        Some(vec![action])
    }
}

/// True if a server stays down for good, or a forced recovery has left it behind.
fn is_abandoned(world: &World, id: NodeId) -> bool {
    let is_of_old_cluster = !world.recoveries().is_empty()
        && world.server(id).is_some_and(|server| founder(world, server).is_none());
    is_of_old_cluster || world.stay_down().contains(id)
}
