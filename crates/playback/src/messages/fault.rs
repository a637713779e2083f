//! The words for faults and for their remedies.

use super::health::{list, with_and};
use crate::health::Repair;
use crate::health::forecast::{Fault, Remedy};
use raft::{NodeId, NodeSet};
use scenario::typography::comma;
use scenario::{Language, print_value, rows, text};
use sim::{
    DiskState, Duration, LinkAction, LinkFault, LinkSelector, NetworkFault, ServerFault, Setting,
    SettingValue, Site, Sites, World,
};

/// The maximum number of faults that a sentence names.
const MAX_FAULTS: usize = 3;
/// The maximum number of link settings that it names.
const MAX_LINK_SETTINGS: usize = 2;

/// A fault beside its server's name: `disk full`. None for a crash, which takes the place of the role.
#[must_use]
pub fn fault_label(fault: ServerFault, language: Language) -> Option<String> {
    Some(match fault {
        ServerFault::Down => return None,
        ServerFault::Frozen => text!(language, "frozen").to_owned(),
        ServerFault::Blocked => text!(language, "blocked").to_owned(),
        ServerFault::CorruptDisk(index) => text!(language, "corrupt-at", index = index),
        ServerFault::SlowDisk => text!(language, "mark.disk-slow").to_owned(),
        ServerFault::StalledDisk => text!(language, "mark.disk-stalled").to_owned(),
        ServerFault::FullDisk => text!(language, "mark.disk-full").to_owned(),
        ServerFault::TornWrite => text!(language, "mark.disk-torn").to_owned(),
        ServerFault::WipedDisk => text!(language, "mark.disk-wiped").to_owned(),
        ServerFault::ClockRate(rate) => {
            text!(language, "clock-rate", rate = print_value(SettingValue::Fraction(rate)))
        }
        ServerFault::ClockJump(by) => {
            text!(language, "clock-jump", sign = sign(by), by = Duration(by.unsigned_abs()))
        }
    })
}

/// A setting of the network with its value: `Loss 30%`.
#[must_use]
pub fn setting_label(setting: &Setting, value: SettingValue, language: Language) -> String {
    format!("{} {}", language.part(rows!("setting"), &setting.id(), 0), print_value(value))
}

/// Every fault of the network with its links, or only those that affect one server: `S1 ↔ S2 cut`.
#[must_use]
pub fn network_labels(world: &World, server: Option<NodeId>, language: Language) -> Vec<String> {
    let mut labels = Vec::new();
    for fault in LinkFault::all(world) {
        let label = match fault {
            LinkFault::Partition => {
                let groups: Vec<String> = world.groups().iter().map(ToString::to_string).collect();
                labels.push(text!(language, "network-partition", groups = groups.join(" | ")));
                continue;
            }
            LinkFault::Cut => text!(language, "stage-link-cut").to_owned(),
            LinkFault::Setting(setting, value) => setting_label(setting, value, language),
        };

        let sites = sites_with(world, fault);
        for (one, other) in &sites {
            if server.is_none_or(|id| one.servers().union(other.servers()).contains(id)) {
                labels.push(format!("{one} ↔ {other} {label}"));
            }
        }

        for links in fault.links(world) {
            if is_between(world, links, &sites) {
                continue;
            }
            let has_wildcard_end = links.from.is_none() || links.to.is_none();
            if server.is_none() || has_wildcard_end || [links.from, links.to].contains(&server) {
                labels.push(format!("{} {label}", scenario::links_text(links, language)));
            }
        }
    }

    for (setting, value) in NetworkFault::shared(world) {
        let label = setting_label(setting, value, language);
        labels.push(text!(language, "network-shared", fault = label));
    }
    labels
}

