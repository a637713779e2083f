//! The separate clusters that a forced recovery leaves.

use crate::text::words::Language;
use core::ops::Range;
use raft::NodeId;
use scenario::say;
use sim::internal::{ActKind, recoveries};
use sim::{Server, Timeline, World};

/// Neighbouring servers of one cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cluster {
    /// `Old cluster` or `New cluster`.
    pub name: &'static str,
    /// Their columns, from 0.
    pub columns: Range<usize>,
}

/// The clusters from left to right: empty before the first recovery, and none if the run has no recovery.
pub(super) fn of(timeline: &Timeline, language: Language) -> Option<Vec<Cluster>> {
    let acts = &timeline.branch().script().acts;
    if !acts.iter().any(|timed| matches!(ActKind::of(&timed.act), ActKind::Recovery(_))) {
        return None;
    }
    let world = timeline.world();
    let mut clusters: Vec<Cluster> = Vec::new();
    if recoveries(world).is_empty() {
        return Some(clusters);
    }
    let mut previous = None;
    for (column, server) in world.servers().iter().enumerate() {
        let founder = founder(world, server);
        match clusters.last_mut() {
            Some(last) if founder == previous => last.columns.end += 1,
            Some(_) | None => {
                let name = match founder {
                    Some(_) => say!(language, "stage-new-cluster"),
                    None => say!(language, "stage-old-cluster"),
                };
                clusters.push(Cluster { name, columns: column..column + 1 });
            }
        }
        previous = founder;
    }
    Some(clusters)
}

/// The recovered server with which this server's cluster began; none for the old cluster.
pub(super) fn founder(world: &World, server: &Server) -> Option<NodeId> {
    let members = |server: &Server| server.node().configuration().0.members();
    let id = server.node().id();
    let mut survivors = recoveries(world).iter().rev().map(|past| past.recovery.server);
    if survivors.clone().any(|survivor| survivor == id) {
        return Some(id);
    }
    // A survivor's configuration begins with itself alone, so its other members were added afterwards.
    survivors.find(|survivor| world.server(*survivor).is_some_and(|it| members(it).contains(id)))
}
