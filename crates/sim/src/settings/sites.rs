//! Sites: named groups of servers, with a round trip between each pair.
//!
//! `Settings::sites` holds the names, servers and round trips. `Cluster::arrival_time` adds the distance to a
//! link's latency, so no action on links can change it. Whatever waits for messages asks
//! `Settings::longest_round_trip`.
//!
//! A run holds no action on a site: `SiteAction` (`sim/src/action/site.rs`) expands into other actions at one moment,
//! and folds them back for the text, the story, the timeline and Undo. `Ring::with_sites` places the servers in
//! boxes.
//!
//! A write takes the round trip to a majority, and a distant cluster violates nothing (`raft-lab/tests/suite/sites.rs`).
//!
//! Invariant: distance is no fault. It adds to every link's latency, and no action changes it.

use crate::time::{Duration, DurationRange};
use alloc::vec::Vec;
use core::fmt;
use raft::{NodeId, NodeSet};

const MAX_SITES: usize = 6;
const NAME_BYTES: usize = 32;

/// One site.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Site {
    /// The name ends at its first 0. It has a fixed place, because `Settings` is `Copy`.
    name: [u8; NAME_BYTES],
    servers: NodeSet,
    position: u8,
}

impl Site {
    /// The maximum length of a name.
    pub const MAX_NAME_BYTES: usize = NAME_BYTES;

    /// True if a text is one short word that a scenario can mistake for nothing else.
    #[must_use]
    pub fn is_name(text: &str) -> bool {
        let is_server = text.strip_prefix(['S', 's']).is_some_and(|digits| {
            !digits.is_empty() && digits.bytes().all(|digit| digit.is_ascii_digit())
        });
        let is_keyword =
            ["all", "leader", "follower"].iter().any(|it| it.eq_ignore_ascii_case(text));
        let is_separator =
            |it: char| it.is_whitespace() || it.is_control() || "|,:#<>→↔".contains(it);
        (1..=NAME_BYTES).contains(&text.len())
            && !is_server
            && !is_keyword
            && !text.contains(is_separator)
    }

    /// The name.
    #[must_use]
    pub fn name(&self) -> &str {
        let length = self.name.iter().position(|byte| *byte == 0).unwrap_or(NAME_BYTES);
        core::str::from_utf8(&self.name[..length]).unwrap_or_default()
    }

    /// The servers.
    #[must_use]
    pub const fn servers(&self) -> NodeSet {
        self.servers
    }

    /// The position among the sites, from 0.
    #[must_use]
    pub const fn position(&self) -> usize {
        self.position as usize
    }
}

impl fmt::Display for Site {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// The sites of a cluster. By default it has none, and all its servers are in one place.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sites {
    count: u8,
    sites: [Site; MAX_SITES],
    /// In microseconds, by the positions of both sites.
    round_trips: [[u32; MAX_SITES]; MAX_SITES],
    /// The servers that join each site later, by its position.
    added: [NodeSet; MAX_SITES],
}

impl Sites {
    /// The maximum number of sites.
    pub const MAX: usize = MAX_SITES;
    /// The longest round trip.
    pub const MAX_ROUND_TRIP: Duration = Duration::ms(60_000);
    /// The default latency of a cluster with sites, which is that within a site.
    pub const LOCAL_LATENCY: DurationRange =
        DurationRange { min: Duration(100), max: Duration(400) };

    /// Two or more sites, each with its name and its servers. `round_trip` gets the positions of two sites, the
    /// lower first.
    ///
    /// None unless the names differ, each of the servers S1 to Sn is in one site, and the round trips are within
    /// [`Sites::MAX_ROUND_TRIP`].
    #[must_use]
    pub fn new(
        groups: &[(&str, NodeSet)],
        round_trip: impl Fn(usize, usize) -> Duration,
    ) -> Option<Self> {
        let mut sites = Self::default();
        for (name, servers) in groups {
            sites.add(name, *servers)?;
        }
        let servers = sites.servers();
        if groups.len() < 2 || servers != NodeSet::first(servers.len() as u8) {
            return None;
        }

        for (one, other) in Self::pairs(groups.len()) {
            let duration = round_trip(one, other);
            if duration > Self::MAX_ROUND_TRIP {
                return None;
            }
            sites.round_trips[one][other] = duration.0 as u32;
            sites.round_trips[other][one] = duration.0 as u32;
        }
        Some(sites)
    }

