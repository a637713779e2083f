//! The state of the sites.

use crate::state::player::Player;
use crate::state::selection::Selection;
use playback::{deciding_configuration, failed_sites};
use raft::NodeId;
use sim::quorum::VoterCount;
use sim::{ServerFault, Site, Sites};

/// The sites at one moment. The default is a cluster without any.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct SiteDetails {
    /// Their names, servers and round trips.
    pub settings: Sites,
    /// Those whose servers are all down, or all frozen.
    pub failed: Vec<(Site, ServerFault)>,
    /// The pairs of positions between which no message passes, the lower first.
    pub(crate) separated: Vec<(usize, usize)>,
    /// The position of the one with a majority of the voters, if any are separated.
    pub majority: Option<usize>,
    /// The position of the selected one.
    pub selected: Option<usize>,
}

impl SiteDetails {
    pub(crate) fn of(player: &Player) -> Self {
        let world = player.timeline().world();
        let settings = world.settings().sites;
        let sites = settings.among(world.all_servers());
        let is_separated = |(one, other): &(usize, usize)| {
            let is_linked = |a, b| world.connects(a, b) || world.connects(b, a);
            !sites[*one]
                .servers()
                .iter()
                .any(|a| sites[*other].servers().iter().any(|b| is_linked(a, b)))
        };
        let separated: Vec<_> = Sites::pairs(sites.len()).filter(is_separated).collect();

        let mut majority = None;
        if !separated.is_empty() {
            let configuration = deciding_configuration(world);
            majority = sites.iter().position(|site| {
                VoterCount::of(world, &configuration, site.servers()).is_majority()
            });
        }

        Self {
            settings,
            failed: failed_sites(world),
            separated,
            majority,
            selected: if let Some(Selection::Site(position)) = player.selected.selection {
                Some(position)
            } else {
                None
            },
        }
    }

    /// True if no message passes between the sites of these servers.
    pub(crate) fn separates(&self, one: NodeId, other: NodeId) -> bool {
        let (Some(one), Some(other)) = (self.settings.of(one), self.settings.of(other)) else {
            return false;
        };
        let (one, other) = (one.position(), other.position());
        self.separated.contains(&(one.min(other), one.max(other)))
    }

    /// The number of sites from which this one is separated.
    pub(crate) fn separations(&self, site: &Site) -> usize {
        self.separated
            .iter()
            .filter(|(one, other)| [*one, *other].contains(&site.position()))
            .count()
    }
}
