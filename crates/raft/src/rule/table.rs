//! The table of the rules.

use super::operand::{Example, Operand};
use super::property::Guarantee;
use crate::quorum::configuration::ChangeError;
use crate::types::hash::StableHash;
use crate::types::{Index, LogPosition, NodeId, Round, Term};

/// An upper bound for the numbers of rules, which is the size of a set of rules.
pub(super) const CAPACITY: u32 = 128;

rules! {
    /// A message shows a newer term, which this server takes over.
    NewerTerm = 0 { ours: Term, theirs: Term } "newer-term" "§5.1"
    "“If one server's current term is smaller than the other's, then it updates its current term to the larger value.”" => Liveness

    /// A candidate or leader learns of a newer term and becomes a follower.
    RevertsToFollower = 1 { term: Term } "reverts-to-follower" "§5.1"
    "“If a candidate or leader discovers that its term is out of date, it immediately reverts to follower state.”" => ElectionSafety

    /// A request of an older term is refused; the answer carries the current one.
    StaleRequest = 2 { ours: Term, theirs: Term } "stale-request" "§5.1"
    "“If a server receives a request with a stale term number, it rejects the request.”" => LeaderCompleteness

    /// A response of an older term, or to another role, is ignored.
    StaleResponse = 3 { from: NodeId, theirs: Term } "stale-response" "§5.1"
    "A response to a request of an older term is ignored." => ElectionSafety

    /// A follower heard from no leader for an election timeout.
    ElectionTimeout = 4 { term: Term } "election-timeout" "§5.2"
    "“If a follower receives no communication over a period of time called the election timeout, then it assumes there is no viable leader and begins an election to choose a new leader.”"

    /// An election had no winner in time.
    SplitVote = 5 { term: Term } "split-vote" "§5.2"
    "“When this happens, each candidate will time out and start a new election by incrementing its term and initiating another round of RequestVote RPCs.”"

    /// A candidate's vote for itself is on disk, and it asks the others.
    VotesForItself = 6 { term: Term } "votes-for-itself" "§5.2"
    "“It then votes for itself and issues RequestVote RPCs in parallel to each of the other servers in the cluster.”"

    /// The vote of this term was given to another candidate.
    VotedForAnother = 7 { candidate: NodeId, voted_for: NodeId } "one-vote-per-term" "§5.2"
    "“Each server will vote for at most one candidate in a given term, on a first-come-first-served basis.”" => ElectionSafety

    /// The candidate's log lacks an entry that this server has.
    LogNotUpToDate = 8 { ours: LogPosition, theirs: LogPosition } "up-to-date-log" "§5.4.1"
    "“The voter denies its vote if its own log is more up-to-date than that of the candidate.”" => LeaderCompleteness

    /// No rule forbids the vote.
    GrantsVote = 9 { candidate: NodeId, term: Term } "grants-vote" "§5.2, §5.4.1"
    "If votedFor is null or candidateId, and candidate's log is at least as up-to-date as receiver's log, grant vote." => LeaderCompleteness

    /// A vote arrived.
    CountsVote = 10 { from: NodeId, votes: u32, needed: u32 } "counts-vote" "§5.2"
    "“The majority rule ensures that at most one candidate can win the election for a particular term.”" => ElectionSafety

    /// A vote was denied.
    VoteDenied = 11 { from: NodeId, denied: u32 } "vote-denied" "§5.2"
    "A candidate that is denied a vote remains a candidate until it wins, another server leads, or time runs out."

    /// The candidate has a majority.
    WinsElection = 12 { term: Term, votes: u32, needed: u32 } "wins-election" "§5.2"
    "“A candidate wins an election if it receives votes from a majority of the servers in the full cluster for the same term.”" => ElectionSafety

    /// A new leader appends an empty entry, so that it has an entry of its own term to commit.
    AppendsNoop = 13 { index: Index, term: Term } "leader-noop" "§8"
    "“Raft handles this by having each leader commit a blank no-op entry into the log at the start of its term.”"

    /// A candidate hears from the leader of its term.
    RecognizesLeader = 14 { leader: NodeId, term: Term } "recognizes-leader" "§5.2"
    "If the leader's term is at least as large as the candidate's current term, then the candidate recognizes the leader as legitimate and returns to follower state."

    /// A follower hears from the leader of its term for the first time.
    FollowsLeader = 15 { leader: NodeId, term: Term } "follows-leader" "§5.2"
    "“A server remains in follower state as long as it receives valid RPCs from a leader or candidate.”"

    /// The leader sends heartbeats.
    SendsHeartbeat = 16 { term: Term } "heartbeat" "§5.2"
    "“Leaders send periodic heartbeats (AppendEntries RPCs that carry no log entries) to all followers in order to maintain their authority.”"

    /// The leader appends a client's command.
    AppendsCommand = 17 { index: Index, term: Term } "appends-command" "§5.3"
    "“The leader appends the command to its log as a new entry, then issues AppendEntries RPCs in parallel to each of the other servers to replicate the entry.”"

    /// A server that does not lead refuses a client and names the leader.
    RejectsClient = 18 { leader: Option<NodeId> } "refuses-client" "§8"
    "If the client's first choice is not the leader, that server will reject the client's request and supply information about the most recent leader it has heard from."

    /// The entry before the new ones is missing or differs.
    RejectsEntries = 19 { previous: LogPosition, ours: Option<Term>, last_index: Index } "consistency-check" "§5.3"
    "“If the follower does not find an entry in its log with the same index and term, then it refuses the new entries.”" => LogMatching

    /// Entries that conflict with the leader's are deleted.
    DeletesConflict = 20 { index: Index, ours: Term, theirs: Term, last_index: Index } "conflict-deleted" "§5.3"
    "If an existing entry conflicts with a new one (same index but different terms), delete the existing entry and all that follow it." => StateMachineSafety

    /// New entries are appended.
    AppendsEntries = 21 { first: Index, last: Index } "appends-entries" "§5.3"
    "Append any new entries not already in the log."

    /// The entries are already in the log. Matching entries are never deleted.
    HasEntries = 22 { last: Index } "has-entries" "§5.3"
    "“If a follower receives an AppendEntries request that includes log entries already present in its log, it ignores those entries in the new request.”" => LeaderCompleteness

    /// A vote or an acknowledgement waits until it is on disk.
    WaitsForDisk = 23 { term: Term, index: Index } "waits-for-disk" "thesis §3.8"
    "Servers must persist their current term and vote, and new log entries, before responding to RPCs."

    /// The follower acknowledges that its log agrees with the leader's up to an index.
    Acknowledges = 24 { leader: NodeId, match_index: Index } "acknowledges" "§5.3"
    "“Whenever AppendEntries returns successfully, the leader knows that the follower's log is identical to its own log up through the new entries.”" => LeaderCompleteness

    /// The leader counts a follower's copies.
    CountsAcknowledgement = 25 { from: NodeId, match_index: Index } "counts-acknowledgement" "§5.3"
    "If successful: update nextIndex and matchIndex for follower."

    /// The leader moves back to find where the logs agree.
    Backtracks = 26 { follower: NodeId, next_index: Index } "steps-back" "§5.3"
    "After a rejection, the leader decrements nextIndex and retries the AppendEntries RPC." => Liveness

    /// The leader counts its own copy once its own disk has it.
    CountsItself = 27 { index: Index } "counts-itself" "thesis §10.2.1"
    "A leader counts its own copy of an entry only after its own disk has it." => LeaderCompleteness

    /// A majority has an entry of an older term, which does not commit it (Figure 8).
    OldTermNotCounted = 28 { index: Index, theirs: Term, ours: Term } "current-term-only" "§5.4.2"
    "“Raft never commits log entries from previous terms by counting replicas.”" => LeaderCompleteness

    /// A majority has the entry, so it and all earlier ones are committed.
    Commits = 29 { index: Index, copies: u32, needed: u32 } "commits" "§5.3, §5.4.2"
    "“A log entry is committed once the leader that created the entry has replicated it on a majority of the servers.”" => LeaderCompleteness

    /// A follower learns the leader's commit index.
    LearnsCommit = 30 { index: Index } "learns-commit" "§5.3"
    "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)." => StateMachineSafety

    /// Committed entries are applied to the state machine.
    Applies = 31 { first: Index, last: Index } "applies" "§5.3"
    "“Once a follower learns that a log entry is committed, it applies the entry to its local state machine (in log order).”"

    /// A server asks whether the others would vote for it, before it starts an election.
    RequestsPreVotes = 32 { term: Term } "pre-vote" "thesis §9.6"
    "“In the Pre-Vote algorithm, a candidate only increments its term if it first learns from a majority of the cluster that they would be willing to grant the candidate their votes.”"

    /// No rule would forbid the vote.
    GrantsPreVote = 33 { candidate: NodeId } "grants-pre-vote" "thesis §9.6"
    "A server would grant its vote if the candidate's log is sufficiently up-to-date, and it has not received heartbeats from a valid leader for at least a baseline election timeout."

    /// A server would vote for this one.
    CountsPreVote = 34 { from: NodeId, votes: u32, needed: u32 } "counts-pre-vote" "thesis §9.6"
    "The Pre-Vote algorithm needs a majority of the cluster that would be willing to grant the candidate their votes."

    /// A server would not vote for this one.
    PreVoteDenied = 35 { from: NodeId, denied: u32 } "pre-vote-denied" "thesis §9.6"
    "The Pre-Vote algorithm solves the issue of a partitioned server disrupting the cluster when it rejoins: it will not be able to increment its term."

    /// A majority would vote for this server, so it starts the election.
    WinsPreVote = 36 { term: Term, votes: u32, needed: u32 } "wins-pre-vote" "thesis §9.6"
    "Once the server can receive votes from a majority, it increments its term and starts a normal election."

    /// A server that hears from a leader ignores a request for a vote.
    HeardFromLeader = 37 { candidate: NodeId, leader: NodeId } "leader-stickiness" "thesis §4.2.3"
    "“If a server receives a RequestVote request within the minimum election timeout of hearing from a current leader, it does not update its term or grant its vote.”"

    /// A candidate may disrupt the leader, because the leader told it to start the election.
    MayDisrupt = 38 { candidate: NodeId } "may-disrupt" "thesis §4.2.3"
    "RequestVote requests used in leadership transfer may include a special flag to indicate this behavior: I have permission to disrupt the leader, it told me to."

    /// A leader that no majority answers steps down.
    LosesQuorum = 39 { term: Term, heard: u32, needed: u32 } "check-quorum" "thesis §6.2"
    "“A leader in Raft steps down if an election timeout elapses without a successful round of heartbeats to a majority of its cluster.”"

    /// The leader starts to hand over to another server.
    BeginsTransfer = 40 { target: NodeId } "begins-transfer" "thesis §3.10"
    "The prior leader stops accepting new client requests, and fully updates the target server's log to match its own, using the normal log replication mechanism."

    /// A server cannot hand over to the target now.
    RejectsTransfer = 41 { target: NodeId } "refuses-transfer" "thesis §3.10"
    "Only a leader can transfer leadership, and only to another voter."

    /// The target has the whole log, and is told to start an election.
    SendsTimeoutNow = 42 { target: NodeId } "timeout-now" "thesis §3.10"
    "The prior leader sends a TimeoutNow request to the target server, which has the same effect as its election timer firing."

    /// The target starts an election at once.
    TimesOutNow = 43 { leader: NodeId, term: Term } "times-out-now" "thesis §3.10"
    "“The target server starts a new election, incrementing its term and becoming a candidate.”"

    /// The target did not take over in time.
    AbortsTransfer = 44 { target: NodeId } "aborts-transfer" "thesis §3.10"
    "“If leadership transfer does not complete after about an election timeout, the prior leader aborts the transfer and resumes accepting client requests.”"

    /// A rule that is switched off would have decided differently here.
    SkipsDisabledRule = 45 { rule: Rule } "disregards" "not in Raft"
    "A rule that is switched off does not decide."

    /// A configuration change waits until the previous one is committed.
    OneChangeAtATime = 52 { index: Index } "one-change-at-a-time" "thesis §4.1"
    "A leader must not begin a membership change until the previous one has committed." => LeaderCompleteness

    /// A configuration change waits until the leader has committed an entry of its own term.
    ChangesAfterOwnCommit = 53 { term: Term } "changes-after-own-commit" "thesis §4.1, corrected in 2015"
    "A leader may not append a new configuration entry until it has committed an entry from its current term." => LeaderCompleteness

    /// The requested change gives no valid configuration.
    RejectsChange = 54 { error: ChangeError } "refuses-change" "thesis §4.1"
    "If another server is to be added or removed, one at a time; more complex changes are implemented as a series of single-server changes, or by joint consensus."

    /// The leader appends a new configuration.
    AppendsConfiguration = 55 { index: Index, term: Term } "appends-configuration" "thesis §4.1"
    "“When the leader receives a request to add or remove a server from its current configuration, it appends the new configuration as an entry in its log and replicates that entry using the normal Raft mechanism.”"

    /// A server uses a configuration as soon as it is in its log.
    UsesConfiguration = 56 { index: Index } "uses-configuration" "thesis §4.1"
    "“The new configuration takes effect on each server as soon as it is added to that server's log.”"

    /// A deleted entry held the latest configuration, so the server returns to the previous one.
    RollsBackConfiguration = 57 { from: Index, to: Index } "rolls-back-configuration" "thesis §4.1"
    "Log entries for a configuration change can be removed if leadership changes; in this case, a server must be prepared to fall back to the previous configuration in its log." => ElectionSafety

    /// A leader that was removed steps down once that is committed.
    RemovedLeaderStepsDown = 58 { index: Index } "removed-leader-steps-down" "thesis §4.2.2"
    "A leader that is removed from the configuration steps down once the new configuration entry is committed." => Liveness

    /// A server that does not vote does not become a candidate.
    DoesNotCampaign = 59 { term: Term } "does-not-stand" "thesis §4.2.1"
    "A new server is added to the cluster as a non-voting member: it is not yet counted towards majorities for voting or commitment purposes."

    /// A new voter first receives the log.
    BeginsCatchUp = 60 { server: NodeId, target: Index } "begins-catch-up" "thesis §4.2.1"
    "The leader replicates entries to the new server, and once the new server has caught up with the rest of the cluster, the reconfiguration can proceed."

    /// The new server has every entry that the leader had when the round began.
    EndsCatchUpRound = 61 { server: NodeId, round: u32 } "ends-catch-up-round" "thesis §4.2.1"
    "“Each round replicates all the log entries present in the leader's log at the start of the round to the new server's log.”"

    /// The new server is too slow or unavailable.
    FailsToCatchUp = 62 { server: NodeId } "fails-to-catch-up" "thesis §4.2.1"
    "If the last round lasts less than an election timeout, then the leader adds the new server to the cluster; otherwise, the leader aborts the configuration change with an error."

    /// A snapshot replaces applied entries.
    SavesSnapshot = 66 { last: LogPosition, compacted: Index } "saves-snapshot" "§7"
    "Once a server completes writing a snapshot, it may delete all log entries up through the last included index, as well as any prior snapshot."

    /// The state is longer than a follower accepts, so it does not replace the log.
    SnapshotTooLarge = 85 { last: LogPosition, bytes: u64, max: u64 } "snapshot-too-long" "§7, our limit"
    "A state that is too long to be sent as a snapshot does not replace the log."

    /// The leader no longer has the entries that the follower lacks.
    SendsSnapshot = 67 { to: NodeId, last: LogPosition, offset: u64 } "sends-snapshot" "§7"
    "The leader must occasionally send snapshots to followers that lag behind. This happens when the leader has already discarded the next log entry that it needs to send to a follower."

    /// A follower accepts a chunk of a snapshot.
    AcceptsChunk = 68 { last: LogPosition, offset: u64, done: bool } "takes-chunk" "§7"
    "Write data into snapshot file at given offset. Reply and wait for more data chunks if done is false."

    /// The chunk is not the next one.
    RejectsChunk = 69 { last: LogPosition, offset: u64, wanted: u64 } "refuses-chunk" "§7"
    "Leaders always send chunks in order. Create new snapshot file if first chunk (offset is 0)."

    /// The snapshot covers the beginning of this log; later entries stay.
    KeepsSuffix = 70 { last: LogPosition } "keeps-suffix" "§7"
    "If existing log entry has same index and term as snapshot's last included entry, retain log entries following it and reply." => LeaderCompleteness

    /// The log does not contain the snapshot's last entry, so it is discarded.
    DropsLog = 71 { last: LogPosition, last_index: Index } "drops-log" "§7"
    "If the snapshot contains new information not already in the recipient's log, the follower discards its entire log; it is all superseded by the snapshot and may possibly have uncommitted entries that conflict with the snapshot." => StateMachineSafety

    /// The server has already committed everything that the snapshot covers.
    HasSnapshot = 72 { last: LogPosition } "has-snapshot" "§7"
    "If the follower receives a snapshot that describes a prefix of its log (due to retransmission or by mistake), then log entries covered by the snapshot are deleted but entries following the snapshot are still valid and must be retained." => LeaderCompleteness

    /// The compacted entries were committed, so every leader has the same.
    CompactedMatches = 73 { previous: LogPosition, compacted: LogPosition } "compacted-matches" "§7"
    "“Each server takes snapshots independently, covering just the committed entries in its log.”" => LeaderCompleteness

    /// A read waits until the leader knows which entries are committed.
    ReadsAfterOwnCommit = 75 { term: Term } "reads-after-own-commit" "thesis §6.4"
    "“If the leader has not yet marked an entry from its current term committed, it waits until it has done so.”" => Linearizability

    /// The leader confirms that no other server has replaced it.
    ConfirmsLeadership = 76 { round: Round, index: Index } "confirms-leadership" "thesis §6.4"
    "The leader needs to make sure it has not been superseded by a newer leader of which it is unaware: it issues a new round of heartbeats and waits for their acknowledgments from a majority of the cluster." => Linearizability

    /// A follower answered a message of this round.
    CountsRound = 77 { from: NodeId, round: Round } "counts-round" "thesis §6.4"
    "“Once these acknowledgments are received, the leader knows that there could not have existed a leader for a greater term at the moment it sent the heartbeats.”" => Linearizability

    /// The state machine has applied everything that the read must see.
    ServesRead = 78 { index: Index } "serves-read" "thesis §6.4"
    "The leader waits for its state machine to advance at least as far as the read index; this is current enough to satisfy linearizability."

    /// By the clock, no other server can lead yet.
    ServesByLease = 79 { index: Index } "serves-by-lease" "thesis §6.4.1"
    "Once the leader's heartbeats were acknowledged by a majority of the cluster, the leader would extend its lease to an election timeout after the heartbeats began, divided by the bound on clock drift."

    /// A follower asks the leader for a read index.
    ForwardsRead = 80 { leader: NodeId } "forwards-read" "thesis §6.4"
    "The follower could issue a request to the leader that just asked for a current read index; the leader would execute steps 1 to 3, and the follower steps 4 and 5 on its own state machine."

    /// A server that restarted may have heard from a leader before, and does not vote yet.
    WaitsAfterRestart = 81 { candidate: NodeId } "may-have-heard" "thesis §6.4.1, our addition"
    "A server that has just started may have heard from a leader before, so it votes only after an election timeout."

    /// The leader's entry differs from one that this server knows to be committed. A correct
    /// cluster never gets there; one with a wiped disk does.
    ConflictsWithCommitted = 84 { index: Index, ours: Term, theirs: Term } "conflicts-with-committed" "§5.4.3"
    "“If a server has applied a log entry at a given index to its state machine, no other server will ever apply a different log entry for the same index.”"

    /// Too many reads wait for a majority, so one more is refused.
    TooManyReads = 88 { max: u32 } "too-many-reads" "thesis §6.4, our limit"
    "A bounded number of reads wait for a majority; one more is refused."

    /// A server with a replaced disk takes part in nothing: it may have voted and acknowledged
    /// entries that it no longer knows. It can return as a new member (thesis §4).
    DiskReplaced = 87 { server: NodeId } "lost-its-identity" "thesis §3.8"
    "A server that lost any persistent state must not return with its old identity." => LeaderCompleteness

    /// The leader holds too many uncommitted bytes, so it refuses a request. Without a majority
    /// they would grow without limit.
    TooMuchUncommitted = 86 { bytes: u64, max: u32 } "too-much-uncommitted" "§8, our limit"
    "A leader refuses requests while too many bytes wait to be committed."

    /// A client registered, and the state machine keeps a session for it.
    OpensSession = 89 { session: Index } "opens-session" "thesis §6.3"
    "Apply the command in log order, allocating a session for the new client."

    /// The state machine keeps as many sessions as it may, so the one used longest ago expires.
    ExpiresSession = 90 { session: Index, max: u32 } "expires-session" "thesis §6.3"
    "“One option is to set an upper bound on the number of sessions and remove entries using an LRU (least recently used) policy.”"

    /// A request arrived again, and its client gets the first response.
    RepeatsResponse = 91 { session: Index, serial: u64, done_at: Index } "repeats-response" "thesis §6.3"
    "“If a server receives a command whose serial number has already been executed, it responds immediately without re-executing the request.”" => Linearizability

    /// The state machine cannot know whether it executed this request before.
    UnknownSession = 92 { session: Index, serial: u64 } "unknown-session" "thesis §6.3"
    "Reply SESSION_EXPIRED if there is no record of the client, or if the response for the client's sequence number was already discarded." => Linearizability

    /// In Paxos, a voter gives its vote to whoever asks in a newer term, with the entries that the
    /// candidate may lack.
    PromisesEntries = 95 { candidate: NodeId, term: Term, after: Index } "promises-entries" "Howard §3.3"
    "In Paxos any server can become leader: a voter promises to take part in no older term, and sends its log entries after the candidate's commit index."

    /// In Paxos, a new leader takes over what the voters have, in its own term.
    AdoptsEntries = 96 { first: Index, last: Index, term: Term } "takes-over-entries" "Howard §3.3"
    "In Paxos the new leader takes for each index the entry with the greatest term that it or its voters have, and writes it again with its own term."

    /// In Paxos, an entry takes the place of another one, and what follows stays.
    ReplacesEntries = 97 { first: Index, last: Index } "replaces-entries" "Howard §3, our addition"
    "In Paxos each index is decided by itself: a new entry replaces the one in its place, and the entries after it stay."

    /// A change of the servers or a snapshot is refused, because Paxos as stated here has neither.
    NotInPaxos = 98 { term: Term } "not-in-paxos" "Howard §3, our limit"
    "Howard and Mortier leave out snapshots and changes of the servers, so this Paxos refuses both."

    ;

    /// The client sessions are part of a snapshot.
    SnapshotHoldsSessions = 93 "snapshot-holds-sessions" "thesis §6.3"
    "A snapshot contains the client sessions, so every server recognises the same repeated requests." => Linearizability

    /// A server that becomes a follower again in the same term keeps its vote.
    KeepsVote = 46 "keeps-vote" "§5.2"
    "Each server will vote for at most one candidate in a given term, whatever roles it takes on in that term." => ElectionSafety

    /// A vote is sent only after it is on disk.
    VoteOnDisk = 47 "vote-on-disk" "thesis §3.8"
    "Each server persists its current term and vote; this prevents the server from voting twice in the same term." => ElectionSafety

    /// Entries are acknowledged only after they are on disk.
    EntriesOnDisk = 48 "entries-on-disk" "thesis §3.8"
    "“Each server also persists new log entries before they are counted towards the entries' commitment; this prevents committed entries from being lost or uncommitted when servers restart.”" => LeaderCompleteness

    /// A refusal shows where the logs may agree, and counts as no copy.
    RejectionMatchesNothing = 49 "refusal-matches-nothing" "§5.3"
    "If successful: update nextIndex and matchIndex for follower; if AppendEntries fails because of log inconsistency: decrement nextIndex and retry." => LeaderCompleteness

    /// A granted pre-vote is not counted as a vote.
    PreVoteIsNoVote = 50 "pre-vote-is-no-vote" "thesis §9.6, our addition"
    "A granted pre-vote is not a vote: it binds no server, and no candidate counts it in the election." => ElectionSafety

    /// A denied vote does not reset the voter's election timer.
    DenialKeepsTimer = 51 "refusal-keeps-timer" "§5.2"
    "If election timeout elapses without receiving AppendEntries RPC from current leader or granting vote to candidate: convert to candidate." => Liveness

    /// In a joint configuration both the old and the new majority must agree.
    BothMajorities = 63 "both-majorities" "thesis §4.3"
    "“Agreement (for elections and entry commitment) requires separate majorities from both the old and new configurations.”" => LeaderCompleteness

    /// A leader that is no longer a voter does not count its own copies.
    ExcludesItself = 94 "leaves-itself-out" "thesis §4.2.2"
    "While a leader manages a cluster that does not include itself, it replicates log entries but does not count itself in majorities." => LeaderCompleteness

    /// A server that is not in its own latest configuration can still start an election.
    CampaignsThoughRemoved = 64 "stands-though-removed" "thesis §4.2.2"
    "A server that is not part of its own latest configuration should still start new elections, as it might still be needed until the new configuration entry is committed." => Liveness

    /// A server votes without checking whether its own configuration has the candidate or itself as
    /// a voter.
    VotesForNonMembers = 65 "votes-for-strangers" "thesis §4.1"
    "Servers process incoming RPC requests without consulting their current configurations; a server grants its vote to a candidate that is not part of its latest configuration." => Liveness

    /// A follower that lags receives a snapshot with the next heartbeat, even if nothing is
    /// appended.
    SnapshotWhenBehind = 74 "snapshot-when-behind" "§7"
    "The leader uses a new RPC called InstallSnapshot to send snapshots to followers that are too far behind." => Liveness

    /// A lease is shorter than an election timeout, by the bound on clock drift.
    LeaseAllowsForDrift = 82 "lease-allows-for-drift" "thesis §6.4.1"
    "“The lease approach assumes a bound on clock drift across servers: over a given time period, no server's clock increases more than this bound times any other.”" => Linearizability

    /// A leader that told another server to start an election has no lease.
    LeaseEndsWithTransfer = 83 "lease-ends-with-transfer" "thesis §6.4.1"
    "A leader that told another server to start an election no longer has a lease." => Linearizability

    /// A log that ends in a later term gets the vote, even if it is shorter than the voter's.
    LaterTermWins = 99 "later-term-wins" "§5.4.1"
    "“If the logs have last entries with different terms, then the log with the later term is more up-to-date.”" => Liveness
}
