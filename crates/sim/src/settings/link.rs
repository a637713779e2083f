//! The links between servers: their properties, and the notation for several of them.

use crate::time::{Duration, DurationRange};
use core::fmt;
use raft::{NodeId, NodeSet};

/// The loss of a link that delivers nothing, in parts per million.
pub const ALL_LOST_PPM: u32 = 1_000_000;

/// The properties of a link. Each field has a row among the settings of the network: `set` changes
/// it for all links, `link` for some.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Link {
    /// The latency.
    pub latency: DurationRange,
    /// The share of messages with an extra latency of [`Link::tail`], in parts per million.
    pub tail_ppm: u32,
    /// The extra latency.
    pub tail: Duration,
    /// The share of lost messages, in parts per million.
    pub loss_ppm: u32,
    /// The share of duplicated messages, in parts per million.
    pub duplicate_ppm: u32,
    /// True if the link keeps the order of its messages, as a connection does. Datagrams do not.
    pub in_order: bool,
    /// The share of reordered messages, in parts per million.
    pub reorder_ppm: u32,
    /// The bytes per second; 0 for no limit.
    pub bandwidth: u32,
}

impl Default for Link {
    fn default() -> Self {
        Self {
            latency: DurationRange::ms(10, 20),
            tail_ppm: 0,
            tail: Duration::ms(200),
            loss_ppm: 0,
            duplicate_ppm: 0,
            in_order: true,
            reorder_ppm: 0,
            bandwidth: 0,
        }
    }
}

impl Link {
    /// The time that a message of this size occupies the link.
    pub(crate) fn transmission_time(&self, bytes: u32) -> Duration {
        let us = (u64::from(bytes) * 1_000_000).checked_div(u64::from(self.bandwidth));
        Duration(us.unwrap_or(0))
    }

    /// The extra latency of a reordered message.
    pub(crate) const fn reorder_delay(&self) -> DurationRange {
        let Duration(max) = self.latency.max;
        DurationRange { min: Duration(max), max: Duration(3 * max) }
    }
}

/// Several links, as the user names them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinkSelector {
    /// From this server, or from any.
    pub from: Option<NodeId>,
    /// To this server, or to any.
    pub to: Option<NodeId>,
    /// True if the links in the opposite direction are included.
    pub is_bidirectional: bool,
}

impl LinkSelector {
    /// All links.
    pub const ALL: Self = Self { from: None, to: None, is_bidirectional: false };

    /// The link from one server to another.
    #[must_use]
    pub const fn one(from: NodeId, to: NodeId) -> Self {
        Self { from: Some(from), to: Some(to), is_bidirectional: false }
    }

    /// All links to and from a server.
    #[must_use]
    pub const fn around(server: NodeId) -> Self {
        Self { from: Some(server), to: None, is_bidirectional: true }
    }

    /// Both links between two servers.
    #[must_use]
    pub const fn between(one: NodeId, other: NodeId) -> Self {
        Self { from: Some(one), to: Some(other), is_bidirectional: true }
    }

    /// True if the links are written in their shortest form, and none leads from a server to
    /// itself.
    #[must_use]
    pub fn is_valid(&self) -> bool {
        let is_to_itself = self.from.is_some() && self.from == self.to;
        !is_to_itself && (self.from.is_some() || !self.is_bidirectional)
    }

    /// True if the link from one server to the other is among them.
    #[must_use]
    pub fn covers(&self, from: NodeId, to: NodeId) -> bool {
        let ahead =
            |from, to| self.from.is_none_or(|it| it == from) && self.to.is_none_or(|it| it == to);
        ahead(from, to) || self.is_bidirectional && ahead(to, from)
    }

    /// The links among these servers.
    pub(crate) fn among(self, servers: NodeSet) -> impl Iterator<Item = (NodeId, NodeId)> {
        let pairs = servers.iter().flat_map(move |from| servers.iter().map(move |to| (from, to)));
        pairs.filter(move |(from, to)| from != to && self.covers(*from, *to))
    }
}

/// `S1->S2`, `S1->all`, `all->S2`, `S1<->S2`, `S1<->all`, `all`.
impl fmt::Display for LinkSelector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if *self == Self::ALL {
            return f.write_str("all");
        }
        let end = |f: &mut fmt::Formatter<'_>, end: Option<NodeId>| match end {
            Some(server) => server.fmt(f),
            None => f.write_str("all"),
        };
        end(f, self.from)?;
        f.write_str(if self.is_bidirectional { "<->" } else { "->" })?;
        end(f, self.to)
    }
}
