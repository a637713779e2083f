//! The conditions under which a forecast was made.

use super::fault::Fault;
use raft::Configuration;
use sim::{Link, ServerFault, Settings, World};

/// The faults, the members and the settings of a cluster.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Premises {
    faults: Vec<Fault>,
    members: Configuration,
    settings: Settings,
    links: Vec<Link>,
}

impl Premises {
    pub(crate) fn of(world: &World) -> Self {
        let mut links = Vec::new();
        for from in world.all_servers().iter() {
            for to in world.all_servers().iter() {
                links.push(*world.link(from, to));
            }
        }
        Self {
            faults: Fault::all(world),
            members: world.configuration().0,
            settings: *world.settings(),
            links,
        }
    }

    /// True if nothing has got worse since then, except that servers have stopped.
    pub(crate) fn adds_only_stops_to(&self, earlier: &Self) -> bool {
        let is_stop = |fault: &Fault| {
            matches!(fault, Fault::Server(_, ServerFault::Down | ServerFault::Frozen))
        };
        self.settings == earlier.settings
            && self.members == earlier.members
            && self.links == earlier.links
            && self.faults.iter().all(|fault| is_stop(fault) || earlier.faults.contains(fault))
    }
}
