//! One server: the Raft node with its disk, clock, timers and counters.

pub(crate) mod cached;
pub(crate) mod clock;
pub(crate) mod disk;
pub(crate) mod fault;
pub(crate) mod role_kind;
pub(crate) mod state;
pub(crate) mod stats;