/// The pairs of sites between which every link has this fault.
fn sites_with(world: &World, fault: LinkFault) -> Vec<(Site, Site)> {
    let sites = world.settings().sites.among(world.all_servers());
    let has_fault = |from, to| LinkFault::of(world, from, to).contains(&fault);
    let mut pairs: Vec<_> =
        Sites::pairs(sites.len()).map(|(one, other)| (sites[one], sites[other])).collect();
    pairs.retain(|(one, other)| {
        one.servers()
            .iter()
            .all(|a| other.servers().iter().all(|b| has_fault(a, b) && has_fault(b, a)))
    });
    pairs
}

/// True if each of these links joins one of these pairs of sites.
fn is_between(world: &World, links: LinkSelector, sites: &[(Site, Site)]) -> bool {
    let joins = |from, to| {
        sites
            .iter()
            .any(|(one, other)| one.servers().contains(from) && other.servers().contains(to))
    };
    let all = world.all_servers();
    all.iter().all(|from| {
        all.iter()
            .all(|to| from == to || !links.covers(from, to) || joins(from, to) || joins(to, from))
    })
}

/// Faults in a sentence: `the partition, S1 is down`.
pub(super) fn fault_list(faults: &[Fault], world: &World, language: Language) -> String {
    let mut faults = faults.to_vec();
    let mut names = Vec::new();

    // In a long list, the crashes share one phrase.
    let down: NodeSet = world
        .all_servers()
        .iter()
        .filter(|id| faults.contains(&Fault::Server(*id, ServerFault::Down)))
        .collect();
    if faults.len() > MAX_FAULTS && down.len() > 1 {
        faults.retain(|fault| !matches!(fault, Fault::Server(_, ServerFault::Down)));
        names.push(text!(language, "fault-all-down", servers = list(down, language)));
    }

    let space = MAX_FAULTS - names.len();
    names.extend(faults.iter().take(space).map(|fault| phrase(*fault, world, language)));
    if faults.len() > space {
        names.push(text!(language, "fault-more", count = faults.len() - space));
    }
    names.join(comma(language))
}

fn phrase(fault: Fault, world: &World, language: Language) -> String {
    match fault {
        Fault::Network(NetworkFault::Partition) => text!(language, "fault-partition").to_owned(),
        Fault::Network(NetworkFault::Cuts(ends)) => match ends.len() {
            0 => text!(language, "fault-cuts").to_owned(),
            1 => text!(language, "fault-cuts-of", server = ends),
            _ => text!(language, "fault-cut-between", servers = list(ends, language)),
        },
        Fault::Network(NetworkFault::LinkSettings) => links_phrase(world, language),
        Fault::Server(id, fault) => server_phrase(id, fault, language),
        Fault::Site(site, ServerFault::Frozen) => text!(language, "fault-site-frozen", site = site),
        Fault::Site(site, _) => text!(language, "fault-site-down", site = site),
        Fault::ShortTimeout(round_trip) => {
            text!(language, "fault-short-timeout", time = round_trip)
        }
        Fault::FixedTimeout(timeout) => text!(language, "fault-fixed-timeout", timeout = timeout),
        Fault::Rule(rule) => format!("{} off", rule.id()),
        Fault::Network(NetworkFault::Shared(setting, value)) | Fault::Setting(setting, value) => {
            scenario::setting(setting, value)
        }
    }
}

/// The links that have settings of their own, with those settings unless there are many.
fn links_phrase(world: &World, language: Language) -> String {
    let mut settings = Vec::new();
    for fault in LinkFault::all(world) {
        if let LinkFault::Setting(setting, value) = fault {
            settings.push(setting_label(setting, value, language).to_ascii_lowercase());
        }
    }

    if settings.len() > MAX_LINK_SETTINGS {
        return text!(language, "fault-links").to_owned();
    }
    text!(language, "fault-links-with", settings = with_and(settings, language))
}

