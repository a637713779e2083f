//! Departures from Raft that implementations have made. All are off by default, and the first three do harm.

use crate::types::LocalSpan;

/// The departures of one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Variants {
    /// True if a removed leader steps down as soon as it appends the configuration (thesis §4.2.2).
    pub early_step_down: bool,
    /// True if a request from an older term gets no response (§5.1).
    pub ignore_stale: bool,
    /// True if a restarted server votes at once, although a lease may rely on it (thesis §6.4.1).
    pub early_vote: bool,
    /// True if a follower protects its leader until its own election timer fires, as in hashicorp/raft.
    pub polling: bool,
    /// True if check-quorum counts from the last contact with a majority, as in hashicorp/raft. The caller shortens a
    /// leader's election timer by the age of that contact.
    pub fast_step_down: bool,
    /// True if a leader holds back a follower's entries after a failed attempt, as in hashicorp/raft. The caller
    /// reports refused connections before each heartbeat.
    pub back_off: bool,
    /// The time for which a leader refuses commands before it hands over, as in Vault. It ends with a heartbeat.
    pub transfer_delay: LocalSpan,
    /// True if a second vote in a term counts as durable only if it is for a higher server number. That is a bug, which
    /// the simulator's stored runs depend on.
    pub orders_votes: bool,
}

impl Variants {
    /// Raft without a departure.
    pub const NONE: Self = Self {
        early_step_down: false,
        ignore_stale: false,
        early_vote: false,
        polling: false,
        fast_step_down: false,
        back_off: false,
        transfer_delay: LocalSpan(0),
        orders_votes: false,
    };
}