    fn add(&mut self, name: &str, servers: NodeSet) -> Option<()> {
        let is_taken = self.iter().any(|site| site.name().eq_ignore_ascii_case(name));
        let has_own_servers =
            !servers.is_empty() && self.servers().intersection(servers).is_empty();
        if !Site::is_name(name) || is_taken || !has_own_servers {
            return None;
        }

        let site = self.sites.get_mut(usize::from(self.count))?;
        site.name[..name.len()].copy_from_slice(name.as_bytes());
        site.servers = servers;
        site.position = self.count;
        self.count += 1;
        Some(())
    }

    /// The pairs of positions among so many sites, the lower first.
    pub fn pairs(count: usize) -> impl Iterator<Item = (usize, usize)> {
        (0..count).flat_map(move |one| (one + 1..count).map(move |other| (one, other)))
    }

    /// True if there are none.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.count == 0
    }

    /// The number of sites.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.count as usize
    }

    /// The sites with their initial servers.
    pub fn iter(&self) -> impl Iterator<Item = &Site> {
        self.sites[..self.len()].iter()
    }

    /// The initial servers of all sites.
    #[must_use]
    pub fn servers(&self) -> NodeSet {
        self.iter().fold(NodeSet::EMPTY, |all, site| all.union(site.servers))
    }

    /// Chooses the site that a server will join. None if there is no such site, or the server has one.
    pub fn choose(&mut self, server: NodeId, position: usize) -> Option<()> {
        let has_site = self.servers().union(self.added()).contains(server);
        if has_site || position >= self.len() {
            return None;
        }
        self.added[position].insert(server);
        Some(())
    }

    /// The later servers for which a site was chosen.
    #[must_use]
    pub fn added(&self) -> NodeSet {
        self.added.iter().fold(NodeSet::EMPTY, |all, added| all.union(*added))
    }

    /// The sites of a cluster that now has these servers. Added ones are in the first site, unless another was chosen.
    #[must_use]
    pub fn among(&self, servers: NodeSet) -> Vec<Site> {
        let mut sites: Vec<Site> = self.iter().copied().collect();
        for server in servers.without(self.servers()).iter() {
            if let Some(site) = self.of(server) {
                sites[site.position()].servers.insert(server);
            }
        }
        sites
    }

    /// The site of a server; none if there are no sites.
    #[must_use]
    pub fn of(&self, server: NodeId) -> Option<&Site> {
        let own = self
            .iter()
            .find(|site| site.servers.union(self.added[site.position()]).contains(server));
        own.or(self.iter().next())
    }

    /// The round trip between two sites, by their positions.
    #[must_use]
    pub fn round_trip(&self, one: usize, other: usize) -> Duration {
        let micros = self.round_trips.get(one).and_then(|row| row.get(other));
        Duration(micros.map_or(0, |micros| u64::from(*micros)))
    }

    /// The longest round trip; zero without sites.
    #[must_use]
    pub fn longest_round_trip(&self) -> Duration {
        Self::pairs(self.len())
            .map(|(one, other)| self.round_trip(one, other))
            .max()
            .unwrap_or_default()
    }

    /// The time that distance adds to a message. Both directions add up to the round trip.
    #[must_use]
    pub fn distance(&self, from: NodeId, to: NodeId) -> Duration {
        let (Some(one), Some(other)) = (self.of(from), self.of(to)) else { return Duration::ZERO };
        let Duration(round_trip) = self.round_trip(one.position(), other.position());
        Duration(if from < to { round_trip / 2 } else { round_trip.div_ceil(2) })
    }
}
