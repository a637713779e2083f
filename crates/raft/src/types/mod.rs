//! The paper's quantities, each with a type of its own.

pub(crate) mod hash;
pub(crate) mod node_set;

use alloc::sync::Arc;
use core::fmt;

/// A server's identity, from 1 to [`NodeId::MAX`]; the paper writes S1, S2, …
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(u8);

impl NodeId {
    /// The greatest identity, so that a set of servers fits into one machine word.
    pub const MAX: u8 = 63;

    /// The server with this number, if it is from 1 to [`NodeId::MAX`].
    #[must_use]
    pub const fn new(number: u8) -> Option<Self> {
        if number == 0 || number > Self::MAX { None } else { Some(Self(number)) }
    }

    /// The number: 1 for S1.
    #[must_use]
    pub const fn number(self) -> u8 {
        self.0
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{}", self.0)
    }
}

/// A term: "Raft divides time into terms of arbitrary length" (§5.1). 0 before the first election.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Term(pub u64);

impl Term {
    /// The next term.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// An index in the log. The first entry has index 1 (Figure 2); 0 is the place before it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Index(pub u64);

impl Index {
    /// The index before the first entry.
    pub const ZERO: Self = Self(0);

    /// The largest valid index. Messages with a larger one are rejected.
    pub const MAX: Self = Self(u64::MAX >> 1);

    /// The next index.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }

    /// The previous index; [`Index::ZERO`] stays.
    #[must_use]
    pub const fn previous(self) -> Self {
        Self(self.0.saturating_sub(1))
    }
}

impl fmt::Display for Index {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A round of heartbeats in a leader's term (thesis §6.4), counted from 1. Everything that waits
/// for a round was there before its messages were sent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Round(pub u64);

impl Round {
    /// The value of a message outside of rounds.
    pub const NONE: Self = Self(0);

    /// The next round.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }

    /// True if this is [`Round::NONE`].
    #[must_use]
    pub const fn is_none(self) -> bool {
        self.0 == 0
    }
}

/// A position in a log, ordered by term, then by index: "up-to-date" in §5.4.1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct LogPosition {
    /// The term of the entry there.
    pub term: Term,
    /// The index. The order of the two fields defines the comparison.
    pub index: Index,
}

impl fmt::Display for LogPosition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "index {} of term {}", self.index, self.term)
    }
}

/// A reading of a server's own clock, in microseconds since its first start.
///
/// Leader stickiness looks at it (thesis §4.2.3), the lease (§6.4.1), catching up (§4.2.1) and a
/// follower that waits for its leader's answer to a read; the paper's own rules do not. A clock that
/// is set back ends what was measured with it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LocalTime(pub u64);

impl LocalTime {
    /// True if less than `span` has passed since `earlier`. False if the clock was set back before
    /// it.
    #[must_use]
    pub const fn is_within(self, span: LocalSpan, earlier: Self) -> bool {
        match self.0.checked_sub(earlier.0) {
            Some(passed) => passed < span.0,
            None => false,
        }
    }
}

/// A duration on a server's own clock, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LocalSpan(pub u64);

/// The identifier of a client's request, which comes back with the answer. It is never reused, not
/// even after a restart: an old answer could still arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct RequestId(pub u64);

/// A command for the state machine, opaque to Raft. Copies share the bytes.
pub type Command = Arc<[u8]>;
