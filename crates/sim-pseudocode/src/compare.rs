//! The comparison of a walk with the core's step. Each check returns the name of what differs.

use crate::row::{LineState, Row};
use crate::text::Handler;
use crate::walk::{Sent, Variables, Walk, messages};
use raft::simulation::Inspect;
use raft::{AppendResult, Body, Effect, Fired, Index, NodeId, Role, Rule, Timer};
use sim::RoleKind;
use sim::replay::StepResult;

type Agreement = Result<(), &'static str>;

/// The rules that the lines tell without a line of their own.
const IMPLIED: [Rule; 10] = [
    Rule::RevertsToFollower,
    Rule::FollowsLeader,
    Rule::SplitVote,
    Rule::ElectionTimeout,
    Rule::HasEntries,
    Rule::Applies,
    Rule::OldTermNotCounted,
    Rule::SkipsDisabledRule,
    Rule::AcceptsChunk,
    Rule::KeepsSuffix,
];

/// The rules of other mechanisms, which act after the handler. Their sentences follow the listing.
pub(crate) const FOLLOWING: [Rule; 18] = [
    Rule::MayDisrupt,
    Rule::SendsTimeoutNow,
    Rule::AppendsConfiguration,
    Rule::UsesConfiguration,
    Rule::RollsBackConfiguration,
    Rule::RemovedLeaderStepsDown,
    Rule::EndsCatchUpRound,
    Rule::FailsToCatchUp,
    Rule::SavesSnapshot,
    Rule::SnapshotTooLarge,
    Rule::SendsSnapshot,
    Rule::RejectsChunk,
    Rule::ReadsAfterOwnCommit,
    Rule::ConfirmsLeadership,
    Rule::CountsRound,
    Rule::ServesRead,
    Rule::BeginsCatchUp,
    Rule::AbortsTransfer,
];

/// The rule that the core fires exactly if a handler has this row.
pub(crate) fn evidence(handler: Handler, row: &Row) -> Option<Rule> {
    let id = row.line.id.trim_end_matches("-off");
    match (handler, id, row.state) {
        (Handler::InstallSnapshot, "news", LineState::No) => Some(Rule::HasSnapshot),
        (_, _, LineState::No | LineState::Skipped | LineState::Disabled) => None,
        (_, "grant" | "ack", LineState::Waiting) => Some(Rule::WaitsForDisk),
        (_, "ack" | "early", _) => Some(Rule::Acknowledges),
        (_, "shorter", _) => Some(Rule::LogNotUpToDate),
        (_, "transfer", _) => Some(Rule::RejectsClient),
        (Handler::AppendEntries | Handler::InstallSnapshot, "yield", _) => {
            Some(Rule::RecognizesLeader)
        }
        (Handler::AppendEntries, "append", _) if row.cells.is_empty() => None,
        (Handler::Read, "confirm", _) if row.line.is_replacement => Some(Rule::ServesRead),

        // These lines fire the rule that explains them.
        (Handler::PreVote, "grant", _)
        | (Handler::DiskDone, "ask" | "grew", _)
        | (Handler::AppendReply, "match" | "outdated" | "retry", _)
        | (Handler::HeartbeatTimeout, "send", _)
        | (Handler::Read | Handler::ChangeMembers, "own-term", _)
        | (_, "wiped" | "newer" | "stale" | "role" | "stranger" | "fresh" | "sticky", _)
        | (_, "outsider" | "poll" | "alone" | "denied" | "count" | "won" | "noop", _)
        | (_, "voted" | "older" | "vote", _)
        | (_, "check" | "compacted" | "truncate" | "append" | "commit" | "differs", _)
        | (_, "forward" | "lease" | "confirm" | "pending" | "invalid", _) => Some(row.line.rule),
        (_, _, _) => None,
    }
}

/// Checks that the rows tell the real step.
pub(crate) fn compare(
    walk: &mut Walk<'_>,
    rows: &[Row],
    before: &Variables,
    real: &StepResult,
) -> Agreement {
    require(!walk.is_unlisted, "a mechanism without a line")?;
    compare_disabled_rules(rows, real)?;
    compare_path(rows, real)?;

    let decided =
        messages(&real.effects).filter_map(|message| Some((message.to, decision(&message.body)?)));
    require(decided.eq(walk.sent.iter().copied()), "messages")?;

    // A leader's election timer starts and stops with its role.
    if ![before.role, walk.server.role].contains(&RoleKind::Leader) {
        let resets = real.effects.contains(&Effect::Reset(Timer::Election));
        require(resets == walk.resets_election_timer, "election timer")?;
    }

    follow_membership(walk, rows, real);
    compare_variables(walk, real)
}

const fn require(agrees: bool, subject: &'static str) -> Agreement {
    if agrees { Ok(()) } else { Err(subject) }
}

