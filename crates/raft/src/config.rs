//! The settings of one server.

use crate::rule::RuleSet;
use crate::types::LocalSpan;
use crate::types::node_set::NodeSet;
use crate::variants::Variants;

/// The settings of one server. Every optional mechanism has a switch here.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Config {
    /// The voters while the log holds no configuration. Empty for a server that will be added
    /// later.
    pub voters: NodeSet,
    /// True if a rejection skips the whole conflicting term instead of one entry (§5.3, end).
    pub fast_backtracking: bool,
    /// True if a leader tells followers about a commit at once, not with the next AppendEntries.
    pub eager_commit: bool,
    /// True if a server runs a pre-vote before an election (thesis §9.6).
    pub pre_vote: bool,
    /// True if a leader steps down when no majority answers it (thesis §6.2).
    pub check_quorum: bool,
    /// True if a server that hears from a leader denies its vote (thesis §4.2.3).
    pub stickiness: bool,
    /// The minimum election timeout, on this server's own clock. A server that heard from a leader
    /// more recently is considered to have one.
    pub election_timeout: LocalSpan,
    /// True if every heartbeat begins a round, which gives a lease for reads (thesis §6.4.1). A
    /// restarted server then waits for an election timeout before it votes.
    pub lease_reads: bool,
    /// The bound on clock drift: how much faster one server's clock may run than another's, in
    /// parts per million.
    pub clock_drift_ppm: u32,
    /// The number of rounds in which a new server may catch up before it votes (thesis §4.2.1); 0
    /// lets it vote at once.
    pub catch_up_rounds: u32,
    /// The number of applied entries between two snapshots (§7); 0 takes none.
    pub snapshot_every: u32,
    /// The number of entries that stay in the log although a snapshot covers them, for followers
    /// that lag.
    pub snapshot_tail: u32,
    /// The maximum number of snapshot bytes in one InstallSnapshotRequest.
    pub snapshot_chunk: u32,
    /// The rules that this server does not follow. Empty for Raft as published.
    pub off: RuleSet,
    /// The maximum number of entries in one AppendEntriesRequest (thesis §10.2.2, batching).
    pub batch: u32,
    /// The maximum number of bytes of entries in one AppendEntriesRequest. A single entry is always
    /// sent.
    pub batch_bytes: u32,
    /// The maximum number of bytes of clients' uncommitted entries; a leader refuses more. A single
    /// entry is always accepted.
    pub uncommitted_bytes: u32,
    /// True if a leader sends entries while its own disk writes them (thesis §10.2.1), not after.
    pub parallel_disk: bool,
    /// The maximum number of unacknowledged entries in flight to a follower (thesis §10.2.2,
    /// pipelining).
    pub window: u32,
    /// True if leaders are elected as in Paxos, which Howard and Mortier state in Raft's terms. It is
    /// the same for all servers of a cluster, and never changes.
    pub paxos: bool,
    /// True if a new leader appends a no-op (§8). Without one, entries from earlier terms, reads and membership
    /// changes wait until a client's command is committed.
    pub leader_noop: bool,
    /// The departures from Raft, for teaching.
    pub variants: Variants,
}

impl Config {
    /// The default settings for a cluster of `voters`.
    #[must_use]
    pub const fn new(voters: NodeSet) -> Self {
        Self {
            voters,
            fast_backtracking: true,
            eager_commit: false,
            pre_vote: false,
            check_quorum: false,
            stickiness: false,
            election_timeout: LocalSpan(150_000),
            lease_reads: false,
            clock_drift_ppm: 10_000,
            catch_up_rounds: 0,
            snapshot_every: 0,
            snapshot_tail: 0,
            snapshot_chunk: 16_384,
            off: RuleSet::NONE,
            batch: 64,
            batch_bytes: 1 << 20,
            uncommitted_bytes: 1 << 26,
            parallel_disk: true,
            window: 256,
            paxos: false,
            leader_noop: true,
            variants: Variants::NONE,
        }
    }
}
