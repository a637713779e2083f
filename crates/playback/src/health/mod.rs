//! The health of a cluster at one moment: who leads, or why nobody can, and which actions could help.
//!
//! `ServerFault`, `LinkFault` and `NetworkFault` list the faults, and `sim/src/play/faults.rs` has the actions that
//! end each alone. The liveness checks, the ring, the stage, Status, the sentence and `raft-lab run` all use these
//! lists (`raft-lab/tests/suite/faults.rs`).
//!
//! `Health` counts what is true now. `Forecast` plays copies of the world ahead from an `Origin`, and then repairs
//! faults in further copies. `StateReport` has the words and the buttons of either. An origin depends only on the
//! script and the moment, so the player caches one forecast. A page computes it in slices, after it has painted the facts.
//!
//! A forecast agrees with a continuation that is ten times as long (`view/tests/suite/forecast.rs`). Writes commit
//! once the named cause alone is repaired (`view/tests/suite/causes.rs`).
//!
//! Invariant: it depends on roles, logs, faults and links, but not on timers or on messages in flight, so it
//! does not change with every record. Only manual mode counts its waiting messages. It promises nothing:
//! the future is the subject of `forecast`.

mod clusters;
mod condition;
pub(crate) mod forecast;
mod membership;
mod reach;
mod repair;
mod request;
mod sites;
mod survey;

pub use clusters::{clusters, founder};
pub use condition::{Condition, Dispute};
pub use membership::{ServerState, removed_servers};
pub use reach::is_cut_off;
pub use repair::Repair;
pub use request::Wait;
pub use sites::failed_sites;

use raft::Configuration;
use sim::{Property, World};
use survey::Survey;

/// The facts about a cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Health {
    /// The conditions, the most important first.
    pub conditions: Vec<Condition>,
    /// The actions that could help, the smallest first.
    pub repairs: Vec<Repair>,
}

impl Health {
    /// The health of this world.
    #[must_use]
    pub fn of(world: &World) -> Self {
        let survey = Survey::of(world);
        let mut conditions = Vec::new();
        if let Some((record, violation)) = world.gravest_violation() {
            conditions.push(Condition::Violated { record, property: violation.property });
        }
        conditions.extend(survey.conditions());

        let mut repairs = Vec::new();
        for repair in conditions.iter().flat_map(|it| Repair::of(it, &survey)) {
            if !repairs.contains(&repair) {
                repairs.push(repair);
            }
        }
        Self { conditions, repairs }
    }

    /// True if the other has the same gravest violation, and has several leaders of a term only if this one has.
    #[must_use]
    pub fn has_same_harm(&self, other: &Self) -> bool {
        let has_rivals = |health: &Self| {
            health.conditions.iter().any(|it| matches!(it, Condition::RivalLeaders(..)))
        };
        self.violated() == other.violated() && has_rivals(self) == has_rivals(other)
    }

    /// The property of the gravest violation.
    #[must_use]
    pub fn violated(&self) -> Option<Property> {
        let Condition::Violated { property, .. } = self.conditions.first()? else { return None };
        Some(*property)
    }
}

/// The configuration by which a cluster's majorities are counted, where its servers disagree.
#[must_use]
pub fn deciding_configuration(world: &World) -> Configuration {
    Survey::of(world).configuration
}