fn server_phrase(id: NodeId, fault: ServerFault, language: Language) -> String {
    match fault {
        ServerFault::Down => text!(language, "fault-down", server = id),
        ServerFault::Frozen => text!(language, "fault-frozen", server = id),
        ServerFault::Blocked => text!(language, "fault-blocked", server = id),
        ServerFault::CorruptDisk(_) => text!(language, "fault-corrupt", server = id),
        ServerFault::SlowDisk => disk_phrase(id, DiskState::Slow, language),
        ServerFault::StalledDisk => disk_phrase(id, DiskState::Stalled, language),
        ServerFault::FullDisk => disk_phrase(id, DiskState::Full, language),
        ServerFault::TornWrite => text!(language, "fault-torn", server = id),
        ServerFault::WipedDisk => text!(language, "fault-wiped", server = id),
        ServerFault::ClockRate(rate) => {
            text!(
                language,
                "fault-clock",
                server = id,
                rate = print_value(SettingValue::Fraction(rate))
            )
        }
        ServerFault::ClockJump(by) => {
            text!(
                language,
                "fault-jump",
                server = id,
                sign = sign(by),
                by = Duration(by.unsigned_abs())
            )
        }
    }
}

fn disk_phrase(id: NodeId, state: DiskState, language: Language) -> String {
    text!(
        language,
        "fault-disk",
        server = id,
        state = language.part(rows!("choice"), state.id(), 0)
    )
}

const fn sign(number: i64) -> &'static str {
    if number < 0 { "−" } else { "+" }
}

/// The label of a remedy's button.
pub(super) fn remedy_label(remedy: &Remedy, language: Language) -> String {
    let enabled = remedy.faults.iter().map(|fault| {
        let Fault::Setting(setting, SettingValue::Switch(false)) = fault else { return None };
        Some(setting_name(setting, language))
    });
    if let Some(names) = enabled.collect() {
        return text!(language, "repair-enable", name = with_and(names, language));
    }

    let is_of_links = remedy.faults.iter().all(|fault| {
        matches!(fault, Fault::Network(fault) if !matches!(fault, NetworkFault::Shared(..)))
    });
    if is_of_links && remedy.actions.last() == Some(&LinkAction::Heal().into()) {
        return Repair::Heal.label(language);
    }

    let [fault] = remedy.faults[..] else {
        return text!(language, "repair-many", count = remedy.faults.len());
    };
    match fault {
        Fault::Network(NetworkFault::Partition) => text!(language, "repair-partition").to_owned(),
        Fault::Network(NetworkFault::Cuts(_)) => text!(language, "repair-cuts").to_owned(),
        Fault::Network(NetworkFault::LinkSettings) => text!(language, "repair-links").to_owned(),
        Fault::Server(id, fault) => server_remedy_label(id, fault, language),
        Fault::Site(site, ServerFault::Frozen) => text!(language, "repair-unfreeze", server = site),
        Fault::Site(site, _) => Repair::RestartSite(site).label(language),
        Fault::ShortTimeout(_) => text!(language, "repair-longer-timeout").to_owned(),
        Fault::FixedTimeout(_) => text!(language, "repair-timeout").to_owned(),
        Fault::Rule(_) => text!(language, "repair-rule").to_owned(),
        Fault::Network(NetworkFault::Shared(setting, _)) | Fault::Setting(setting, _) => {
            text!(language, "repair-reset", name = setting_name(setting, language))
        }
    }
}

fn server_remedy_label(id: NodeId, fault: ServerFault, language: Language) -> String {
    match fault {
        ServerFault::Down => Repair::Restart(id).label(language),
        ServerFault::Frozen => Repair::Unfreeze(id).label(language),
        ServerFault::Blocked
        | ServerFault::CorruptDisk(_)
        | ServerFault::SlowDisk
        | ServerFault::StalledDisk
        | ServerFault::FullDisk
        | ServerFault::TornWrite
        | ServerFault::WipedDisk => Repair::Disk(id).label(language),
        ServerFault::ClockRate(_) | ServerFault::ClockJump(_) => {
            text!(language, "repair-clock", server = id)
        }
    }
}

fn setting_name(setting: &Setting, language: Language) -> String {
    language.part(rows!("setting"), &setting.id(), 0).to_ascii_lowercase()
}
