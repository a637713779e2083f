//! The health of a cluster at one moment: who leads, or why nobody can, and which actions could help.
//!
//! Invariant: it depends on roles, logs, faults and links, but not on timers or on messages in flight, so it
//! does not change with every record. Only manual mode counts its waiting messages.

mod clusters;
mod condition;
mod reach;
mod repair;
mod request;
mod survey;

pub use clusters::{clusters, founder};
pub use condition::Condition;
pub use reach::is_cut_off;
pub use repair::Repair;
pub use request::Wait;

use raft::Configuration;
use sim::World;
use survey::Survey;

/// The most important facts about a cluster.
#[derive(Clone, Debug, PartialEq)]
pub struct Health {
    /// The condition that matters most.
    pub main: Condition,
    /// One other condition.
    pub other: Option<Condition>,
    /// The actions that could help, the smallest first.
    pub repairs: Vec<Repair>,
}

impl Health {
    /// The health of this world.
    #[must_use]
    pub fn of(world: &World) -> Self {
        const MAX_REPAIRS: usize = 2;
        let survey = Survey::of(world);
        let mut conditions = Vec::new();
        if let Some((record, violation)) = world.broken().first() {
            conditions.push(Condition::Violated { record: *record, property: violation.property });
        }
        conditions.extend(survey.conditions());

        let mut repairs = Vec::new();
        for repair in conditions.iter().flat_map(|it| Repair::of(it, &survey)) {
            if repairs.len() < MAX_REPAIRS && !repairs.contains(&repair) {
                repairs.push(repair);
            }
        }
        let mut conditions = conditions.into_iter();
        let main = conditions.next().unwrap_or(Condition::Electing);
        Self { main, other: conditions.next(), repairs }
    }
}

/// The configuration by which a cluster's majorities are counted, where its servers disagree.
#[must_use]
pub fn deciding_configuration(world: &World) -> Configuration {
    Survey::of(world).configuration
}
