//! The brackets below the stage: the separate clusters that a forced recovery leaves, or else the sites.

use super::cluster::Stage;
use crate::text::words::Language;
use core::ops::Range;
use playback::founder;
use scenario::text;
use sim::{Action, Server, Timeline, World};

/// Neighbouring servers of one cluster or site.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cluster {
    /// `Old cluster`, `New cluster`, or the site's name.
    pub name: String,
    /// Their columns, from 0.
    pub columns: Range<usize>,
    /// True for a site, beyond which a leader still leads.
    pub is_site: bool,
}

/// The brackets from left to right; none if the run never has any.
pub(super) fn of(timeline: &Timeline, stage: &Stage, language: Language) -> Option<Vec<Cluster>> {
    let world = timeline.world();
    if !world.recoveries().is_empty() {
        return Some(brackets(world, stage, false, &|server| match founder(world, server) {
            Some(id) => (id.number(), text!(language, "stage-new-cluster").to_owned()),
            None => (0, text!(language, "stage-old-cluster").to_owned()),
        }));
    }

    let sites = &world.settings().sites;
    if !sites.is_empty() {
        return Some(brackets(world, stage, true, &|server| {
            (0, sites.of(server.node().id()).map(ToString::to_string).unwrap_or_default())
        }));
    }

    let mut actions = timeline.branch().script().actions.iter();
    let will_recover = actions.any(|timed| matches!(timed.action, Action::Recovery(_)));
    will_recover.then(Vec::new)
}

/// One bracket for each run of neighbours whose group has the same number and name.
fn brackets(
    world: &World,
    stage: &Stage,
    is_site: bool,
    group: &dyn Fn(&Server) -> (u8, String),
) -> Vec<Cluster> {
    let mut clusters: Vec<Cluster> = Vec::new();
    let mut previous = 0;
    for (column, server) in stage.servers.iter().filter_map(|it| world.server(it.id)).enumerate() {
        let (number, name) = group(server);
        match clusters.last_mut() {
            Some(last) if number == previous && name == last.name => last.columns.end += 1,
            Some(_) | None => clusters.push(Cluster { name, columns: column..column + 1, is_site }),
        }
        previous = number;
    }
    clusters
}