/// Checks that each disabled rule that decided has a struck line.
fn compare_disabled_rules(rows: &[Row], real: &StepResult) -> Agreement {
    let mut decisive = real.skipped;
    for fired in &real.rules {
        if let Fired::SkipsDisabledRule { rule } = fired {
            decisive = decisive.with(*rule);
        }
    }

    for row in rows.iter().filter(|row| row.state == LineState::Disabled) {
        decisive = decisive.without(row.line.rule);
    }
    require(decisive.is_empty(), "a disabled rule without a line")
}

fn compare_path(rows: &[Row], real: &StepResult) -> Agreement {
    let expected: Vec<Rule> = rows.iter().filter_map(|row| row.fired).collect();
    let fired: Vec<Rule> = real.rules.iter().map(Fired::rule).collect();
    for rule in &expected {
        require(fired.contains(rule), rule.id())?;
    }
    for rule in &fired {
        require(
            expected.contains(rule) || IMPLIED.contains(rule) || FOLLOWING.contains(rule),
            rule.id(),
        )?;
    }

    // The core skips this test when a reply cannot advance the commit index, so only one direction holds.
    let withholds = rows.iter().any(|row| row.line.id == "own-term" && row.state == LineState::No);
    require(withholds || !fired.contains(&Rule::OldTermNotCounted), "current-term-only")
}

/// The decision that a message carries, if a line makes it.
const fn decision(body: &Body) -> Option<Sent> {
    match *body {
        Body::RequestVoteRequest { .. } => Some(Sent::VoteRequest),
        Body::RequestVoteResponse { granted } => Some(Sent::Vote(granted)),
        Body::PreVoteRequest { .. } => Some(Sent::PreVoteRequest),
        Body::PreVoteResponse { granted } => Some(Sent::PreVote(granted)),
        Body::AppendEntriesResponse { result: AppendResult::Success { match_index }, .. } => {
            Some(Sent::Acknowledgement(match_index))
        }
        Body::AppendEntriesResponse { .. } => Some(Sent::Rejection),
        Body::InstallSnapshotResponse { .. } => Some(Sent::SnapshotReply),
        Body::ReadIndexRequest { .. } => Some(Sent::ReadIndexRequest),
        Body::AppendEntriesRequest { .. }
        | Body::InstallSnapshotRequest { .. }
        | Body::ReadIndexResponse { .. }
        | Body::TimeoutNow
        | Body::PaxosVoteRequest { .. }
        | Body::PaxosVoteResponse { .. } => None,
    }
}

/// Applies the next stage of a membership change, which a leader may take after any handler.
fn follow_membership(walk: &mut Walk<'_>, rows: &[Row], real: &StepResult) {
    for rule in real.rules.iter().map(Fired::rule) {
        if rule == Rule::RemovedLeaderStepsDown {
            walk.server.role = RoleKind::Follower;
        } else if rule == Rule::AppendsConfiguration
            && rows.iter().all(|row| row.fired != Some(rule))
        {
            walk.append_own(1);
            walk.counted = None;
        }
    }
}

fn compare_variables(walk: &Walk<'_>, real: &StepResult) -> Agreement {
    let ours = &walk.server;
    let theirs = Variables::of(&real.node);
    for (own, other) in ours.named().iter().zip(theirs.named()) {
        require(*own == other, other.0)?;
    }
    require(ours.votes == theirs.votes, "votes")?;
    require(ours.matched == theirs.matched, "matched")?;

    require(ours.log.last_position() == theirs.log.last_position(), "log")?;
    if let Some(first) = walk.first_written {
        require(
            ours.log
                .iter_from(first)
                .all(|(index, entry)| theirs.log.term_at(index) == Some(entry.term)),
            "log",
        )?;
    }

    // A membership change may have added or removed peers.
    for (peer, index) in &ours.match_index {
        require(
            theirs.match_index.iter().all(|(id, other)| id != peer || other == index),
            "matchIndex",
        )?;
    }
    for (peer, index) in &walk.next_index {
        require(first_sent_index(*peer, real) == Some(*index), "nextIndex")?;
    }

    let core = Inspect(&real.node);
    match (walk.counted, core.majority_match_index()) {
        (Some(counted), Some(index)) => require(counted == [core.own_match_index(), index], "N"),
        (_, _) => Ok(()),
    }
}

/// A peer's `nextIndex` before the step's requests advanced it.
fn first_sent_index(peer: NodeId, real: &StepResult) -> Option<Index> {
    let first = messages(&real.effects).find(|message| message.to == peer);
    if let Some(Body::AppendEntriesRequest { previous, .. }) = first.map(|message| &message.body) {
        return Some(previous.index.next());
    }

    let Role::Leader(leader) = real.node.role() else { return None };
    leader.peers.iter().find(|progress| progress.id == peer).map(|progress| progress.next_index)
}
