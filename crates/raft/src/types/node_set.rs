//! A set of servers, as a bit mask.

use crate::types::NodeId;
use core::fmt;

/// A set of servers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeSet(u64);

impl NodeSet {
    /// The set without servers.
    pub const EMPTY: Self = Self(0);

    /// The set of all possible servers.
    pub const ALL: Self = Self(u64::MAX << 1);

    /// The servers S1 to S`count`, at most [`NodeId::MAX`].
    #[must_use]
    pub fn first(count: u8) -> Self {
        (1..=count.min(NodeId::MAX)).filter_map(NodeId::new).collect()
    }

    /// Adds `server`. True if it was not in the set.
    pub fn insert(&mut self, server: NodeId) -> bool {
        let new = !self.contains(server);
        self.0 |= 1 << server.number();
        new
    }

    /// Removes `server`. True if it was in the set.
    pub fn remove(&mut self, server: NodeId) -> bool {
        let had = self.contains(server);
        self.0 &= !(1 << server.number());
        had
    }

    /// True if `server` is in the set.
    #[must_use]
    pub const fn contains(self, server: NodeId) -> bool {
        self.0 >> server.number() & 1 == 1
    }

    /// The number of servers.
    #[must_use]
    pub const fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    /// True if the set has no server.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The intersection of both sets.
    #[must_use]
    pub const fn intersection(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// The union of both sets.
    #[must_use]
    pub const fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// The servers of this set that are not in `other`.
    #[must_use]
    pub const fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// The smallest number of servers that is more than half of the set (§5.2: "a majority of the
    /// servers").
    #[must_use]
    pub const fn majority(self) -> usize {
        self.len() / 2 + 1
    }

    /// The set as a number: bit n for server n.
    #[must_use]
    pub const fn bits(self) -> u64 {
        self.0
    }

    /// The set with these bits, if they name only possible servers.
    #[must_use]
    pub const fn from_bits(bits: u64) -> Option<Self> {
        if bits & 1 == 0 { Some(Self(bits)) } else { None }
    }

    /// The servers in ascending order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> + Clone {
        let mut rest = self.0;
        core::iter::from_fn(move || {
            let number = rest.trailing_zeros();
            rest &= rest.wrapping_sub(1);
            u8::try_from(number).ok().and_then(NodeId::new)
        })
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(servers: I) -> Self {
        let mut set = Self::EMPTY;
        for server in servers {
            set.insert(server);
        }
        set
    }
}

impl fmt::Display for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (position, server) in self.iter().enumerate() {
            if position > 0 {
                f.write_str(" ")?;
            }
            server.fmt(f)?;
        }
        Ok(())
    }
}
