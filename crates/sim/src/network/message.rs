//! The network: messages in flight, and partitions.

use crate::time::Time;
use alloc::vec::Vec;
use core::fmt;
use raft::{Message, NodeId, NodeSet, StableHash};

/// The n-th message from one server to another, counted from 1: the name of a message stays the
/// same when something is added elsewhere in the world.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The number of the message on its link.
    pub number: u32,
}

impl MessageId {
    /// The first number of copies. They have numbers of their own, so that a copy shifts no other
    /// message's number.
    const COPY_BIT: u32 = 1 << 31;
    /// The number in an identifier that names only a link, and so means its oldest message.
    pub const UNNUMBERED: u32 = 0;

    /// The identifier of the n-th copy on this link, counted from 1.
    #[must_use]
    pub const fn copy(from: NodeId, to: NodeId, number: u32) -> Self {
        Self { from, to, number: Self::COPY_BIT | number }
    }

    /// The number of the copy on its link, if this is a copy.
    #[must_use]
    pub const fn as_copy(self) -> Option<u32> {
        if self.number & Self::COPY_BIT == 0 { None } else { Some(self.number & !Self::COPY_BIT) }
    }
}

impl MessageId {
    /// The name with this arrow between its servers: `S1 → S2 #3`.
    #[must_use]
    pub fn with_arrow(self, arrow: &str) -> impl fmt::Display {
        let Self { from, to, number } = self;
        fmt::from_fn(move |f| match self.as_copy() {
            Some(copy) => write!(f, "{from}{arrow}{to} copy#{copy}"),
            None if number == Self::UNNUMBERED => write!(f, "{from}{arrow}{to}"),
            None => write!(f, "{from}{arrow}{to} #{number}"),
        })
    }
}

/// `S1->S2 #12`, or of a copy `S1->S2 copy#3`. The number 0, for the oldest message, is not written.
impl fmt::Display for MessageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.with_arrow("->").fmt(f)
    }
}

impl StableHash for MessageId {
    fn words(&self, sink: &mut impl FnMut(u64)) {
        let link = u64::from(self.from.number()) << 8 | u64::from(self.to.number());
        sink(link << 32 | u64::from(self.number));
    }
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InFlight {
    /// The identifier.
    pub id: MessageId,
    /// The content.
    pub message: Message,
    /// The time of sending.
    pub sent_at: Time,
    /// The arrival time, also of a lost message.
    pub arrives_at: Time,
    /// The fate, if nobody interferes.
    pub delivery: Delivery,
}

/// The fate of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    /// The message arrives.
    Arrives,
    /// The message is lost halfway, by chance or because its link is cut.
    LostHalfway,
    /// The message has arrived, and waits for a frozen server.
    Held,
}

impl InFlight {
    /// The time at which it leaves the network. A message that waits for a frozen server has left
    /// it.
    #[must_use]
    pub(crate) const fn ends_at(&self) -> Time {
        match self.delivery {
            Delivery::Arrives | Delivery::Held => self.arrives_at,
            Delivery::LostHalfway => {
                Time(self.sent_at.0 + self.arrives_at.since(self.sent_at).0 / 2)
            }
        }
    }
}

/// Into which groups the network has fallen apart.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Partition {
    /// Empty while it is whole.
    groups: Vec<NodeSet>,
}

impl Partition {
    /// The groups that the user named, and the rest as one more. Nothing if they are no partition.
    pub(crate) fn of(all: NodeSet, named: &[NodeSet]) -> Option<Self> {
        let mut seen = NodeSet::EMPTY;
        for group in named {
            if group.is_empty()
                || !group.intersection(seen).is_empty()
                || !group.without(all).is_empty()
            {
                return None;
            }
            seen = seen.union(*group);
        }
        let rest = all.without(seen);
        let mut groups = named.to_vec();
        if !rest.is_empty() {
            groups.push(rest);
        }
        crate::sort::sort_by_key(&mut groups, |group| *group);
        (2 <= groups.len()).then_some(Self { groups })
    }

    /// Puts a new server into the group of `beside`, or into the first one.
    pub(crate) fn join(&mut self, id: NodeId, beside: Option<NodeId>) {
        let is_there = |group: &NodeSet| beside.is_some_and(|it| group.contains(it));
        let position = self.groups.iter().position(is_there).unwrap_or(0);
        if let Some(group) = self.groups.get_mut(position) {
            group.insert(id);
        }
        crate::sort::sort_by_key(&mut self.groups, |group| *group);
    }

    pub(crate) fn is_healed(&self) -> bool {
        self.groups.is_empty()
    }

    pub(crate) fn groups(&self) -> &[NodeSet] {
        &self.groups
    }

    pub(crate) fn connects(&self, from: NodeId, to: NodeId) -> bool {
        self.is_healed()
            || self.groups.iter().any(|group| group.contains(from) && group.contains(to))
    }
}
