//! The lines of all handlers, and the parts that they share.
//!
//! “deny”, “reject”, “refuse”, “redirect” and “return” end a handler. A struck `if` lets its block run.

use super::line::{Line, LineCondition};
use Item::{Nested, NestedWithPreVote, Own, Part, Rare};
use raft::Rule;
use sim::RoleKind;

/// A line of a handler, or a shared part.
#[derive(Clone, Copy)]
pub(super) enum Item {
    Own(Line),
    Part(&'static [Line]),
    /// A part within the block above.
    Nested(&'static [Line]),
    /// A part within a block that exists only with pre-vote.
    NestedWithPreVote(&'static [Line]),
    /// A nested part that is shown only if it runs.
    Rare(&'static [Line]),
}

#[rustfmt::skip]
const WIPED: &[Line] = &[
    Line::new("wiped", "if the disk was replaced: return", Rule::DiskReplaced).rare().switch(),
];

#[rustfmt::skip]
const TERMS: &[Line] = &[
    Line::new("newer", "if term > currentTerm:", Rule::NewerTerm),
    Line::new("adopt", "  currentTerm ← term; votedFor ← none", Rule::NewerTerm).switch(),
    Line::new("adopt-off", "  currentTerm ← term", Rule::NewerTerm).replacement(),
    Line::new("revert", "  become follower; matched ← 0", Rule::RevertsToFollower).switch(),
    Line::new("revert-off", "  if role ≠ leader: become follower; matched ← 0", Rule::RevertsToFollower).replacement(),
];

#[rustfmt::skip]
const FOLLOW: &[Line] = &[
    Line::new("yield", "if role ≠ follower: become follower; matched ← 0", Rule::KeepsVote).switch(),
    Line::new("yield-off", "if role ≠ follower: become follower; matched ← 0; votedFor ← none", Rule::KeepsVote).replacement(),
    Line::new("timer", "reset election timer", Rule::FollowsLeader),
];

#[rustfmt::skip]
const CAMPAIGN: &[Line] = &[
    Line::new("term", "currentTerm ← currentTerm + 1", Rule::ElectionTimeout),
    Line::new("stand", "become candidate; votedFor ← self; votes ← ∅", Rule::VotesForItself),
    Line::new("ask", "once on disk: request votes", Rule::VotesForItself),
];

#[rustfmt::skip]
const WIN: &[Line] = &[
    Line::new("won", "if votes are a majority:", Rule::WinsElection).switch(),
    Line::new("won-off", "if votes are half of the voters, rounded down:", Rule::WinsElection).replacement(),
    Line::new("lead", "  become leader", Rule::WinsElection),
    Line::new("next", "  nextIndex[all] ← log.lastIndex + 1", Rule::WinsElection),
    Line::new("match", "  matchIndex[all] ← 0", Rule::WinsElection),
    Line::new("noop", "  append a no-op; send new entries", Rule::AppendsNoop).when(LineCondition::Noop(true)),
    Line::new("announce", "  send heartbeats", Rule::SendsHeartbeat).when(LineCondition::Noop(false)),
];

#[rustfmt::skip]
const COMMIT: &[Line] = &[
    Line::new("self", "matchIndex[self] ← log.lastOnDisk", Rule::CountsItself).switch(),
    Line::new("self-off", "matchIndex[self] ← log.lastIndex", Rule::CountsItself).replacement(),
    Line::new("quorum", "N ← highest index on a majority", Rule::Commits).switch(),
    Line::new("quorum-off", "N ← middle of the unsorted matchIndex", Rule::Commits).replacement(),
    Line::new("higher", "if N > commitIndex:", Rule::Commits),
    Line::new("own-term", "  if log[N].term = currentTerm:", Rule::OldTermNotCounted).switch(),
    Line::new("commit", "    commitIndex ← N; apply", Rule::Commits),
];

#[rustfmt::skip]
const ACKNOWLEDGE: &[Line] = &[
    Line::new("ack", "once on disk: acknowledge matched", Rule::EntriesOnDisk).switch(),
    Line::new("ack-off", "once the term is on disk: acknowledge matched", Rule::EntriesOnDisk).replacement(),
    Line::new("early", "if the leader cannot wait: acknowledge what is on disk", Rule::WaitsForDisk).rare(),
];

#[rustfmt::skip]
pub(super) const ELECTION_TIMEOUT: &[Item] = &[
    Own(Line::new("timer", "reset election timer", Rule::ElectionTimeout)),
    Part(WIPED),
    Own(Line::new("outsider", "if it may not stand: return", Rule::DoesNotCampaign).rare()),
    Own(Line::new("poll", "become pre-candidate; votes ← {self}; request pre-votes", Rule::RequestsPreVotes).when(LineCondition::PreVote)),
    Own(Line::new("alone", "if votes are a majority:", Rule::WinsPreVote).when(LineCondition::PreVote).rare()),
    NestedWithPreVote(CAMPAIGN),
];

#[rustfmt::skip]
pub(super) const REQUEST_VOTE: &[Item] = &[
    Part(WIPED),
    Own(Line::new("fresh", "if it has just started: deny", Rule::WaitsAfterRestart).when(LineCondition::StickyLeases)),
    Own(Line::new("sticky", "if a recent leader forbids it: deny", Rule::HeardFromLeader).when(LineCondition::Stickiness)),
    Part(TERMS),
    Own(Line::new("stale", "if term < currentTerm: deny", Rule::StaleRequest).switch()),
    Own(Line::new("voted", "if votedFor not in {none, sender}: deny", Rule::VotedForAnother).switch()),
    Own(Line::new("older", "if lastLogTerm < log.lastTerm: deny", Rule::LogNotUpToDate).switch()),
    Own(Line::new("older-off", "if lastLogTerm < log.lastTerm and lastLogIndex < log.lastIndex: deny", Rule::LogNotUpToDate).replacement()),
    Own(Line::new("shorter", "if lastLogTerm = log.lastTerm and lastLogIndex < log.lastIndex: deny", Rule::GrantsVote).switch()),
    Own(Line::new("later-off", "if lastLogTerm > log.lastTerm and lastLogIndex < log.lastIndex: deny", Rule::LaterTermWins).replacement()),
    Own(Line::new("yield", "if role ≠ follower: become follower; matched ← 0", Rule::GrantsVote).rare()),
    Own(Line::new("vote", "votedFor ← sender; reset election timer", Rule::GrantsVote)),
    Own(Line::new("grant", "once on disk: grant the vote", Rule::VoteOnDisk).switch()),
    Own(Line::new("grant-off", "grant the vote", Rule::VoteOnDisk).replacement()),
];

#[rustfmt::skip]
pub(super) const VOTE_REPLY: &[Item] = &[
    Part(WIPED),
    Part(TERMS),
    Own(Line::new("stale", "if term < currentTerm: return", Rule::StaleResponse).switch()),
    Own(Line::new("role", "if role ≠ candidate: return", Rule::StaleResponse)),
    Own(Line::new("stranger", "if sender is no voter: return", Rule::StaleResponse).rare()),
    Own(Line::new("denied", "if not voteGranted: return", Rule::VoteDenied)),
    Own(Line::new("count", "votes ← votes ∪ {sender}", Rule::CountsVote).switch()),
    Own(Line::new("count-off", "votes ← votes + 1", Rule::CountsVote).replacement()),
    Part(WIN),
];

#[rustfmt::skip]
pub(super) const CLIENT_REQUEST: &[Item] = &[
    Own(Line::new("role", "if role ≠ leader: redirect", Rule::RejectsClient)),
    Own(Line::new("transfer", "if it is handing over: redirect", Rule::BeginsTransfer).rare()),
    Own(Line::new("append", "append the command in currentTerm", Rule::AppendsCommand)),
    Own(Line::new("send", "send new entries", Rule::AppendsCommand)),
];

#[rustfmt::skip]
pub(super) const HEARTBEAT_TIMEOUT: &[Item] = &[
    Own(Line::new("timer", "reset heartbeat timer", Rule::SendsHeartbeat)),
    Own(Line::new("send", "send heartbeats", Rule::SendsHeartbeat)),
];

#[rustfmt::skip]
pub(super) const APPEND_ENTRIES: &[Item] = &[
    Part(WIPED),
    Part(TERMS),
    Own(Line::new("stale", "if term < currentTerm: reject", Rule::StaleRequest).switch()),
    Part(FOLLOW),
    Own(Line::new("check", "if log[prevLogIndex].term ≠ prevLogTerm: reject", Rule::RejectsEntries).when(LineCondition::Compacted(false)).switch()),
    Own(Line::new("check-off", "if log.lastIndex < prevLogIndex: reject", Rule::RejectsEntries).when(LineCondition::Compacted(false)).replacement()),
    Own(Line::new("compacted", "prevLogIndex is compacted, so it matches", Rule::CompactedMatches).when(LineCondition::Compacted(true))),
    Own(Line::new("conflict", "if an entry conflicts with the log:", Rule::HasEntries).switch()),
    Own(Line::new("conflict-off", "if an entry overlaps the log:", Rule::HasEntries).replacement()),
    Own(Line::new("truncate", "  delete the log from that index on", Rule::DeletesConflict).switch()),
    Own(Line::new("append", "append the entries that the log lacks", Rule::AppendsEntries)),
    Own(Line::new("last", "lastNew ← prevLogIndex + len(entries)", Rule::LearnsCommit)),
    Own(Line::new("limit", "N ← min(leaderCommit, lastNew)", Rule::LearnsCommit).switch()),
    Own(Line::new("limit-off", "N ← min(leaderCommit, log.lastIndex)", Rule::LearnsCommit).replacement()),
    Own(Line::new("commit", "if N > commitIndex: commitIndex ← N; apply", Rule::LearnsCommit)),
    Own(Line::new("match", "matched ← max(matched, lastNew)", Rule::Acknowledges).switch()),
    Own(Line::new("match-off", "matched ← max(matched, log.lastIndex)", Rule::Acknowledges).replacement()),
    Part(ACKNOWLEDGE),
];

#[rustfmt::skip]
pub(super) const APPEND_REPLY: &[Item] = &[
    Part(WIPED),
    Part(TERMS),
    Own(Line::new("stale", "if term < currentTerm: return", Rule::StaleResponse).switch()),
    Own(Line::new("role", "if role ≠ leader: return", Rule::StaleResponse)),
    Own(Line::new("stranger", "if sender is no member: return", Rule::StaleResponse).rare()),
    Own(Line::new("failed", "if not success:", Rule::Backtracks)),
    Own(Line::new("outdated", "  if the rejection is outdated: return", Rule::StaleResponse)),
    Own(Line::new("back", "  lower nextIndex[sender] to at most rejected", Rule::Backtracks).switch()),
    Own(Line::new("back-off", "  nextIndex[sender] ← rejected + 1", Rule::Backtracks).replacement()),
    Own(Line::new("retry", "  send from nextIndex[sender]; return", Rule::Backtracks)),
    Own(Line::new("news", "if match > matchIndex[sender]:", Rule::CountsAcknowledgement).switch()),
    Own(Line::new("news-off", "if match ≠ matchIndex[sender]:", Rule::CountsAcknowledgement).replacement()),
    Own(Line::new("match", "  matchIndex[sender] ← match", Rule::CountsAcknowledgement)),
    Nested(COMMIT),
    Own(Line::new("more", "send what sender still lacks", Rule::CountsAcknowledgement)),
];

#[rustfmt::skip]
pub(super) const DISK_DONE: &[Item] = &[
    Own(Line::new("grant", "if a vote waited for this: grant the vote", Rule::VoteOnDisk).when(LineCondition::Role(RoleKind::Follower))),
    Own(Line::new("ack", "if a reply waited for this: acknowledge what is on disk", Rule::Acknowledges).when(LineCondition::Role(RoleKind::Follower))),
    Own(Line::new("stored", "if its own vote waited for this:", Rule::VoteOnDisk).when(LineCondition::Role(RoleKind::Candidate))),
    Own(Line::new("ask", "  votes ← votes ∪ {self}; request votes", Rule::VotesForItself)),
    Rare(WIN),
    Own(Line::new("grew", "if more of the log is on disk:", Rule::CountsItself).when(LineCondition::Role(RoleKind::Leader))),
    Nested(COMMIT),
    Own(Line::new("send", "  send new entries", Rule::AppendsCommand).when(LineCondition::SerialDisk)),
];

#[rustfmt::skip]
pub(super) const RESTART: &[Item] = &[
    Own(Line::new("load", "read currentTerm, votedFor and log from disk", Rule::WaitsForDisk)),
    Own(Line::new("forget", "commitIndex ← snapshot.lastIndex", Rule::WaitsForDisk)),
    Own(Line::new("follow", "become follower; matched ← 0; reset election timer", Rule::FollowsLeader)),
];

#[rustfmt::skip]
pub(super) const PRE_VOTE: &[Item] = &[
    Part(WIPED),
    Own(Line::new("fresh", "if it has just started: deny", Rule::WaitsAfterRestart).when(LineCondition::Leases)),
    Own(Line::new("sticky", "if a recent leader forbids it: deny", Rule::HeardFromLeader)),
    Part(TERMS),
    Own(Line::new("stale", "if term < currentTerm: deny", Rule::StaleRequest)),
    Own(Line::new("older", "if lastLogTerm < log.lastTerm: deny", Rule::LogNotUpToDate)),
    Own(Line::new("shorter", "if lastLogTerm = log.lastTerm and lastLogIndex < log.lastIndex: deny", Rule::LogNotUpToDate)),
    Own(Line::new("grant", "grant the pre-vote", Rule::GrantsPreVote)),
];

#[rustfmt::skip]
pub(super) const PRE_VOTE_REPLY: &[Item] = &[
    Part(WIPED),
    Part(TERMS),
    Own(Line::new("stale", "if term < currentTerm: return", Rule::StaleResponse)),
    Own(Line::new("role", "if role ≠ pre-candidate: return", Rule::StaleResponse)),
    Own(Line::new("stranger", "if sender is no voter: return", Rule::StaleResponse).rare()),
    Own(Line::new("denied", "if not voteGranted: return", Rule::PreVoteDenied)),
    Own(Line::new("count", "votes ← votes ∪ {sender}", Rule::CountsPreVote)),
    Own(Line::new("won", "if votes are a majority:", Rule::WinsPreVote)),
    Own(Line::new("timer", "  reset election timer", Rule::WinsPreVote)),
    Nested(CAMPAIGN),
];

#[rustfmt::skip]
pub(super) const INSTALL_SNAPSHOT: &[Item] = &[
    Part(WIPED),
    Part(TERMS),
    Own(Line::new("stale", "if term < currentTerm: reject", Rule::StaleRequest).switch()),
    Part(FOLLOW),
    Own(Line::new("news", "if lastIndex > commitIndex:", Rule::HasSnapshot).switch()),
    Own(Line::new("news-off", "if lastIndex ≠ commitIndex:", Rule::HasSnapshot).replacement()),
    Own(Line::new("chunk", "  if chunks are missing: ask for the next; return", Rule::AcceptsChunk)),
    Own(Line::new("differs", "  if log[lastIndex].term ≠ lastTerm: discard the log", Rule::DropsLog).switch()),
    Own(Line::new("differs-off", "  if log[lastIndex].term ≠ lastTerm and log.lastIndex ≤ lastIndex: discard the log", Rule::DropsLog).replacement()),
    Own(Line::new("install", "  load the snapshot; commitIndex ← lastIndex", Rule::SendsSnapshot)),
    Own(Line::new("match", "matched ← max(matched, lastIndex)", Rule::Acknowledges)),
    Part(ACKNOWLEDGE),
];

#[rustfmt::skip]
pub(super) const READ: &[Item] = &[
    Own(Line::new("forward", "if it follows a leader: ask it for a read index; return", Rule::ForwardsRead)),
    Own(Line::new("role", "if role ≠ leader: redirect", Rule::RejectsClient)),
    Own(Line::new("transfer", "if it is handing over: redirect", Rule::BeginsTransfer).rare()),
    Own(Line::new("lease", "if its lease holds: answer; return", Rule::ServesByLease).when(LineCondition::ReadByLease)),
    Own(Line::new("own-term", "if log[commitIndex].term ≠ currentTerm: postpone; return", Rule::ReadsAfterOwnCommit).switch()),
    Own(Line::new("confirm", "once a majority confirms its term: answer", Rule::ConfirmsLeadership).switch()),
    Own(Line::new("confirm-off", "answer", Rule::ConfirmsLeadership).replacement()),
];

#[rustfmt::skip]
pub(super) const CHANGE_MEMBERS: &[Item] = &[
    Own(Line::new("transfer", "if it is handing over: redirect", Rule::BeginsTransfer).rare()),
    Own(Line::new("pending", "if members.index > commitIndex: refuse", Rule::OneChangeAtATime).switch()),
    Own(Line::new("own-term", "if log[commitIndex].term ≠ currentTerm: refuse", Rule::ChangesAfterOwnCommit).switch()),
    Own(Line::new("invalid", "if the change is invalid: refuse", Rule::RejectsChange).rare()),
    Own(Line::new("append", "append the new members, and use them", Rule::AppendsConfiguration)),
    Own(Line::new("send", "send new entries", Rule::AppendsConfiguration)),
];
