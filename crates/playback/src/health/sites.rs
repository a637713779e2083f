//! The sites that have failed as a whole, and the one for which writes wait.

use raft::{Configuration, NodeId, NodeSet};
use sim::quorum::VoterCount;
use sim::{Duration, NetworkFault, ServerFault, Site, World};

/// The sites whose servers are all down, or all frozen.
#[must_use]
pub fn failed_sites(world: &World) -> Vec<(Site, ServerFault)> {
    let mut failed = Vec::new();
    for site in world.settings().sites.among(world.all_servers()) {
        for fault in [ServerFault::Down, ServerFault::Frozen] {
            if site.servers().iter().all(|id| has_fault(world, id, fault)) {
                failed.push((site, fault));
            }
        }
    }
    failed
}

fn has_fault(world: &World, id: NodeId, fault: ServerFault) -> bool {
    world.server(id).is_some_and(|server| ServerFault::of(server).contains(&fault))
}

/// The sites for which a leader's nearest majority among the `able` servers waits, with the round trip to them.
/// It waits for one of several if they are equally far, and none is indispensable.
/// None without sites, or if a slow link or disk may decide instead.
pub(super) fn awaited_sites(
    world: &World,
    configuration: &Configuration,
    leader: NodeId,
    able: NodeSet,
) -> Option<(Vec<Site>, Duration)> {
    let sites = &world.settings().sites;
    let home = *sites.of(leader)?;
    let has_slow_disk = able.iter().any(|id| has_fault(world, id, ServerFault::SlowDisk));
    if has_slow_disk || NetworkFault::of(world).contains(&NetworkFault::LinkSettings) {
        return None;
    }

    let round_trip = |site: &Site| sites.round_trip(home.position(), site.position());
    let has_majority = |servers: NodeSet| {
        VoterCount::of(world, configuration, servers.intersection(able)).is_majority()
    };

    let mut remote = sites.among(world.all_servers());
    let own = remote.remove(home.position());
    if has_majority(own.servers()) {
        return Some((vec![own], round_trip(&own)));
    }

    remote.retain(|site| {
        site.servers().intersection(able).iter().any(|id| configuration.is_voter(id))
    });
    sim::sort_by_key(&mut remote, round_trip);

    let mut servers = own.servers();
    for equally_far in remote.chunk_by(|one, next| round_trip(one) == round_trip(next)) {
        servers = equally_far.iter().fold(servers, |all, site| all.union(site.servers()));
        if !has_majority(servers) {
            continue;
        }

        let needed =
            equally_far.iter().rfind(|site| !has_majority(servers.without(site.servers())));
        let awaited = needed.map_or(equally_far.to_vec(), |site| vec![*site]);
        return Some((awaited, round_trip(&equally_far[0])));
    }
    None
}
