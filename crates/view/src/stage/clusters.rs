//! The separate clusters that a forced recovery leaves.

use crate::text::words::Language;
use core::ops::Range;
use playback::internal::founder;
use scenario::say;
use sim::Timeline;
use sim::internal::{ActKind, recoveries};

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
